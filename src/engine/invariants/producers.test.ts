import { describe, expect, test } from 'vitest';
import type { BatchProducer } from '../broker/contract/trace.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { violationsOf, newTraceChecker, observe } from './checker.ts';

type Event = TraceRecord['event'];
const ORDERS = { topic: 'orders', partition: 0 } as const;

/** Returns the violations for these events, which are one microsecond apart unless `timeOf` is given. */
function violations(events: readonly Event[], timeOf = (i: number): number => i): readonly string[] {
  const checker = newTraceChecker();
  events.forEach((event, i) =>
    observe(checker, { id: { atUs: timeOf(i), rank: 0, step: i }, host: 'b1', event } as unknown as TraceRecord),
  );
  return violationsOf(checker).map((violation) => violation.invariant);
}

function appended(baseOffset: number, producer: Partial<BatchProducer> | null, count = 1): Event {
  const full =
    producer === null
      ? null
      : { producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: false, marker: null, ...producer };
  const offsets = { leaderEpoch: 0, baseOffset, logEndOffset: baseOffset + count };
  return {
    type: 'RecordsAppended',
    brokerId: 1,
    ...ORDERS,
    role: 'leader',
    ...offsets,
    sizeBytes: 70,
    batchCrc: baseOffset,
    sentCrc: baseOffset,
    producer: full,
  };
}

function acknowledged(baseOffset: number, ...values: readonly string[]): Event {
  return {
    type: 'RecordsAcknowledged',
    client: 'p',
    ...ORDERS,
    acks: 1,
    baseOffset,
    recordCount: values.length,
    values,
    nodeId: 1,
    sentCrc: 0,
  };
}

const ID: Event = { type: 'ProducerIdAssigned', client: 'p', transactionalId: null, producerId: 7, producerEpoch: 0 };

describe('sequences-without-gaps', () => {
  const found = (...events: readonly Event[]): boolean => violations(events).includes('sequences-without-gaps');

  test('requires contiguous sequences that restart at 0 in a new epoch', () => {
    expect(
      found(
        appended(0, { baseSequence: 0 }, 3),
        appended(3, { baseSequence: 3 }),
        appended(4, { producerEpoch: 1, baseSequence: 0 }),
      ),
    ).toBe(false);
    expect(found(appended(0, { baseSequence: 0 }, 3), appended(3, { baseSequence: 0 }, 3))).toBe(true);
    expect(found(appended(0, { baseSequence: 0 }), appended(1, { baseSequence: 5 }))).toBe(true);
    expect(found(appended(0, { baseSequence: 0 }), appended(1, { producerEpoch: 1, baseSequence: 1 }))).toBe(true);
  });

  test('ignores the sequences of transactional offset commits', () => {
    const sent = [0, 1].map((offset) => ({
      ...appended(offset, { isTransactional: true }),
      topic: '__consumer_offsets',
    }));
    expect(found(...sent)).toBe(false);
  });

  test('allows any first sequence for a producer that is not in the log', () => {
    expect(found(appended(0, null), appended(1, { baseSequence: 90 }), appended(2, { baseSequence: 91 }))).toBe(false);
  });
});

