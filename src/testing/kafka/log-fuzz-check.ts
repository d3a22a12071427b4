import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listPaths, readFile } from '../../engine/kernel/files.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { appendAsFollower, appendAsLeader, type AppendResult } from '../../engine/log/append.ts';
import { cleanableOf } from '../../engine/log/cleaner/cleanable.ts';
import { cleanLog } from '../../engine/log/cleaner/clean-log.ts';
import { CLEANER_DEFAULTS } from '../../engine/log/cleaner/cleaner-config.ts';
import { closeLog } from '../../engine/log/close.ts';
import { onFlushDone } from '../../engine/log/flush.ts';
import type { ConfigTexts } from '../../engine/log/log-config.ts';
import { lastStableOffset, updateHighWatermark, type LogState } from '../../engine/log/log-state.ts';
import { batchBytesAt } from '../../engine/log/recovery.ts';
import { deleteOldSegments, incrementLogStartOffset } from '../../engine/log/retention.ts';
import { deleteDueFiles } from '../../engine/log/delayed-deletion.ts';
import { newTestDisk, newTestLog, perform, reload, type TestDisk } from '../../engine/log/log.test-support.ts';
import { truncateFully, truncateTo } from '../../engine/log/truncate.ts';
import { buildEndTxnMarker } from '../../engine/protocol/control-batch.ts';
import { crc32c } from '../../engine/protocol/crc32c.ts';
import { buildBatch, type BatchFields } from '../../engine/protocol/record-batch.ts';
import { utf8Encode } from '../../engine/kernel/bytes.ts';
import { runProgram } from './java-process.ts';
import { difference, type Checks } from './report.ts';

const PLAYER = fileURLToPath(new URL('PlayLog.java', import.meta.url));
const PLAY_MS = 400_000;
const SEQUENCE_COUNT = 30;
const STEPS = 200;
const SMALL: ConfigTexts = {
  'segment.bytes': '900',
  'index.interval.bytes': '150',
  'segment.index.bytes': '96',
  'file.delete.delay.ms': '1000',
};
/** Additional configs, chosen by seed. */
const CONFIGS: readonly ConfigTexts[] = [
  { 'retention.ms': '20000' },
  { 'retention.bytes': '2500', 'retention.ms': '-1' },
  { 'message.timestamp.type': 'LogAppendTime', 'segment.ms': '5000' },
  { 'flush.messages': '7' },
  { 'cleanup.policy': 'compact', 'delete.retention.ms': '9000' },
  {
    'cleanup.policy': 'compact,delete',
    'retention.ms': '30000',
    'min.compaction.lag.ms': '2000',
    'max.compaction.lag.ms': '9000',
  },
  { 'message.timestamp.before.max.ms': '2500', 'message.timestamp.after.max.ms': '2500', 'max.message.bytes': '300' },
];

/**
 * Applies the same random operations to Kafka's UnifiedLog and to our log. After each one, the results and the files
 * must be identical.
 */
export function checkRandomLogOperations(
  classPath: string,
  folder: string,
  checks: Checks,
  count = SEQUENCE_COUNT,
): void {
  const plays = Array.from({ length: count }, (_, i) =>
    runSequence(join(folder, 'plays', String(i + 1).padStart(3, '0')), i + 1),
  );
  const { status, err } = runProgram('java', [...NO_LOGGING, '-cp', classPath, PLAYER, join(folder, 'plays')], {
    timeoutMs: PLAY_MS,
  });
  if (status !== 0)
    return checks.check('operations by chance on a log', status === null ? `no end after ${PLAY_MS} ms` : err);
  for (const { title, own, answers } of plays)
    checks.check(title, difference(readFileSync(join(own, 'answers'), 'utf8'), answers));
}

const NO_LOGGING = ['-Dorg.slf4j.simpleLogger.defaultLogLevel=off'];

/** Runs one random sequence on our log, and writes it as a script for the Java side. */
function runSequence(
  own: string,
  seed: number,
): { readonly title: string; readonly own: string; readonly answers: string } {
  const configs = { ...SMALL, ...CONFIGS[seed % CONFIGS.length] };
  const play = new LogFuzzer(seed, configs);
  const script = [
    Object.entries(configs)
      .map(([name, value]) => `${name}=${value}`)
      .join(' '),
  ];
  let answers = '';
  for (let i = 1; i <= STEPS; i++) {
    const step = play.next();
    script.push(step);
    answers += `${i} ${play.perform(step.split(' '))}\n`;
  }
  mkdirSync(own, { recursive: true });
  writeFileSync(join(own, 'script'), script.join('\n'));
  return { title: `${STEPS} operations on a log, seed ${seed}: the same answers and the same files`, own, answers };
}

