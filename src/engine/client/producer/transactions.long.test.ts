import { expect, test } from 'vitest';
import { issueCommandNow, playUntil, type Player } from '../../../runtime/in-process/player.ts';
import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import { violationsOf } from '../../invariants/checker.ts';
import type { Packet, TraceRecord } from '../../machine/contract.ts';
import { addPartitionsToTxnResponse } from '../../protocol/generated/add-partitions-to-txn-response.ts';
import { endTxnResponse } from '../../protocol/generated/end-txn-response.ts';
import {
  findCoordinatorResponse,
  findCoordinatorResponseCoordinator,
} from '../../protocol/generated/find-coordinator-response.ts';
import { produceResponse } from '../../protocol/generated/produce-response.ts';
import type { Command } from '../../world/command.ts';
import { newTestBrokers, TOPIC } from '../shared/brokers.test-support.ts';
import type { Handler } from '../shared/cluster.test-support.ts';
import { put, start as startScripted, traced } from './producer.test-support.ts';
import { bootedPlayer } from '../../../testing/booted-player.ts';

/** Starts an application that reads `in` and writes `out`, with its offsets in the same transaction. */
function start(
  more: Readonly<Record<string, string>> = {},
  brokerConfigs: Readonly<Record<string, string>> = {},
): {
  readonly player: Player;
  readonly events: TraceRecord['event'][];
  readonly packets: Packet[];
  readonly does: (command: Command, thenMs?: number) => void;
} {
  const events: TraceRecord['event'][] = [];
  const packets: Packet[] = [];
  const configs = { 'transactional.id': 'copier', 'linger.ms': '0', ...more };
  const cluster = threeBrokers({
    timing: 'kafka',
    topics: ['in', 'out'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 3 })),
    producers: [{ name: 'copier', config: { configs, topic: 'out', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 } }],
    consumers: [],
    brokerConfigs,
  });
  const scenario = {
    format: 1,
    name: 'copier',
    title: { en: '', ko: '' },
    seed: 3,
    cluster,
    commands: [],
    claims: [],
    untilMs: 60_000,
  } as const;
  let atMs = 15_000;
  const player = bootedPlayer(scenario, atMs, {
    onTrace: ({ event }) => void events.push(event),
    sink: { packets: (sent) => void packets.push(...sent) },
  });
  const issue = (command: Command, thenMs = 3000): void => {
    expect(issueCommandNow(player, command)).toBeNull();
    playUntil(player, (atMs += thenMs));
  };
  return { player, events, packets, does: issue };
}

test('commits offsets atomically with the transaction', () => {
  const { player, events, does: issue } = start();
  const copy = (value: string, offset: number, end: 'commitTransaction' | 'abortTransaction'): void => {
    issue({ type: 'beginTransaction', client: 'copier' });
    issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value });
    issue({
      type: 'sendOffsetsToTransaction',
      client: 'copier',
      group: 'copiers',
      offsets: [{ topic: 'in', partition: 0, offset }],
    });
    expect(events.filter((event) => event.type === 'OffsetsCommitted').length).toBe(offset - 1);
    issue({ type: end, client: 'copier' });
  };
  copy('a', 1, 'commitTransaction');
  expect(events.flatMap((event) => (event.type === 'OffsetsCommitted' ? event.offsets : []))).toEqual([
    { topic: 'in', partition: 0, offset: 1 },
  ]);
  copy('b', 2, 'abortTransaction');
  expect(events.filter((event) => event.type === 'OffsetsCommitted').length).toBe(1);
  expect(events.filter((event) => event.type === 'TransactionAborted').length).toBe(1);
  expect(violationsOf(player.checker)).toEqual([]);
});

