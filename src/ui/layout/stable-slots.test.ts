import { expect, test } from 'vitest';
import { assignStableSlots } from './stable-slots.ts';

test('keeps existing items in their slots as others come and go', () => {
  const first = assignStableSlots([], [1, 2, 3], 4);
  expect(first).toEqual([1, 2, 3, null]);
  const second = assignStableSlots(first, [2, 3, 4, 5, 6], 4);
  expect(second).toEqual([4, 2, 3, 5]);
  expect(assignStableSlots(second, [6, 3], 4)).toEqual([6, null, 3, null]);
});
