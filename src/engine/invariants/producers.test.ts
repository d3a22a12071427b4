import { describe, expect, test } from 'vitest';
import type { BatchProducer } from '../broker/trace.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { breachesOf, newChecker, observe } from './checker.ts';

type Event = TraceRecord['event'];
const ORDERS = { topic: 'orders', partition: 0 } as const;

/** Breaches of these events, in their order. */
function breaches(events: readonly Event[]): readonly string[] {
  const checker = newChecker();
  events.forEach((event, i) => observe(checker, { id: { atUs: i, rank: 0, step: i }, host: 'b1', event } as unknown as TraceRecord));
  return breachesOf(checker).map((breach) => breach.invariant);
}

function appended(baseOffset: number, producer: Partial<BatchProducer> | null, count = 1): Event {
  const full = producer === null ? null : { producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: false, marker: null, ...producer };
  const offsets = { leaderEpoch: 0, baseOffset, logEndOffset: baseOffset + count };
  return { type: 'RecordsAppended', brokerId: 1, ...ORDERS, role: 'leader', ...offsets, sizeBytes: 70, batchCrc: baseOffset, producer: full };
}

function acknowledged(baseOffset: number, ...values: readonly string[]): Event {
  return { type: 'RecordsAcknowledged', client: 'p', ...ORDERS, acks: 1, baseOffset, recordCount: values.length, values };
}

const ID: Event = { type: 'ProducerIdAssigned', client: 'p', transactionalId: null, producerId: 7, producerEpoch: 0 };

describe('sequences-without-gaps', () => {
  const found = (...events: readonly Event[]): boolean => breaches(events).includes('sequences-without-gaps');

  test('[R14] sequences go on where the last batch ended, and a new epoch begins at 0', () => {
    expect(found(appended(0, { baseSequence: 0 }, 3), appended(3, { baseSequence: 3 }), appended(4, { producerEpoch: 1, baseSequence: 0 }))).toBe(false);
    expect(found(appended(0, { baseSequence: 0 }, 3), appended(3, { baseSequence: 0 }, 3))).toBe(true);
    expect(found(appended(0, { baseSequence: 0 }), appended(1, { baseSequence: 5 }))).toBe(true);
    expect(found(appended(0, { baseSequence: 0 }), appended(1, { producerEpoch: 1, baseSequence: 1 }))).toBe(true);
  });

  test('[R14] offsets that are sent twice in one transaction have no sequences to keep', () => {
    const sent = [0, 1].map((offset) => ({ ...appended(offset, { isTransactional: true }), topic: '__consumer_offsets' }));
    expect(found(...sent)).toBe(false);
  });

  test('[R14] a producer that the log does not have begins anywhere', () => {
    expect(found(appended(0, null), appended(1, { baseSequence: 90 }), appended(2, { baseSequence: 91 }))).toBe(false);
  });
});

describe('produced-in-order', () => {
  const found = (...events: readonly Event[]): boolean => breaches(events).includes('produced-in-order');

  test('[R15] offsets keep the order of the records, also when answers do not', () => {
    expect(found(ID, acknowledged(0, 'v-0', 'v-1'), acknowledged(3, 'v-3'), acknowledged(2, 'v-2'))).toBe(false);
    expect(found(ID, acknowledged(0, 'v-1'), acknowledged(1, 'v-0'))).toBe(true);
    expect(found(ID, acknowledged(0, 'v-0'), acknowledged(0, 'v-1'))).toBe(true);
  });

  test('[R15] nothing is promised without idempotence', () => {
    expect(found(acknowledged(0, 'v-1'), acknowledged(1, 'v-0'))).toBe(false);
  });
});

describe('read-committed', () => {
  const committedUpTo = (highWatermark: number): Event => ({
    type: 'HighWatermarkAdvanced',
    brokerId: 1,
    ...ORDERS,
    role: 'leader',
    leaderEpoch: 0,
    highWatermark,
    previous: 0,
  });
  const leads: Event = { type: 'BecameLeader', brokerId: 1, ...ORDERS, topicId: 't', leaderEpoch: 0, isr: [1], logEndOffset: 0, highWatermark: 0 };
  const elected: Event = {
    type: 'LeaderElected',
    ...ORDERS,
    topicId: 't',
    leader: 1,
    leaderEpoch: 0,
    isr: [1],
    replicas: [1],
    controllerEpoch: 1,
    strategy: 'newPartition',
  };
  const read = (values: readonly string[], nextOffset: number): Event => ({
    type: 'RecordsConsumed',
    client: 'c',
    ...ORDERS,
    baseOffset: 0,
    nextOffset,
    highWatermark: nextOffset,
    values,
    isolation: 'read_committed',
  });
  const transaction = (marker: 'COMMIT' | 'ABORT'): readonly Event[] => [
    elected,
    leads,
    appended(0, { isTransactional: true }, 2),
    appended(2, { isTransactional: true, baseSequence: -1, marker }),
    committedUpTo(3),
  ];
  const found = (...events: readonly Event[]): boolean => breaches(events).includes('read-committed');

  test('[R13] records of a committed transaction are given, those of an aborted one are not', () => {
    expect(found(...transaction('COMMIT'), read(['a', 'b'], 3))).toBe(false);
    expect(found(...transaction('COMMIT'), read(['a'], 3))).toBe(true);
    expect(found(...transaction('ABORT'), read([], 3))).toBe(false);
    expect(found(...transaction('ABORT'), read(['a', 'b'], 3))).toBe(true);
  });

  test('[R13] those of an open one are not given either', () => {
    expect(found(elected, leads, appended(0, { isTransactional: true }, 2), committedUpTo(2), read(['a', 'b'], 2))).toBe(true);
  });

  test('[R13] a marker above the high watermark counts where a broker started with it, and only there', () => {
    const ended = [elected, leads, appended(0, { isTransactional: true }, 2), appended(2, { isTransactional: true, baseSequence: -1, marker: 'COMMIT' })];
    const restarted: Event = { type: 'BrokerStarting', brokerId: 1, cleanShutdownFound: true, logCount: 1 };
    expect(found(...ended, committedUpTo(2), read(['a', 'b'], 2))).toBe(true);
    expect(found(...ended, restarted, committedUpTo(2), read(['a', 'b'], 2))).toBe(false);
  });
});
