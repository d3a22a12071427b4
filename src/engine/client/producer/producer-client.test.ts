import { describe, expect, test } from 'vitest';
import { newTestBrokers, TOPIC, valuesOf } from '../shared/brokers.test-support.ts';
import { newTestCluster, type Handler } from '../shared/cluster.test-support.ts';
import { producerClient, type ProducerCommand, type ProducerConfig, type ProducerState } from './producer-client.ts';
import { ignoreProduce, produces, put, start, traced } from './producer.test-support.ts';

describe('batches', () => {
  test('sends the records of one linger period together when it ends', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { 'linger.ms': '50' } });
    put(cluster, 'warm');
    cluster.runUntilMs(200);
    put(cluster, 'a');
    cluster.runUntilMs(230);
    put(cluster, 'b');
    cluster.runUntilMs(400);
    expect(produces(cluster).at(-1)).toEqual({ atMs: 251, nodeId: 1, batches: [['a', 'b']] });
    expect(traced(cluster, 'RecordsAcknowledged').at(-1)).toMatchObject({
      acks: -1,
      baseOffset: 1,
      recordCount: 2,
      values: ['a', 'b'],
    });
  });

  test('sends a full batch immediately and lets the remainder linger', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { 'linger.ms': '500', 'batch.size': '200' } });
    put(cluster, 'warm');
    cluster.runUntilMs(1000);
    for (const letter of 'abc') put(cluster, letter.repeat(80));
    cluster.runUntilMs(1100);
    expect(
      produces(cluster)
        .slice(1)
        .map((request) => request.batches.flat().map((value) => value[0])),
    ).toEqual([['a'], ['b']]);
    cluster.runUntilMs(2000);
    expect(produces(cluster).at(-1)).toMatchObject({ atMs: 1501 });
  });

  test('one request carries the batches of all partitions that a node leads', () => {
    const brokers = newTestBrokers([1], 3);
    const cluster = start(brokers, { configs: { 'linger.ms': '20' } });
    for (const partition of [0, 1, 2]) put(cluster, `p${partition}`, { partition });
    cluster.runUntilMs(1000);
    expect(produces(cluster).map((request) => request.batches)).toEqual([[['p0'], ['p1'], ['p2']]]);
  });

  test('includes lingering batches in a request to the same node', () => {
    const brokers = newTestBrokers([1, 2], 4);
    const cluster = start(brokers, { configs: { 'linger.ms': '100' } });
    put(cluster, 'warm');
    cluster.runUntilMs(500);
    put(cluster, 'first', { partition: 0 });
    cluster.runUntilMs(560);
    put(cluster, 'with it', { partition: 2 });
    put(cluster, 'of another node', { partition: 1 });
    cluster.runUntilMs(1000);
    expect(
      produces(cluster)
        .slice(1)
        .map(({ batches }) => batches),
    ).toEqual([[['first'], ['with it']], [['of another node']]]);
  });

  test.each([1, 3])('keeps at most %d requests in flight', (limit) => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, {
      handler: ignoreProduce(brokers),
      configs: { 'max.in.flight.requests.per.connection': String(limit), 'batch.size': '100' },
    });
    for (const letter of 'abcdef') put(cluster, letter.repeat(80));
    cluster.runUntilMs(1000);
    expect(produces(cluster).length).toBe(limit);
  });
});

describe('SIGTERM', () => {
  test('flushes lingering records and then exits', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { 'linger.ms': '5000' } });
    put(cluster, 'a');
    cluster.runUntilMs(200);
    cluster.terminate();
    expect(cluster.exits).toEqual([]);
    cluster.runUntilMs(400);
    expect(valuesOf(brokers.partitions[0] as never)).toEqual(['a']);
    expect(traced(cluster, 'RecordsAcknowledged')).toMatchObject([{ values: ['a'] }]);
    expect(cluster.exits).toEqual([{ code: 143, reason: 'SIGTERM' }]);
  });

  test('fails a blocked send() and exits immediately', () => {
    const brokers = newTestBrokers([1], 1);
    brokers.topicKnown = false;
    const cluster = start(brokers);
    put(cluster, 'a');
    cluster.terminate();
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([
      { error: 'KafkaException', message: 'Producer closed while send in progress' },
    ]);
    expect(cluster.exits).toHaveLength(1);
  });
});

