import { describe, expect, test } from 'vitest';
import {
  assignEpochStart,
  endOffsetFor,
  truncateEpochsFromEnd,
  truncateEpochsFromStart,
  type EpochCache,
} from './epoch-cache.ts';

const cacheOf = (...pairs: readonly (readonly [number, number])[]): EpochCache =>
  pairs.reduce<EpochCache>((cache, [epoch, startOffset]) => assignEpochStart(cache, { epoch, startOffset }), []);
const pairsOf = (cache: EpochCache): (readonly [number, number])[] =>
  cache.map((entry) => [entry.epoch, entry.startOffset]);

describe('the epoch cache', () => {
  test('keeps only the last of several epochs that have no records', () => {
    expect(pairsOf(cacheOf([0, 0], [1, 4], [2, 4], [3, 4]))).toEqual([
      [0, 0],
      [3, 4],
    ]);
  });

  test('ignores the latest epoch again unless its start offset is lower', () => {
    const cache = cacheOf([0, 0], [2, 10]);
    expect(assignEpochStart(cache, { epoch: 2, startOffset: 15 })).toBe(cache);
    expect(pairsOf(assignEpochStart(cache, { epoch: 2, startOffset: 7 }))).toEqual([
      [0, 0],
      [2, 7],
    ]);
  });

  test('removes entries that conflict with a new one', () => {
    expect(pairsOf(cacheOf([0, 0], [3, 10], [5, 20], [4, 30]))).toEqual([
      [0, 0],
      [3, 10],
      [4, 30],
    ]);
    expect(pairsOf(cacheOf([2, 8], [6, 3]))).toEqual([[6, 3]]);
  });

  test('returns the end offsets for OffsetsForLeaderEpoch', () => {
    const cache = cacheOf([2, 10], [4, 20], [7, 30]);
    const response = (epoch: number): readonly number[] => {
      const end = endOffsetFor(cache, epoch, 42);
      return [end.leaderEpoch, end.endOffset];
    };
    expect(response(7)).toEqual([7, 42]);
    expect(response(4)).toEqual([4, 30]);
    expect(response(5)).toEqual([4, 30]);
    expect(response(1)).toEqual([1, 10]);
    expect(response(8)).toEqual([-1, -1]);
    expect(response(-1)).toEqual([-1, -1]);
    expect(endOffsetFor([], 0, 42)).toEqual({ leaderEpoch: -1, endOffset: -1 });
  });

  test('drops entries when truncated from the end and moves the first one when truncated from the start', () => {
    const cache = cacheOf([2, 10], [4, 20], [7, 30]);
    expect(pairsOf(truncateEpochsFromEnd(cache, 20))).toEqual([[2, 10]]);
    expect(truncateEpochsFromEnd(cache, 31)).toBe(cache);
    expect(pairsOf(truncateEpochsFromStart(cache, 25))).toEqual([
      [4, 25],
      [7, 30],
    ]);
    expect(pairsOf(truncateEpochsFromStart(cache, 20))).toEqual([
      [4, 20],
      [7, 30],
    ]);
    expect(truncateEpochsFromStart(cache, 10)).toBe(cache);
    expect(truncateEpochsFromStart(cache, 5)).toBe(cache);
  });
});
