import type { ReplicaView } from '../../projection/view.ts';
import { committedOffsetOf } from '../../projection/committed.ts';

/** The offset range that a partition's tanks show. All replicas share it, so that their levels can be compared. */
export interface TankWindow {
  /** The first offset shown. */
  readonly base: number;
  /** The number of rows in the tank. */
  readonly rows: number;
  /** Uncommitted records that are collapsed into one row to keep the high watermark visible. `end` is exclusive. */
  readonly fold: { readonly first: number; readonly end: number } | null;
}

type DrawnLog = Pick<ReplicaView, 'logStartOffset' | 'highWatermark' | 'committedOffset' | 'logEndOffset'>;

/** The rows kept free above the newest record, so that arrivals are visible. */
const HEADROOM_ROWS = 2;
/** A tank with fewer rows keeps only one free, because it needs the rest for uncommitted records. */
const MIN_ROOMY_ROWS = 10;
/** With fewer rows, the collapsed range starts at the high watermark instead of one record above it. */
const MIN_ROWS_FOR_FIRST_UNCOMMITTED = 7;
/**
 * The window scrolls when the high watermark passes this fraction of the height, so that a burst does not move it far.
 */
const MAX_WATER_FRACTION = 0.7;

/** Returns the rows reserved for committed records, which is half of them. */
function committedRowsOf(rows: number): number {
  return Math.floor(rows / 2);
}

/** Rounds up to a fifth of the height, so that the window does not scroll with every record. */
function inSteps(offset: number, rows: number): number {
  const step = Math.max(1, Math.floor(rows / 5));
  return Math.ceil(offset / step) * step;
}

/** Returns the lowest base at which the newest record has headroom without collapsing. */
function unfoldedBase(maxEndOffset: number, rows: number): number {
  return inSteps(maxEndOffset - rows + (rows < MIN_ROOMY_ROWS ? 1 : HEADROOM_ROWS), rows);
}

/** Returns the first offset shown. It follows the greatest high watermark, keeping that near the middle of the tank. */
function windowBase(maxEndOffset: number, rows: number, watermark: number): number {
  const preferred = Math.max(
    unfoldedBase(maxEndOffset, rows),
    inSteps(watermark - Math.round(rows * MAX_WATER_FRACTION), rows),
  );
  return Math.max(0, Math.min(preferred, watermark - committedRowsOf(rows)));
}

/**
 * Returns the window from `base` that includes the longest replica's newest record, collapsing uncommitted records if
 * necessary.
 */
function windowFrom(
  base: number,
  { maxEndOffset, rows }: { readonly maxEndOffset: number; readonly rows: number },
): TankWindow {
  const hidden = unfoldedBase(maxEndOffset, rows) - base;
  const first = base + committedRowsOf(rows) + (rows < MIN_ROWS_FOR_FIRST_UNCOMMITTED ? 0 : 1);
  return { base, rows, fold: hidden > 0 ? { first, end: first + 1 + hidden } : null };
}

export function tankWindow(maxEndOffset: number, rows: number, watermark: number): TankWindow {
  return windowFrom(windowBase(maxEndOffset, rows, watermark), { maxEndOffset, rows });
}

/**
 * Returns the window of Replicas, in which the high watermark never moves down while it rises. It rises until a third of
 * the rows remain above it, and from then on the logs slide down. Uncommitted records that do not fit share one row.
 */
export function slidingWindow(maxEndOffset: number, rows: number, watermark: number): TankWindow {
  const rowsAbove = Math.max(HEADROOM_ROWS, Math.floor(rows / 3));
  const base = Math.max(0, watermark - rows + rowsAbove);
  if (maxEndOffset <= base + rows) return { base, rows, fold: null };
  const newestRows = rowsAbove > HEADROOM_ROWS ? 1 : 0;
  return { base, rows, fold: { first: base + rows - 1 - newestRows, end: maxEndOffset - newestRows } };
}

/**
 * Returns the shared window, unless this replica's high watermark is too low for it because the replica lags. The lower
 * rows then show its own committed records and a collapsed range. Its log end keeps its position in the shared window,
 * or uses the second row if that is out of view.
 */
