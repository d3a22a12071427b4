import { describe, expect, test } from 'vitest';
import {
  act,
  bringUp,
  brokerOf,
  elect,
  newTestCluster,
  run,
  takeDown,
  sendControllerState,
  values,
  type TestCluster,
} from '../cluster.test-support.ts';
import { mapEntries } from '../../kernel/persistent-map.ts';
import {
  leaderRole,
  newTestBroker,
  offsets,
  produce,
  produceError,
  request,
  sendLeaderAndIsr,
  sendUpdateMetadata,
  testPartition,
  TOPIC,
  type TestBroker,
} from '../broker.test-support.ts';
import { getFetcher } from './fetcher-state.ts';

const LAG = { 'replica.lag.time.max.ms': '10000' };

function send(cluster: TestCluster, leader: number, value: string, acks = 1): { requestId: number } {
  let requestId = -1;
  act(cluster, leader, (broker) => (requestId = produce(broker, acks, [value])));
  return { requestId };
}

function truncations(broker: TestBroker): readonly unknown[] {
  return broker.traces
    .filter((event) => event.type === 'LogTruncated')
    .map((event) => [event.from, event.to, event.reason]);
}

describe('replication', () => {
  test("starts a follower's log at the batch that contains the leader's log start offset", () => {
    const cluster = newTestCluster([1, 2]);
    takeDown(cluster, 2);
    elect(cluster, 1, [1], [1]);
    act(cluster, 1, (broker) => produce(broker, 1, ['a', 'b', 'c', 'd']));
    act(cluster, 1, (broker) =>
      request(broker, 'DeleteRecords', {
        topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: 2 }] }],
        timeoutMs: 1000,
      }),
    );
    bringUp(cluster, 2);
    sendControllerState(cluster, [1, 2]);
    run(cluster, 5000);
    send(cluster, 1, 'e');
    run(cluster, 5000);
    const follower = testPartition(brokerOf(cluster, 2)).log;
    expect([follower.logStartOffset, follower.logEndOffset, follower.highWatermark]).toEqual([2, 5, 5]);
    expect(getFetcher(brokerOf(cluster, 2).state, 'fetcher-0-1')).not.toBeNull();
  });

  test("replicates batches and updates the follower's high watermark one fetch later", () => {
    const cluster = newTestCluster([1, 2, 3]);
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    send(cluster, 1, 'a');
    expect(values(brokerOf(cluster, 2))).toEqual(['a/0']);
    expect(offsets(brokerOf(cluster, 1))).toEqual({ leo: 1, hw: 1 });
    expect(offsets(brokerOf(cluster, 2))).toEqual({ leo: 1, hw: 0 });
    run(cluster, 500);
    expect(offsets(brokerOf(cluster, 2))).toEqual({ leo: 1, hw: 1 });
  });

  test('completes acks=all as soon as every ISR member has fetched past the record', () => {
    const cluster = newTestCluster([1, 2, 3]);
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    const leader = brokerOf(cluster, 1);
    let answered: number | null = null;
    act(cluster, 1, (broker) => produce(broker, -1, ['a']));
    for (const event of leader.traces) if (event.type === 'HighWatermarkAdvanced') answered = event.highWatermark;
    expect(answered).toBe(1);
    expect(leader.state.delayedProduce.operations.length).toBe(0);
  });

  test('backs off for one second when the follower learns of a topic before its leader', () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2], [2]);
    const follower = brokerOf(cluster, 2);
    expect(getFetcher(follower.state, 'fetcher-0-1')?.partitions[0]?.delayedUntilUs).toBe(follower.nowUs + 1_000_000);
    sendControllerState(cluster, [1]);
    send(cluster, 1, 'a');
    run(cluster, 990);
    expect(values(follower)).toEqual([]);
    run(cluster, 20);
    expect(values(follower)).toEqual(['a/0']);
  });

  test('retries a dead leader every second until LeaderAndIsr names a new one', () => {
    const cluster = newTestCluster([1, 2, 3]);
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    takeDown(cluster, 1);
    const follower = brokerOf(cluster, 2);
    run(cluster, 3500);
    expect(getFetcher(follower.state, 'fetcher-0-1')?.partitions[0]?.delayedUntilUs).toBeGreaterThan(
      follower.nowUs - 1_000_000,
    );
    elect(cluster, 3, [2, 3]);
    run(cluster, 1500);
    expect(getFetcher(follower.state, 'fetcher-0-1')).toBeNull();
    expect(getFetcher(follower.state, 'fetcher-0-3')?.partitions.map((each) => each.key)).toEqual(['orders-0']);
  });

  test('stops a fetcher without partitions and closes its connection', () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    elect(cluster, 2, [1, 2]);
    expect(getFetcher(brokerOf(cluster, 2).state, 'fetcher-0-1')).toBeNull();
    expect([...cluster.links.values()].filter((link) => link.owner === 'fetcher-0-1')).toEqual([]);
  });

  test('stops a fenced follower until LeaderAndIsr brings a new epoch', () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    elect(cluster, 1, [1, 2], [1]);
    run(cluster, 1000);
    const follower = brokerOf(cluster, 2);
    expect(follower.state.failedPartitions).toEqual(['orders-0']);
    expect(getFetcher(follower.state, 'fetcher-0-1')?.partitions).toEqual([]);
    sendControllerState(cluster, [2]);
    expect(follower.state.failedPartitions).toEqual([]);
    send(cluster, 1, 'a');
    run(cluster, 100);
    expect(values(follower)).toEqual(['a/1']);
  });
});

