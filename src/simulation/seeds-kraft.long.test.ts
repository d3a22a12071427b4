import { expect, test } from 'vitest';
import { playSeed } from './play-seed.ts';
import { failureMessage, seedRange } from './seeds.test-support.ts';

const reached = new Set<string>();

test.each(seedRange(1, 44))('KRaft seed %i recovers from its faults and violates no invariant', (seed) => {
  const report = playSeed(seed, {
    mode: 'kraft',
    onTrace: ({ event }) => reached.add(event.type === 'LeaderElected' ? event.strategy : event.type),
  });
  expect(failureMessage(report)).toBe('');
});

test('the KRaft seeds reach the rare paths of the quorum and the controller', () => {
  const rare = [
    'MetadataLogTruncated',
    'MetadataSnapshotFetched',
    'VotersChanged',
    'BrokerRegistrationRefused',
    'UncleanShutdownDetected',
    'eligible',
    'lastKnownLeader',
  ];
  expect(rare.filter((path) => !reached.has(path))).toEqual([]);
});