describe('errors', () => {
  test('follows a leader hint without a backoff or a metadata refresh', () => {
    const brokers = newTestBrokers([1, 2], 2);
    const noMetadata: Handler = (request) =>
      request.frame.api === 'Metadata' && request.atUs > 500_000 ? { kind: 'silent' } : brokers.handler(request);
    const cluster = start(brokers, { configs: { 'retry.backoff.ms': '5000' }, handler: noMetadata });
    put(cluster, 'before');
    put(cluster, 'elsewhere', { partition: 1 });
    cluster.runUntilMs(1000);
    brokers.namesLeader = true;
    Object.assign(brokers.partitions[0] as object, { leader: 2, leaderEpoch: 1 });
    put(cluster, 'after');
    cluster.runUntilMs(1010);
    expect(traced(cluster, 'ProduceRetried')).toMatchObject([{ error: 'NOT_LEADER_OR_FOLLOWER', attempt: 1 }]);
    expect(traced(cluster, 'MetadataUpdated').at(-1)?.partitions).toEqual([
      { topic: TOPIC, partition: 0, leader: 2, leaderEpoch: 1 },
    ]);
    expect(valuesOf(brokers.partitions[0] as never)).toEqual(['before', 'after']);
  });

  test('refreshes metadata and retries on the new leader after NOT_LEADER_OR_FOLLOWER', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const cluster = start(brokers);
    put(cluster, 'before');
    cluster.runUntilMs(500);
    Object.assign(brokers.partitions[0] as object, { leader: 2, leaderEpoch: 1 });
    put(cluster, 'after');
    cluster.runUntilMs(2000);
    expect(traced(cluster, 'ProduceRetried')).toMatchObject([{ error: 'NOT_LEADER_OR_FOLLOWER', attempt: 1 }]);
    expect(traced(cluster, 'MetadataUpdated').at(-1)?.partitions).toEqual([
      { topic: TOPIC, partition: 0, leader: 2, leaderEpoch: 1 },
    ]);
    expect(produces(cluster).map((request) => request.nodeId)).toEqual([1, 1, 2]);
    expect(valuesOf(brokers.partitions[0] as never)).toEqual(['before', 'after']);
  });

  test('retries REQUEST_TIMED_OUT without refreshing metadata', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers);
    put(cluster, 'warm');
    cluster.runUntilMs(1000);
    const requested = (): number => cluster.requests.filter(({ frame }) => frame.api === 'Metadata').length;
    const before = requested();
    (brokers.partitions[0] as { produceError: string | null }).produceError = 'REQUEST_TIMED_OUT';
    put(cluster, 'x');
    cluster.runUntilMs(1050);
    (brokers.partitions[0] as { produceError: string | null }).produceError = null;
    cluster.runUntilMs(3000);
    expect(traced(cluster, 'ProduceRetried')).toMatchObject([{ error: 'REQUEST_TIMED_OUT' }]);
    expect(traced(cluster, 'RecordsAcknowledged').at(-1)?.values).toEqual(['x']);
    expect(requested()).toBe(before);
  });

  test.each([
    ['kill', 'NETWORK_EXCEPTION', 'Disconnected from node 1'],
    ['silence', 'REQUEST_TIMED_OUT', 'Disconnected from node 1 due to timeout'],
  ] as const)('names the broker in the error when a request is lost by %s', (how, error, message) => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, {
      configs: { retries: '0', 'request.timeout.ms': '2000' },
      handler: ignoreProduce(brokers),
    });
    put(cluster, 'x');
    cluster.runUntilMs(1000);
    cluster[how](1);
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error, message }]);
  });

  test("fails with the broker's error after the retries are exhausted", () => {
    const brokers = newTestBrokers([1], 1);
    (brokers.partitions[0] as { produceError: string }).produceError = 'NOT_ENOUGH_REPLICAS';
    const cluster = start(brokers, { configs: { retries: '2' } });
    put(cluster, 'x');
    cluster.runUntilMs(3000);
    expect(produces(cluster).length).toBe(3);
    const message = 'Messages are rejected since there are fewer in-sync replicas than required.';
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'NOT_ENOUGH_REPLICAS', message, values: ['x'] }]);
  });

  test('fails immediately on a non-retriable error', () => {
    const brokers = newTestBrokers([1], 1);
    (brokers.partitions[0] as { produceError: string }).produceError = 'INVALID_RECORD';
    const cluster = start(brokers);
    put(cluster, 'x');
    cluster.runUntilMs(1000);
    expect(traced(cluster, 'ProduceRetried')).toEqual([]);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'INVALID_RECORD' }]);
  });

  test('uses no retries while the leader is down', () => {
    const brokers = newTestBrokers([1, 2], 1);
    const cluster = start(brokers, { configs: { retries: '2' } });
    cluster.kill(1);
    put(cluster, 'x');
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'ProduceRetried')).toEqual([]);
    Object.assign(brokers.partitions[0] as object, { leader: 2, leaderEpoch: 1 });
    cluster.runUntilMs(8000);
    expect(traced(cluster, 'RecordsAcknowledged')).toMatchObject([{ values: ['x'] }]);
  });

  test("expires an unsendable batch with Kafka's message", () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { 'delivery.timeout.ms': '20000', 'request.timeout.ms': '5000' } });
    cluster.kill(1);
    put(cluster, 'refused');
    cluster.runUntilMs(30_000);
    const message = `Expiring 1 record(s) for ${TOPIC}-0:20000 ms has passed since batch creation`;
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([
      { atMs: 20_100, error: 'TimeoutException', message, values: ['refused'] },
    ]);
  });

  test('expires an in-flight batch on time and ignores its late response', () => {
    const brokers = newTestBrokers([1], 1);
    const late: Handler = (request) => {
      const response = brokers.handler(request);
      return request.frame.api === 'Produce' && response.kind === 'body'
        ? { ...response, afterUs: 4_000_000 }
        : response;
    };
    const configs = {
      'delivery.timeout.ms': '5000',
      'request.timeout.ms': '5000',
      'max.in.flight.requests.per.connection': '1',
    };
    const cluster = start(brokers, { handler: late, configs });
    put(cluster, 'first');
    cluster.runUntilMs(200);
    // This batch waits for the first response, and has been in flight for under a second when it expires.
    put(cluster, 'second');
    cluster.runUntilMs(10_000);
    expect(traced(cluster, 'RecordsFailed').map((event) => [event.atMs, ...event.values])).toEqual([[5200, 'second']]);
    expect(traced(cluster, 'RecordsAcknowledged').map((event) => event.values)).toEqual([['first']]);
    expect(cluster.state().usedBytes).toBe(0);
  });
});

