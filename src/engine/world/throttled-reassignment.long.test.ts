import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import { issueCommand, runUntil } from './world.ts';
import { newWorld } from './new-world.ts';

const SCENARIO: Scenario = {
  format: 1,
  name: 'throttled-reassignment-test',
  title: { en: 'Throttled reassignment', ko: '스로틀한 재할당' },
  seed: 12,
  cluster: {
    mode: 'zookeeper',
    zookeeperServers: 1,
    brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
    brokerConfigs: {},
    timing: 'kafka',
    epochMs: 1_700_000_000_000,
    topics: [
      {
        topic: 'orders',
        partitionCount: 1,
        replicationFactor: 2,
        assignment: { 0: [1, 2] },
        configs: { 'segment.bytes': '20000' },
      },
    ],
    producers: [
      {
        name: 'p',
        config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 20, keyCount: 4, valueBytes: 1000 },
      },
    ],
    consumers: [],
  },
  commands: [],
  claims: [],
  untilMs: 200_000,
};

/** Returns the simulated seconds until broker 3 joins the ISR of a partition of about 300 kB, or null after 60. */
function secondsToMove(...before: readonly Command[]): number | null {
  const world = newWorld(SCENARIO);
  const traces: TraceRecord[] = [];
  const run = (untilMs: number): void =>
    runUntil(world, untilMs * 1000, { trace: (record) => void traces.push(record) });
  const give = (command: Command): void => expect(issueCommand(world, command)).toMatchObject({ ok: true });
  run(25_000);
  // Stop the producer, because later records would add to the transfer.
  give({ type: 'killProcess', machine: 'p' });
  before.forEach(give);
  run(27_000);
  give({ type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [1, 3] });
  run(87_000);
  const joined = traces.find(({ event }) => event.type === 'IsrExpanded' && event.added.includes(3));
  return joined === undefined ? null : (joined.id.atUs - 27_000_000) / 1_000_000;
}

describe('partition reassignment', () => {
  test('replicates at full speed or at the rate of kafka-reassign-partitions --throttle', () => {
    const rate = '20000';
    const set = { 'leader.replication.throttled.rate': rate, 'follower.replication.throttled.rate': rate };
    const replicas = {
      'leader.replication.throttled.replicas': '0:1,0:2',
      'follower.replication.throttled.replicas': '0:3',
    };
    expect(secondsToMove()).toBeLessThan(5);
    const throttled = secondsToMove(
      { type: 'alterConfig', broker: 'default', set },
      { type: 'alterConfig', topic: 'orders', set: replicas },
    );
    expect(throttled).toBeGreaterThan(10);
    expect(throttled).toBeLessThan(60);
  });
});