export function ownWindow(shared: TankWindow, replica: DrawnLog): TankWindow {
  const { base, rows, fold } = shared;
  const { logStartOffset, logEndOffset } = replica;
  const highWatermark = committedOffsetOf(replica);
  const wetRows = Math.min(highWatermark, Math.max(1, Math.min(committedRowsOf(rows) - 1, logEndOffset - base - 2)));
  if (highWatermark <= logStartOffset) {
    const hasSunk = logStartOffset < Math.min(base, logEndOffset) && logEndOffset < base + 2;
    return hasSunk ? { base: logStartOffset, rows, fold: { first: logStartOffset + 1, end: base + 2 } } : shared;
  }
  if (highWatermark - base >= wetRows) return shared;
  const own = highWatermark - wetRows;
  const isInFold = fold !== null && logEndOffset > fold.first;
  return {
    base: own,
    rows,
    fold: isInFold
      ? { first: fold.first - base + own, end: fold.end }
      : { first: highWatermark, end: base + wetRows + 1 },
  };
}

/** The rows under water that a replica keeps, if it has no uncommitted records to show and if it has. */
const MIN_WET_ROWS = { alone: 3, underDry: 2 } as const;

/**
 * Returns the window of one tank in Replicas. A replica that lacks committed records sinks only until its log ends a row
 * under the high watermark. It then keeps its last records in view, and a free row above them for its count.
 */
export function replicaWindow(
  shared: TankWindow,
  replica: DrawnLog,
  { highWatermark, behindCount }: { readonly highWatermark: number; readonly behindCount: number },
): TankWindow {
  if (behindCount <= 0) return ownWindow(shared, replica);
  const { rows } = shared;
  const { logStartOffset, logEndOffset } = replica;
  const surface = Math.max(logStartOffset, committedOffsetOf(replica));
  const dryCount = logEndOffset - surface;
  const wetRows = Math.max(
    dryCount > 0 ? MIN_WET_ROWS.underDry : MIN_WET_ROWS.alone,
    highWatermark - shared.base - 1 - dryCount,
  );
  const base = Math.min(shared.base, Math.max(logStartOffset, surface - wetRows));
  const countLevel = base + rows - 1;
  if (logEndOffset <= countLevel) return { base, rows, fold: null };
  // The first extra record shows where the log diverges, so it gets a row before the newest one does.
  const newestRows = countLevel - surface > 2 ? 1 : 0;
  return { base, rows, fold: { first: countLevel - 1 - newestRows, end: logEndOffset - newestRows } };
}

/** Returns an offset's row counted from offset 0, allowing for the collapsed range. */
export function levelOf({ fold }: TankWindow, offset: number): number {
  if (fold === null || offset <= fold.first) return offset;
  return fold.first + 1 + Math.max(0, offset - fold.end);
}

/** Returns the offset in a row counted from the bottom, or null for the collapsed row. */
export function offsetInRow({ base, fold }: TankWindow, row: number): number | null {
  const level = base + row;
  if (fold === null || level < fold.first) return level;
  return level === fold.first ? null : level - fold.first - 1 + fold.end;
}

/** Returns the leader epoch of the record at `offset`, or 0 if the epoch cache is empty. */
export function epochAt(
  epochs: readonly { readonly epoch: number; readonly startOffset: number }[],
  offset: number,
): number {
  let epoch = epochs[0]?.epoch ?? 0;
  for (const span of epochs) {
    if (span.startOffset > offset) break;
    epoch = span.epoch;
  }
  return epoch;
}

/** Places labels in order near their preferred heights, at least `apart` pixels apart and above `lowest`. */
export function spreadLabels(preferred: readonly number[], apart: number, lowest = Number.POSITIVE_INFINITY): number[] {
  const placed: number[] = [];
  for (const position of preferred) {
    const before = placed[placed.length - 1];
    placed.push(before === undefined ? position : Math.max(position, before + apart));
  }
  let limit = lowest;
  for (let i = placed.length - 1; i >= 0; i--) {
    placed[i] = Math.min(placed[i] ?? limit, limit);
    limit = (placed[i] ?? limit) - apart;
  }
  return placed;
}