describe('ordering', () => {
  test('sends a retry before later batches with one request in flight', () => {
    const brokers = newTestBrokers([1], 1);
    const partition = brokers.partitions[0] as { produceError: string | null };
    partition.produceError = 'NOT_ENOUGH_REPLICAS';
    const cluster = start(brokers, { configs: { 'max.in.flight.requests.per.connection': '1' } });
    put(cluster, 'a');
    // `b` is queued behind `a` before the error for `a` arrives.
    cluster.runUntilMs(105);
    put(cluster, 'b', { partition: 0 });
    expect(produces(cluster).length).toBe(1);
    cluster.runUntilMs(110);
    partition.produceError = null;
    cluster.runUntilMs(3000);
    expect(traced(cluster, 'ProduceRetried').length).toBe(1);
    expect(valuesOf(brokers.partitions[0] as never)).toEqual(['a', 'b']);
  });

  test('keeps a partition muted when a queued batch expires while another is in flight', () => {
    const brokers = newTestBrokers([1], 1);
    const configs = {
      'max.in.flight.requests.per.connection': '1',
      'delivery.timeout.ms': '5000',
      'request.timeout.ms': '2000',
      'batch.size': '100',
    };
    const cluster = start(brokers, { handler: ignoreProduce(brokers), configs });
    put(cluster, 'a'.repeat(80));
    cluster.runUntilMs(600);
    put(cluster, 'b'.repeat(80));
    cluster.runUntilMs(5700);
    expect(traced(cluster, 'RecordsFailed').map((event) => event.values[0]?.[0])).toEqual(['a', 'b']);
    expect(cluster.state().muted).toEqual([`${TOPIC}-0`]);
    cluster.runUntilMs(9000);
    expect(cluster.state().muted).toEqual([]);
  });
});

