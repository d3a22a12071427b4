import { expect, test } from 'vitest';
import { outlinedRows } from './batch-outline.ts';

/** Offsets 15 to 29 share row 15, and offset 30 is in row 16. */
const TANK = { window: { base: 10, rows: 8, fold: { first: 15, end: 30 } }, logEndOffset: 31 };
const CLOSED = { isOpenBelow: false, isOpenAbove: false };

test.each([
  ['encloses a batch whose records have rows of their own', 11, 14, { from: 11, end: 14, ...CLOSED }],
  ['encloses a folded row that has only its records', 14, 31, { from: 14, end: 17, ...CLOSED }],
  ['ends with a folded row that ends its batch', 15, 30, { from: 15, end: 16, ...CLOSED }],
  ['is open towards the records that have sunk', 2, 13, { ...CLOSED, from: 10, end: 13, isOpenBelow: true }],
  ['stops below a folded row that has other records', 13, 20, { ...CLOSED, from: 13, end: 15, isOpenAbove: true }],
  ['starts above a folded row that has other records', 20, 31, { ...CLOSED, from: 16, end: 17, isOpenBelow: true }],
  ['is missing for a batch inside a folded row', 17, 20, null],
  ['is missing for a batch that has sunk', 2, 10, null],
])('an outline %s', (_, from, end, rows) => {
  expect(outlinedRows({ from, end }, TANK)).toEqual(rows);
});
