import type { RaftNodeView, RaftView, RecordGroup } from '../../../../projection/quorum/raft-view.ts';
import type { OffsetRange } from '../../../../projection/view.ts';

/**
 * The offsets that the tanks draw. A row has the same offsets in every tank, so that one line is the high watermark of
 * all. Level 0 is the bottom row, which sums up everything earlier, and `rows[i]` is at level `i + 1`.
 */
export interface LogWindow {
  readonly rows: readonly OffsetRange[];
  /** The offset at which the bottom row ends. */
  readonly base: number;
  /** How many of the rows are below the high watermark. */
  readonly committedCount: number;
}

export interface TankRow extends OffsetRange {
  readonly level: number;
  /** This is null for a row that stands for records of several kinds. */
  readonly group: RecordGroup | null;
  readonly look: 'committed' | 'uncommitted' | 'unknown' | 'diverged';
}

export interface TankContents {
  /** The bottom row is taller in a log that starts from a recent snapshot. It is null in an empty log. */
  readonly summary: { readonly end: number; readonly levelCount: number; readonly isSnapshot: boolean } | null;
  readonly rows: readonly TankRow[];
  /** The number of levels that are under water. */
  readonly wetLevels: number;
  /** The level of the row that counts the missing records, for a log that ends below the window. */
  readonly behindLevel: number | null;
}

export function logWindowOf({ nodes, newestId, highWatermark, posts }: RaftView, levelCount: number): LogWindow {
  const newest = nodes.find(({ id }) => id === newestId);
  const line = highWatermark ?? newest?.logEndOffset ?? 0;
  const lowest = Math.min(line, newest?.groups[0]?.from ?? line);
  const edges = [
    line,
    ...posts.flatMap(({ endOffset }) => endOffset ?? []),
    ...nodes.flatMap((node) => [node.logStartOffset, node.logEndOffset, ...node.groups.map(({ from }) => from)]),
  ];
  const cuts = [...new Set(edges)].filter((offset) => offset >= lowest).sort((a, b) => a - b);
  const ranges = cuts.slice(1).map((end, i) => ({ from: cuts[i] ?? end, end }));
  const freeCount = levelCount > 4 ? 2 : 1;
  const below = ranges.filter(({ end }) => end <= line).slice(-(levelCount - 1 - freeCount));
  const above = ranges.filter(({ from }) => from >= line);
  const [folded, last] = [above[freeCount - 1], above.at(-1)];
  const rows = [...below, ...above.slice(0, freeCount - 1)];
  if (folded !== undefined && last !== undefined) rows.push({ from: folded.from, end: last.end });
  return { rows, base: rows[0]?.from ?? line, committedCount: below.length };
}

/** Returns the number of levels up to an offset, counting a row that it is inside of. */
export function levelsUpTo({ rows, base }: LogWindow, offset: number): number {
  return offset < base ? offset / base : Math.min(1, base) + rows.filter(({ from }) => from < offset).length;
}

/** Returns what a node's tank draws. Its records are under water below `highWatermark`, unless they have diverged. */
export function tankContentsOf(node: RaftNodeView, window: LogWindow, highWatermark: number): TankContents {
  const { logStartOffset, logEndOffset, divergedFrom, groups } = node;
  const isBehind = logEndOffset < window.base || (logEndOffset === window.base && divergedFrom !== null);
  // Such a log keeps its last rows in view, under the count of what it lacks. All of that stays below the line.
  const keptCount = Math.min(groups.length, Math.max(0, window.committedCount - 1), 2);
  const ranges = isBehind ? groups.slice(groups.length - keptCount) : window.rows;
  const base = isBehind ? (ranges[0]?.from ?? logEndOffset) : window.base;
  const firstLevel = Math.min(1, base);
  const rows = ranges.flatMap((range, i): TankRow[] => {
    const [from, end] = [Math.max(range.from, logStartOffset), Math.min(range.end, logEndOffset)];
    if (from >= end) return [];
    const group = groups.find((one) => one.from <= from && end <= one.end) ?? null;
    return [{ from, end, level: firstLevel + i, group, look: lookOf(node, end, highWatermark) }];
  });
  const summaryEnd = Math.max(base, logStartOffset);
  const levelCount = firstLevel + ranges.filter(({ end }) => end <= logStartOffset).length;
  const isWet = lookOf(node, summaryEnd, highWatermark) === 'committed';
  const top = (rows.at(-1)?.level ?? levelCount - 1) + 1;
  return {
    summary: summaryEnd === 0 ? null : { end: summaryEnd, levelCount, isSnapshot: summaryEnd === logStartOffset },
    rows,
    wetLevels: isWet ? levelCount + rows.filter(({ look }) => look === 'committed').length : 0,
    behindLevel: isBehind && logEndOffset < highWatermark ? top : null,
  };
}

/** Returns the look of a node's records up to an end. A high watermark of -1 is unknown. */
export function lookOf(
  { divergedFrom, unknownFrom }: RaftNodeView,
  end: number,
  highWatermark: number,
): TankRow['look'] {
  if (end > (divergedFrom ?? Infinity)) return 'diverged';
  if (highWatermark < 0 || end > (unknownFrom ?? Infinity)) return 'unknown';
  return end <= highWatermark ? 'committed' : 'uncommitted';
}
