import { describe, expect, test } from 'vitest';
import { FEATURES, KRAFT_FEATURES } from '../../protocol/features.ts';
import {
  appendValues,
  newTestBrokers,
  TOPIC,
  type TestBrokers,
  type TestPartition,
} from '../shared/brokers.test-support.ts';
import { newTestCluster, type TestCluster } from '../shared/cluster.test-support.ts';
import type { ClientTrace } from '../trace.ts';
import { consumerClient, type ConsumerConfig, type ConsumerState } from './consumer-client.ts';

type Cluster = TestCluster<ConsumerState, never>;

function start(brokers: TestBrokers, setup: Partial<ConsumerConfig> = {}): Cluster {
  const bootstrap = brokers.brokerIds.map((id) => ({ host: `b${id}`, port: 9092 }));
  const config: ConsumerConfig = {
    clientId: 'consumer-1',
    bootstrap,
    topic: TOPIC,
    ...setup,
    configs: { 'auto.offset.reset': 'earliest', ...setup.configs },
  };
  const cluster = newTestCluster<ConsumerConfig, ConsumerState, never>(consumerClient, config, brokers.handler);
  cluster.runUntilMs(1500);
  return cluster;
}

function partitionOf(brokers: TestBrokers, index = 0): TestPartition {
  return brokers.partitions[index] as TestPartition;
}

function traced<Type extends ClientTrace['type']>(
  cluster: Cluster,
  type: Type,
): Extract<ClientTrace, { type: Type }>[] {
  const isWanted = (event: ClientTrace): event is Extract<ClientTrace, { type: Type }> => event.type === type;
  return cluster.events.flatMap(({ event }) => (isWanted(event) ? [event] : []));
}

function consumed(cluster: Cluster): string[] {
  return traced(cluster, 'RecordsConsumed').flatMap((event) => event.values);
}

function apis(cluster: Cluster): string[] {
  return cluster.requests.map(({ frame }) => frame.api);
}

/** Moves leadership to broker 2 in the next epoch, with the given log. */
function fail(partition: TestPartition, over: Partial<TestPartition>): void {
  Object.assign(partition, { leader: 2, leaderEpoch: partition.leaderEpoch + 1, ...over });
}

describe('initial position', () => {
  test('earliest reads from the start', () => {
    const brokers = newTestBrokers([1], 1);
    appendValues(partitionOf(brokers), ['a', 'b']);
    const cluster = start(brokers);
    expect(traced(cluster, 'PositionReset')).toMatchObject([{ offset: 0, reason: 'auto.offset.reset=earliest' }]);
    expect(consumed(cluster)).toEqual(['a', 'b']);
  });

  test('latest reads only records appended after the offset lookup', () => {
    const brokers = newTestBrokers([1], 1);
    appendValues(partitionOf(brokers), ['old']);
    const cluster = start(brokers, { configs: { 'auto.offset.reset': 'latest' } });
    appendValues(partitionOf(brokers), ['new']);
    cluster.runUntilMs(3000);
    expect(traced(cluster, 'PositionReset')).toMatchObject([{ offset: 1 }]);
    expect(consumed(cluster)).toEqual(['new']);
  });

  test('none fails without sending ListOffsets or Fetch', () => {
    const brokers = newTestBrokers([1], 1);
    appendValues(partitionOf(brokers), ['a']);
    const cluster = start(brokers, { configs: { 'auto.offset.reset': 'none' } });
    expect(traced(cluster, 'FetchFailed')).toMatchObject([{ error: 'NoOffsetForPartitionException' }]);
    expect(traced(cluster, 'ConsumerFailed')).toMatchObject([{ error: 'NoOffsetForPartitionException' }]);
    expect(apis(cluster)).not.toContain('ListOffsets');
    expect(apis(cluster)).not.toContain('Fetch');
  });

  test('reads only the assigned partitions', () => {
    const brokers = newTestBrokers([1], 3);
    brokers.partitions.forEach((partition, i) => appendValues(partition, [`p${i}`]));
    expect(consumed(start(brokers, { partitions: [1] }))).toEqual(['p1']);
  });
});

describe('closing', () => {
  test('closes its fetch sessions and returns no further records', () => {
    const brokers = newTestBrokers([1, 2], 2);
    const cluster = start(brokers, { configs: { 'fetch.max.wait.ms': '300' } });
    cluster.terminate();
    appendValues(partitionOf(brokers), ['late']);
    cluster.runUntilMs(3000);
    const last = cluster.requests
      .slice(-2)
      .map(({ frame, nodeId }) => [nodeId, frame.api === 'Fetch' ? frame.body.sessionEpoch : frame.api]);
    expect(last.toSorted((a, b) => Number(a[0]) - Number(b[0]))).toEqual([
      [1, -1],
      [2, -1],
    ]);
    expect(consumed(cluster)).toEqual([]);
    expect(cluster.exits).toEqual([{ code: 143, reason: 'SIGTERM' }]);
  });

  test('does not wait for a dead broker', () => {
    const cluster = start(newTestBrokers([1, 2], 2));
    cluster.kill(2);
    cluster.runUntilMs(2000);
    cluster.terminate();
    cluster.runUntilMs(4000);
    expect(cluster.exits).toHaveLength(1);
  });
});

