import { utf8Encode } from '../../kernel/bytes.ts';
import { scaleDraw } from '../../kernel/random.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import { sendRecord } from './accumulator.ts';
import { exponentialWait, zipf } from './distributions.ts';
import type { Arrivals, Work, Workload } from './producer-state.ts';
import { randomCapitals } from './random-capitals.ts';
import { mayGenerateRecords, countTransactionRecord } from './transactional-workload.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const NO_HEADERS: readonly never[] = [];
const SECOND_US = 1_000_000;
/** Labelled values start far from zero, so that their numbers are not mistaken for offsets. */
const FIRST_LABEL_NUMBER = 1035;

/** Generates the due records, unless send() is blocked, and returns when the next is due. */
export function generateRecords(work: Work): InstantUs {
  const { workload } = work.state.config;
  if (workload.recordsPerSecond <= 0) return Infinity;
  const { nowUs } = work.scope.context;
  // The application does not catch up after being blocked, so its schedule restarts.
  if (work.state.blocked.length > 0 || work.state.successor !== null) {
    if (work.state.grid !== null) work.state.grid = null;
    return Infinity;
  }
  let grid = work.state.grid ?? {
    sinceUs: work.state.generated === 0 ? nowUs : nowUs + intervalsUs(1, workload.recordsPerSecond),
    count: 0,
  };
  while (hasMore(work) && work.state.blocked.length === 0) {
    const dueUs = grid.sinceUs + intervalsUs(slotOf(grid.count, workload.arrivals), workload.recordsPerSecond);
    if (dueUs > nowUs) {
      work.state.grid = grid;
      return dueUs;
    }
    if (!mayGenerateRecords(work)) {
      work.state.grid = null;
      return Infinity;
    }
    makeRecord(work);
    countTransactionRecord(work);
    const gapUs = gapAfter(work, dueUs);
    grid = gapUs === null ? { sinceUs: grid.sinceUs, count: grid.count + 1 } : { sinceUs: dueUs + gapUs, count: 0 };
  }
  work.state.grid = null;
  return Infinity;
}

/** Returns the length of `count` intervals in microseconds, rounding once so that errors do not accumulate. */
function intervalsUs(count: number, recordsPerSecond: number): number {
  return Math.floor((count * SECOND_US) / recordsPerSecond);
}

/** Returns record n's slot in the schedule, which for a burst is that of its first record. */
function slotOf(count: number, arrivals: Arrivals | undefined): number {
  return arrivals?.type === 'bursty' ? count - (count % arrivals.burstRecords) : count;
}

/** Returns the gap after a record for irregular arrivals, or null for a fixed schedule. */
function gapAfter(work: Work, dueUs: InstantUs): number | null {
  const { recordsPerSecond, arrivals } = work.state.config.workload;
  switch (arrivals?.type) {
    case 'poisson':
      return Math.max(
        1,
        Math.floor((exponentialWait(work.scope.context.draw('workload-arrivals')) * SECOND_US) / recordsPerSecond),
      );
    case 'ramp': {
      const sinceUs = dueUs - work.state.workloadSinceUs;
      const share = Math.min(1, Math.max(0, sinceUs) / msToUs(arrivals.overMs));
      return Math.max(1, intervalsUs(1, recordsPerSecond + (arrivals.toRecordsPerSecond - recordsPerSecond) * share));
    }
    default:
      return null;
  }
}

function hasMore({ state }: Work): boolean {
  const { recordCount, lines } = state.config.workload;
  const lineCount = lines === undefined || lines.length === 0 ? Infinity : state.linesSince + lines.length;
  return state.generated < Math.min(recordCount ?? Infinity, lineCount);
}

function makeRecord(work: Work): void {
  const { workload } = work.state.config;
  const { context } = work.scope;
  const allocate = (sizeBytes: number): Uint8Array => context.allocate(sizeBytes);
  const number = work.state.generated;
  const line = workload.lines?.[number - work.state.linesSince];
  const key = workload.keyCount > 0 ? utf8Encode(keyOf(work, workload), allocate) : null;
  const value = line ?? valueText(work, sizeOf(work, workload));
  work.state.generated = number + 1;
  sendRecord(work, {
    topic: workload.topic,
    partition: null,
    record: { timestamp: context.nowMs, key, value: utf8Encode(value, allocate), headers: NO_HEADERS },
    value,
  });
}

function keyOf(work: Work, { keyCount, keys, keySkew }: Workload): string {
  const draw = work.scope.context.draw('workload-key');
  const index =
    keySkew === undefined || keySkew === 0 ? scaleDraw(draw, keyCount) : zipf(draw, { count: keyCount, skew: keySkew });
  return keys?.[index] ?? `key-${index}`;
}

function sizeOf(work: Work, { valueBytes, maxValueBytes }: Workload): number {
  if (maxValueBytes === undefined || maxValueBytes <= valueBytes) return valueBytes;
  return valueBytes + scaleDraw(work.scope.context.draw('workload-size'), maxValueBytes - valueBytes + 1);
}

/**
 * Returns a value that is unique per producer: `v-17` padded with the alphabet or with random capital letters, or with a
 * label `order #1052` padded with spaces. After a restart they are `v2-17` and `order #2-1052`.
 */
function valueText({ state, scope }: Work, sizeBytes: number): string {
  const { config, incarnation, generated } = state;
  const { valueLabel, randomPadding } = config.workload;
  if (valueLabel !== undefined)
    return `${valueLabel} #${incarnation === 1 ? '' : `${incarnation}-`}${FIRST_LABEL_NUMBER + generated}`.padEnd(
      sizeBytes,
    );
  const name = incarnation === 1 ? `v-${generated}` : `v${incarnation}-${generated}`;
  const paddingBytes = sizeBytes - name.length;
  if (paddingBytes <= 0) return name;
  if (randomPadding === true)
    return name + randomCapitals({ key: scope.context.draw('workload-padding'), length: paddingBytes });
  return name + lettersOf(paddingBytes);
}

/** Returns which process start generated a value and how many records preceded it, or null for any other text. */
export function parseGeneratedValue(value: string): { readonly incarnation: number; readonly number: number } | null {
  const plain = /^v(\d*)-(\d+)(?:[a-z]*|[A-Z]+)$/.exec(value);
  const match = plain ?? / #(?:(\d+)-)?(\d+) *$/.exec(value);
  if (match === null) return null;
  return { incarnation: Number(match[1] || 1), number: Number(match[2]) - (plain === null ? FIRST_LABEL_NUMBER : 0) };
}

/** Memoizes the padding strings by length. */
const letters: (string | undefined)[] = [];

function lettersOf(length: number): string {
  let run = letters[length];
  if (run === undefined) {
    run = LETTERS.repeat(Math.ceil(length / LETTERS.length)).slice(0, length);
    letters[length] = run;
  }
  return run;
}
