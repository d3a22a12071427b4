import { describe, expect, test } from 'vitest';
import { fixtureView } from '../testing/fixtures/fixture-view.ts';
import type { BrokerView, ProcessView } from './view.ts';
import { leadingReplica, consumerLagOf, type ReplicaRow } from './leading-replica.ts';

const BROKER = fixtureView('failover', 0).brokers[0] as BrokerView;
const REPLICA = BROKER.replicas[0];

function row(brokerId: number, process: ProcessView, highWatermark: number): ReplicaRow {
  if (REPLICA === undefined) throw new Error('expected a replica in the fixture');
  return { broker: { ...BROKER, brokerId, process }, replica: { ...REPLICA, highWatermark } };
}

describe('the replica that represents a partition', () => {
  test('is the running leader, even if another replica has a higher high watermark', () => {
    expect(
      leadingReplica([row(1, 'running', 13), row(2, 'running', 18)], { leader: 1, isr: [1, 2] })?.highWatermark,
    ).toBe(13);
  });

  test('is the most advanced in-sync follower when the leader is killed', () => {
    expect(
      leadingReplica([row(1, 'killed', 13), row(2, 'running', 17), row(3, 'running', 18)], {
        leader: 1,
        isr: [1, 2, 3],
      })?.highWatermark,
    ).toBe(18);
  });

  test("uses the dead leader's checkpointed high watermark when no running replica is in the ISR", () => {
    expect(leadingReplica([row(1, 'off', 13), row(2, 'running', 18)], { leader: 1, isr: [1] })?.highWatermark).toBe(13);
  });

  test('determines consumer lag by isolation level, even if the last fetch reported less', () => {
    const view = fixtureView('failover', 0);
    const [first] = view.partitions;
    if (first === undefined || REPLICA === undefined) throw new Error('expected a partition in the fixture');
    const replica = { ...REPLICA, key: first.key, highWatermark: 15, lastStableOffset: 14 };
    const running = { host: 'consumer-1', process: 'running', group: null } as const;
    const cluster = {
      groups: [],
      commits: [],
      partitions: [{ ...first, leader: 1 }],
      brokers: [{ ...BROKER, brokerId: 1, process: 'running' as const, replicas: [replica] }],
    };
    const at = { key: first.key, position: 13, committed: null, lag: 0, isPaused: false, highWatermark: 13, leader: 1 };
    expect(consumerLagOf(cluster, { ...running, isolation: 'read_uncommitted', positions: [at] })).toBe(2);
    expect(consumerLagOf(cluster, { ...running, isolation: 'read_committed', positions: [at] })).toBe(1);
    expect(
      consumerLagOf(cluster, { ...running, isolation: 'read_uncommitted', positions: [{ ...at, position: null }] }),
    ).toBe(0);
  });
});
