/** Which offsets a partition's tanks show. All replicas of a partition share it, so that levels can be compared by eye. */
export interface TankWindow {
  /** The first offset shown. */
  readonly base: number;
  /** Rows from the bottom to the rim. */
  readonly rows: number;
}

/** Rows that stay free above the highest record, so that there is room to see one arrive. */
const HEADROOM_ROWS = 2;
/** A tank with fewer rows spares only one: it needs the others for what is not committed yet. */
const LEAST_ROOMY_ROWS = 10;

/**
 * The window that holds the newest record of the longest replica. It moves up in steps of a quarter of its height, so that the
 * picture stands still while records arrive.
 */
export function tankWindow(greatestEnd: number, rows: number): TankWindow {
  const fits = rows - (rows < LEAST_ROOMY_ROWS ? 1 : HEADROOM_ROWS);
  if (greatestEnd <= fits) return { base: 0, rows };
  const step = Math.max(1, Math.floor(rows / 4));
  return { base: Math.ceil((greatestEnd - fits) / step) * step, rows };
}

/** The leader epoch of the record at `offset`; 0 when the cache is empty. */
export function epochAt(epochs: readonly { readonly epoch: number; readonly startOffset: number }[], offset: number): number {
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
export function centreLabels(wished: readonly number[], bounds: { readonly apart: number; readonly highest: number; readonly lowest: number }): number[] {
  const { apart, highest, lowest } = bounds;
  const startOf = ({ count, sum }: Cluster): number => Math.max(highest, Math.min(lowest - (count - 1) * apart, sum / count));
  const clusters: Cluster[] = [];
  for (const wish of wished) {
    let cluster: Cluster = { count: 1, sum: wish };
    for (let before = clusters.at(-1); before !== undefined && startOf(before) + before.count * apart > startOf(cluster); before = clusters.at(-1)) {
      clusters.pop();
      cluster = { count: before.count + cluster.count, sum: before.sum + cluster.sum - before.count * apart * cluster.count };
    }
    clusters.push(cluster);
  }
  return clusters.flatMap((cluster) => Array.from({ length: cluster.count }, (_, i) => startOf(cluster) + i * apart));
}