describe('fetching', () => {
  test('sends one fetch per broker with all of its partitions', () => {
    const brokers = newTestBrokers([1, 2], 4);
    const cluster = start(brokers, { configs: { 'fetch.max.wait.ms': '5000' } });
    const fetches = cluster.requests.flatMap(({ frame, nodeId }) =>
      frame.api === 'Fetch'
        ? [[nodeId, frame.body.topics.flatMap((topic) => topic.partitions.map((each) => each.partition))]]
        : [],
    );
    expect(fetches.sort((a, b) => Number(a[0]) - Number(b[0]))).toEqual([
      [1, [0, 2]],
      [2, [1, 3]],
    ]);
  });

  test('skips the records of a batch that precede the position', () => {
    const brokers = newTestBrokers([1], 1);
    appendValues(partitionOf(brokers), ['a', 'b', 'c']);
    partitionOf(brokers).logStartOffset = 2;
    const cluster = start(brokers);
    expect(traced(cluster, 'RecordsConsumed')).toMatchObject([
      { baseOffset: 2, nextOffset: 3, highWatermark: 3, values: ['c'] },
    ]);
  });

  test('returns each record once and in order across fetches', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers);
    for (let i = 0; i < 20; i++) {
      appendValues(partitionOf(brokers), [`r${i}`]);
      cluster.runUntilMs(1500 + i * 300);
    }
    cluster.runUntilMs(9000);
    expect(consumed(cluster)).toEqual(Array.from({ length: 20 }, (_, i) => `r${i}`));
  });
});

describe('leader change', () => {
  test('validates the position with the last read epoch before fetching again', () => {
    const brokers = newTestBrokers([1, 2], 1);
    appendValues(partitionOf(brokers), ['a', 'b']);
    const cluster = start(brokers);
    fail(partitionOf(brokers), {});
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(5000);
    const requested = cluster.requests.flatMap(({ frame, nodeId }) =>
      frame.api === 'OffsetForLeaderEpoch' ? [{ nodeId, ...frame.body.topics[0]?.partitions[0] }] : [],
    );
    expect(requested).toEqual([{ nodeId: 2, partition: 0, currentLeaderEpoch: 1, leaderEpoch: 0 }]);
    expect(traced(cluster, 'PositionReset').length).toBe(1);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });

  test('follows a leader hint immediately and validates the position there', () => {
    const brokers = newTestBrokers([1, 2], 1);
    appendValues(partitionOf(brokers), ['a', 'b']);
    const cluster = start(brokers, { configs: { 'retry.backoff.ms': '60000' } });
    brokers.namesLeader = true;
    fail(partitionOf(brokers), {});
    appendValues(partitionOf(brokers), ['c']);
    cluster.runUntilMs(2100);
    expect(traced(cluster, 'FetchFailed')).toMatchObject([{ error: 'NOT_LEADER_OR_FOLLOWER' }]);
    expect(apis(cluster).filter((api) => api === 'OffsetForLeaderEpoch').length).toBe(1);
    expect(consumed(cluster)).toEqual(['a', 'b', 'c']);
  });

  test('discovers the new leader after the old one is killed', () => {
    const brokers = newTestBrokers([1, 2], 1);
    appendValues(partitionOf(brokers), ['a']);
    const cluster = start(brokers);
    cluster.kill(1);
    cluster.runUntilMs(3000);
    fail(partitionOf(brokers), {});
    appendValues(partitionOf(brokers), ['b']);
    cluster.runUntilMs(8000);
    expect(consumed(cluster)).toEqual(['a', 'b']);
  });

  test('resumes from the point of divergence after a truncation', () => {
    const brokers = newTestBrokers([1, 2], 1);
    appendValues(partitionOf(brokers), ['a', 'b', 'lost']);
    const cluster = start(brokers);
    fail(partitionOf(brokers), { highWatermark: 2, batches: [], epochEnd: { leaderEpoch: 0, endOffset: 2 } });
    appendValues(partitionOf(brokers), ['new']);
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'PositionReset').at(-1)).toMatchObject({ offset: 2, reason: 'truncation detected' });
    expect(consumed(cluster)).toEqual(['a', 'b', 'lost', 'new']);
  });

  test('applies the reset policy when the leader does not know the epoch', () => {
    const brokers = newTestBrokers([1, 2], 1);
    appendValues(partitionOf(brokers), ['a', 'b']);
    const cluster = start(brokers);
    fail(partitionOf(brokers), { highWatermark: 0, batches: [], epochEnd: { leaderEpoch: -1, endOffset: -1 } });
    appendValues(partitionOf(brokers), ['anew']);
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'PositionReset').at(-1)).toMatchObject({ offset: 0, reason: 'auto.offset.reset=earliest' });
    // The reset came from validation, not from an out-of-range fetch.
    expect(traced(cluster, 'FetchFailed').map((event) => event.error)).toEqual(['NOT_LEADER_OR_FOLLOWER']);
    expect(consumed(cluster).at(-1)).toBe('anew');
  });

  test('does not validate a position before any record was read', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const cluster = start(brokers, { configs: { 'auto.offset.reset': 'latest' } });
    fail(partitionOf(brokers), {});
    appendValues(partitionOf(brokers), ['a']);
    cluster.runUntilMs(5000);
    expect(apis(cluster)).not.toContain('OffsetForLeaderEpoch');
    expect(consumed(cluster)).toEqual(['a']);
  });
});

