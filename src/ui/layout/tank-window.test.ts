import { expect, test } from 'vitest';
import type { Offset } from '../../engine/kernel/units.ts';
import { offsetInRow, replicaWindow, slidingWindow } from './tank-window.ts';

test('a diverged replica with a row for only one of its extra records shows the first', () => {
  const [start, diverged, end] = [0, 13, 21] as [Offset, Offset, Offset];
  const replica = { logStartOffset: start, highWatermark: diverged, committedOffset: diverged, logEndOffset: end };
  const window = replicaWindow(slidingWindow(end, 8, 14), replica, { highWatermark: 14, behindCount: 1 });
  expect([4, 5, 6].map((row) => offsetInRow(window, row))).toEqual([12, 13, null]);
});