test('requires an abort when the consumer that read the offsets has left its group', () => {
  const { player, events, does: issue } = start();
  const config = { configs: { 'auto.offset.reset': 'earliest' }, topic: 'in', group: 'copiers' };
  issue({ type: 'addConsumer', name: 'reader', config }, 10_000);
  issue({ type: 'alterConsumer', client: 'reader', commit: 'never' }, 10_000);
  const send: Command = {
    type: 'sendOffsetsToTransaction',
    client: 'copier',
    group: 'copiers',
    consumer: 'reader',
    offsets: [{ topic: 'in', partition: 0, offset: 5 }],
  };
  expect(issueCommandNow(player, { ...send, consumer: 'nobody' })?.reason).toBe(
    'There is no running consumer named nobody in group copiers.',
  );
  issue({ type: 'beginTransaction', client: 'copier' });
  issue(send);
  issue({ type: 'commitTransaction', client: 'copier' });
  expect(events.filter((event) => event.type === 'TransactionOffsetsSent')).toMatchObject([
    { group: 'copiers', offsets: [{ partition: 0, offset: 5 }] },
  ]);
  const committed = (): readonly object[] =>
    events.filter((event) => event.type === 'OffsetsCommitted' && event.memberId === '');
  expect(committed()).toMatchObject([{ offsets: [{ partition: 0, offset: 5 }] }]);
  // The group removes the paused consumer, which still has its old generation.
  issue({ type: 'pauseProcess', machine: 'reader' }, 60_000);
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ ...send, offsets: [{ topic: 'in', partition: 0, offset: 9 }] });
  expect(events.findLast((event) => event.type === 'ProducerFailed')).toMatchObject({
    severity: 'abortable',
    message: expect.stringContaining('consumer group metadata mismatch'),
  });
  issue({ type: 'abortTransaction', client: 'copier' });
  expect(committed().length).toBe(1);
});

test("rejects a call in the wrong state with Kafka's exception message", () => {
  const { events, does: issue } = start();
  issue({ type: 'commitTransaction', client: 'copier' });
  expect(events.find((event) => event.type === 'CommandRefused')).toMatchObject({
    error: 'IllegalStateException',
    message: 'TransactionalId copier: Invalid transition attempted from state READY to state COMMITTING_TRANSACTION',
  });
});

test('sends records only after the coordinator has added their partition', () => {
  const { player, packets, does: issue } = start();
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'a' });
  const copier = player.world.topology.hosts.indexOf('copier');
  const added = packets.find(
    ({ to, message }) => to === copier && message?.kind === 'response' && message.api === 'AddPartitionsToTxn',
  );
  const produced = packets.find(
    ({ from, message }) => from === copier && message?.kind === 'request' && message.api === 'Produce',
  );
  expect(added?.arrivesUs).toBeGreaterThan(0);
  expect(produced?.sentUs).toBeGreaterThanOrEqual(added?.arrivesUs ?? Infinity);
});

test('throws after max.block.ms when a commit gets no response, and retries until it does', () => {
  const { events, does: issue } = start({ 'max.block.ms': '5000', 'request.timeout.ms': '3000' });
  const brokers = ['b1', 'b2', 'b3'];
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'a' });
  for (const machine of brokers) issue({ type: 'pauseProcess', machine }, 0);
  issue({ type: 'commitTransaction', client: 'copier' }, 5100);
  const message = 'Timeout expired after 5000ms while awaiting EndTxn(true)';
  expect(events.filter((event) => event.type === 'ProducerFailed')).toMatchObject([
    { severity: 'retriable', error: 'TimeoutException', message },
  ]);
  for (const machine of brokers) issue({ type: 'resumeProcess', machine }, machine === 'b3' ? 20_000 : 0);
  expect(events.filter((event) => event.type === 'TransactionCommitted')).toHaveLength(1);
});

test('sends the abort instead of a pending commit whose records expired', () => {
  const { events, does: issue } = start({ 'request.timeout.ms': '3000', 'delivery.timeout.ms': '4000' });
  const brokers = ['b1', 'b2', 'b3'];
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'in', partition: 0, key: null, value: 'first' });
  issue({ type: 'commitTransaction', client: 'copier' });
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'a' });
  for (const machine of brokers) issue({ type: 'pauseProcess', machine }, 0);
  // The commit waits behind an AddPartitionsToTxn request that gets no response.
  issue({ type: 'produce', client: 'copier', topic: 'in', partition: 0, key: null, value: 'b' }, 100);
  issue({ type: 'commitTransaction', client: 'copier' }, 4400);
  expect(events.find((event) => event.type === 'ProducerFailed')).toMatchObject({
    severity: 'abortable',
    error: 'TimeoutException',
  });
  issue({ type: 'abortTransaction', client: 'copier' }, 10);
  for (const machine of brokers) issue({ type: 'resumeProcess', machine }, machine === 'b3' ? 15_000 : 0);
  const ends = events.flatMap((event) =>
    event.type === 'TransactionStateChanged' && event.state.startsWith('Complete') ? [event.state] : [],
  );
  expect(ends).toEqual(['CompleteCommit', 'CompleteAbort']);
});

