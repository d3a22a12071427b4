import { countBelow } from '../packed-list.ts';
import type { OffsetRange } from '../view.ts';

/** An ascending list of offset ranges that do not overlap. */
export type Ranges<T = unknown> = readonly (T & OffsetRange)[];

/** Returns the parts of the ranges that are inside `bounds`. */
export function within<T extends OffsetRange>(ranges: readonly T[], bounds: OffsetRange): T[] {
  return ranges
    .slice(...overlap(ranges, bounds))
    .map((range) => ({ ...range, from: Math.max(range.from, bounds.from), end: Math.min(range.end, bounds.end) }));
}

/** Returns the parts of the ranges that are outside all of `removed`. */
export function without<T extends OffsetRange>(ranges: readonly T[], removed: Ranges): readonly T[] {
  return removed.reduce((rest: readonly T[], bounds) => {
    const [first, end] = overlap(rest, bounds);
    const [low, high] = [rest[first], rest[end - 1]];
    if (first >= end || low === undefined || high === undefined) return rest;
    const edges = [
      { ...low, end: bounds.from },
      { ...high, from: bounds.end },
    ];
    return rest.toSpliced(first, end - first, ...edges.filter((edge) => edge.from < edge.end));
  }, ranges);
}

/** Returns the ranges overwritten by `added`. A range extends its predecessor if they differ at most in `atUs`. */
export function overwrite<T extends OffsetRange>(ranges: readonly T[], added: readonly T[]): readonly T[] {
  return added.reduce((before: readonly T[], range) => {
    if (range.from >= range.end) return before;
    const rest = without(before, [range]);
    const index = countBelow(rest, ({ from }) => from, range.from);
    const previous = rest[index - 1];
    return previous?.end === range.from && isAlike(previous, range)
      ? rest.with(index - 1, { ...previous, end: range.end })
      : rest.toSpliced(index, 0, range);
  }, ranges);
}

export function sizeOf(ranges: Ranges): number {
  return ranges.reduce((sum, { from, end }) => sum + end - from, 0);
}

function overlap(ranges: Ranges, { from, end }: OffsetRange): [first: number, end: number] {
  if (from >= end) return [0, 0];
  return [countBelow(ranges, (range) => range.end, from + 1), countBelow(ranges, (range) => range.from, end)];
}

function isAlike<T extends OffsetRange>(a: T, b: T): boolean {
  for (const name in a) if (a[name] !== b[name] && name !== 'from' && name !== 'end' && name !== 'atUs') return false;
  return true;
}
