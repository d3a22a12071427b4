import { describe, expect, test } from 'vitest';
import { hashString, INITIAL_HASH_STATE, mixA, mixB, type TraceHashState } from '../kernel/hash.ts';
import type { Draft } from './draft.ts';
import { foldEffect } from './fold-trace.ts';
import type { ProcessTrace } from './process-kinds.ts';

/**
 * Returns the reference hash words of an event: its name and then each field in order, with lengths for record values.
 * `nodeId` and `sentCrc` are omitted, because the packet and the batch cover them.
 */
function wordsOf(event: ProcessTrace): number[] {
  const wordsOfValue = (value: unknown): number[] => {
    if (typeof value === 'string') return [hashString(value)];
    if (typeof value === 'boolean') return [value ? 1 : 2];
    if (Array.isArray(value)) return value.flatMap(wordsOfValue);
    if (typeof value !== 'number') return [];
    return value > 2147483647 || value < -2147483648 ? [value | 0, Math.floor(value / 4294967296) | 0] : [value | 0];
  };
  const wordsOfField = ([name, value]: [string, unknown]): number[] =>
    name === 'nodeId' || name === 'sentCrc'
      ? []
      : name === 'values'
        ? (value as string[]).map((text) => text.length)
        : wordsOfValue(value);
  return [hashString(event.type), ...Object.entries(event).flatMap(wordsOfField)];
}

function foldedByRule(event: ProcessTrace): TraceHashState {
  return wordsOf(event).reduce(
    (lanes, word) => ({ a: mixA(lanes.a, word), b: mixB(lanes.b, word) }),
    INITIAL_HASH_STATE,
  );
}

function folded(event: ProcessTrace): TraceHashState {
  const draft = { hashWordA: INITIAL_HASH_STATE.a, hashWordB: INITIAL_HASH_STATE.b } as unknown as Draft;
  foldEffect(draft, { type: 'trace', event });
  return { a: draft.hashWordA, b: draft.hashWordB };
}

describe('trace hash', () => {
  const replica = { brokerId: 2, topic: 'orders', partition: 7 };
  const EVENTS: readonly ProcessTrace[] = [
    {
      type: 'RecordsAppended',
      ...replica,
      role: 'leader',
      leaderEpoch: 3,
      baseOffset: 41,
      logEndOffset: 42,
      sizeBytes: 180,
      batchCrc: 3_057_144_490,
      sentCrc: 8,
      producer: null,
    },
    {
      type: 'RecordsAppended',
      ...replica,
      role: 'follower',
      leaderEpoch: 0,
      baseOffset: 5_000_000_000,
      logEndOffset: 5_000_000_009,
      sizeBytes: 70,
      batchCrc: 9,
      sentCrc: 9,
      producer: { producerId: 7, producerEpoch: 0, baseSequence: 3, isTransactional: false, marker: null },
    },
    {
      type: 'HighWatermarkAdvanced',
      ...replica,
      role: 'follower',
      leaderEpoch: 3,
      highWatermark: 4_294_967_296,
      previous: 17,
    },
    {
      type: 'RecordsAcknowledged',
      client: 'p',
      topic: 'orders',
      partition: 1,
      acks: -1,
      baseOffset: 9,
      recordCount: 2,
      values: ['v-1', 'a value of more than two dozen letters'],
      nodeId: 2,
      sentCrc: 8,
    },
    {
      type: 'RecordsConsumed',
      client: 'c',
      topic: 'orders',
      partition: 1,
      baseOffset: 5_000_000_000,
      nextOffset: 5_000_000_001,
      highWatermark: 7,
      values: ['v-1'],
      isolation: 'read_committed',
    },
    { type: 'SegmentRolled', ...replica, baseOffset: 12 },
  ];

  test.each(EVENTS.map((event) => [event.type, event] as const))(
    'hashes every field of %s in order',
    (_type, event) => {
      expect(folded(event)).toEqual(foldedByRule(event));
    },
  );
});