test.each([
  ['MESSAGE_TOO_LARGE', { 'max.request.size': '1000' }, { partition: 0, value: 'x'.repeat(2000) }],
  ['TimeoutException', { 'max.block.ms': '2000' }, { partition: 7, value: 'a' }],
])('rejects a commit after send() failed (%s) and bumps the epoch after the abort', (error, configs, record) => {
  const { events, does: issue } = start({ 'linger.ms': '20000', ...configs });
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'small' });
  issue({ type: 'produce', client: 'copier', topic: 'out', key: null, ...record });
  expect(events.findLast((event) => event.type === 'ProducerFailed')).toMatchObject({ severity: 'abortable', error });
  issue({ type: 'commitTransaction', client: 'copier' });
  expect(events.findLast((event) => event.type === 'CommandRefused')).toMatchObject({ error: 'KafkaException' });
  issue({ type: 'abortTransaction', client: 'copier' });
  expect(events.filter((event) => event.type === 'TransactionCommitted')).toEqual([]);
  expect(events.findLast((event) => event.type === 'ProducerIdAssigned')).toMatchObject({ producerEpoch: 1 });
});

test('keeps the epoch when an abort drops only unsent records', () => {
  const { events, does: issue } = start({ 'linger.ms': '20000' });
  issue(
    {
      type: 'addConsumer',
      name: 'reader',
      config: { configs: { 'session.timeout.ms': '6000' }, topic: 'in', group: 'copiers' },
    },
    5000,
  );
  issue({ type: 'pauseProcess', machine: 'reader' }, 10_000);
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'a' });
  // This is rejected because the consumer has left its group.
  const offsets = [{ topic: 'in', partition: 0, offset: 5 }];
  issue({ type: 'sendOffsetsToTransaction', client: 'copier', group: 'copiers', consumer: 'reader', offsets });
  expect(events.filter((event) => event.type === 'RecordsFailed')).toMatchObject([{ values: ['a'] }]);
  issue({ type: 'abortTransaction', client: 'copier' });
  expect(events.filter((event) => event.type === 'TransactionAborted')).toHaveLength(1);
  expect(events.filter((event) => event.type === 'ProducerIdAssigned')).toMatchObject([{ producerEpoch: 0 }]);
});

test('flushes its records on close before aborting the open transaction', () => {
  const { events, does: issue } = start({ 'linger.ms': '20000' });
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'a' });
  issue({ type: 'stopProcess', machine: 'copier' });
  const ends = ['RecordsAcknowledged', 'RecordsFailed', 'TransactionAborted', 'ProcessExited'];
  expect(events.flatMap(({ type }) => (ends.includes(type) ? [type] : []))).toEqual([
    'RecordsAcknowledged',
    'TransactionAborted',
    'ProcessExited',
  ]);
});

test('aborts the open transaction on close even if its records expire', () => {
  const { events, does: issue } = start({
    'linger.ms': '0',
    'request.timeout.ms': '3000',
    'delivery.timeout.ms': '4000',
  });
  const brokers = ['b1', 'b2', 'b3'];
  issue({ type: 'beginTransaction', client: 'copier' });
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'a' });
  for (const machine of brokers) issue({ type: 'pauseProcess', machine }, 0);
  issue({ type: 'produce', client: 'copier', topic: 'out', partition: 0, key: null, value: 'b' }, 100);
  issue({ type: 'stopProcess', machine: 'copier' }, 5000);
  for (const machine of brokers) issue({ type: 'resumeProcess', machine }, machine === 'b3' ? 20_000 : 0);
  expect(events.filter((event) => event.type === 'RecordsFailed')).toMatchObject([
    { values: ['b'], error: 'TimeoutException' },
  ]);
  expect(events.filter((event) => event.type === 'TransactionAborted' || event.type === 'ProcessExited')).toHaveLength(
    2,
  );
});

const BEGIN: Command = { type: 'beginTransaction', client: 'copier' };
const COMMIT: Command = { type: 'commitTransaction', client: 'copier' };
const ABORT: Command = { type: 'abortTransaction', client: 'copier' };

function produce(topic: string, value: string, partition = 0): Command {
  return { type: 'produce', client: 'copier', topic, partition, key: null, value };
}

/** Returns the outcomes of records, calls and transactions in order. */
function outcomes(events: readonly TraceRecord['event'][]): string[] {
  return events.flatMap((event) => {
    if (event.type === 'RecordsAcknowledged') return event.values;
    if (event.type === 'RecordsFailed') return event.values.map((value) => `${value} failed`);
    return ['TransactionCommitted', 'TransactionAborted', 'CommandRefused'].includes(event.type) ? [event.type] : [];
  });
}

