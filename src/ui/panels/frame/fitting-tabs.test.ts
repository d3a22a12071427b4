import { expect, test } from 'vitest';
import { fittingTabs } from './fitting-tabs.ts';

const WIDTHS = [40, 50, 60, 40, 30];

test('moves overflowing tabs under More, but never the open one', () => {
  expect(fittingTabs(WIDTHS, { width: 220, more: 50, open: 0 })).toEqual([0, 1, 2, 3, 4]);
  expect(fittingTabs(WIDTHS, { width: 219, more: 50, open: 0 })).toEqual([0, 1, 2]);
  expect(fittingTabs(WIDTHS, { width: 219, more: 50, open: 4 })).toEqual([0, 1, 4]);
  expect(fittingTabs(WIDTHS, { width: 219, more: 50, open: -1 })).toEqual([0, 1, 2]);
  expect(fittingTabs(WIDTHS, { width: 20, more: 50, open: 3 })).toEqual([3]);
});
