import { describe, expect, test } from 'vitest';
import { issueCommandNow, playUntil } from '../../runtime/in-process/player.ts';
import { manualProducer } from '../../scenario/format/building-blocks.ts';
import { readCommand } from '../../scenario/links/readable-command.ts';
import { writeCommand } from '../../scenario/links/write-command.ts';
import { applicationScenario } from '../../testing/application-run.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import { encodeFrame, makeRequest } from '../protocol/frames.ts';
import { heartbeatRequest } from '../protocol/generated/heartbeat-request.ts';
import type { Command, CommandFor } from './command.ts';
import { checkCommand } from './commands.ts';
import type { ClusterMode } from './scenario.ts';
import { runUntil } from './world.ts';
import { violationsOf } from '../invariants/checker.ts';

function fault(fields: Partial<CommandFor<'request'>> = {}): Command {
  return { type: 'injectFault', api: 'Produce', action: 'dropResponse', ...fields };
}

function send(run: WhyRun, value: string): void {
  run.issue({ type: 'produce', client: 'p', topic: 'orders', partition: 0, key: null, value });
}

/** Sends A, injects a fault, sends B, and plays until the consumer has read everything. */
function sendWith(mode: ClusterMode, command: Command, configs: Record<string, string> = {}): WhyRun {
  const run = createWhyRun(
    applicationScenario({ mode, producers: [{ name: 'p', config: manualProducer('orders', configs) }] }),
  );
  run.playToEvent('PositionReset');
  send(run, 'A');
  run.playToEvent('RecordsConsumed');
  run.playTo(run.world.nowUs / 1000 + 1000);
  run.issue(command);
  send(run, 'B');
  run.playTo(run.world.nowUs / 1000 + 15_000);
  return run;
}

function valuesRead({ log }: WhyRun): string {
  return log.flatMap(({ event }) => (event.type === 'RecordsConsumed' ? event.values : [])).join('');
}

const PLAIN = { 'enable.idempotence': 'false' };

describe.each(['kraft', 'zookeeper'] as const)('injectFault in %s mode', (mode) => {
  test('an idempotent producer stores a record once when its acknowledgment is lost', () => {
    const run = sendWith(mode, fault({ topic: 'orders' }));
    expect(run.log.filter(({ event }) => event.type === 'ProduceRetried')).toHaveLength(1);
    expect(valuesRead(run)).toBe('AB');
    expect(run.view()).toMatchObject({
      pendingFaults: [],
      lostAcknowledgment: { key: 'orders-0', offset: 1, retry: { offset: 1 } },
    });
  });

  test('a producer without idempotence stores it twice', () => {
    const run = sendWith(mode, fault(), PLAIN);
    expect(valuesRead(run)).toBe('ABB');
    expect(run.view().lostAcknowledgment).toMatchObject({ offset: 1, retry: { offset: 2 } });
  });

  test.each([
    ['true', 'AB'],
    ['false', 'ABB'],
  ])('with enable.idempotence=%s, a retry after REQUEST_TIMED_OUT stores %s', (idempotence, values) => {
    const timeout = fault({ action: 'error', error: 'REQUEST_TIMED_OUT', topic: 'orders' });
    expect(valuesRead(sendWith(mode, timeout, { 'enable.idempotence': idempotence }))).toBe(values);
  });

  // With KRaft, every end of a transaction bumps the epoch.
  const usualBump = mode === 'kraft' ? 1 : 0;
  test.each([
    ['PRODUCER_FENCED', { state: 'CompleteAbort', producerEpoch: 1 }],
    ['INVALID_PRODUCER_EPOCH', { state: 'CompleteAbort', producerEpoch: 1 }],
    ['INVALID_TXN_STATE', { state: 'CompleteAbort', producerEpoch: usualBump }],
    ['INVALID_PRODUCER_ID_MAPPING', { state: 'CompleteAbort', producerEpoch: usualBump }],
    ['COORDINATOR_NOT_AVAILABLE', { state: 'CompleteCommit', producerEpoch: usualBump }],
    ['TRANSACTIONAL_ID_AUTHORIZATION_FAILED', { state: 'Ongoing', producerEpoch: 0 }],
  ])('a commit that fails with %s leaves the transaction as %o', (error, expected) => {
    const configs = { 'transactional.id': 'pay', 'transaction.timeout.ms': '600000' };
    const config = {
      ...manualProducer('orders', configs),
      recordsPerSecond: 1,
      recordCount: 2,
      transaction: { recordCount: 2 },
    };
    const changes: { readonly state: string }[] = [];
    const player = bootedPlayer(
      applicationScenario({ mode, producers: [{ name: 'p', config }], consumers: [] }),
      5000,
      {
        onTrace: ({ event }) => event.type === 'TransactionStateChanged' && changes.push(event),
      },
    );
    issueCommandNow(player, fault({ api: 'EndTxn', action: 'error', error }));
    playUntil(player, 90_000);
    expect(changes.findLast(({ state }) => state !== 'Empty')).toMatchObject(expected);
    expect(violationsOf(player.checker)).toEqual([]);
  });

  test.each([
    [{ action: 'dropRequest' }, 'NETWORK_EXCEPTION'],
    [{ action: 'error', error: 'NOT_ENOUGH_REPLICAS' }, 'NOT_ENOUGH_REPLICAS'],
  ] as const)('%o keeps exactly `count` requests from being handled', (fields, error) => {
    const run = sendWith(mode, fault({ ...fields, count: 2, topic: 'orders' }), PLAIN);
    expect(valuesRead(run)).toBe('AB');
    expect(run.log.flatMap(({ event }) => (event.type === 'ProduceRetried' ? [event.error] : []))).toEqual([
      error,
      error,
    ]);
  });
});

