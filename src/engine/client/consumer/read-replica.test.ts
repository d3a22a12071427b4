import { describe, expect, test } from 'vitest';
import { appendValues, newTestBrokers, TOPIC, type TestBrokers } from '../shared/test-brokers.ts';
import { newTestCluster, type TestCluster } from '../shared/test-cluster.ts';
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

/** Brokers 1 (the leader) and 2, which is the one to read from. */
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

/** Who was asked for records since then, without repetitions. */
function askedNodes(cluster: Cluster, sinceMs = 0): readonly number[] {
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
  test('the leader is asked once, with the rack, and then only the replica that it names', () => {
    const cluster = start(closestIsTwo());
    expect(askedNodes(cluster)).toEqual([1, 2]);
    expect(cluster.requests.flatMap(({ frame }) => (frame.api === 'Fetch' ? [frame.body.rackId] : []))[0]).toBe('r2');
    expect(consumed(cluster)).toEqual(['a', 'b']);
    expect(changes(cluster)).toEqual([[2, 'closest']]);
  });

  test('after metadata.max.age.ms the leader is asked again, not before', () => {
    const cluster = start(closestIsTwo(), { 'metadata.max.age.ms': '5000' });
    cluster.runUntilMs(4900);
    expect(askedNodes(cluster)).toEqual([1, 2]);
    cluster.runUntilMs(6000);
    expect(askedNodes(cluster)).toEqual([1, 2, 1, 2]);
    expect(changes(cluster)).toEqual([
      [2, 'closest'],
      [1, 'expired'],
      [2, 'closest'],
    ]);
  });

  test('OFFSET_OUT_OF_RANGE there leads back to the leader, and resets nothing', () => {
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

  test('a replica that is gone leads back to the leader', () => {
    const brokers = closestIsTwo();
    const cluster = start(brokers);
    cluster.kill(2);
    Object.assign(partitionOf(brokers), { closest: null });
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(3000);
    expect(changes(cluster)).toContainEqual([1, 'unavailable']);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });

  test('a new leader is asked anew', () => {
    const brokers = closestIsTwo();
    const cluster = start(brokers, { 'metadata.max.age.ms': '2000' });
    Object.assign(partitionOf(brokers), { leader: 2, leaderEpoch: 1, closest: null });
    cluster.runUntilMs(4500);
    expect(askedNodes(cluster, 4000)).toEqual([2]);
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(5500);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });
});
