import { expect, test } from 'vitest';
import { playSimulated } from './play-simulated.ts';
import { ROWS } from './table.ts';

test.for(ROWS.map((row) => [row.name, row] as const))('%s', ([, row]) => {
  expect(row.outcome(playSimulated(row))).toEqual(row.expected);
});

test('every row has a name of its own', () => {
  expect(new Set(ROWS.map(({ name }) => name)).size).toBe(ROWS.length);
});
