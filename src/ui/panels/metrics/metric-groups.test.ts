import { expect, test } from 'vitest';
import { METRICS } from '../../../projection/metrics/jmx.ts';
import { groupMetrics } from './metric-groups.ts';

const idsOf = (owner: keyof typeof METRICS.zookeeper) =>
  groupMetrics(METRICS.zookeeper[owner], 'key').map(({ metrics }) => metrics.map(({ id }) => id));

test('puts under-replicated partitions and lag first', () => {
  expect(idsOf('broker')[0]?.slice(0, 2)).toEqual(['UnderReplicatedPartitions', 'MaxLag']);
  expect(idsOf('consumer')[0]?.[0]).toBe('records-lag-max');
});

test.each(['broker', 'producer', 'consumer'] as const)('lists every %s metric exactly once', (owner) => {
  expect(idsOf(owner).flat().toSorted()).toEqual(METRICS.zookeeper[owner].map(({ id }) => id).toSorted());
});
