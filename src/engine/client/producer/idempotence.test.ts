import { describe, expect, test } from 'vitest';
import { scaleDraw, drawAt } from '../../kernel/random.ts';
import { appendAsLeader } from '../../log/append.ts';
import type { LogState } from '../../log/log-state.ts';
import { newTestDisk, newTestLog } from '../../log/log.test-support.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import { produceResponse, produceResponsePartitionProduceResponse } from '../../protocol/generated/produce-response.ts';
import { baseSequence, producerEpoch, producerId } from '../../protocol/record-batch.ts';
import { batchValues, newTestBrokers, TOPIC, type TestBrokers } from '../shared/brokers.test-support.ts';
import {
  newTestCluster,
  type ScriptedReply,
  type Handler,
  type ReceivedRequest,
  type TestCluster,
} from '../shared/cluster.test-support.ts';
import type { ClientTrace } from '../trace.ts';
import { producerClient, type ProducerCommand, type ProducerConfig, type ProducerState } from './producer-client.ts';
import { produces } from './producer.test-support.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

type Cluster = TestCluster<ProducerState, ProducerCommand>;

/** The fault applied to one Produce request. */
type RequestFault = 'served' | 'requestLost' | 'answerLost' | 'refusedBefore' | 'refusedAfter' | 'offsetForgotten';

/**
 * Creates one partition whose real log validates sequences. A callback picks the fault for each request by its number.
 */
function newBroker(faultOf: (n: number, request: ReceivedRequest) => RequestFault): {
  readonly brokers: TestBrokers;
  readonly handler: Handler;
  readonly values: () => string[];
  log: LogState;
} {
  const brokers = newTestBrokers([1], 1);
  const disk = newTestDisk();
  const retained: Uint8Array[] = [];
  let count = 0;
  const response = (error: ErrorName, baseOffset = -1): ScriptedReply => {
    const part = produceResponsePartitionProduceResponse({
      index: 0,
      errorCode: errorCode(error),
      baseOffset,
      logStartOffset: broker.log.logStartOffset,
    });
    return {
      kind: 'body',
      body: produceResponse({ responses: [{ name: TOPIC, topicId: ZERO_UUID, partitionResponses: [part] }] }),
    };
  };
  const broker = {
    brokers,
    log: newTestLog(disk),
    values: () => retained.flatMap(batchValues),
    handler: (request: ReceivedRequest): ScriptedReply => {
      if (request.frame.api !== 'Produce') return brokers.handler(request);
      const fault = faultOf(count++, request);
      if (fault === 'requestLost') return { kind: 'close' };
      if (fault === 'refusedBefore') return response('NOT_ENOUGH_REPLICAS');
      if (fault === 'offsetForgotten') return response('DUPLICATE_SEQUENCE_NUMBER');
      const batches = request.frame.body.topicData[0]?.partitionData[0]?.records ?? [];
      const result = appendAsLeader(broker.log, batches, { leaderEpoch: 0 }, disk.scope);
      broker.log = result.log;
      if (result.error !== null) return response(result.error as ErrorName);
      if (!result.info.duplicate) retained.push(...result.info.batches);
      if (fault === 'answerLost') return { kind: 'close' };
      return fault === 'refusedAfter'
        ? response('NOT_ENOUGH_REPLICAS_AFTER_APPEND')
        : response('NONE', result.info.firstOffset);
    },
  };
  return broker;
}