describe('multiple fetchers per source broker (num.replica.fetchers)', () => {
  test('assigns partitions as Kafka does and gives each fetcher its own connection and session', () => {
    const follower = newTestBroker(2, { 'num.replica.fetchers': '3' });
    for (let partitionIndex = 0; partitionIndex < 6; partitionIndex++) {
      sendUpdateMetadata(follower, [1, 2], {
        partitionIndex,
        leader: 1,
        leaderEpoch: 0,
        isr: [1, 2],
        replicas: [1, 2],
      });
      sendLeaderAndIsr(follower, { partitionIndex, leader: 1, replicas: [1, 2], leaderEpoch: 0 });
    }
    // The expected values come from Java's Utils.abs(31 * "orders".hashCode() + partition) % 3, where the sum is
    // negative.
    const shares = mapEntries(follower.state.fetchers).map(([owner, fetcher]) => [
      owner,
      fetcher.partitions.map((each) => each.partition),
    ]);
    expect(shares).toEqual([
      ['fetcher-0-1', [2, 5]],
      ['fetcher-1-1', [1, 4]],
      ['fetcher-2-1', [0, 3]],
    ]);
  });

  test('replicates a single partition over a single connection', () => {
    const cluster = newTestCluster([1, 2], { 'num.replica.fetchers': '4' });
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    send(cluster, 1, 'a');
    expect(values(brokerOf(cluster, 2))).toEqual(['a/0']);
    expect([...cluster.links.values()].filter((link) => link.owner.startsWith('fetcher-')).length).toBe(1);
  });
});

describe('log start offset propagation', () => {
  test('deletes records on followers at the next fetch after the leader deletes them', () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    for (const value of ['a', 'b', 'c']) send(cluster, 1, value);
    run(cluster, 600);
    act(cluster, 1, (broker) =>
      request(broker, 'DeleteRecords', {
        topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: 2 }] }],
        timeoutMs: 10_000,
      }),
    );
    expect(brokerOf(cluster, 1).state.delayedDelete.operations.length).toBe(1);
    run(cluster, 600);
    expect([1, 2].map((id) => testPartition(brokerOf(cluster, id)).log.logStartOffset)).toEqual([2, 2]);
    expect(brokerOf(cluster, 1).state.delayedDelete.operations.length).toBe(0);
  });
});