describe('errors', () => {
  test('applies the reset policy on OFFSET_OUT_OF_RANGE', () => {
    const brokers = newTestBrokers([1], 1);
    appendValues(partitionOf(brokers), ['a', 'b']);
    const cluster = start(brokers);
    Object.assign(partitionOf(brokers), { logStartOffset: 5, highWatermark: 5, batches: [] });
    appendValues(partitionOf(brokers), ['f']);
    cluster.runUntilMs(4000);
    expect(traced(cluster, 'FetchFailed')).toMatchObject([{ error: 'OFFSET_OUT_OF_RANGE' }]);
    expect(traced(cluster, 'PositionReset').map((event) => event.offset)).toEqual([0, 5]);
    expect(consumed(cluster)).toEqual(['a', 'b', 'f']);
  });

  test('refreshes metadata and backs off when the leader is stale', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { 'retry.backoff.ms': '200', 'retry.backoff.max.ms': '200' } });
    const before = apis(cluster).filter((api) => api === 'Metadata').length;
    partitionOf(brokers).fetchError = 'NOT_LEADER_OR_FOLLOWER';
    cluster.runUntilMs(4000);
    expect(apis(cluster).filter((api) => api === 'Metadata').length).toBeGreaterThan(before);
    expect(traced(cluster, 'FetchFailed').length).toBeLessThan(15);
    partitionOf(brokers).fetchError = null;
    appendValues(partitionOf(brokers), ['a']);
    cluster.runUntilMs(6000);
    expect(consumed(cluster)).toEqual(['a']);
  });

  test('fails at a corrupt batch', () => {
    const brokers = newTestBrokers([1], 2);
    brokers.partitions.forEach((partition, i) => appendValues(partition, [`p${i}`]));
    const batch = partitionOf(brokers).batches[0] as Uint8Array;
    batch[batch.length - 1] = (batch[batch.length - 1] as number) ^ 1;
    const cluster = start(brokers);
    expect(traced(cluster, 'FetchFailed')).toMatchObject([{ partition: 0, error: 'CORRUPT_MESSAGE' }]);
    expect(traced(cluster, 'ConsumerFailed')).toMatchObject([{ error: 'KafkaException' }]);
    expect(cluster.exits).toMatchObject([{ code: 1 }]);
  });

  test('fails at a batch whose length exceeds the response', () => {
    const brokers = newTestBrokers([1], 2);
    brokers.partitions.forEach((partition, i) => appendValues(partition, [`p${i}`]));
    const batch = partitionOf(brokers).batches[0] as Uint8Array;
    batch[9] = 1;
    const cluster = start(brokers);
    expect(traced(cluster, 'FetchFailed')).toMatchObject([{ partition: 0, error: 'CORRUPT_MESSAGE' }]);
    expect(cluster.exits).toMatchObject([{ code: 1 }]);
  });

  test('fails on OFFSET_OUT_OF_RANGE without a reset policy', () => {
    const brokers = newTestBrokers([1], 1);
    Object.assign(partitionOf(brokers), { logStartOffset: 5, highWatermark: 5 });
    const cluster = start(brokers, { configs: { 'auto.offset.reset': 'none' }, console: { startOffset: 2 } });
    expect(traced(cluster, 'ConsumerFailed')).toMatchObject([{ error: 'OffsetOutOfRangeException' }]);
  });
});

test('sends fetch.min.bytes and fetch.max.wait.ms in a Fetch request', () => {
  const cluster = start(newTestBrokers([1], 1), { configs: { 'fetch.min.bytes': '700', 'fetch.max.wait.ms': '250' } });
  expect(cluster.requests.find(({ frame }) => frame.api === 'Fetch')?.frame.body).toMatchObject({
    minBytes: 700,
    maxWaitMs: 250,
  });
});

test.each([
  { features: FEATURES, fetchCount: 2 },
  { features: KRAFT_FEATURES, fetchCount: 1 },
])(
  'sends $fetchCount Fetch in $features.release while one partition of the broker is buffered',
  ({ features, fetchCount }) => {
    const brokers = newTestBrokers([1], 2);
    appendValues(partitionOf(brokers), ['a', 'b']);
    const cluster = start(brokers, { features, processingMs: 5000, configs: { 'max.poll.records': '1' } });
    expect(apis(cluster).filter((api) => api === 'Fetch')).toHaveLength(fetchCount);
  },
);
