import type { ReplicaView } from '../../projection/view.ts';
import { clamp } from './geometry.ts';

/** Which offsets a partition's tanks show. All replicas of a partition share it, so that levels can be compared by eye. */
export interface TankWindow {
  /** The first offset shown. */
  readonly base: number;
  /** Rows from the bottom to the rim. */
  readonly rows: number;
  /** Dry records that share one row, so that the water stays in sight; `end` is not among them. */
  readonly fold: { readonly first: number; readonly end: number } | null;
}

/** Rows that stay free above the highest record, so that there is room to see one arrive. */
const HEADROOM_ROWS = 2;
/** A tank with fewer rows spares only one: it needs the others for what is not committed yet. */
const LEAST_ROOMY_ROWS = 10;
/** With fewer, the fold begins at the water, and not above the first dry record. */
const LEAST_FOR_FIRST_DRY = 7;
/** Of the height: above it the window moves on, so that the water has no long way down when a burst needs room. */
const HIGHEST_WATER = 0.7;

/** The rows that dry records never take from the water: half of them. */
function wetRowsOf(rows: number): number {
  return Math.floor(rows / 2);
}

/** Rounded up to a fifth of the height, so that the picture stands still while records arrive. */
function inSteps(offset: number, rows: number): number {
  const step = Math.max(1, Math.floor(rows / 5));
  return Math.ceil(offset / step) * step;
}

/** The least base at which the newest record has its headroom without a fold. */
function unfoldedBase(greatestEnd: number, rows: number): number {
  return inSteps(greatestEnd - rows + (rows < LEAST_ROOMY_ROWS ? 1 : HEADROOM_ROWS), rows);
}

/** The first offset shown. It follows `water`, the greatest high watermark, whose surface so stays in the middle of the tank. */
export function windowBase(greatestEnd: number, rows: number, water: number): number {
  const wished = Math.max(unfoldedBase(greatestEnd, rows), inSteps(water - Math.round(rows * HIGHEST_WATER), rows));
  return Math.max(0, Math.min(wished, water - wetRowsOf(rows)));
}

/** The window from `base` on that holds the newest record of the longest replica: where that is too far up, the dry middle is folded. */
export function windowFrom(
  base: number,
  { greatestEnd, rows }: { readonly greatestEnd: number; readonly rows: number },
): TankWindow {
  const hidden = unfoldedBase(greatestEnd, rows) - base;
  const first = base + wetRowsOf(rows) + (rows < LEAST_FOR_FIRST_DRY ? 0 : 1);
  return { base, rows, fold: hidden > 0 ? { first, end: first + 1 + hidden } : null };
}

export function tankWindow(greatestEnd: number, rows: number, water: number): TankWindow {
  return windowFrom(windowBase(greatestEnd, rows, water), { greatestEnd, rows });
}

/**
 * The shared window, unless this replica's water would sink in it, as it lags or has not heard the high watermark yet. Then its lower rows are its own:
 * water, and a fold above. Its end stays where the shared window has it, or in the second row when that is out of sight, also where it has no water at all.
 */
export function ownWindow(
  shared: TankWindow,
  replica: Pick<ReplicaView, 'logStartOffset' | 'highWatermark' | 'logEndOffset'>,
): TankWindow {
  const { base, rows, fold } = shared;
  const { logStartOffset, highWatermark, logEndOffset } = replica;
  const wetRows = Math.min(highWatermark, Math.max(1, Math.min(wetRowsOf(rows) - 1, logEndOffset - base - 2)));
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

/** How many rows above offset 0 an offset stands: as many as it says, unless some below it are folded. */
export function levelOf({ fold }: TankWindow, offset: number): number {
  if (fold === null || offset <= fold.first) return offset;
  return fold.first + 1 + Math.max(0, offset - fold.end);
}

/** The one record that a row has, counted from the bottom; null for the folded row. */
export function offsetInRow({ base, fold }: TankWindow, row: number): number | null {
  const level = base + row;
  if (fold === null || level < fold.first) return level;
  return level === fold.first ? null : level - fold.first - 1 + fold.end;
}

/** The leader epoch of the record at `offset`; 0 when the cache is empty. */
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

/** Places for labels near wished heights, in order, at least `apart` pixels from one another and above `lowest`. */
export function spreadLabels(wished: readonly number[], apart: number, lowest = Number.POSITIVE_INFINITY): number[] {
  const placed: number[] = [];
  for (const wish of wished) {
    const before = placed[placed.length - 1];
    placed.push(before === undefined ? wish : Math.max(wish, before + apart));
  }
  let limit = lowest;
  for (let i = placed.length - 1; i >= 0; i--) {
    placed[i] = Math.min(placed[i] ?? limit, limit);
    limit = (placed[i] ?? limit) - apart;
  }
  return placed;
}

interface Cluster {
  readonly count: number;
  /** Of the wishes, each less what stands before it in the cluster. */
  readonly sum: number;
}

/**
 * The same as near to the wishes as can be: those that want one place stand around it, none far from it. All between `highest` and `lowest`, where there is room.
 */
export function centreLabels(
  wished: readonly number[],
  bounds: { readonly apart: number; readonly highest: number; readonly lowest: number },
): number[] {
  const { apart, highest, lowest } = bounds;
  const startOf = ({ count, sum }: Cluster): number =>
    Math.max(highest, Math.min(lowest - (count - 1) * apart, sum / count));
  const clusters: Cluster[] = [];
  for (const wish of wished) {
    let cluster: Cluster = { count: 1, sum: wish };
    for (
      let before = clusters.at(-1);
      before !== undefined && startOf(before) + before.count * apart > startOf(cluster);
      before = clusters.at(-1)
    ) {
      clusters.pop();
      cluster = {
        count: before.count + cluster.count,
        sum: before.sum + cluster.sum - before.count * apart * cluster.count,
      };
    }
    clusters.push(cluster);
  }
  return clusters.flatMap((cluster) => Array.from({ length: cluster.count }, (_, i) => startOf(cluster) + i * apart));
}

export const TANK_TAG_HEIGHT = 16;
/** From the rim and from the floor to the middle of a tag: under the tank stands its name. */
const TAG_INSET = 6;
const LEAST_TAGS = 2;

/** A tag at the wall of a tank: the height of what it marks, and that of its middle. */
export interface PlacedTankTag<Tag> {
  readonly tag: Tag;
  readonly level: number;
  readonly y: number;
}

/** From the top down, apart and beside the tank. Those that come last are left out where it is too low for all. */
export function placeTankTags<Tag extends { readonly at: number }>(
  tags: readonly Tag[],
  window: TankWindow,
  tank: { readonly top: number; readonly height: number },
): PlacedTankTag<Tag>[] {
  const bottom = tank.top + tank.height;
  const [highest, lowest] = [tank.top + TAG_INSET, bottom - TAG_INSET];
  const fitting = Math.max(LEAST_TAGS, Math.floor((lowest - highest) / TANK_TAG_HEIGHT) + 1);
  const inOrder = tags.slice(0, fitting).sort((a, b) => b.at - a.at);
  const levels = inOrder.map(({ at }) =>
    clamp(bottom - ((levelOf(window, at) - window.base) * tank.height) / window.rows, tank.top, bottom),
  );
  const heights = centreLabels(levels, { apart: TANK_TAG_HEIGHT, highest, lowest });
  return inOrder.map((tag, i) => ({ tag, level: levels[i] ?? bottom, y: heights[i] ?? lowest }));
}
