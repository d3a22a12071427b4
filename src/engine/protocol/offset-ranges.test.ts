import { expect, test } from 'vitest';
import { rangesWithin, spliceRanges, type InclusiveRange } from './offset-ranges.ts';

const range = (firstOffset: number, lastOffset: number): InclusiveRange => ({ firstOffset, lastOffset });

test('finding and replacing a range inspect only a few of many ranges', () => {
  const inspected = new Set<number>();
  const ranges = Array.from({ length: 1000 }, (_, i) => ({
    get firstOffset() {
      inspected.add(i);
      return 10 * i;
    },
    lastOffset: 10 * i + 8,
  }));
  const bounds = range(5005, 5012);
  expect(rangesWithin(ranges, bounds)).toEqual([range(5005, 5008), range(5010, 5012)]);
  expect(spliceRanges(ranges, bounds, [bounds]).slice(500, 504)).toEqual([
    range(5000, 5004),
    bounds,
    range(5013, 5018),
    range(5020, 5028),
  ]);
  expect(inspected.size).toBeLessThan(30);
});