describe('acks', () => {
  test('completes acks=0 immediately without an offset and keeps no state', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { acks: '0', 'batch.size': '100', 'linger.ms': '20' } });
    for (const letter of 'abc') put(cluster, letter.repeat(80));
    cluster.runUntilMs(1000);
    expect(traced(cluster, 'RecordsAcknowledged').map((event) => [event.acks, event.baseOffset])).toEqual([
      [0, -1],
      [0, -1],
      [0, -1],
    ]);
    expect(valuesOf(brokers.partitions[0] as never).map((value) => value[0])).toEqual(['a', 'b', 'c']);
  });

  test.each([
    ['0', 0],
    ['1', 1],
    ['all', -1],
    ['-1', -1],
  ] as const)('sends acks=%s as %d', (text, acks) => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { acks: text } });
    put(cluster, 'x');
    cluster.runUntilMs(500);
    expect(cluster.requests.flatMap(({ frame }) => (frame.api === 'Produce' ? [frame.body.acks] : []))).toEqual([acks]);
  });
});

describe('send() blocks', () => {
  test('for an unknown topic until max.block.ms expires', () => {
    const brokers = newTestBrokers([1], 1);
    brokers.topicKnown = false;
    const cluster = start(brokers, { configs: { 'max.block.ms': '3000' } });
    put(cluster, 'x');
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([
      { atMs: 3100, error: 'TimeoutException', message: `Topic ${TOPIC} not present in metadata after 3000 ms.` },
    ]);
  });

  test('for a partition that the topic does not have', () => {
    const cluster = start(newTestBrokers([1], 2), { configs: { 'max.block.ms': '3000' } });
    put(cluster, 'x', { partition: 7 });
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'RecordsFailed')[0]?.message).toBe(
      `Partition 7 of topic ${TOPIC} with partition count 2 is not present in metadata after 3000 ms.`,
    );
  });

  test.each([
    ['metadata', 7, 0],
    ['memory', 1, 1],
  ])('and flushes lingering batches only when waiting for memory: %s', (_, partition, requestCount) => {
    const brokers = newTestBrokers([1], 2);
    const cluster = start(brokers, { configs: { 'linger.ms': '5000', 'buffer.memory': '300', 'batch.size': '200' } });
    put(cluster, 'lingers');
    put(cluster, 'blocks', { partition });
    cluster.runUntilMs(1000);
    expect(produces(cluster)).toHaveLength(requestCount);
  });

  test('while memory is full and keeps blocked records in order', () => {
    const brokers = newTestBrokers([1], 1);
    const slow: Handler = (request) => {
      const response = brokers.handler(request);
      return request.frame.api === 'Produce' && response.kind === 'body' ? { ...response, afterUs: 300_000 } : response;
    };
    const cluster = start(brokers, { handler: slow, configs: { 'buffer.memory': '500', 'batch.size': '200' } });
    for (const letter of 'abcdef') put(cluster, letter.repeat(80));
    expect(cluster.state().blocked.length).toBeGreaterThan(2);
    cluster.runUntilMs(5000);
    expect(valuesOf(brokers.partitions[0] as never).map((value) => value[0])).toEqual(['a', 'b', 'c', 'd', 'e', 'f']);
    expect(cluster.state().usedBytes).toBe(0);
  });

  test("and fails with the buffer pool's message", () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, {
      handler: ignoreProduce(brokers),
      configs: { 'buffer.memory': '300', 'batch.size': '200', 'max.block.ms': '1000' },
    });
    for (const letter of 'ab') put(cluster, letter.repeat(100));
    cluster.runUntilMs(2000);
    const message =
      'Failed to allocate 200 bytes within the configured max blocking time 1000 ms. Total memory: 300 bytes. Available memory: 100 bytes. Poolable size: 200 bytes';
    expect(traced(cluster, 'RecordsFailed')[0]).toMatchObject({
      error: 'BufferExhaustedException',
      message,
      values: ['b'.repeat(100)],
    });
  });

  test('except for a record above max.request.size, which fails immediately', () => {
    const cluster = start(newTestBrokers([1], 1), { configs: { 'max.request.size': '100' } });
    put(cluster, 'x'.repeat(500));
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'MESSAGE_TOO_LARGE' }]);
    expect(cluster.state().blocked).toEqual([]);
  });
});

