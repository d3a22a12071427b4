import { expect, test } from 'vitest';
import { playSeed } from './play-seed.ts';
import { STORIES } from './regression-seeds.ts';
import { complaintOf } from './test-seeds.ts';

test.each(Object.entries(STORIES))('seed %s passes; it used to fail because %s', (seed) => {
  expect(complaintOf(playSeed(Number(seed)))).toBe('');
});
