import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Codecs } from '../../kernel/codecs.ts';
import { isReady } from '../../network-client/network-client.ts';
import { recordCount } from '../../protocol/record-batch.ts';
import { newTestBrokers, valuesOf, type TestBrokers } from '../shared/brokers.test-support.ts';
import type { Handler } from '../shared/cluster.test-support.ts';
import { produces, put, start, traced } from './producer.test-support.ts';

describe('partitions', () => {
  interface Vector {
    readonly key: string;
    readonly partitionFor3_6_12: readonly [number, number, number];
  }
  const vectors = JSON.parse(
    readFileSync(new URL('../../../testing/goldens/vectors/partitioner.json', import.meta.url), 'utf8'),
  ) as Vector[];

  test.each([
    [3, 0],
    [6, 1],
    [12, 2],
  ] as const)('maps keys to the same partitions as Kafka with %d partitions', (partitionCount, column) => {
    const brokers = newTestBrokers([1], partitionCount);
    const cluster = start(brokers);
    const some = vectors.slice(0, 12);
    some.forEach((vector, i) => put(cluster, `value-${i}`, { partition: null, key: vector.key }));
    cluster.runUntilMs(1000);
    expect(some.length).toBe(12);
    some.forEach((vector, i) =>
      expect(valuesOf(brokers.partitions[vector.partitionFor3_6_12[column]] as never), vector.key).toContain(
        `value-${i}`,
      ),
    );
  });

  test('keeps records without a key on one partition until a batch is full', () => {
    const brokers = newTestBrokers([1], 6);
    const cluster = start(brokers, { configs: { 'batch.size': '400', 'linger.ms': '5' } });
    for (let i = 0; i < 60; i++) put(cluster, `record-${i}-xxxxxxxxxxxxxxxxxxxx`, { partition: null });
    cluster.runUntilMs(1000);
    const counts = brokers.partitions.map((partition) => valuesOf(partition).length);
    expect(counts.reduce((sum, count) => sum + count, 0)).toBe(60);
    expect(counts.filter((count) => count > 0).length).toBeGreaterThan(1);
    expect(
      Math.max(...produces(cluster).flatMap((request) => request.batches.map((batch) => batch.length))),
    ).toBeGreaterThan(3);
  });
});

describe('a repeatable workload', () => {
  test('connects to every leader before its first record', () => {
    const connectedCount = (repeatable: boolean): number => {
      const { net } = start(newTestBrokers([1, 2, 3], 3), { workload: { repeatable } }).state();
      return [1, 2, 3].filter((nodeId) => isReady(net, nodeId)).length;
    };
    expect(connectedCount(true)).toBe(3);
    expect(connectedCount(false)).toBeLessThan(3);
  });

  test('spreads records without a key evenly', () => {
    const brokers = newTestBrokers([1], 6);
    const workload = { repeatable: true, recordsPerSecond: 10, recordCount: 120, valueBytes: 100 };
    start(brokers, { configs: { 'batch.size': '1' }, workload }).runUntilMs(15_000);
    for (const partition of brokers.partitions)
      expect(Math.abs(valuesOf(partition).length - 20)).toBeLessThanOrEqual(1);
  });
});

