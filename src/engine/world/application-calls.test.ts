import { expect, test } from 'vitest';
import { issueCommandNow, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { oneBroker } from '../../scenario/format/building-blocks.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';
import type { Program } from '../client/application/statements.ts';
import type { Configs } from '../client/shared/client-configs.ts';
import type { Scenario } from './scenario.ts';

const BOOT_MS = 15_000;
const SCENARIO: Scenario = {
  ...firstLook,
  cluster: oneBroker({
    mode: 'kraft',
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
    producers: [],
    consumers: [],
    database: { orders: ['order #1'] },
  }),
  commands: [],
  claims: [],
};

/** Returns the reason for which a program first exits. `test:kafka -- --code` compares such programs with Java. */
function exitReasonOf(program: Program, producerConfigs: Configs = {}): string | undefined {
  const reasons: string[] = [];
  const player = bootedPlayer(SCENARIO, BOOT_MS, {
    onTrace: ({ host, event }) => host === 'app' && event.type === 'ProcessExited' && reasons.push(event.reason),
  });
  const config = { program, topic: 'orders', producerConfigs };
  expect(issueCommandNow(player, { type: 'addApplication', name: 'app', config })).toBeNull();
  playUntil(player, BOOT_MS + 10_000);
  return reasons[0];
}

const SENDS_NO_OFFSETS: Program = ['newConsumer', 'newProducer', 'subscribe', 'poll', 'sendOffsets'];

test('commitSync() returns at once before the first poll', () => {
  expect(exitReasonOf(['newConsumer', 'commitSync', 'subscribe', 'commitSync'])).toBe('main() returned');
});

test('sendOffsetsToTransaction() without offsets returns on an idempotent producer without a transactional.id', () => {
  expect(exitReasonOf(SENDS_NO_OFFSETS)).toBe('main() returned');
});

test('sendOffsetsToTransaction() without offsets throws on a producer that is not idempotent', () => {
  expect(exitReasonOf(SENDS_NO_OFFSETS, { 'enable.idempotence': 'false' })).toMatch(
    /^IllegalStateException: Cannot use transactional methods/,
  );
});

test('send() before initTransactions() names the missing call', () => {
  expect(exitReasonOf(['newProducer', 'forStoredOrders', 'send', 'end'], { 'transactional.id': 'a' })).toBe(
    'IllegalStateException: Cannot add partition orders-0 to transaction before completing a call to initTransactions',
  );
});
