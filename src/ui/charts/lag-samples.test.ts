import { expect, test } from 'vitest';
import { lagSamples } from './lag-samples.ts';

test('counts records that the consumer does not know about yet', () => {
  expect(lagSamples([5, 7], [5, 5], [0, 0])).toEqual([0, 2]);
});

test('uses the reported lag without a leader, and leaves a gap without a position', () => {
  expect(lagSamples([Number.NaN, 9], [5, Number.NaN], [3, Number.NaN])).toEqual([3, Number.NaN]);
});
