import { describe, expect, test } from 'vitest';
import type { BatchProducer } from '../broker/contract/trace.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { breachesOf, newChecker, observe } from './checker.ts';

type Event = TraceRecord['event'];
const ORDERS = { topic: 'orders', partition: 0 } as const;

/** Breaches of these events, in their order; a microsecond apart unless `timeOf` says otherwise. */
function breaches(events: readonly Event[], timeOf = (i: number): number => i): readonly string[] {
  const checker = newChecker();
  events.forEach((event, i) =>
    observe(checker, { id: { atUs: timeOf(i), rank: 0, step: i }, host: 'b1', event } as unknown as TraceRecord),
  );
  return breachesOf(checker).map((breach) => breach.invariant);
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
  const found = (...events: readonly Event[]): boolean => breaches(events).includes('sequences-without-gaps');

  test('sequences go on where the last batch ended, and a new epoch begins at 0', () => {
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

  test('offsets that are sent twice in one transaction have no sequences to keep', () => {
    const sent = [0, 1].map((offset) => ({
      ...appended(offset, { isTransactional: true }),
      topic: '__consumer_offsets',
    }));
    expect(found(...sent)).toBe(false);
  });

  test('a producer that the log does not have begins anywhere', () => {
    expect(found(appended(0, null), appended(1, { baseSequence: 90 }), appended(2, { baseSequence: 91 }))).toBe(false);
  });
});

describe('produced-in-order', () => {
  const found = (...events: readonly Event[]): boolean => breaches(events).includes('produced-in-order');

  test('offsets keep the order of the records, also when answers do not', () => {
    expect(found(ID, acknowledged(0, 'v-0', 'v-1'), acknowledged(3, 'v-3'), acknowledged(2, 'v-2'))).toBe(false);
    expect(found(ID, acknowledged(0, 'v-1'), acknowledged(1, 'v-0'))).toBe(true);
    expect(found(ID, acknowledged(0, 'v-0'), acknowledged(0, 'v-1'))).toBe(true);
  });

  test('nothing is promised without idempotence', () => {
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
  const found = (...events: readonly Event[]): boolean => breaches(events).includes('read-committed');

  test('records of a committed transaction are given, those of an aborted one are not', () => {
    expect(found(...transaction('COMMIT'), read(['a', 'b'], 3))).toBe(false);
    expect(found(...transaction('COMMIT'), read(['a'], 3))).toBe(true);
    expect(found(...transaction('ABORT'), read([], 3))).toBe(false);
    expect(found(...transaction('ABORT'), read(['a', 'b'], 3))).toBe(true);
  });

  test('those of an open one are not given either', () => {
    expect(
      found(elected, leads, appended(0, { isTransactional: true }, 2), committedUpTo(2), read(['a', 'b'], 2)),
    ).toBe(true);
  });

  test('a marker above the high watermark counts where a broker started with it, and only there', () => {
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

  const told = (type: 'TransactionBegun' | 'TransactionCommitted' | 'TransactionAborted'): Event => ({
    type,
    client: 'p',
    transactionalId: 't',
    producerId: 7,
    producerEpoch: 0,
    partitions: [],
  });
  const [begun, committed, aborted] = [
    told('TransactionBegun'),
    told('TransactionCommitted'),
    told('TransactionAborted'),
  ];

  test('markers say what the application was told, whichever comes first', () => {
    const sent = [begun, acknowledged(0, 'a', 'b')];
    expect(found(...sent, committed, ...transaction('COMMIT'))).toBe(false);
    expect(found(...sent, aborted, ...transaction('ABORT'))).toBe(false);
    expect(found(...sent, committed, ...transaction('ABORT'))).toBe(true);
    expect(found(...sent, aborted, ...transaction('COMMIT'))).toBe(true);
    expect(found(...sent, ...transaction('ABORT'), committed)).toBe(true);
  });

  test('markers say the same in all partitions, also of a producer that is told nothing', () => {
    const here = [acknowledged(0, 'a', 'b'), ...transaction('COMMIT')];
    const there = (marker: 'COMMIT' | 'ABORT'): Event[] =>
      [acknowledged(0, 'c', 'd'), ...transaction(marker)].map((event) => ({ ...event, partition: 1 }));
    expect(found(begun, ...here, ...there('COMMIT'))).toBe(false);
    expect(found(begun, ...here, ...there('ABORT'))).toBe(true);
  });

  test('a commit ends the records of its transaction, and no others', () => {
    expect(found(begun, acknowledged(0, 'a', 'b'), acknowledged(3, 'c'), committed, ...transaction('COMMIT'))).toBe(
      true,
    );
    expect(found(begun, aborted, begun, acknowledged(1, 'b'), committed, ...transaction('COMMIT'))).toBe(true);
  });

  test('no transaction is committed without a record that was sent in it', () => {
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
    expect(breaches(overtaken, () => 0)).toEqual(['read-committed']);
    expect(breaches(overtaken)).toEqual([]);
  });

  describe('offsets of a transaction', () => {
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

    test('count when its markers are written', () => {
      expect(found(begun, sent, committed, counted, complete)).toBe(false);
      expect(found(begun, sent, committed, complete)).toBe(true);
      expect(found(begun, sent, committed, begun, complete)).toBe(true);
      expect(found(begun, sent, aborted, begun, committed, complete)).toBe(false);
    });

    test('or are loaded by a new coordinator, before it takes the next ones', () => {
      const moved = [begun, sent, { ...leads, topic: '__consumer_offsets' }, committed, begun, complete];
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
