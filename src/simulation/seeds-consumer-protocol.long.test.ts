import { expect, test } from 'vitest';
import { playSeed } from './play-seed.ts';

test.each([1, 2, 3, 4, 6, 7])('seed %i with a KIP-848 group recovers from faults and keeps consuming', (seed) => {
  let reconciled = 0;
  const report = playSeed(seed, {
    features: { consumerGroupProtocol: true },
    onTrace: ({ event }) => {
      if (event.type === 'GroupMemberReconciled') reconciled += 1;
    },
  });
  expect(report.problems).toEqual([]);
  expect(reconciled).toBeGreaterThan(2);
});
