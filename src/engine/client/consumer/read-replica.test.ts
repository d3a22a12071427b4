import { describe, expect, test } from 'vitest';
import { appendValues, newTestBrokers, TOPIC, type TestBrokers } from '../shared/brokers.test-support.ts';
import { newTestCluster, type TestCluster } from '../shared/cluster.test-support.ts';
import { consumerClient, type ConsumerConfig, type ConsumerState } from './consumer-client.ts';

type Cluster = TestCluster<ConsumerState, never>;
const FAR = { brokerId: 2, endOffset: 1_000_000 };

function start(brokers: TestBrokers, configs: Readonly<Record<string, string>> = {}): Cluster {
  const bootstrap = brokers.brokerIds.map((id) => ({ host: `b${id}`, port: 9092 }));
  const base = { 'auto.offset.reset': 'earliest', 'client.rack': 'r2', 'fetch.max.wait.ms': '100', ...configs };
  const cluster = newTestCluster<ConsumerConfig, ConsumerState, never>(
    consumerClient,
    { clientId: 'consumer-1', bootstrap, topic: TOPIC, configs: base },
    brokers.handler,
  );
  cluster.runUntilMs(1000);
  return cluster;
}

/** Creates leader 1 with broker 2 as the preferred read replica. */
function closestIsTwo(): TestBrokers {
  const brokers = newTestBrokers([1, 2], 1);
  for (const partition of brokers.partitions) Object.assign(partition, { leader: 1, closest: FAR });
  appendValues(partitionOf(brokers), ['a', 'b']);
  return brokers;
}

function partitionOf(brokers: TestBrokers) {
  const [partition] = brokers.partitions;
  if (partition === undefined) throw new Error('a partition');
  return partition;
}

/** Returns the brokers fetched from since `sinceMs`, without consecutive duplicates. */
function fetchedNodes(cluster: Cluster, sinceMs = 0): readonly number[] {
  const nodes = cluster.requests
    .filter(({ frame, atUs }) => frame.api === 'Fetch' && atUs >= sinceMs * 1000)
    .map(({ nodeId }) => nodeId);
  return nodes.filter((node, i) => node !== nodes[i - 1]);
}

function changes(cluster: Cluster): readonly unknown[] {
  return cluster.events.flatMap(({ event }) =>
    event.type === 'ReadReplicaChanged' ? [[event.replica, event.reason]] : [],
  );
}

function consumed(cluster: Cluster): readonly string[] {
  return cluster.events.flatMap(({ event }) => (event.type === 'RecordsConsumed' ? event.values : []));
}

describe('reading from the closest replica', () => {
  test('sends its rack to the leader once and then fetches from the preferred replica', () => {
    const cluster = start(closestIsTwo());
    expect(fetchedNodes(cluster)).toEqual([1, 2]);
    expect(cluster.requests.flatMap(({ frame }) => (frame.api === 'Fetch' ? [frame.body.rackId] : []))[0]).toBe('r2');
    expect(consumed(cluster)).toEqual(['a', 'b']);
    expect(changes(cluster)).toEqual([[2, 'closest']]);
  });

  test('returns to the leader only after metadata.max.age.ms', () => {
    const cluster = start(closestIsTwo(), { 'metadata.max.age.ms': '5000' });
    cluster.runUntilMs(4900);
    expect(fetchedNodes(cluster)).toEqual([1, 2]);
    cluster.runUntilMs(6000);
    expect(fetchedNodes(cluster)).toEqual([1, 2, 1, 2]);
    expect(changes(cluster)).toEqual([
      [2, 'closest'],
      [1, 'expired'],
      [2, 'closest'],
    ]);
  });

  test('returns to the leader without a reset on OFFSET_OUT_OF_RANGE', () => {
    const brokers = closestIsTwo();
    const cluster = start(brokers);
    Object.assign(partitionOf(brokers), { closest: { brokerId: 2, endOffset: 1 } });
    cluster.runUntilMs(1300);
    expect(changes(cluster)).toContainEqual([1, 'offsetOutOfRange']);
    expect(cluster.events.filter(({ event }) => event.type === 'PositionReset').length).toBe(1);
    Object.assign(partitionOf(brokers), { closest: null });
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(2500);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });

  test('returns to the leader when the replica is down', () => {
    const brokers = closestIsTwo();
    const cluster = start(brokers);
    cluster.kill(2);
    Object.assign(partitionOf(brokers), { closest: null });
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(3000);
    expect(changes(cluster)).toContainEqual([1, 'unavailable']);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });

  test('fetches from a newly elected leader', () => {
    const brokers = closestIsTwo();
    const cluster = start(brokers, { 'metadata.max.age.ms': '2000' });
    Object.assign(partitionOf(brokers), { leader: 2, leaderEpoch: 1, closest: null });
    cluster.runUntilMs(4500);
    expect(fetchedNodes(cluster, 4000)).toEqual([2]);
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(5500);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });
});
