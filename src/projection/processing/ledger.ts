import type { ConsumedRange } from '../../engine/client/trace.ts';
import type { HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { OffsetRange } from '../view.ts';
import { endOfEpoch, surviving, type LogOutline } from './log-outline.ts';
import type {
  MoveCause,
  ProcessingCounts,
  RepeatCause,
  RepeatedRange,
  SkipCause,
  SkippedRange,
} from '../processing-view.ts';
import { overwrite, sizeOf, within, without, type Ranges } from './ranges.ts';

/**
 * One group's account of one partition. A record is skipped once the group's position is beyond it, unless it was
 * processed or a member still has it in hand.
 */
export interface Ledger extends ProcessingCounts {
  /** The processed records by leader epoch, because an offset alone does not identify a record after a truncation. */
  readonly processed: Readonly<Record<LeaderEpoch, readonly RepeatedRange[]>>;
  readonly skipped: readonly SkippedRange[];
  /** The offsets from `startOffset` on that are neither processed nor skipped. */
  readonly pending: readonly PendingRange[];
  /** The lowest position so far, or 0 in a partition that was added after the group began to read the topic. */
  readonly startOffset: Offset;
  /** The member that set its position last, and the offset from which it last read. */
  readonly owner: HostName;
  readonly position: Offset;
  readonly readers: ReadonlyMap<HostName, Reader>;
  readonly committedOffset: Offset;
  /** Whether the committed offset was set from outside the group. */
  readonly isReset: boolean;
  /** The offset that was last sent to a transaction. Its commit has no member id, but is not a reset. */
  readonly sentOffset: Offset | null;
  /** The last move that was not to an ordinary committed offset, and how far the group had processed by then. */
  readonly replay: { readonly move: Move; readonly end: Offset } | null;
  readonly isReadCommitted: boolean;
}

interface PendingRange extends OffsetRange {
  /** The cause that applies if the position passes these offsets without a jump. */
  readonly cause: SkipCause;
  readonly previousClient: HostName | null;
}

export interface Move {
  readonly cause: MoveCause;
  readonly resumedOffset: Offset;
  readonly resumedUs: InstantUs;
}

export interface Reader {
  readonly move: Move;
  /** The records of the last poll. */
  readonly polled: readonly ConsumedRange[];
  /** Whether the member may still process the records of the last poll. */
  readonly isHolding: boolean;
  /** The records processed in a transaction, before and after their offsets were sent to it. */
  readonly inTransaction: readonly ConsumedRange[];
  readonly committing: readonly ConsumedRange[];
  readonly uncommitted: OffsetRange | null;
  readonly isDown: boolean;
}

/** The member that an event is about, and the log at that time. */
export interface Occasion {
  readonly client: HostName;
  readonly atUs: InstantUs;
  readonly log: LogOutline;
}

export const NEW_LEDGER: Ledger = {
  processedCount: 0,
  repeatedCount: 0,
  skippedCount: 0,
  processed: {},
  skipped: [],
  pending: [],
  startOffset: Infinity,
  owner: '',
  position: 0,
  readers: new Map(),
  committedOffset: 0,
  isReset: false,
  sentOffset: null,
  replay: null,
  isReadCommitted: false,
};

const NEW_READER: Omit<Reader, 'move'> = {
  polled: [],
  isHolding: false,
  inTransaction: [],
  committing: [],
  uncommitted: null,
  isDown: false,
};

/** Only a commit by an application outside the simulation can pass records that no member received. */
const UNREAD = { cause: 'offsetReset', previousClient: null } as const;

/** The ledger of a partition that was added to a topic that the group already reads. All its records are due. */
export const ADDED_PARTITION_LEDGER: Ledger = withPosition(NEW_LEDGER, 0);

export function changeReader(ledger: Ledger, client: HostName, change: (reader: Reader) => Partial<Reader>): Ledger {
  const reader = ledger.readers.get(client);
  if (reader === undefined) return ledger;
  return { ...ledger, readers: new Map(ledger.readers).set(client, { ...reader, ...change(reader) }) };
}

export interface PositionChange {
  readonly offset: Offset;
  readonly cause: MoveCause;
  /** The offsets in the leader's log, or null if there is no leader. */
  readonly stored: OffsetRange | null;
  readonly isReadCommitted: boolean;
}

/** Records that a member set its position. */
export function movePosition(ledger: Ledger, at: Occasion, change: PositionChange): Ledger {
  const { offset, stored, isReadCommitted } = change;
  const cause = change.cause === 'committedOffset' && ledger.isReset ? 'offsetReset' : change.cause;
  const move = { cause, resumedOffset: offset, resumedUs: at.atUs };
  const isJump = cause !== 'committedOffset';
  const reader = { ...(ledger.readers.get(at.client) ?? NEW_READER), move };
  const passed = isJump ? without(within(ledger.pending, { from: 0, end: offset }), heldRanges(ledger, at.log)) : [];
  const deleted = cause === 'autoOffsetReset' ? within(passed, { from: 0, end: stored?.from ?? 0 }) : [];
  const moved: Ledger = {
    ...ledger,
    isReadCommitted,
    owner: at.client,
    readers: new Map(ledger.readers).set(at.client, reader),
    replay: isJump ? { move, end: processedInLog(ledger, at.log).at(-1)?.end ?? 0 } : ledger.replay,
    pending: overwrite(ledger.pending, [
      ...passed.map((range) => ({ ...range, cause })),
      ...deleted.map((range) => ({ ...range, cause: 'retention' as const })),
    ]),
  };
  // A position outside the log is about to be reset, so it takes effect only if a poll returns records from there.
  const isInLog = stored !== null && offset >= stored.from && offset <= stored.end;
  return isInLog ? markSkipped(withPosition(moved, offset), at) : moved;
}

function withPosition(ledger: Ledger, position: Offset): Ledger {
  const { startOffset, pending } = ledger;
  return {
    ...ledger,
    position,
    startOffset: Math.min(startOffset, position),
    pending: overwrite(pending, [{ from: position, end: startOffset, ...UNREAD }]),
  };
}

/** Records a poll that moved the position across `span` and returned the records in `ranges`. */
export function poll(ledger: Ledger, at: Occasion, span: OffsetRange, ranges: readonly ConsumedRange[]): Ledger {
  const holding = changeReader(ledger, at.client, () => ({ polled: ranges, isHolding: true }));
  const records = surviving(at.log, ranges);
  if (sizeOf(records) < sizeOf(ranges)) return holding;
  const moved = at.client === ledger.owner ? withPosition(holding, span.from) : holding;
  const received = records
    .flatMap((range) => within(moved.pending, range))
    .map((range): PendingRange => ({ ...range, cause: 'committedOffset', previousClient: at.client }));
  return markSkipped({ ...moved, pending: overwrite(without(moved.pending, [span]), received) }, at);
}

/** Counts records as processed. */
export function countProcessed(ledger: Ledger, at: Occasion, range: ConsumedRange): Ledger {
  const { client, atUs, log } = at;
  const reader = ledger.readers.get(client);
  if (reader === undefined) return ledger;
  const { from, end, leaderEpoch } = range;
  const known = ledger.processed[leaderEpoch] ?? [];
  const earlier = within(known, range);
  const first = without<RepeatedRange>(
    [{ from, end, times: 1, client, previousClient: null, ...reader.move, atUs }],
    earlier,
  );
  const again = earlier.map((before) => ({
    ...before,
    ...originOfRepeat(ledger, reader.move, before, client),
    times: before.times + 1,
    client,
    previousClient: before.client,
    atUs,
  }));
  const inLog = surviving(log, [range]);
  const counted: Ledger = {
    ...unskip(ledger, inLog),
    processed: { ...ledger.processed, [leaderEpoch]: overwrite(known, [...first, ...again]) },
    pending: without(ledger.pending, inLog),
    processedCount: ledger.processedCount + sizeOf(first),
    repeatedCount: ledger.repeatedCount + sizeOf(earlier.filter(({ times }) => times === 1)),
  };
  return changeReader(counted, client, ({ uncommitted }) => ({
    uncommitted: above({ from: Math.min(from, uncommitted?.from ?? from), end }, ledger.committedOffset),
  }));
}

function originOfRepeat(
  { owner, replay }: Ledger,
  move: Move,
  before: RepeatedRange,
  client: HostName,
): Omit<Move, 'cause'> & { readonly cause: RepeatCause } {
  if (owner !== client && before.resumedUs > move.resumedUs) return { ...move, cause: 'zombie' };
  // A member that takes over in the middle of a replay continues that replay.
  return replay !== null && before.from < replay.end && before.resumedUs < replay.move.resumedUs ? replay.move : move;
}

/** Records a committed offset. A commit without a member id is a reset, unless a transaction made it. */
export function commitOffset(
  ledger: Ledger,
  { offset, isByMember }: { readonly offset: Offset; readonly isByMember: boolean },
): Ledger {
  const readers = new Map(ledger.readers);
  const isReset = !isByMember && offset !== ledger.sentOffset;
  for (const [client, reader] of readers)
    if (reader.uncommitted !== null && (!reader.isDown || (client === ledger.owner && !isReset)))
      readers.set(client, { ...reader, uncommitted: above(reader.uncommitted, offset) });
  return { ...ledger, readers, committedOffset: offset, isReset };
}

function above({ from, end }: OffsetRange, offset: Offset): OffsetRange | null {
  return end > offset ? { from: Math.max(from, offset), end } : null;
}

/** Records that processing failed. The record is skipped only if the application then moves on. */
export function failRecord(ledger: Ledger, offset: Offset): Ledger {
  const failed = within(ledger.pending, { from: offset, end: offset + 1 });
  return {
    ...ledger,
    pending: overwrite(
      ledger.pending,
      failed.map((range) => ({ ...range, cause: 'failed' })),
    ),
  };
}

/** Marks the pending records that the position has passed as skipped. */
export function markSkipped(ledger: Ledger, { atUs, log }: Occasion): Ledger {
  const { pending, position, owner } = ledger;
  const move = ledger.readers.get(owner)?.move;
  if (move === undefined || (pending[0]?.from ?? Infinity) >= position) return ledger;
  const passed = without(within(pending, { from: 0, end: position }), heldRanges(ledger, log));
  const records = without(without(passed, log.empty), ledger.isReadCommitted ? log.aborted : []);
  return {
    ...ledger,
    pending: without(pending, passed),
    skipped: overwrite(
      ledger.skipped,
      records.map((range) => ({ ...move, ...range, client: owner, atUs })),
    ),
    skippedCount: ledger.skippedCount + sizeOf(records),
  };
}

function heldRanges({ readers }: Ledger, log: LogOutline): Ranges {
  return [...readers.values()].flatMap(({ isHolding, polled, inTransaction, committing }) =>
    surviving(log, [...(isHolding ? polled : []), ...inTransaction, ...committing]),
  );
}

export function unskip(ledger: Ledger, ranges: Ranges): Ledger {
  const skipped = without(ledger.skipped, ranges);
  if (skipped === ledger.skipped) return ledger;
  return { ...ledger, skipped, skippedCount: ledger.skippedCount - sizeOf(ledger.skipped) + sizeOf(skipped) };
}

/** Makes the offsets from `from` on pending again, because a new leader has other records there, or none yet. */
export function truncateLedger(ledger: Ledger, log: LogOutline, from: Offset): Ledger {
  if (ledger.startOffset === Infinity) return ledger;
  const tail: PendingRange = { from, end: Infinity, ...UNREAD };
  const reused: PendingRange = { ...tail, end: ledger.pending.at(-1)?.from ?? from, cause: 'truncation' };
  return {
    ...ledger,
    position: Math.min(ledger.position, from),
    startOffset: Math.min(ledger.startOffset, from),
    skipped: without(ledger.skipped, [tail]),
    pending: without(overwrite(ledger.pending, [tail, reused]), within(processedInLog(ledger, log), tail)),
  };
}

/** Returns the processed records that have not been truncated, ascending. */
export function processedInLog({ processed }: Ledger, log: LogOutline): readonly RepeatedRange[] {
  return Object.entries(processed).flatMap(([epoch, ranges]) =>
    without(ranges, [{ from: endOfEpoch(log, Number(epoch)), end: Infinity }]),
  );
}
