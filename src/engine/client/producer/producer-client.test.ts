import { describe, expect, test } from 'vitest';
import { newTestBrokers, TOPIC, valuesOf } from '../shared/test-brokers.ts';
import { newTestCluster, type Handler } from '../shared/test-cluster.ts';
import { producerClient, type ProducerCommand, type ProducerConfig, type ProducerState } from './producer-client.ts';
import { mute, produces, put, start, traced } from './test-producer.ts';

describe('batches', () => {
  test('records of one linger travel together, when it is over', () => {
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

  test('a full batch does not linger, the rest does', () => {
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

  test('when a node is sent to anyway, all its partitions go along, also those that have not lingered yet', () => {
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

  test.each([1, 3])('no more than %d requests at a time are unanswered', (limit) => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, {
      handler: mute(brokers),
      configs: { 'max.in.flight.requests.per.connection': String(limit), 'batch.size': '100' },
    });
    for (const letter of 'abcdef') put(cluster, letter.repeat(80));
    cluster.runUntilMs(1000);
    expect(produces(cluster).length).toBe(limit);
  });
});

describe('SIGTERM', () => {
  test('closes the producer: what has not lingered yet is sent, then the program ends', () => {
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

  test('a send() that blocks fails, and nothing is waited for', () => {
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
  test('a refusal that names the new leader is heeded at once: no back-off, and no metadata is waited for', () => {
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

  test('NOT_LEADER_OR_FOLLOWER: metadata is asked for, and the batch goes to the new leader', () => {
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

  test('a broker whose followers were too slow is asked again, without new metadata: its leader is right', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers);
    put(cluster, 'warm');
    cluster.runUntilMs(1000);
    const asked = (): number => cluster.requests.filter(({ frame }) => frame.api === 'Metadata').length;
    const before = asked();
    (brokers.partitions[0] as { produceError: string | null }).produceError = 'REQUEST_TIMED_OUT';
    put(cluster, 'x');
    cluster.runUntilMs(1050);
    (brokers.partitions[0] as { produceError: string | null }).produceError = null;
    cluster.runUntilMs(3000);
    expect(traced(cluster, 'ProduceRetried')).toMatchObject([{ error: 'REQUEST_TIMED_OUT' }]);
    expect(traced(cluster, 'RecordsAcknowledged').at(-1)?.values).toEqual(['x']);
    expect(asked()).toBe(before);
  });

  test.each([
    ['kill', 'NETWORK_EXCEPTION', 'Disconnected from node 1'],
    ['silence', 'REQUEST_TIMED_OUT', 'Disconnected from node 1 due to timeout'],
  ] as const)('a request that was lost to a broker by %s says which one', (how, error, message) => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { retries: '0', 'request.timeout.ms': '2000' }, handler: mute(brokers) });
    put(cluster, 'x');
    cluster.runUntilMs(1000);
    cluster[how](1);
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error, message }]);
  });

  test('with two retries the third refusal is final, and says why', () => {
    const brokers = newTestBrokers([1], 1);
    (brokers.partitions[0] as { produceError: string }).produceError = 'NOT_ENOUGH_REPLICAS';
    const cluster = start(brokers, { configs: { retries: '2' } });
    put(cluster, 'x');
    cluster.runUntilMs(3000);
    expect(produces(cluster).length).toBe(3);
    const message = 'Messages are rejected since there are fewer in-sync replicas than required.';
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'NOT_ENOUGH_REPLICAS', message, values: ['x'] }]);
  });

  test('what cannot be mended fails at once', () => {
    const brokers = newTestBrokers([1], 1);
    (brokers.partitions[0] as { produceError: string }).produceError = 'INVALID_RECORD';
    const cluster = start(brokers);
    put(cluster, 'x');
    cluster.runUntilMs(1000);
    expect(traced(cluster, 'ProduceRetried')).toEqual([]);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'INVALID_RECORD' }]);
  });

  test('a leader that is down costs no attempts: the batch waits for the next one', () => {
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

  test('a batch that cannot be sent expires, in the words of Kafka', () => {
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

  test('a batch under way expires as punctually, and its late answer changes nothing', () => {
    const brokers = newTestBrokers([1], 1);
    const late: Handler = (request) => {
      const answer = brokers.handler(request);
      return request.frame.api === 'Produce' && answer.kind === 'body' ? { ...answer, afterUs: 4_000_000 } : answer;
    };
    const configs = {
      'delivery.timeout.ms': '5000',
      'request.timeout.ms': '5000',
      'max.in.flight.requests.per.connection': '1',
    };
    const cluster = start(brokers, { handler: late, configs });
    put(cluster, 'first');
    cluster.runUntilMs(200);
    // It waits for the answer to the first, and is under way for less than a second when its time is up.
    put(cluster, 'second');
    cluster.runUntilMs(10_000);
    expect(traced(cluster, 'RecordsFailed').map((event) => [event.atMs, ...event.values])).toEqual([[5200, 'second']]);
    expect(traced(cluster, 'RecordsAcknowledged').map((event) => event.values)).toEqual([['first']]);
    expect(cluster.state().usedBytes).toBe(0);
  });
});

describe('order', () => {
  test('with one in flight a retry goes out before what was sent after it', () => {
    const brokers = newTestBrokers([1], 1);
    const partition = brokers.partitions[0] as { produceError: string | null };
    partition.produceError = 'NOT_ENOUGH_REPLICAS';
    const cluster = start(brokers, { configs: { 'max.in.flight.requests.per.connection': '1' } });
    put(cluster, 'a');
    // `b` waits behind `a` before the refusal of `a` is back.
    cluster.runUntilMs(105);
    put(cluster, 'b', { partition: 0 });
    expect(produces(cluster).length).toBe(1);
    cluster.runUntilMs(110);
    partition.produceError = null;
    cluster.runUntilMs(3000);
    expect(traced(cluster, 'ProduceRetried').length).toBe(1);
    expect(valuesOf(brokers.partitions[0] as never)).toEqual(['a', 'b']);
  });

  test('what expires in the queue does not unmute the partition of a batch under way', () => {
    const brokers = newTestBrokers([1], 1);
    const configs = {
      'max.in.flight.requests.per.connection': '1',
      'delivery.timeout.ms': '5000',
      'request.timeout.ms': '2000',
      'batch.size': '100',
    };
    const cluster = start(brokers, { handler: mute(brokers), configs });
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
  test('acks=0 is told at once, without an offset, and nothing stays behind', () => {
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
  ] as const)('acks=%s asks for %d', (text, acks) => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { configs: { acks: text } });
    put(cluster, 'x');
    cluster.runUntilMs(500);
    expect(cluster.requests.flatMap(({ frame }) => (frame.api === 'Produce' ? [frame.body.acks] : []))).toEqual([acks]);
  });
});

describe('send() blocks', () => {
  test('for a topic that nobody knows, until max.block.ms is over', () => {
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
  ])('only a wait for memory ends the lingering of others: one for %s', (_, partition, requestCount) => {
    const brokers = newTestBrokers([1], 2);
    const cluster = start(brokers, { configs: { 'linger.ms': '5000', 'buffer.memory': '300', 'batch.size': '200' } });
    put(cluster, 'lingers');
    put(cluster, 'blocks', { partition });
    cluster.runUntilMs(1000);
    expect(produces(cluster)).toHaveLength(requestCount);
  });

  test('while memory is full; blocked records keep their order', () => {
    const brokers = newTestBrokers([1], 1);
    const slow: Handler = (request) => {
      const answer = brokers.handler(request);
      return request.frame.api === 'Produce' && answer.kind === 'body' ? { ...answer, afterUs: 300_000 } : answer;
    };
    const cluster = start(brokers, { handler: slow, configs: { 'buffer.memory': '500', 'batch.size': '200' } });
    for (const letter of 'abcdef') put(cluster, letter.repeat(80));
    expect(cluster.state().blocked.length).toBeGreaterThan(2);
    cluster.runUntilMs(5000);
    expect(valuesOf(brokers.partitions[0] as never).map((value) => value[0])).toEqual(['a', 'b', 'c', 'd', 'e', 'f']);
    expect(cluster.state().usedBytes).toBe(0);
  });

  test('and fails as the buffer pool does', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, {
      handler: mute(brokers),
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

  test('a record beyond max.request.size is refused at once', () => {
    const cluster = start(newTestBrokers([1], 1), { configs: { 'max.request.size': '100' } });
    put(cluster, 'x'.repeat(500));
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'MESSAGE_TOO_LARGE' }]);
    expect(cluster.state().blocked).toEqual([]);
  });
});

describe('workload', () => {
  test('three a second are 300 in 100 seconds, to the microsecond', () => {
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

  test('it stops after recordCount', () => {
    const brokers = newTestBrokers([1], 1);
    const cluster = start(brokers, { workload: { recordsPerSecond: 100, recordCount: 7 } });
    cluster.runUntilMs(3000);
    expect(valuesOf(brokers.partitions[0] as never).length).toBe(7);
  });

  test('blocked for two seconds it makes up for nothing', () => {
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

  test('a second run of the process makes other values', () => {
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
