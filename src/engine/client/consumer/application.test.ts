import { describe, expect, test } from 'vitest';
import { buildEndTxnMarker } from '../../protocol/control-batch.ts';
import { utf8Encode } from '../../kernel/bytes.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { buildBatch, recordCount, stampBatch } from '../../protocol/record-batch.ts';
import {
  appendValues,
  newTestBrokers,
  TOPIC,
  type TestBrokers,
  type TestPartition,
} from '../shared/brokers.test-support.ts';
import { newTestCluster, type TestCluster } from '../shared/cluster.test-support.ts';
import type { ClientTrace } from '../trace.ts';
import type { ConsumerCommand } from './commands.ts';
import { consumerClient, type ConsumerConfig, type ConsumerState } from './consumer-client.ts';
import { newTestCoordinator, type TestCoordinator } from './group/coordinator.test-support.ts';

type Cluster = TestCluster<ConsumerState, ConsumerCommand>;

function start(
  brokers: TestBrokers,
  setup: Partial<ConsumerConfig> & { readonly coordinator?: TestCoordinator } = {},
): Cluster {
  const { coordinator, ...config } = setup;
  const configs = { 'auto.offset.reset': 'earliest', ...config.configs };
  const cluster = newTestCluster<ConsumerConfig, ConsumerState, ConsumerCommand>(
    consumerClient,
    { clientId: 'consumer-1', bootstrap: [{ host: 'b1', port: 9092 }], topic: TOPIC, ...config, configs },
    coordinator?.handler ?? brokers.handler,
  );
  cluster.runUntilMs(1500);
  return cluster;
}

function brokersWith(...written: readonly string[]): TestBrokers {
  const brokers = newTestBrokers([1], 1);
  if (written.length > 0) appendValues(only(brokers), written);
  return brokers;
}

function only(brokers: TestBrokers): TestPartition {
  return brokers.partitions[0] as TestPartition;
}

function values(cluster: Cluster, type: 'RecordProcessed' | 'ProcessingFailed'): string[] {
  return cluster.events.flatMap(({ event }) => (event.type === type ? [event.value] : []));
}

function polls(cluster: Cluster): (readonly string[])[] {
  return cluster.events.flatMap(({ event }) => (event.type === 'RecordsConsumed' ? [event.values] : []));
}

function happened(cluster: Cluster, ...types: ClientTrace['type'][]): string[] {
  return cluster.events.flatMap(({ event }) => (types.includes(event.type) ? [event.type] : []));
}

function positionOf(cluster: Cluster): number | null | undefined {
  return mapGet(cluster.state().partitions, `${TOPIC}-0`)?.position;
}