test('keeps a commit and later calls in order behind a blocked send()', () => {
  const { player, events, does: issue } = start();
  issue(BEGIN);
  issue(produce('out', 'debit'));
  for (const command of [produce('in', 'credit'), COMMIT, BEGIN, produce('out', 'next')]) issue(command, 0);
  issue(COMMIT);
  expect(outcomes(events)).toEqual(['debit', 'credit', 'TransactionCommitted', 'next', 'TransactionCommitted']);
  expect(violationsOf(player.checker)).toEqual([]);
});

test.each([
  ['gives up', ABORT],
  ['is ended by SIGTERM', { type: 'stopProcess', machine: 'copier' } as const],
])('rejects a commit that waits for a send() which %s', (_, last) => {
  const { events, does: issue } = start({ 'max.block.ms': '2000' });
  issue(BEGIN);
  issue(produce('out', 'debit'));
  issue(produce('out', 'credit', 7), 100);
  issue(COMMIT, 100);
  issue(last);
  expect(outcomes(events)).toEqual(['debit', 'credit failed', 'CommandRefused', 'TransactionAborted']);
});

test.each([
  [
    'between two transactions',
    [BEGIN, ABORT],
    [BEGIN, produce('out', 'lost'), ABORT],
    ['TransactionAborted', 'lost failed'],
  ],
  ['after a transaction timed out, which is then committed', [BEGIN, produce('out', 'old')], [COMMIT, ABORT], ['old']],
  ['after a transaction timed out, which is then aborted', [BEGIN, produce('out', 'old')], [ABORT], ['old']],
])('recovers after an abort when the transactional id expired %s', (_, before, after, first) => {
  const {
    player,
    events,
    does: issue,
  } = start(
    { 'transaction.timeout.ms': '4000' },
    {
      'transactional.id.expiration.ms': '20000',
      'transaction.remove.expired.transaction.cleanup.interval.ms': '1000',
      'transaction.abort.timed.out.transaction.cleanup.interval.ms': '1000',
    },
  );
  for (const command of before) issue(command, command === BEGIN ? 0 : 30_000);
  for (const command of [...after, BEGIN, produce('out', 'new'), COMMIT]) issue(command, 500);
  expect(outcomes(events)).toEqual([...first, 'TransactionAborted', 'new', 'TransactionCommitted']);
  expect(violationsOf(player.checker)).toEqual([]);
});

test.each([
  ['under its first request leaves the producer READY', 2000, 'READY'],
  ['after a retry leaves it INITIALIZING, as in Kafka 3.9', 0, 'INITIALIZING'],
])('a batch that expires during an abort %s', (_, addingMs, state) => {
  const brokers = newTestBrokers([1], 1);
  const coordinator = newScriptedCoordinator(brokers.handler, addingMs);
  const configs = { 'transactional.id': 'copier', 'request.timeout.ms': '3000', 'delivery.timeout.ms': '4000' };
  const cluster = startScripted(brokers, { configs, handler: coordinator });
  cluster.runUntilMs(500);
  cluster.command({ type: 'beginTransaction', commandId: 1 });
  put(cluster, 'a');
  cluster.runUntilMs(3000);
  cluster.command({ type: 'abortTransaction', commandId: 2 });
  cluster.runUntilMs(15_000);
  expect(traced(cluster, 'RecordsFailed')).toMatchObject([{ error: 'TimeoutException' }]);
  expect(traced(cluster, 'TransactionAborted')).toHaveLength(1);
  expect(cluster.state().transactionManager?.state).toBe(state);
});

/**
 * Scripts broker 1 as a coordinator that accepts everything but adds partitions slowly, and as a leader that responds
 * too late.
 */
function newScriptedCoordinator(others: Handler, addingMs: number): Handler {
  return (request) => {
    const { api } = request.frame;
    if (api === 'Produce') return { kind: 'body', body: produceResponse(), afterUs: 60_000_000 };
    if (api === 'EndTxn') return { kind: 'body', body: endTxnResponse() };
    if (api === 'FindCoordinator')
      return {
        kind: 'body',
        body: findCoordinatorResponse({
          coordinators: [findCoordinatorResponseCoordinator({ nodeId: 1, host: 'b1', port: 9092 })],
        }),
      };
    if (api !== 'AddPartitionsToTxn') return others(request);
    const resultsByTopicV3AndBelow = [
      { name: TOPIC, resultsByPartition: [{ partitionIndex: 0, partitionErrorCode: 0 }] },
    ];
    return { kind: 'body', body: addPartitionsToTxnResponse({ resultsByTopicV3AndBelow }), afterUs: addingMs * 1000 };
  };
}
