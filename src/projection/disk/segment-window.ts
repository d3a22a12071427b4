import type { HiddenSegments } from './replica-disk-view.ts';

const BEYOND_THE_END = Number.MAX_SAFE_INTEGER;

interface Candidate {
  readonly baseOffset: number;
}

export interface SegmentWindow<Segment> {
  readonly shown: readonly { readonly segment: Segment; readonly hiddenBefore: HiddenSegments | null }[];
  readonly hiddenAfter: HiddenSegments | null;
}

/**
 * Chooses the segments to draw: those with the wanted offsets, the active one, the oldest, and then the newest. The
 * others are counted.
 */
export function segmentWindow<Segment extends Candidate>(
  segments: readonly Segment[],
  wantedOffsets: readonly number[],
  count: number,
): SegmentWindow<Segment> {
  const last = segments.length - 1;
  const wanted = wantedOffsets.map((offset) => segments.findLastIndex(({ baseOffset }) => baseOffset <= offset));
  // With two columns, the segment that was just closed says more than the oldest.
  const defaults = count < 3 ? [last, last - 1] : [last, 0, last - 1, last - 2];
  const ranked = [...new Set([...wanted, ...defaults])].filter((index) => index >= 0 && index <= last);
  const indexes = ranked.slice(0, count).sort((a, b) => a - b);
  const focus = wanted.find((index) => index >= 0) ?? last;
  const hidden = (after: number, before: number): HiddenSegments | null => {
    const next = before <= focus ? before - 1 : after + 1;
    if (before - after <= 1) return null;
    return {
      count: before - after - 1,
      next: (next === last ? undefined : segments[next]?.baseOffset) ?? BEYOND_THE_END,
    };
  };
  return {
    shown: indexes.flatMap((index, i) =>
      segments
        .slice(index, index + 1)
        .map((segment) => ({ segment, hiddenBefore: hidden(indexes[i - 1] ?? -1, index) })),
    ),
    hiddenAfter: hidden(indexes.at(-1) ?? last, last + 1),
  };
}

/** Gives each segment a column, and each spare column to the segment with the most batches per column that needs one. */
export function spansOf(
  batchCounts: readonly number[],
  columnCount: number,
  tilesPerColumn: number,
): readonly number[] {
  const spans = batchCounts.map(() => 1);
  for (let spare = columnCount - spans.length; spare > 0; spare--) {
    const crowding = batchCounts.map((count, i) => count / (spans[i] ?? 1));
    const most = Math.max(...crowding);
    const index = crowding.lastIndexOf(most);
    if (most > tilesPerColumn) spans[index] = (spans[index] ?? 1) + 1;
  }
  return spans;
}
