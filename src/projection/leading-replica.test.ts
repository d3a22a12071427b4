import { describe, expect, test } from 'vitest';
import { fixtureView } from '../testing/fixtures/fixture-view.ts';
import type { BrokerView, ProcessView } from './view.ts';
import { leadingReplica, standInOf, unreadOf, type ReplicaRow } from './leading-replica.ts';

const BROKER = fixtureView('failover', 0).brokers[0] as BrokerView;
const REPLICA = BROKER.replicas[0];

function row(brokerId: number, process: ProcessView, highWatermark: number): ReplicaRow {
  if (REPLICA === undefined) throw new Error('expected a replica in the fixture');
  return { broker: { ...BROKER, brokerId, process }, replica: { ...REPLICA, highWatermark } };
}

describe('the replica that stands for a partition', () => {
  test('the leader while it runs, even where another knows more', () => {
    expect(
      leadingReplica([row(1, 'running', 13), row(2, 'running', 18)], { leader: 1, isr: [1, 2] })?.highWatermark,
    ).toBe(13);
  });

  test('a leader that was killed does not take the high watermark back to its checkpoint', () => {
    expect(
      leadingReplica([row(1, 'killed', 13), row(2, 'running', 17), row(3, 'running', 18)], {
        leader: 1,
        isr: [1, 2, 3],
      })?.highWatermark,
    ).toBe(18);
  });

  test('who is out of the ISR does not stand for it; with nobody left the files of the leader do', () => {
    expect(leadingReplica([row(1, 'off', 13), row(2, 'running', 18)], { leader: 1, isr: [1] })?.highWatermark).toBe(13);
  });

  test('it is told whose numbers stand for those of a leader that is down', () => {
    const rows = [row(1, 'killed', 3), row(2, 'running', 6)];
    expect(standInOf(rows, { leader: 1, isr: [1, 2] })).toBe('follower');
    expect(standInOf(rows, { leader: 1, isr: [1] })).toBe('checkpoint');
    expect(standInOf(rows, { leader: 2, isr: [2] })).toBeNull();
    expect([[2], [1]].map((isr) => standInOf(rows, { leader: -1, isr }))).toEqual(['follower', null]);
  });

  test('unread is what its isolation lets a consumer read and it has not, also where the last fetch told less', () => {
    const view = fixtureView('failover', 0);
    const [first] = view.partitions;
    if (first === undefined || REPLICA === undefined) throw new Error('expected a partition in the fixture');
    const replica = { ...REPLICA, key: first.key, highWatermark: 15, lastStableOffset: 14 };
    const cluster = {
      partitions: [{ ...first, leader: 1 }],
      brokers: [{ ...BROKER, brokerId: 1, process: 'running' as const, replicas: [replica] }],
    };
    const at = { key: first.key, position: 13, committed: null, lag: 0, isPaused: false, highWatermark: 13, leader: 1 };
    expect(unreadOf(cluster, { isolation: 'read_uncommitted', positions: [at] })).toBe(2);
    expect(unreadOf(cluster, { isolation: 'read_committed', positions: [at] })).toBe(1);
    expect(unreadOf(cluster, { isolation: 'read_uncommitted', positions: [{ ...at, position: null }] })).toBe(0);
  });
});