describe('consumer application', () => {
  test('takes up to max.poll.records and polls again after processing them', () => {
    const cluster = start(brokersWith('a', 'b', 'c', 'd', 'e'), {
      configs: { 'max.poll.records': '2' },
      processingMs: 1000,
    });
    expect(polls(cluster)).toEqual([['a', 'b']]);
    expect(positionOf(cluster)).toBe(2);
    cluster.runUntilMs(6000);
    expect(polls(cluster)).toEqual([['a', 'b'], ['c', 'd'], ['e']]);
    expect(values(cluster, 'RecordProcessed')).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('stops fetching a partition while its buffered records wait', () => {
    const brokers = brokersWith('a');
    const cluster = start(brokers, { processingMs: 10_000 });
    appendValues(only(brokers), ['b']);
    cluster.runUntilMs(9000);
    appendValues(only(brokers), ['c']);
    const fetches = cluster.requests.filter(({ frame }) => frame.api === 'Fetch').length;
    cluster.runUntilMs(9900);
    expect(cluster.requests.filter(({ frame }) => frame.api === 'Fetch')).toHaveLength(fetches);
    cluster.runUntilMs(40_000);
    expect(values(cluster, 'RecordProcessed')).toEqual(['a', 'b', 'c']);
  });

  test('rereads a failed record without skipping any', () => {
    const cluster = start(brokersWith('a', 'b', 'c', 'd', 'e', 'f'), { processingMs: 10, failEvery: 3 });
    cluster.runUntilMs(20_000);
    expect(values(cluster, 'ProcessingFailed').length).toBeGreaterThan(0);
    expect(values(cluster, 'RecordProcessed')).toEqual(['a', 'b', 'c', 'd', 'e', 'f']);
  });

  test('retries a poison record and processes the other partition, until a seek skips it', () => {
    const brokers = newTestBrokers([1], 2);
    appendValues(only(brokers), ['a', 'bad', 'b']);
    appendValues(brokers.partitions[1] as TestPartition, ['c', 'd']);
    const cluster = start(brokers, { poisonValue: 'bad' });
    cluster.runUntilMs(5000);
    const attempts = values(cluster, 'ProcessingFailed').length;
    expect(attempts).toBeGreaterThan(2);
    expect(attempts).toBeLessThan(6);
    expect(values(cluster, 'RecordProcessed')).toEqual(['a', 'c', 'd']);
    expect(cluster.state().application.blocked).toEqual([{ key: `${TOPIC}-0`, offset: 1, attempts }]);
    cluster.command({ type: 'seek', commandId: 1, topic: TOPIC, partition: 0, to: 2 });
    cluster.runUntilMs(7000);
    expect(values(cluster, 'RecordProcessed')).toEqual(['a', 'c', 'd', 'b']);
    expect(cluster.state().application.blocked).toEqual([]);
  });

  test.each([
    ['beforeProcessing', ['PositionsCommitted', 'RecordProcessed', 'RecordProcessed']],
    ['afterProcessing', ['RecordProcessed', 'RecordProcessed', 'PositionsCommitted']],
  ] as const)('commits %s', (commit, order) => {
    const brokers = brokersWith('a', 'b');
    const coordinator = newTestCoordinator(brokers);
    const cluster = start(brokers, { group: 'billing', commit, processingMs: 100, coordinator });
    expect(happened(cluster, 'PositionsCommitted', 'RecordProcessed')).toEqual(order);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(2);
  });

  test('rereads records without processing them when the commit before processing fails', () => {
    const brokers = brokersWith('a');
    const coordinator = newTestCoordinator(brokers);
    coordinator.errors.OffsetCommit = ['REBALANCE_IN_PROGRESS'];
    const cluster = start(brokers, { group: 'billing', commit: 'beforeProcessing', processingMs: 100, coordinator });
    cluster.runUntilMs(4000);
    expect(polls(cluster)).toEqual([['a'], ['a']]);
    expect(values(cluster, 'RecordProcessed')).toEqual(['a']);
  });

  test('retries a commit with its original offsets even after a leader change', () => {
    const brokers = brokersWith('a');
    const coordinator = newTestCoordinator(brokers);
    coordinator.errors.OffsetCommit = Array.from({ length: 6 }, () => 'COORDINATOR_LOAD_IN_PROGRESS' as const);
    const configs = { 'metadata.max.age.ms': '300', 'retry.backoff.ms': '500' };
    const cluster = start(brokers, {
      group: 'billing',
      commit: 'beforeProcessing',
      processingMs: 100,
      coordinator,
      configs,
    });
    only(brokers).leaderEpoch = 5;
    cluster.runUntilMs(9000);
    expect(happened(cluster, 'PositionsCommitted', 'RecordProcessed')).toEqual([
      'PositionsCommitted',
      'RecordProcessed',
    ]);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(1);
  });

  test('returns no records while paused and misses none after resuming', () => {
    const brokers = brokersWith('a');
    const cluster = start(brokers);
    cluster.command({ type: 'pauseConsumer', commandId: 1 });
    appendValues(only(brokers), ['b']);
    cluster.runUntilMs(4000);
    expect(polls(cluster)).toEqual([['a']]);
    cluster.command({ type: 'resumeConsumer', commandId: 2 });
    cluster.runUntilMs(5000);
    expect(polls(cluster)).toEqual([['a'], ['b']]);
  });

  test('seeks to an offset or the start and rejects an unassigned partition', () => {
    const cluster = start(brokersWith('a', 'b', 'c'));
    cluster.command({ type: 'seek', commandId: 1, topic: TOPIC, partition: 0, to: 1 });
    cluster.runUntilMs(3000);
    cluster.command({ type: 'seek', commandId: 2, topic: TOPIC, partition: 0, to: 'earliest' });
    cluster.command({ type: 'seek', commandId: 3, topic: TOPIC, partition: 7, to: 0 });
    cluster.runUntilMs(4000);
    expect(polls(cluster)).toEqual([
      ['a', 'b', 'c'],
      ['b', 'c'],
      ['a', 'b', 'c'],
    ]);
    expect(happened(cluster, 'CommandRefused')).toHaveLength(1);
  });
});

describe('isolation', () => {
  /**
   * Producer 7 writes and aborts, producer 8 writes and commits in between, then producer 7 writes again and commits.
   */
  function transactions(): TestBrokers {
    const brokers = brokersWith();
    const partition = only(brokers);
    const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);
    const add = (batch: Uint8Array): void => {
      partition.batches.push(stampBatch(batch, { baseOffset: partition.highWatermark, leaderEpoch: 0 }, allocate));
      partition.highWatermark += recordCount(batch);
    };
    const write = (producerId: number, value: string): void =>
      add(
        buildBatch(
          [{ timestamp: 0, key: null, value: utf8Encode(value), headers: [] }],
          { producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true },
          allocate,
        ),
      );
    const end = (producerId: number, result: 'ABORT' | 'COMMIT'): void =>
      add(buildEndTxnMarker({ result, producerId, producerEpoch: 0, coordinatorEpoch: 0, timestampMs: 0 }, allocate));
    write(7, 'aborted');
    write(8, 'committed');
    end(7, 'ABORT');
    write(7, 'again');
    end(8, 'COMMIT');
    end(7, 'COMMIT');
    partition.aborted = [{ producerId: 7, firstOffset: 0 }];
    return brokers;
  }

  test('read_committed sends its isolation level and skips aborted records', () => {
    const cluster = start(transactions(), { configs: { 'isolation.level': 'read_committed' } });
    expect(polls(cluster).flat()).toEqual(['committed', 'again']);
    expect(positionOf(cluster)).toBe(6);
    const fetch = cluster.requests.find(({ frame }) => frame.api === 'Fetch')?.frame;
    expect(fetch?.api === 'Fetch' && fetch.body.isolationLevel).toBe(1);
  });

  test('read_uncommitted returns everything except markers', () => {
    expect(polls(start(transactions())).flat()).toEqual(['aborted', 'committed', 'again']);
  });

  test('read_committed skips aborted records when polling one record at a time', () => {
    const cluster = start(transactions(), {
      configs: { 'isolation.level': 'read_committed', 'max.poll.records': '1' },
      processingMs: 1,
    });
    expect(polls(cluster).flat()).toEqual(['committed', 'again']);
  });
});

describe('position changes', () => {
  const often = { 'metadata.max.age.ms': '500' };

  test('rereads unprocessed records after a leader change without skipping any', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const cluster = start(brokers, {
      configs: { ...often, 'auto.offset.reset': 'latest' },
      processingMs: 3000,
      failEvery: 1,
    });
    appendValues(only(brokers), ['a', 'b']);
    cluster.runUntilMs(2500);
    // This is a leader's response for epoch -1.
    Object.assign(only(brokers), { leader: 2, leaderEpoch: 1, epochEnd: { leaderEpoch: -1, endOffset: -1 } });
    cluster.runUntilMs(6000);
    expect(polls(cluster)).toEqual([
      ['a', 'b'],
      ['a', 'b'],
    ]);
    expect(cluster.requests.map(({ frame }) => frame.api)).not.toContain('OffsetForLeaderEpoch');
  });

  test.each([
    ['truncation', { leaderEpoch: 0, endOffset: 2 }, ['new2', 'new3', 'new4']],
    ['reset', { leaderEpoch: -1, endOffset: -1 }, ['a', 'b', 'new2', 'new3', 'new4']],
  ])('discards records that were fetched before a %s', (_, epochEnd, expected) => {
    const brokers = newTestBrokers([1, 2], 1);
    for (const value of ['a', 'b', 'lost2', 'lost3']) appendValues(only(brokers), [value]);
    const cluster = start(brokers, { configs: { ...often, 'max.poll.records': '3' }, processingMs: 1000 });
    cluster.command({ type: 'pauseConsumer', commandId: 1 });
    Object.assign(only(brokers), {
      leader: 2,
      leaderEpoch: 1,
      highWatermark: 2,
      batches: only(brokers).batches.slice(0, 2),
      epochEnd,
    });
    appendValues(only(brokers), ['new2', 'new3', 'new4']);
    cluster.runUntilMs(5000);
    cluster.command({ type: 'resumeConsumer', commandId: 2 });
    cluster.runUntilMs(12_000);
    expect(polls(cluster).flat()).toEqual(['a', 'b', 'lost2', ...expected]);
  });

  test('applies the later of two simultaneous seeks', () => {
    const cluster = start(brokersWith('a', 'b'));
    for (const to of ['latest', 'earliest'] as const)
      cluster.command({ type: 'seek', commandId: 1, topic: TOPIC, partition: 0, to });
    cluster.runUntilMs(4000);
    expect(polls(cluster).flat()).toEqual(['a', 'b', 'a', 'b']);
  });
});