test('a fault for another topic stays pending', () => {
  const run = sendWith('zookeeper', fault({ topic: '__consumer_offsets' }), PLAIN);
  expect(valuesRead(run)).toBe('AB');
  expect(run.view().pendingFaults).toEqual([
    { api: 'Produce', action: 'dropResponse', count: 1, clientId: 'p', topic: '__consumer_offsets' },
  ]);
});

test.each([
  [{ action: 'delayRequest', delayMs: 9000 }, [], ['1: 25', '2: 25']],
  [{ action: 'delayResponse', delayMs: 9000 }, [], ['1: 25', '2: 25']],
  [{ action: 'error', error: 'NOT_COORDINATOR' }, ['1: 16', '2: 25'], []],
  [{ action: 'dropResponse' }, ['closed'], []],
] as const)('%o keeps the order of responses to a real client', (fields, early, late) => {
  const player = bootedPlayer(applicationScenario(), 40_000);
  const to = { client: 'real', connection: 1 };
  issueCommandNow(player, { type: 'addExternalClient', name: 'real', clientId: 'my app' });
  playUntil(player, 45_000);
  issueCommandNow(player, fault({ ...fields, api: 'Heartbeat', clientId: 'my app' }));
  issueCommandNow(player, { type: 'externalConnect', ...to, brokerId: 1 });
  for (const correlationId of [1, 2]) {
    const body = heartbeatRequest({ groupId: 'billing', memberId: 'unknown' });
    const frame = encodeFrame(makeRequest({ api: 'Heartbeat', version: 4, correlationId, clientId: 'my app', body }));
    issueCommandNow(player, { type: 'externalSend', ...to, frame });
  }
  const receive = (): readonly string[] => {
    const received: string[] = [];
    runUntil(player.world, player.world.nowUs + 8_000_000, {
      external: ({ message }) =>
        received.push(
          message?.kind === 'response' && message.api === 'Heartbeat'
            ? `${message.correlationId}: ${message.body.errorCode}`
            : 'closed',
        ),
    });
    return received;
  };
  expect([receive(), receive()]).toEqual([early, late]);
});

test('a broker whose heartbeats are lost is fenced', () => {
  const run = sendWith('kraft', fault({ api: 'BrokerHeartbeat', action: 'dropRequest', clientId: 'b1', count: 1000 }));
  expect(run.view().metadata.liveBrokers).toEqual([]);
});

test('a broker retries a metadata fetch that fails as a whole', () => {
  const run = sendWith(
    'kraft',
    fault({ api: 'Fetch', action: 'error', error: 'UNKNOWN_SERVER_ERROR', clientId: 'b1', count: 2 }),
  );
  expect(run.view()).toMatchObject({ pendingFaults: [], brokers: [{ registration: { isStale: false } }] });
});

test.each<[Partial<CommandFor<'request'>>, string]>([
  [{ api: 'produce' }, 'produce is not a Kafka API'],
  [{ action: 'delayRequest' }, 'needs "delayMs"'],
  [{ delayMs: 5 }, 'takes no "delayMs"'],
  [{ action: 'error' }, 'needs an "error"'],
  [{ action: 'error', error: 'NONE' }, 'NONE is not a Kafka error'],
  [{ api: 'Vote', action: 'error', error: 'INVALID_REQUEST' }, 'only into Produce, Fetch'],
  [{ topic: 'order' }, 'a topic named order'],
  [{ api: 'Heartbeat', topic: 'orders' }, 'cannot be selected by topic'],
  [{ clientId: 'x' }, 'no client or machine named x'],
  [{ clientId: 'consumer-1' }, 'consumer-1 sends no Produce requests'],
  [{ api: 'Metadata' }, '"clientId": producer-1, consumer-1'],
])('rejects %o', (fields, reason) => {
  expect(checkCommand(bootedPlayer(applicationScenario(), 40_000).world, fault(fields))).toContain(reason);
});

test('a link carries the command', () => {
  const command = fault({ action: 'error', error: 'NOT_ENOUGH_REPLICAS', clientId: 'my app', count: 2 });
  expect(readCommand(writeCommand(command) ?? '', 0)).toEqual(command);
});