describe('truncation', () => {
  test('a new replica without epochs starts from its high watermark', () => {
    const cluster = newTestCluster([1, 2]);
    elect(cluster, 1, [1, 2]);
    send(cluster, 1, 'a');
    run(cluster, 1500);
    const follower = brokerOf(cluster, 2);
    expect(testPartition(follower).log.leaderEpochs).toEqual([{ epoch: 0, startOffset: 0 }]);
    expect(truncations(follower)).toEqual([]);
  });

  test("truncates a former leader's unreplicated records at the end of the common epoch", () => {
    const cluster = newTestCluster([1, 2, 3]);
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    send(cluster, 1, 'a');
    run(cluster, 600);
    takeDown(cluster, 1);
    produce(brokerOf(cluster, 1), 1, ['b']);
    elect(cluster, 2, [2, 3]);
    run(cluster, 1500);
    send(cluster, 2, 'c');
    run(cluster, 600);
    bringUp(cluster, 1);
    sendControllerState(cluster, [1]);
    // The zombie broker ignores an epoch that it has already seen, so the controller bumps it.
    elect(cluster, 2, [2, 3]);
    run(cluster, 1500);
    const returned = brokerOf(cluster, 1);
    expect(values(returned)).toEqual(['a/0', 'c/1']);
    expect(truncations(returned)).toEqual([[2, 1, 'divergingEpoch']]);
  });

  test('keeps committed records on a follower whose high watermark lags (KIP-101, scenario 1)', () => {
    const cluster = newTestCluster([1, 2, 3], LAG);
    elect(cluster, 3, [1, 2, 3]);
    run(cluster, 1500);
    send(cluster, 3, 'm1');
    run(cluster, 600);
    send(cluster, 3, 'm2', -1);
    expect([1, 2, 3].map((id) => offsets(brokerOf(cluster, id)).hw)).toEqual([1, 1, 2]);
    takeDown(cluster, 3);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    takeDown(cluster, 1);
    elect(cluster, 2, [2]);
    run(cluster, 100);
    expect(values(brokerOf(cluster, 2))).toEqual(['m1/0', 'm2/0']);
    expect(offsets(brokerOf(cluster, 2))).toEqual({ leo: 2, hw: 2 });
  });

  test('truncates repeatedly after unclean elections until it reaches a common epoch (KIP-279)', () => {
    const cluster = newTestCluster([1, 2], LAG);
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    send(cluster, 1, 'a');
    run(cluster, 600);
    // Epoch 1: broker 2 alone writes b.
    takeDown(cluster, 1);
    elect(cluster, 2, [2]);
    send(cluster, 2, 'b');
    // Epoch 2: broker 1 alone writes c d e.
    takeDown(cluster, 2);
    bringUp(cluster, 1);
    elect(cluster, 1, [1]);
    for (const value of ['c', 'd', 'e']) send(cluster, 1, value);
    // Epoch 3: broker 2 alone writes f.
    takeDown(cluster, 1);
    bringUp(cluster, 2);
    elect(cluster, 2, [2]);
    send(cluster, 2, 'f');
    // Epoch 4: broker 1 alone writes g h; then broker 2 follows.
    takeDown(cluster, 2);
    bringUp(cluster, 1);
    elect(cluster, 1, [1]);
    for (const value of ['g', 'h']) send(cluster, 1, value);
    bringUp(cluster, 2);
    elect(cluster, 1, [1]);
    run(cluster, 2000);
    const [first, second] = [brokerOf(cluster, 1), brokerOf(cluster, 2)];
    expect(values(first)).toEqual(['a/0', 'c/2', 'd/2', 'e/2', 'g/4', 'h/4']);
    expect(values(second)).toEqual(values(first));
    expect(truncations(second)).toEqual([
      [3, 2, 'divergingEpoch'],
      [2, 1, 'divergingEpoch'],
    ]);
  });
});

describe('rejoining', () => {
  test('appends a returning broker to the ISR once it has caught up', () => {
    const cluster = newTestCluster([1, 2, 3], LAG);
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    takeDown(cluster, 2);
    send(cluster, 1, 'a');
    run(cluster, 16_000, 100);
    expect(cluster.znode.isr).toEqual([1, 3]);
    expect(offsets(brokerOf(cluster, 1)).hw).toBe(1);
    bringUp(cluster, 2);
    run(cluster, 3000);
    expect(values(brokerOf(cluster, 2))).toEqual(['a/0']);
    expect(cluster.znode.isr).toEqual([1, 3, 2]);
    expect(leaderRole(brokerOf(cluster, 1)).committedIsr).toEqual([1, 3, 2]);
  });

  test('a zombie leader keeps acknowledging acks=1, never acks=all', () => {
    const cluster = newTestCluster([1, 2, 3]);
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    takeDown(cluster, 1);
    elect(cluster, 2, [2, 3]);
    const zombie = brokerOf(cluster, 1);
    const one = produce(zombie, 1, ['x']);
    expect(produceError(zombie.effects, one)).toBe(0);
    const all = produce(zombie, -1, ['y']);
    expect(produceError(zombie.effects, all)).toBeNull();
    expect(offsets(zombie).hw).toBe(0);
    expect(
      sendLeaderAndIsr(zombie, { leader: 2, replicas: [1, 2, 3], isr: [2, 3], leaderEpoch: 1, partitionEpoch: 1 }),
    ).toBe(0);
    expect(produceError(zombie.effects, all)).toBe(6);
  });
});