const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);

/** Our log, with the PRNG that picks its operations. */
class LogFuzzer {
  private readonly disk: TestDisk = newTestDisk();
  private readonly configs: ConfigTexts;
  private readonly compacts: boolean;
  /** The offset that `cleaner-offset-checkpoint` would contain. */
  private cleaned: number | null = null;
  private log: LogState;
  private state: number;
  private epoch = 0;
  private readonly sequences = new Map<number, number>();

  constructor(seed: number, configs: ConfigTexts) {
    this.state = seed;
    this.configs = configs;
    this.compacts = configs['cleanup.policy']?.includes('compact') === true;
    this.log = newTestLog(this.disk, configs);
    perform(this.disk);
  }

  /** Returns a random integer in [0, bound). */
  private draw(bound: number): number {
    this.state = (Math.imul(this.state, 1_103_515_245) + 12_345) >>> 0;
    return Math.floor((this.state / 4_294_967_296) * bound);
  }

  /** Picks the next operation, which is usually valid in the current state. */
  next(): string {
    const { log } = this;
    const offset = (): number =>
      Math.max(0, log.logStartOffset - 2) + this.draw(log.logEndOffset - log.logStartOffset + 4);
    if (this.compacts && this.draw(15) === 0) return 'clean';
    const roll = this.draw(100);
    if (roll < 45) return `leader ${this.epoch} ${hexOf(this.clientBatch())}`;
    if (roll < 50) return `marker ${this.epoch} ${hexOf(this.marker())}`;
    if (roll < 62) return this.copy();
    if (roll < 75) return `hw ${offset()}`;
    if (roll < 82) return `truncate ${offset()}`;
    if (roll < 83) return `restart ${log.logEndOffset + this.draw(5)}`;
    if (roll < 87) return `start ${offset()}`;
    if (roll < 91) return 'retain';
    if (roll < 96) return `wait ${this.draw(8000)}`;
    return roll < 98 ? 'stop' : 'crash';
  }

  /**
   * A follower append with the epoch of the leader that was fetched from. Occasionally the batches have a newer epoch.
   */
  private copy(): string {
    const batches = this.copiedBatches();
    return `follower ${this.epoch - (this.draw(8) === 0 ? 1 : 0)} ${batches.map(hexOf).join('')}`;
  }

  /**
   * Returns a produced batch: plain, idempotent (producers 5 to 7) or transactional (8). Some are duplicates or out of
   * sequence.
   */
  private clientBatch(): Uint8Array {
    const count = 1 + this.draw(4);
    const producerId = [-1, -1, -1, 5, 6, 7, 8, 8][this.draw(8)] ?? -1;
    const expected = this.sequences.get(producerId) ?? 0;
    const baseSequence = Math.max(0, expected - (this.draw(8) === 0 ? count : 0) + (this.draw(20) === 0 ? 1 : 0));
    if (producerId >= 0 && baseSequence === expected) this.sequences.set(producerId, expected + count);
    return this.batch(
      count,
      producerId < 0 ? {} : { producerId, producerEpoch: 0, baseSequence, isTransactional: producerId === 8 },
    );
  }

  private batch(count: number, fields: BatchFields): Uint8Array {
    const records = Array.from({ length: count }, (_, i) => ({
      timestamp: this.disk.scope.context.nowMs - 3000 + this.draw(6000),
      key: this.draw(3) === 0 && !this.compacts ? null : utf8Encode(`key-${this.draw(5)}`),
      value: this.draw(6) === 0 ? null : utf8Encode('x'.repeat(this.draw(60)) + i),
      headers: [],
    }));
    return buildBatch(records, fields, allocate);
  }

  private marker(): Uint8Array {
    const ends = {
      producerId: 8,
      producerEpoch: 0,
      coordinatorEpoch: 0,
      result: this.draw(2) === 0 ? ('COMMIT' as const) : ('ABORT' as const),
    };
    return buildEndTxnMarker(
      { ...ends, timestampMs: this.disk.scope.context.nowMs, baseOffset: 0, partitionLeaderEpoch: -1 },
      allocate,
    );
  }

  /**
   * Returns up to three replicated batches. The first usually starts at the log end offset, and occasionally before or
   * after it.
   */
  private copiedBatches(): readonly Uint8Array[] {
    if (this.draw(4) === 0) this.epoch += 1;
    let baseOffset = Math.max(0, this.log.logEndOffset + (this.draw(12) === 0 ? this.draw(5) - 2 : 0));
    return Array.from({ length: 1 + this.draw(3) }, () => {
      const count = 1 + this.draw(4);
      const batch = this.batch(count, { baseOffset, partitionLeaderEpoch: this.epoch });
      baseOffset += count;
      return batch;
    });
  }