describe('the partitioner', () => {
  test('switches partition after batch.size bytes when records are sent one by one', () => {
    const brokers = newTestBrokers([1], 12);
    const cluster = start(brokers, { configs: { 'batch.size': '1000' } });
    const value = 'x'.repeat(100);
    for (let i = 0; i < 60; i++) {
      put(cluster, value, { partition: null });
      cluster.runUntilMs(cluster.nowUs() / 1000 + 20);
    }
    const partitions = traced(cluster, 'RecordsAcknowledged').map((event) => event.partition);
    const changes = partitions.flatMap((partition, i) => (i > 0 && partition !== partitions[i - 1] ? [i] : []));
    // Each batch has 61 bytes of overhead and a 109-byte record, so the sixth reaches 1,000 bytes.
    expect(changes.every((at) => at % 6 === 0)).toBe(true);
    expect(changes.some((at) => at % 12 !== 0)).toBe(true);
  });

  test('steers records without a key away from a slow broker', () => {
    const brokers = newTestBrokers([1, 2, 3], 3);
    const stuck: Handler = (request) =>
      request.frame.api === 'Produce' && request.nodeId === 3 ? { kind: 'silent' } : brokers.handler(request);
    const counts = (adaptive: string): number[] => {
      const configs = {
        'batch.size': '200',
        'partitioner.adaptive.partitioning.enable': adaptive,
        'max.in.flight.requests.per.connection': '1',
      };
      const cluster = start(brokers, { handler: stuck, configs });
      const sent = [0, 0, 0];
      for (let i = 0; i < 600; i++) {
        put(cluster, 'x'.repeat(100), { partition: null });
        cluster.runUntilMs(cluster.nowUs() / 1000 + 5);
      }
      for (const event of traced(cluster, 'RecordsAcknowledged'))
        sent[event.partition] = (sent[event.partition] ?? 0) + event.recordCount;
      return sent;
    };
    const acknowledged = (sent: readonly number[]): number => (sent[0] ?? 0) + (sent[1] ?? 0);
    expect(acknowledged(counts('true'))).toBeGreaterThan(500);
    expect(acknowledged(counts('false'))).toBeLessThan(450);
  });

  test('RoundRobinPartitioner skips every other partition when each record starts a batch, as in 3.9', () => {
    const brokers = newTestBrokers([1], 4);
    const cluster = start(brokers, {
      configs: { 'partitioner.class': 'org.apache.kafka.clients.producer.RoundRobinPartitioner' },
    });
    for (let i = 0; i < 12; i++) {
      put(cluster, `${i}`, { partition: null });
      cluster.runUntilMs(cluster.nowUs() / 1000 + 20);
    }
    expect(brokers.partitions.map((partition) => valuesOf(partition).length)).toEqual([0, 6, 0, 6]);
  });

  test('RoundRobinPartitioner ignores keys', () => {
    const brokers = newTestBrokers([1], 3);
    const cluster = start(brokers, {
      configs: { 'partitioner.class': 'org.apache.kafka.clients.producer.RoundRobinPartitioner' },
    });
    for (let i = 0; i < 6; i++) {
      put(cluster, `${i}`, { partition: null, key: 'same' });
      cluster.runUntilMs(cluster.nowUs() / 1000 + 20);
    }
    expect(brokers.partitions.map((partition) => valuesOf(partition).length)).toEqual([2, 2, 2]);
  });

  test('skips a leader that is unavailable for partitioner.availability.timeout.ms until it recovers', () => {
    const lateRecordsOfDeadLeader = (
      timeoutMs: string,
    ): { readonly whileDead: number; readonly afterwards: number } => {
      const brokers = newTestBrokers([1, 2], 2);
      const cluster = start(brokers, {
        configs: { 'batch.size': '100', 'partitioner.availability.timeout.ms': timeoutMs },
      });
      const send = (name: string): void => {
        for (let i = 0; i < 40; i++) {
          put(cluster, name.padEnd(100, '.'), { partition: null });
          cluster.runUntilMs(cluster.nowUs() / 1000 + 10);
        }
      };
      send('before');
      cluster.kill(2);
      send('early');
      send('late');
      cluster.start(2);
      cluster.runUntilMs(5000);
      send('back');
      const count = (name: string): number =>
        valuesOf(brokers.partitions[1] as never).filter((value) => value.startsWith(name)).length;
      return { whileDead: count('late'), afterwards: count('back') };
    };
    expect(lateRecordsOfDeadLeader('0').whileDead).toBeGreaterThan(0);
    const { whileDead, afterwards } = lateRecordsOfDeadLeader('100');
    expect(whileDead).toBe(0);
    expect(afterwards).toBeGreaterThan(10);
  });

  test('partitioner.ignore.keys treats keyed records as if they had none', () => {
    const brokers = newTestBrokers([1], 4);
    const cluster = start(brokers, { configs: { 'partitioner.ignore.keys': 'true' } });
    for (let i = 0; i < 12; i++) put(cluster, `${i}`, { partition: null, key: `key-${i}` });
    cluster.runUntilMs(500);
    expect(brokers.partitions.filter((partition) => valuesOf(partition).length > 0).length).toBe(1);
  });
});

describe('oversized batches', () => {
  /** Returns a broker handler that rejects batches above a record count. */
  const takes =
    (brokers: TestBrokers, max: number): Handler =>
    (request) => {
      if (request.frame.api !== 'Produce') return brokers.handler(request);
      const partition = brokers.partitions[0] as { produceError: string | null };
      const batches = request.frame.body.topicData.flatMap((topic) =>
        topic.partitionData.flatMap((data) => data.records ?? []),
      );
      partition.produceError = batches.some((batch) => recordCount(batch) > max) ? 'MESSAGE_TOO_LARGE' : null;
      return brokers.handler(request);
    };

  test('splits an oversized batch and resends the pieces in order without a backoff', () => {
    const brokers = newTestBrokers([1], 1);
    // Everything compresses to almost nothing, so later batches hold more than batch.size of records.
    const codecs: Codecs = { compress: () => new Uint8Array(4), decompress: () => null };
    const configs = { 'batch.size': '400', 'linger.ms': '5', 'compression.type': 'gzip' };
    const cluster = start(brokers, { handler: takes(brokers, 15), configs, codecs });
    for (let i = 0; i < 60; i++) {
      put(cluster, `warm-${i}`);
      cluster.runUntilMs(cluster.nowUs() / 1000 + 10);
    }
    const before = traced(cluster, 'RecordsAcknowledged').length;
    const values = Array.from({ length: 30 }, (_, i) => `${i}-xxxxxxxxxxxx`);
    for (const value of values) put(cluster, value);
    cluster.runUntilMs(cluster.nowUs() / 1000 + 30);
    expect(traced(cluster, 'BatchSplit')[0]?.pieceCount).toBeGreaterThan(1);
    expect(
      traced(cluster, 'RecordsAcknowledged')
        .slice(before)
        .flatMap((event) => event.values),
    ).toEqual(values);
  });

  test('resends the same batch until it expires when splitting cannot shrink it, as in 3.9', () => {
    const brokers = newTestBrokers([1], 1);
    const configs = { 'linger.ms': '5', 'delivery.timeout.ms': '1000', 'request.timeout.ms': '900' };
    const cluster = start(brokers, { handler: takes(brokers, 1), configs });
    for (const value of ['a', 'b']) put(cluster, value);
    cluster.runUntilMs(2000);
    expect(traced(cluster, 'BatchSplit').length).toBeGreaterThan(100);
    expect(traced(cluster, 'BatchSplit')[0]).toMatchObject({ recordCount: 2, pieceCount: 1 });
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'TimeoutException', values: ['a', 'b'] }]);
  });

  test('fails a single oversized record', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { handler: takes(brokers, 0) });
    put(cluster, 'a');
    cluster.runUntilMs(500);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'MESSAGE_TOO_LARGE', values: ['a'] }]);
  });
});
