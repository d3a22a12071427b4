import { describe, expect, test } from 'vitest';
import { inSetOrder } from './isr-order.ts';

/**
 * Recorded from scala-library 2.13.15: the insertion order, the resulting set, two removed members and the remaining
 * set.
 */
const SETS = [
  {
    added: [8, 9, 4, 10, 5, 6, 0, 7, 3, 2],
    set: [0, 5, 10, 6, 9, 2, 7, 3, 8, 4],
    removed: [0, 4],
    left: [5, 10, 6, 9, 2, 7, 3, 8],
  },
  {
    added: [1239, 1400, 576, 1811, 123, 73, 679, 1891],
    set: [1811, 679, 73, 1239, 123, 1400, 576, 1891],
    removed: [1811, 1891],
    left: [679, 73, 1239, 123, 1400, 576],
  },
  { added: [8, 10, 6], set: [8, 10, 6], removed: [8, 6], left: [10] },
  { added: [0, 9, 6, 2], set: [0, 9, 6, 2], removed: [0, 2], left: [9, 6] },
  { added: [2, 10, 7, 9, 5], set: [5, 10, 9, 2, 7], removed: [5, 7], left: [10, 9, 2] },
  {
    added: [1359, 745, 855, 1948, 566, 1291, 1772, 1795, 1387],
    set: [1359, 1387, 1772, 745, 1795, 1948, 855, 566, 1291],
    removed: [1359, 1291],
    left: [1387, 566, 1772, 745, 1795, 1948, 855],
  },
  {
    added: [123, 405, 131, 539, 1657, 147, 377, 1281, 1248, 869],
    set: [147, 1281, 869, 377, 123, 539, 1657, 131, 405, 1248],
    removed: [147, 1248],
    left: [1281, 869, 377, 123, 539, 405, 1657, 131],
  },
];

describe('ISR order', () => {
  test.each(SETS)('matches a Scala Set: $set', ({ added, set, removed, left }) => {
    expect(inSetOrder(added)).toEqual(set);
    const rest = set.filter((member) => !removed.includes(member));
    expect(inSetOrder(rest, set.length)).toEqual(left);
  });

  test('matches a recorded cluster of six brokers', () => {
    expect(inSetOrder([0, 1, 2, 3, 4, 5])).toEqual([0, 5, 1, 2, 3, 4]);
  });
});