function start(handler: Handler, configs: Readonly<Record<string, string>> = {}): Cluster {
  const workload = { topic: TOPIC, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  const config: ProducerConfig = { clientId: 'producer-1', bootstrap: [{ host: 'b1', port: 9092 }], configs, workload };
  const cluster = newTestCluster<ProducerConfig, ProducerState, ProducerCommand>(producerClient, config, handler);
  cluster.runUntilMs(100);
  return cluster;
}

function put(cluster: Cluster, value: string): void {
  cluster.command({
    type: 'produce',
    client: 'producer-1',
    topic: TOPIC,
    partition: 0,
    key: null,
    value,
    commandId: 1,
  });
}

function traced<Type extends ClientTrace['type']>(
  cluster: Cluster,
  type: Type,
): Extract<ClientTrace, { type: Type }>[] {
  return cluster.events.flatMap(({ event }) =>
    event.type === type ? [event as Extract<ClientTrace, { type: Type }>] : [],
  );
}

function headers(cluster: Cluster): readonly (readonly [id: number, epoch: number, sequence: number])[] {
  return cluster.requests.flatMap(({ frame }) =>
    frame.api === 'Produce'
      ? frame.body.topicData.flatMap((topic) =>
          topic.partitionData.flatMap((data) =>
            (data.records ?? []).map(
              (batch) => [producerId(batch), producerEpoch(batch), baseSequence(batch)] as const,
            ),
          ),
        )
      : [],
  );
}

describe('producer id and sequences', () => {
  test('puts the producer id in batches and counts sequences per record', () => {
    const { handler } = newBroker(() => 'served');
    const cluster = start(handler, { 'linger.ms': '10' });
    for (const value of ['a', 'b', 'c']) put(cluster, value);
    cluster.runUntilMs(200);
    put(cluster, 'd');
    cluster.runUntilMs(300);
    expect(headers(cluster)).toEqual([
      [1000, 0, 0],
      [1000, 0, 3],
    ]);
  });

  test('records wait for the producer id', () => {
    const { handler } = newBroker(() => 'served');
    const cluster = start((request) =>
      request.frame.api === 'InitProducerId' ? { kind: 'silent' } : handler(request),
    );
    put(cluster, 'a');
    cluster.runUntilMs(5000);
    expect(headers(cluster)).toEqual([]);
  });

  test.each([{ acks: '1' }, { retries: '0' }, { 'max.in.flight.requests.per.connection': '6' }])(
    '%j disables idempotence unless it was enabled explicitly',
    (configs) => {
      const { handler } = newBroker(() => 'served');
      const cluster = start(handler, configs);
      put(cluster, 'a');
      cluster.runUntilMs(200);
      expect(headers(cluster)).toEqual([[-1, -1, -1]]);
    },
  );

  test('resends a batch with the same sequence after a lost response, and the broker deduplicates it', () => {
    const broker = newBroker((n) => (n === 0 ? 'answerLost' : 'served'));
    const cluster = start(broker.handler);
    put(cluster, 'a');
    cluster.runUntilMs(2000);
    expect(headers(cluster)).toEqual([
      [1000, 0, 0],
      [1000, 0, 0],
    ]);
    expect(broker.values()).toEqual(['a']);
    expect(traced(cluster, 'RecordsAcknowledged')).toMatchObject([{ baseOffset: 0, values: ['a'] }]);
  });

  test('duplicates a retried record without idempotence', () => {
    const broker = newBroker((n) => (n === 0 ? 'answerLost' : 'served'));
    const cluster = start(broker.handler, { 'enable.idempotence': 'false' });
    put(cluster, 'a');
    cluster.runUntilMs(2000);
    expect(broker.values()).toEqual(['a', 'a']);
  });

  test('keeps in-flight batches in order after an error only with idempotence', () => {
    const play = (idempotence: string): string[] => {
      const broker = newBroker((n) => (n === 1 ? 'refusedBefore' : 'served'));
      const cluster = start(broker.handler, { 'enable.idempotence': idempotence });
      put(cluster, 'first');
      cluster.runUntilMs(200);
      for (const value of ['a', 'b', 'c']) {
        put(cluster, value);
        cluster.runUntilMs(cluster.nowUs() / 1000 + 0.2);
      }
      cluster.runUntilMs(3000);
      return broker.values();
    };
    expect(play('true')).toEqual(['first', 'a', 'b', 'c']);
    expect(play('false')).toEqual(['first', 'b', 'c', 'a']);
  });

  test('expires a retried batch when a broker without producer state has accepted a later sequence', () => {
    const broker = newBroker((n) => (n === 1 ? 'refusedBefore' : 'served'));
    const cluster = start(broker.handler);
    put(cluster, 'first');
    cluster.runUntilMs(200);
    // Remove the producer state, as after `producer.id.expiration.ms`.
    broker.log = { ...broker.log, producers: { ...broker.log.producers, producers: [] } };
    for (const value of ['a', 'b']) {
      put(cluster, value);
      cluster.runUntilMs(cluster.nowUs() / 1000 + 0.2);
    }
    cluster.runUntilMs(125_000);
    expect(broker.values()).toEqual(['first', 'b']);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ values: ['a'], error: 'TimeoutException' }]);
  });

  test('bumps the epoch to close the gap left by an expired batch', () => {
    const broker = newBroker((n) => (n < 3 ? 'requestLost' : 'served'));
    const cluster = start(broker.handler, {
      'delivery.timeout.ms': '1000',
      'request.timeout.ms': '900',
      'retry.backoff.ms': '400',
      'retry.backoff.max.ms': '400',
    });
    put(cluster, 'lost');
    cluster.runUntilMs(3000);
    put(cluster, 'next');
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ values: ['lost'] }]);
    expect(traced(cluster, 'ProducerEpochBumped')).toMatchObject([
      { producerId: 1000, producerEpoch: 1, partitions: [`${TOPIC}-0`] },
    ]);
    expect(headers(cluster).at(-1)).toEqual([1000, 1, 0]);
    expect(broker.values()).toEqual(['next']);
  });

  test("recovers with a new epoch when the broker has lost the producer's state", () => {
    const broker = newBroker(() => 'served');
    const cluster = start(broker.handler);
    put(cluster, 'a');
    cluster.runUntilMs(200);
    // Simulate a leader that never had the first batch and knows the id with a different sequence.
    const { producers } = broker.log.producers;
    const entry = producers[0];
    if (entry === undefined) throw new Error('no producer');
    const batches = entry.batches.map((batch) => ({ ...batch, lastSequence: batch.lastSequence + 7 }));
    broker.log = { ...broker.log, producers: { ...broker.log.producers, producers: [{ ...entry, batches }] } };
    put(cluster, 'b');
    cluster.runUntilMs(3000);
    expect(broker.values()).toEqual(['a', 'b']);
    expect(headers(cluster).at(-1)).toEqual([1000, 1, 0]);
  });
});

