import { expect, test } from 'vitest';
import { playSeed } from './play-seed.ts';
import { KRAFT_REGRESSION_SEEDS, REGRESSION_SEEDS } from './regression-seeds.ts';
import { failureMessage } from './seeds.test-support.ts';

test.each(Object.entries(REGRESSION_SEEDS))('seed %s passes; it used to fail because %s', (seed) => {
  expect(failureMessage(playSeed(Number(seed)))).toBe('');
});

test.each(Object.entries(KRAFT_REGRESSION_SEEDS))('KRaft seed %s passes; it used to fail because %s', (seed) => {
  expect(failureMessage(playSeed(Number(seed), { mode: 'kraft' }))).toBe('');
});