describe('workload', () => {
  test('generates exactly 300 records in 100 seconds at three per second', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { workload: { recordsPerSecond: 3, valueBytes: 12 } });
    cluster.runUntilMs(100_000);
    const records = brokers.partitions.flatMap(valuesOf);
    expect(records.length).toBe(300);
    expect(new Set(records).size).toBe(300);
    expect(records.every((value) => value.length === 12)).toBe(true);
    const sentMs = produces(cluster)
      .map((request) => request.atMs)
      .slice(1);
    const [first, last] = [sentMs[0] as number, sentMs.at(-1) as number];
    expect(Math.abs(last - first - ((sentMs.length - 1) * 1000) / 3)).toBeLessThan(0.002);
    for (let i = 1; i < sentMs.length; i++)
      expect((sentMs[i] as number) - (sentMs[i - 1] as number)).toBeCloseTo(1000 / 3, 2);
  });

  test('stops after recordCount', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { workload: { recordsPerSecond: 100, recordCount: 7 } });
    cluster.runUntilMs(3000);
    expect(valuesOf(brokers.partitions[0] as never).length).toBe(7);
  });

  test('does not catch up after being blocked for two seconds', () => {
    const brokers = newTestBrokers([1], 1);
    brokers.topicKnown = false;
    const cluster = start(brokers, { workload: { recordsPerSecond: 100 } });
    cluster.runUntilMs(2000);
    brokers.topicKnown = true;
    cluster.runUntilMs(4000);
    const made = valuesOf(brokers.partitions[0] as never).length;
    expect(made).toBeGreaterThan(80);
    expect(made).toBeLessThan(205);
    expect(Math.max(...produces(cluster).map((request) => request.batches.flat().length))).toBe(1);
  });

  test('generates different values after a restart', () => {
    const brokers = newTestBrokers([1], 1);
    const config: ProducerConfig = {
      clientId: 'p',
      bootstrap: [{ host: 'b1', port: 9092 }],
      configs: {},
      workload: { topic: TOPIC, recordsPerSecond: 10, keyCount: 0, valueBytes: 0, recordCount: 2 },
    };
    const again = {
      ...producerClient,
      init: (begin: Parameters<typeof producerClient.init>[0], context: Parameters<typeof producerClient.init>[1]) =>
        producerClient.init({ ...begin, incarnation: 2 }, context),
    };
    newTestCluster<ProducerConfig, ProducerState, ProducerCommand>(producerClient, config, brokers.handler).runUntilMs(
      1000,
    );
    newTestCluster<ProducerConfig, ProducerState, ProducerCommand>(again, config, brokers.handler).runUntilMs(1000);
    expect(valuesOf(brokers.partitions[0] as never)).toEqual(['v-0', 'v-1', 'v2-0', 'v2-1']);
  });
});