describe('random faults', () => {
  const FAULTS: readonly RequestFault[] = [
    'served',
    'served',
    'served',
    'requestLost',
    'answerLost',
    'refusedBefore',
    'refusedAfter',
  ];

  test('writes every record once and in order despite losses and errors', () => {
    for (let seed = 1; seed <= 25; seed++) {
      const broker = newBroker((n) =>
        n > 0 && n < 60 ? (FAULTS[scaleDraw(drawAt(seed, n), FAULTS.length)] ?? 'served') : 'served',
      );
      const cluster = start(broker.handler, { 'batch.size': '90', 'reconnect.backoff.ms': '10' });
      const sent = ['first'];
      put(cluster, 'first');
      cluster.runUntilMs(200);
      for (let i = 0; i < 40; i++) {
        sent.push(`${i}`);
        put(cluster, `${i}`);
        cluster.runUntilMs(cluster.nowUs() / 1000 + scaleDraw(drawAt(seed + 1000, i), 9) / 2);
      }
      cluster.runUntilMs(60_000);
      expect(broker.values(), `seed ${seed}`).toEqual(sent);
      expect(traced(cluster, 'RecordsFailed'), `seed ${seed}`).toEqual([]);
    }
  });
});

test('treats DUPLICATE_SEQUENCE_NUMBER as a success without an offset', () => {
  const broker = newBroker((n) => (n === 0 ? 'answerLost' : n === 1 ? 'offsetForgotten' : 'served'));
  const cluster = start(broker.handler);
  put(cluster, 'a');
  cluster.runUntilMs(2000);
  put(cluster, 'b');
  cluster.runUntilMs(4000);
  expect(traced(cluster, 'RecordsAcknowledged')).toMatchObject([
    { values: ['a'], baseOffset: -1 },
    { values: ['b'], baseOffset: 1 },
  ]);
  expect(broker.values()).toEqual(['a', 'b']);
});

test('doubles the backoff with up to 20% jitter that is deterministic for a seed', () => {
  const factors = (): number[] => {
    const cluster = start(newBroker((n) => (n < 4 ? 'refusedBefore' : 'served')).handler, {
      'retry.backoff.ms': '1000',
      'retry.backoff.max.ms': '60000',
    });
    put(cluster, 'a');
    cluster.runUntilMs(30_000);
    const sentMs = produces(cluster).map(({ atMs }) => atMs);
    return [1000, 2000, 4000, 8000].map((plainMs, i) => ((sentMs[i + 1] ?? NaN) - (sentMs[i] ?? NaN)) / plainMs);
  };
  const drawn = factors();
  for (const factor of drawn) expect(Math.abs(factor - 1)).toBeLessThan(0.21);
  expect(Math.max(...drawn) - Math.min(...drawn)).toBeGreaterThan(0.02);
  expect(factors()).toEqual(drawn);
});
