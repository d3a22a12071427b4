import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import type { Scenario } from './scenario.ts';
import { issueCommand, runUntil } from './world.ts';
import { newWorld } from './new-world.ts';

const SCENARIO: Scenario = {
  format: 1,
  name: 'closest-replica-test',
  title: { en: 'Closest replica', ko: '가까운 복제본' },
  seed: 11,
  cluster: {
    mode: 'zookeeper',
    zookeeperServers: 1,
    brokers: [1, 2, 3].map((brokerId) => ({ brokerId, rack: `r${brokerId}` })),
    brokerConfigs: { 'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector' },
    timing: 'kafka',
    epochMs: 1_700_000_000_000,
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 3, assignment: { 0: [1, 2, 3] } }],
    producers: [
      {
        name: 'p',
        config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 10, keyCount: 4, valueBytes: 100 },
      },
    ],
    consumers: [
      { name: 'c', config: { configs: { 'auto.offset.reset': 'earliest', 'client.rack': 'r2' }, topic: 'orders' } },
    ],
  },
  commands: [],
  claims: [],
  untilMs: 60_000,
};

describe('a consumer with a rack in a full cluster (KIP-392)', () => {
  test('reads from the replica in its rack and falls back to the leader without missing records', () => {
    const world = newWorld(SCENARIO);
    const traces: TraceRecord[] = [];
    const run = (untilMs: number): void =>
      runUntil(world, untilMs * 1000, { trace: (record) => void traces.push(record) });
    const chosen = (): readonly unknown[] =>
      traces.flatMap(({ event }) => (event.type === 'ReadReplicaChanged' ? [[event.replica, event.reason]] : []));
    run(20_000);
    expect(chosen()).toEqual([[2, 'closest']]);
    expect(issueCommand(world, { type: 'killProcess', machine: 'b2' }).ok).toBe(true);
    // The leader keeps redirecting to the dead broker until its session expires and it leaves the ISR.
    run(50_000);
    expect(chosen().slice(0, 2)).toEqual([
      [2, 'closest'],
      [1, 'unavailable'],
    ]);
    const values = (type: 'RecordsConsumed' | 'RecordsAcknowledged'): readonly string[] =>
      traces.flatMap(({ event, id }) =>
        event.type === type && id.atUs < (type === 'RecordsConsumed' ? 50_000_000 : 49_000_000) ? event.values : [],
      );
    expect(values('RecordsAcknowledged').length).toBeGreaterThan(100);
    expect(values('RecordsConsumed')).toEqual(expect.arrayContaining([...values('RecordsAcknowledged')]));
    expect(new Set(values('RecordsConsumed')).size).toBe(values('RecordsConsumed').length);
  });
});