  /** Applies an operation to our log and returns the result in the Java side's format. */
  perform(args: readonly string[]): string {
    const answer = this.answer(args);
    perform(this.disk).forEach((effect) => {
      if (effect.type === 'flush') this.log = onFlushDone(this.log, effect.operation, null, this.disk.scope);
    });
    const { logStartOffset, highWatermark, logEndOffset, recoveryPoint } = this.log;
    const offsets = `start ${logStartOffset} hw ${highWatermark} end ${logEndOffset} lso ${lastStableOffset(this.log)} recovered ${recoveryPoint}`;
    return `${answer} ${offsets} |${this.listing()}`;
  }

  private answer([what, ...args]: readonly string[]): string {
    const { log, disk } = this;
    const { scope } = disk;
    const number = Number(args[0]);
    switch (what) {
      case 'leader':
      case 'marker':
        return this.appended(
          appendAsLeader(
            log,
            batchesOf(args[1]),
            { leaderEpoch: number, origin: what === 'leader' ? 'client' : 'coordinator' },
            scope,
          ),
        );
      case 'follower':
        return this.appended(appendAsFollower(log, batchesOf(args[1]), scope, number));
      case 'hw':
        this.log = updateHighWatermark(log, number);
        return `hw ${this.log.highWatermark}`;
      case 'truncate': {
        const { log: cut, truncated } = truncateTo(log, number, scope);
        this.log = cut;
        this.cleaned = this.cleaned === null ? null : Math.min(this.cleaned, number);
        return `truncated ${truncated}`;
      }
      case 'restart':
        this.log = truncateFully(log, { startAt: number }, scope);
        this.cleaned = this.cleaned === null ? null : Math.min(this.cleaned, number);
        return 'restarted';
      case 'start': {
        const started = incrementLogStartOffset(log, number, scope);
        this.log = started.log;
        return started.error ?? `started ${started.changed}`;
      }
      case 'retain': {
        const { log: retained, deleted } = deleteOldSegments(log, scope);
        this.log = retained;
        return `deleted ${deleted.reduce((sum, { baseOffsets }) => sum + baseOffsets.length, 0)}`;
      }
      case 'clean': {
        const cleanable = cleanableOf(log, this.cleaned, scope.context.nowMs);
        if (cleanable.cleanableBytes === 0) return 'nothing to clean';
        const { log: cleaned, endOffset } = cleanLog(
          log,
          cleanable,
          { ...CLEANER_DEFAULTS, dedupeBufferBytes: 24_000 },
          scope,
        );
        this.log = cleaned;
        this.cleaned = endOffset;
        return `cleaned ${endOffset}`;
      }
      case 'wait':
        scope.context.nowMs += number;
        this.log = deleteDueFiles(log, scope);
        return 'waited';
      case 'stop':
        closeLog(log, scope);
        perform(disk);
        this.log = reload(disk, {
          cleanShutdown: true,
          logStartOffset: log.logStartOffset,
          recoveryPoint: log.logEndOffset,
          configs: this.configs,
        }).log;
        return 'started again';
      default:
        this.log = reload(disk, {
          cleanShutdown: false,
          logStartOffset: log.logStartOffset,
          recoveryPoint: log.recoveryPoint,
          configs: this.configs,
        }).log;
        return 'recovered';
    }
  }

  private appended(result: AppendResult): string {
    this.log = result.log;
    return result.error === null
      ? `appended ${result.info.firstOffset}-${result.info.lastOffset}`
      : (EXCEPTIONS[result.error] ?? result.error);
  }

  private listing(): string {
    const { files } = this.disk;
    return listPaths(files)
      .map((path) => {
        const bytes = new Uint8Array(mapGet(files, path)?.sizeBytes ?? 0);
        bytes.set(readFile(files, path) ?? []);
        return ` ${path.slice('orders-0/'.length)}:${bytes.length}:${crc32c(bytes).toString(16)}`;
      })
      .join('');
  }
}

/** Exceptions of follower appends, which clients never see. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  UNEXPECTED_APPEND_OFFSET: 'UnexpectedAppendOffsetException',
  OFFSETS_OUT_OF_ORDER: 'OffsetsOutOfOrderException',
};

function hexOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}

/** Splits hex-encoded bytes into batches. */
function batchesOf(hex = ''): readonly Uint8Array[] {
  const bytes = new Uint8Array(Buffer.from(hex, 'hex'));
  const batches: Uint8Array[] = [];
  for (let at = 0; at < bytes.length;) {
    const batch = batchBytesAt(bytes, at);
    if (batch === null) break;
    batches.push(batch);
    at += batch.length;
  }
  return batches;
}
