import type { Offset } from '../kernel/units.ts';
import { required } from '../kernel/assert.ts';

/** A range of offsets in the share group protocol. Unlike elsewhere, its end is inclusive. */
export interface InclusiveRange {
  readonly firstOffset: Offset;
  readonly lastOffset: Offset;
}

export function rangeSize({ firstOffset, lastOffset }: InclusiveRange): number {
  return lastOffset - firstOffset + 1;
}

export function totalSize(ranges: readonly InclusiveRange[]): number {
  return ranges.reduce((sum, range) => sum + rangeSize(range), 0);
}

export function rangesOverlap(a: InclusiveRange, b: InclusiveRange): boolean {
  return a.firstOffset <= b.lastOffset && b.firstOffset <= a.lastOffset;
}

/** Returns the index of the first range that meets a condition, which all later ones must meet too, by binary search. */
function firstIndex(ranges: readonly InclusiveRange[], meets: (range: InclusiveRange) => boolean): number {
  let [low, high] = [0, ranges.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (meets(required(ranges[middle], 'a range'))) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns the start and end index of the sorted, disjoint ranges that overlap the bounds. */
function overlappingIndexes(ranges: readonly InclusiveRange[], bounds: InclusiveRange): [number, number] {
  return [
    firstIndex(ranges, ({ lastOffset }) => lastOffset >= bounds.firstOffset),
    firstIndex(ranges, ({ firstOffset }) => firstOffset > bounds.lastOffset),
  ];
}

/** Returns the parts of sorted, disjoint ranges that lie inside the bounds. */
export function rangesWithin<Range extends InclusiveRange>(
  ranges: readonly Range[],
  { firstOffset = -Infinity, lastOffset = Infinity }: Partial<InclusiveRange>,
): Range[] {
  return ranges.slice(...overlappingIndexes(ranges, { firstOffset, lastOffset })).map((range) =>
    range.firstOffset >= firstOffset && range.lastOffset <= lastOffset
      ? range
      : {
          ...range,
          firstOffset: Math.max(range.firstOffset, firstOffset),
          lastOffset: Math.min(range.lastOffset, lastOffset),
        },
  );
}

/** Returns sorted ranges in which `replacement` takes the place of whatever lay inside the bounds. */
export function spliceRanges<Range extends InclusiveRange>(
  ranges: readonly Range[],
  bounds: InclusiveRange,
  replacement: readonly Range[],
): Range[] {
  const [start, end] = overlappingIndexes(ranges, bounds);
  const overlapping = ranges.slice(start, end);
  return ranges
    .slice(0, start)
    .concat(
      rangesWithin(overlapping, { lastOffset: bounds.firstOffset - 1 }),
      replacement,
      rangesWithin(overlapping, { firstOffset: bounds.lastOffset + 1 }),
      ranges.slice(end),
    );
}

/** Joins the adjacent ranges that are alike. */
export function joinRanges<Range extends InclusiveRange>(
  ranges: readonly Range[],
  isAlike: (a: Range, b: Range) => boolean,
): Range[] {
  const joined: Range[] = [];
  for (const range of ranges) {
    const last = joined.at(-1);
    if (last?.lastOffset === range.firstOffset - 1 && isAlike(last, range))
      joined[joined.length - 1] = { ...last, lastOffset: range.lastOffset };
    else joined.push(range);
  }
  return joined;
}