describe('produced-in-order', () => {
  const found = (...events: readonly Event[]): boolean => violations(events).includes('produced-in-order');

  test('requires offsets in send order even if acknowledgements are reordered', () => {
    expect(found(ID, acknowledged(0, 'v-0', 'v-1'), acknowledged(3, 'v-3'), acknowledged(2, 'v-2'))).toBe(false);
    expect(found(ID, acknowledged(0, 'v-1'), acknowledged(1, 'v-0'))).toBe(true);
    expect(found(ID, acknowledged(0, 'v-0'), acknowledged(0, 'v-1'))).toBe(true);
  });

  test('ignores producers without idempotence', () => {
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
  const leads: Event = {
    type: 'BecameLeader',
    brokerId: 1,
    ...ORDERS,
    topicId: 't',
    leaderEpoch: 0,
    isr: [1],
    logEndOffset: 0,
    highWatermark: 0,
  };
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
  const found = (...events: readonly Event[]): boolean => violations(events).includes('read-committed');

  test('requires committed records to be delivered and aborted ones to be skipped', () => {
    expect(found(...transaction('COMMIT'), read(['a', 'b'], 3))).toBe(false);
    expect(found(...transaction('COMMIT'), read(['a'], 3))).toBe(true);
    expect(found(...transaction('ABORT'), read([], 3))).toBe(false);
    expect(found(...transaction('ABORT'), read(['a', 'b'], 3))).toBe(true);
  });

  test('reports delivered records of an open transaction', () => {
    expect(
      found(elected, leads, appended(0, { isTransactional: true }, 2), committedUpTo(2), read(['a', 'b'], 2)),
    ).toBe(true);
  });

  test('accepts a marker above the high watermark only if a broker loaded it at startup', () => {
    const ended = [
      elected,
      leads,
      appended(0, { isTransactional: true }, 2),
      appended(2, { isTransactional: true, baseSequence: -1, marker: 'COMMIT' }),
    ];
    const restarted: Event = { type: 'BrokerStarting', brokerId: 1, cleanShutdownFound: true, logCount: 1 };
    expect(found(...ended, committedUpTo(2), read(['a', 'b'], 2))).toBe(true);
    expect(found(...ended, restarted, committedUpTo(2), read(['a', 'b'], 2))).toBe(false);
  });

  const transactionEvent = (type: 'TransactionBegun' | 'TransactionCommitted' | 'TransactionAborted'): Event => ({
    type,
    client: 'p',
    transactionalId: 't',
    producerId: 7,
    producerEpoch: 0,
    partitions: [],
  });
  const [begun, committed, aborted] = [
    transactionEvent('TransactionBegun'),
    transactionEvent('TransactionCommitted'),
    transactionEvent('TransactionAborted'),
  ];

  test('requires markers to match the result reported to the application, in either order', () => {
    const sent = [begun, acknowledged(0, 'a', 'b')];
    expect(found(...sent, committed, ...transaction('COMMIT'))).toBe(false);
    expect(found(...sent, aborted, ...transaction('ABORT'))).toBe(false);
    expect(found(...sent, committed, ...transaction('ABORT'))).toBe(true);
    expect(found(...sent, aborted, ...transaction('COMMIT'))).toBe(true);
    expect(found(...sent, ...transaction('ABORT'), committed)).toBe(true);
  });

  test('requires the same marker in all partitions even if the producer gets no result', () => {
    const here = [acknowledged(0, 'a', 'b'), ...transaction('COMMIT')];
    const there = (marker: 'COMMIT' | 'ABORT'): Event[] =>
      [acknowledged(0, 'c', 'd'), ...transaction(marker)].map((event) => ({ ...event, partition: 1 }));
    expect(found(begun, ...here, ...there('COMMIT'))).toBe(false);
    expect(found(begun, ...here, ...there('ABORT'))).toBe(true);
  });

  test('requires a commit to cover exactly the records of its transaction', () => {
    expect(found(begun, acknowledged(0, 'a', 'b'), acknowledged(3, 'c'), committed, ...transaction('COMMIT'))).toBe(
      true,
    );
    expect(found(begun, aborted, begun, acknowledged(1, 'b'), committed, ...transaction('COMMIT'))).toBe(true);
  });

  test('reports a transaction that commits although one of its records failed', () => {
    const failed = (error: string): Event => ({
      type: 'RecordsFailed',
      client: 'p',
      ...ORDERS,
      recordCount: 1,
      values: ['a'],
      error,
      message: '',
    });
    expect(found(begun, failed('TimeoutException'), committed)).toBe(true);
    expect(found(begun, failed('TimeoutException'), aborted, begun, committed)).toBe(false);
    const metadata: Event = {
      type: 'MetadataUpdated',
      client: 'p',
      partitions: [{ ...ORDERS, leader: 1, leaderEpoch: 0 }],
    };
    const overtaken = [begun, metadata, failed('IllegalStateException'), committed];
    expect(violations(overtaken, () => 0)).toEqual(['read-committed']);
    expect(violations(overtaken)).toEqual([]);
  });

  describe('transactional offsets', () => {
    const offsets = [{ ...ORDERS, offset: 5 }];
    const ofGroup = { brokerId: 1, groupId: 'g' };
    const sent: Event = { type: 'TransactionOffsetsSent', client: 'p', transactionalId: 't', group: 'g', offsets };
    const counted: Event = { type: 'OffsetsCommitted', ...ofGroup, memberId: '', generationId: -1, offsets };
    const complete: Event = {
      type: 'TransactionStateChanged',
      brokerId: 1,
      transactionalId: 't',
      producerId: 7,
      producerEpoch: 0,
      state: 'CompleteCommit',
      partitions: [],
    };
    const decided: Event = { ...complete, state: 'PrepareCommit' };

    test('requires them to take effect when the markers are written', () => {
      expect(found(begun, sent, decided, committed, counted, complete)).toBe(false);
      expect(found(begun, sent, decided, committed, complete)).toBe(true);
      expect(found(begun, sent, decided, committed, begun, complete)).toBe(true);
      expect(found(begun, sent, aborted, begun, decided, committed, complete)).toBe(false);
    });

    test('does not require that when a deposed coordinator completes an earlier transaction', () => {
      const late = [begun, sent, decided, committed, { ...complete, brokerId: 2 }];
      expect(found(...late, counted, complete)).toBe(false);
      expect(found(...late, complete)).toBe(true);
    });

    test('requires nothing once a new transaction coordinator lacks committed records, and so may abort', () => {
      const state = { topic: '__transaction_state' };
      const stored = [elected, leads, appended(0, null), committedUpTo(1)].map((event) => ({ ...event, ...state }));
      const takeover = (logEndOffset: number): Event[] => [
        { ...elected, ...state, leaderEpoch: 1 },
        { ...leads, ...state, leaderEpoch: 1, logEndOffset },
      ];
      expect(found(...stored, begun, sent, decided, committed, ...takeover(0), begun, sent)).toBe(false);
      expect(found(...stored, begun, sent, decided, committed, ...takeover(1), begun, sent)).toBe(true);
    });

    test('requires a new coordinator to load them before it accepts the next ones', () => {
      const moved = [begun, sent, { ...leads, topic: '__consumer_offsets' }, decided, committed, begun, complete];
      const loaded = (offset: number): Event => ({
        type: 'GroupLoaded',
        ...ofGroup,
        generationId: 0,
        memberCount: 0,
        offsets: { 'orders-0': offset },
      });
      expect(found(...moved, loaded(5), sent)).toBe(false);
      expect(found(...moved, loaded(4), sent)).toBe(true);
    });
  });
});
