import { describe, expect, test } from 'vitest';
import {
  act,
  brokerOf,
  elect,
  newTestCluster,
  run,
  takeDown,
  values,
  bringUp,
  type TestCluster,
} from '../cluster.test-support.ts';
import {
  advance,
  fetched,
  followerFetch,
  leaderRole,
  makeLeader,
  newTestBroker,
  produce,
  testPartition,
  type TestBroker,
} from '../broker.test-support.ts';

const BIG = 'x'.repeat(1000);

/** Creates leader 1 with follower 2 in sync and follower 3 out of sync. Each record is about 1,100 bytes. */
function throttlingLeader(replicas: string, rate = '100'): TestBroker {
  const broker = newTestBroker(1, { 'leader.replication.throttled.rate': rate });
  makeLeader(broker, [1, 2, 3], { isr: [1, 2] }, { 'leader.replication.throttled.replicas': replicas });
  for (let i = 0; i < 4; i++) produce(broker, 1, [BIG]);
  return broker;
}

/** Returns how many records a follower receives when it fetches from this offset. */
function recordsFor(broker: TestBroker, replicaId: number, fetchOffset: number): number | undefined {
  const requestId = followerFetch(broker, replicaId, fetchOffset, { partitionMaxBytes: 1200 }, 0);
  return fetched(broker.effects, requestId)?.records;
}

describe('a leader with a quota', () => {
  test.each([['*'], ['0:1'], ['7:1,0:1']])(
    'sends no records to a replica that is out of sync while the quota is exceeded (%s)',
    (replicas) => {
      const broker = throttlingLeader(replicas);
      expect(recordsFor(broker, 3, 0)).toBe(1);
      // 1,100 bytes in eleven seconds is 100 bytes per second.
      expect(recordsFor(broker, 3, 1)).toBe(0);
      expect(leaderRole(broker).followers[1]?.logEndOffset).toBe(1);
      advance(broker, 11_000);
      expect(recordsFor(broker, 3, 1)).toBe(1);
    },
  );

  test('never throttles an in-sync replica but counts its bytes', () => {
    const broker = throttlingLeader('*');
    expect([0, 1, 2].map((offset) => recordsFor(broker, 2, offset))).toEqual([1, 1, 1]);
    expect(recordsFor(broker, 3, 0)).toBe(0);
  });

  test.each([
    ['names another partition', '1:1', '100'],
    ['names another broker', '0:2', '100'],
    ['is empty', '', '100'],
    ['is all, but there is no rate', '*', '9223372036854775807'],
  ])('throttles no replica when the list %s', (_how, replicas, rate) => {
    const broker = throttlingLeader(replicas, rate);
    expect([0, 1, 2].map((offset) => recordsFor(broker, 3, offset))).toEqual([1, 1, 1]);
  });

  test('keeps a throttled fetch waiting despite new appends', () => {
    const broker = throttlingLeader('*', '50');
    recordsFor(broker, 3, 0);
    const waiting = followerFetch(broker, 3, 1);
    expect(fetched(broker.effects, waiting)).toBeNull();
    produce(broker, 1, [BIG]);
    expect(fetched(broker.effects, waiting)).toBeNull();
    expect(fetched(advance(broker, 500), waiting)?.records).toBe(0);
  });
});

describe('a follower with a quota', () => {
  const THROTTLED = {
    'follower.replication.throttled.rate': '500',
    'replica.fetch.max.bytes': '1200',
    'replica.lag.time.max.ms': '10000',
  };

  function send(cluster: TestCluster, count: number): void {
    for (let i = 0; i < count; i++) act(cluster, 1, (broker) => produce(broker, 1, [BIG]));
  }

  /** Brings back follower 2 with 20 records to replicate. */
  function catchingUp(replicas: string): TestCluster {
    const cluster = newTestCluster([1, 2], THROTTLED, {
      topicConfigs: { 'follower.replication.throttled.replicas': replicas },
    });
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    takeDown(cluster, 2);
    elect(cluster, 1, [1]);
    send(cluster, 20);
    bringUp(cluster, 2);
    elect(cluster, 1, [1]);
    return cluster;
  }

  test('catches up at the quota rate and is not throttled once in sync', () => {
    const cluster = catchingUp('0:2');
    run(cluster, 10_000, 50);
    const copied = values(brokerOf(cluster, 2)).length;
    expect(copied).toBeGreaterThanOrEqual(4);
    expect(copied).toBeLessThanOrEqual(7);
    run(cluster, 50_000, 50);
    expect(values(brokerOf(cluster, 2)).length).toBe(20);
    expect(leaderRole(brokerOf(cluster, 1)).committedIsr).toEqual([1, 2]);
    send(cluster, 10);
    run(cluster, 600);
    expect(testPartition(brokerOf(cluster, 2)).log.highWatermark).toBe(30);
  });

  test('is not throttled when it is not in the list', () => {
    const cluster = catchingUp('0:1');
    run(cluster, 1500);
    expect(values(brokerOf(cluster, 2)).length).toBe(20);
  });
});
