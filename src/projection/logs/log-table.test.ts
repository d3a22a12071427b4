import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Features } from '../../engine/protocol/features.ts';
import type { World } from '../../engine/world/world-state.ts';
import { newPlayer } from '../../runtime/in-process/player.ts';
import { threeBrokers } from '../../scenario/format/building-blocks.ts';
import { logMessagesOf } from './log-table.ts';

const REPLICA = { brokerId: 1, topic: 'orders', partition: 0 };
const KRAFT = worldOf('kraft');
const ZOOKEEPER = worldOf('zookeeper');

function worldOf(mode: 'kraft' | 'zookeeper', features: Partial<Features> = {}): World {
  const cluster = threeBrokers({ mode, features, topics: [], producers: [], consumers: [] });
  const title = { en: '', ko: '' };
  return newPlayer({ format: 1, name: 'logs', title, seed: 1, cluster, commands: [], claims: [], untilMs: 0 }).world;
}

/** Returns the level and the text, without its prefix, of each line that broker 1 logs for an event. */
function linesOf(event: object, world: World): readonly string[] {
  const machine = world.runners.findIndex(({ environment }) => environment.spec.host === 'b1');
  return logMessagesOf({ id: { machine }, event } as TraceRecord, world).map(
    ({ level, text }) => `${level} ${text.replace(/^\[.*?\] /, '')}`,
  );
}

describe.each([
  ['4.4', KRAFT],
  ['3.9', ZOOKEEPER],
])('a broker of Kafka %s', (_, world) => {
  test.each([
    ['orders-0/00000000000000000000.log', 'Error while appending records to orders-0 in dir /data-1'],
    [
      'data-1/eu-2.orders-10/00000000000000000000.index',
      'Error while appending records to eu-2.orders-10 in dir /data-1',
    ],
    [
      'replication-offset-checkpoint.tmp',
      'Error while writing to checkpoint file /data-1/replication-offset-checkpoint',
    ],
    [
      'data-1/a-0/leader-epoch-checkpoint',
      'Error while writing to checkpoint file /data-1/a-0/leader-epoch-checkpoint',
    ],
    ['a-0/partition.metadata', 'Error while writing partition metadata file /data-1/a-0/partition.metadata'],
    ['a-0.1b2c-delete', 'Error while deleting dir for a-0 in dir /data-1'],
    ['data-1/.lock', 'Failed to create or validate data directory /data-1'],
  ])('logs a failure of %s as "%s"', (reason, text) => {
    expect(linesOf({ type: 'LogDirFailed', dir: '/data-1', error: 'EIO', reason }, world)[0]).toBe(`ERROR ${text}`);
  });

  test('logs a corrupt log dir as a failure to load it', () => {
    const event = { type: 'LogDirFailed', dir: '/data-1', error: 'IOException', reason: 'Malformed line' };
    expect(linesOf(event, world)[0]).toBe('ERROR Error while loading log dir /data-1');
  });

  test.each([
    ['retention.bytes', [0, 5].map((at) => `INFO Deleting segment ${at} due to log retention size breach`)],
    ['retention.ms', [0, 5].map((at) => `INFO Deleting segment ${at} due to log retention time breach`)],
    ['logStartOffset', ['INFO Deleting segments due to log start offset 9 breach: 0,5']],
  ])('logs a deletion because of %s in Kafka’s words', (reason, lines) => {
    const event = { type: 'SegmentsDeleted', ...REPLICA, reason, baseOffsets: [0, 5], logStartOffset: 9 };
    expect(linesOf(event, world)).toEqual(lines);
  });

  test.each([
    ['INVALID_PRODUCER_EPOCH', 'INFO'],
    ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'ERROR'],
  ])('logs an append that fails with %s at %s', (error, level) => {
    expect(linesOf({ type: 'RequestRefused', ...REPLICA, api: 'Produce', error }, world)).toEqual([
      `${level} Error processing append operation on partition orders-0`,
    ]);
  });

  test.each([
    ['INELIGIBLE_REPLICA', /^INFO .* rejected the request with INELIGIBLE_REPLICA/],
    ['OPERATION_NOT_ATTEMPTED', /^INFO .* rejected the request with OPERATION_NOT_ATTEMPTED/],
    ['FENCED_LEADER_EPOCH', /^DEBUG .* the leader epoch is old/],
    ['INVALID_UPDATE_VERSION', /^DEBUG .* the partition epoch is invalid/],
    ['NEW_LEADER_ELECTED', /^DEBUG .* while completing a reassignment/],
    ['STALE_BROKER_EPOCH', /^WARN .* due to unexpected STALE_BROKER_EPOCH. Retrying/],
  ])('logs an ISR change that is rejected with %s at Kafka’s level', (error, line) => {
    expect(linesOf({ type: 'IsrChangeRefused', ...REPLICA, error }, world)[0]).toMatch(line);
  });
});

test('a leader that writes its own ISR logs a rejected change as Kafka 2.6 does', () => {
  const event = { type: 'IsrChangeRefused', ...REPLICA, error: 'INVALID_UPDATE_VERSION' };
  expect(linesOf(event, worldOf('zookeeper', { isrWriter: 'leader' }))[0]).toMatch(/^INFO .* skip updating ISR$/);
});

test('only Kafka 4.4 names the group that is over capacity', () => {
  const event = { type: 'GroupRebalanceStarted', groupId: 'billing', generationId: 1, reason: 'overCapacity' };
  expect(linesOf(event, KRAFT)[0]).toContain('Freshly-loaded group billing is over capacity');
  expect(linesOf(event, ZOOKEEPER)[0]).toContain('Freshly-loaded group is over capacity');
});
