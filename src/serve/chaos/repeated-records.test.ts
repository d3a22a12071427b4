import { expect, test } from 'vitest';
import { findRepeatedRecords } from './repeated-records.ts';
import { countByKind, sentBatch } from './sent-batch.test-support.ts';
import type { SentBatch } from './sent-batch.ts';
import { groupSuspectRecords } from './sent-records.ts';

interface Send {
  readonly atMs: number;
  readonly content: number;
  readonly fields?: Partial<SentBatch>;
}

/** The leader is unavailable in this time, so the producer's records wait in its buffer until the end of it. */
const FAULT = { fromMs: 10_000, untilMs: 13_000 };
const HEARTBEAT = -1;
/** The application sends 300 orders, ten a second. */
const ORDERS: readonly Send[] = Array.from({ length: 300 }, (_, number) => ({ atMs: 100 * number, content: number }));
const HEARTBEATS: readonly Send[] = ORDERS.filter((_, i) => i % 2 === 0).map(({ atMs }) => ({
  atMs,
  content: HEARTBEAT,
}));
/** These 20 orders are still unacknowledged after a second. */
const TIMED_OUT = ORDERS.filter(({ atMs }) => atMs >= FAULT.fromMs && atMs + 1000 < FAULT.untilMs);

function again(sends: readonly Send[], afterMs: number, fields: Partial<SentBatch> = {}): Send[] {
  return sends.map(({ atMs, content }) => ({ atMs: atMs + afterMs, content, fields }));
}

/** Returns a batch for each send of an idempotent producer. */
function batchesOf(sends: readonly Send[]): SentBatch[] {
  return sends
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, content, fields }, index) => {
      const sentUs = 1000 * (atMs >= FAULT.fromMs && atMs < FAULT.untilMs ? FAULT.untilMs : atMs);
      return sentBatch(index, {
        producer: { id: 7, epoch: 0 },
        baseSequence: index,
        contents: [content],
        timestamps: [atMs],
        sentUs,
        endedUs: sentUs + 5000,
        ...fields,
      });
    });
}

function repeatsIn(batches: readonly SentBatch[], assignmentTimesUs: readonly number[] = []): Record<string, number> {
  return countByKind(findRepeatedRecords({ batches, groups: groupSuspectRecords(batches), assignmentTimesUs }));
}

test.each<[application: string, sends: readonly Send[], expected: Record<string, number>]>([
  ['sends each order once', [], {}],
  ['sends an order again after waiting a second', again(TIMED_OUT, 1000), { resent: 20 }],
  ['sends a heartbeat five times a second', HEARTBEATS, { repeated: 149 }],
  [
    'sends heartbeats and also resends orders',
    [...HEARTBEATS, ...again(TIMED_OUT, 1000)],
    { resent: 20, repeated: 149 },
  ],
  ['sends every order twice, half a second apart', again(ORDERS, 500), { repeated: 300 }],
  ['sends some orders twice at once, by chance during a fault', again(TIMED_OUT, 0), { repeated: 20 }],
  ['sends some orders again after their acknowledgement', again(TIMED_OUT, 5000), { repeated: 20 }],
  ['sends some orders again after a restart', again(TIMED_OUT, 1000, { restartCount: 1 }), { repeated: 20 }],
  [
    'has another producer for the same orders',
    again(TIMED_OUT, 1000, { producer: { id: 8, epoch: 0 } }),
    { repeated: 20 },
  ],
])('an application that %s gets the matching kind of repeat', (_, sends, expected) => {
  expect(repeatsIn(batchesOf([...ORDERS, ...sends]))).toEqual(expected);
});

test('a resend is recognized although it has other headers', () => {
  const resends = TIMED_OUT.map(({ atMs, content }) => ({
    atMs: atMs + 1000,
    content: 1000 + content,
    fields: { keyValues: [content] },
  }));
  expect(repeatsIn(batchesOf([...ORDERS, ...resends]))).toEqual({ resent: 20 });
});

test.each<[application: string, sends: readonly Send[], expected: Record<string, number>]>([
  ['sends an order again after waiting a second', again(TIMED_OUT, 1000), { resentKey: 20 }],
  ['updates every order half a second later', again(ORDERS, 500), {}],
])(
  'a repeated key with another value warns only if delays caused it, in an application that %s',
  (_, sends, expected) => {
    const changed = sends.map(({ atMs, content }) => ({ atMs, content: 1000 + content, fields: { keys: [content] } }));
    expect(repeatsIn(batchesOf([...ORDERS, ...changed]))).toEqual(expected);
  },
);

test('a resend that keeps its timestamp is recognized by the newer records before it in its batch', () => {
  const contents = [...TIMED_OUT, ...TIMED_OUT.slice(0, 10)].map(({ content }) => content);
  const backlog = { atMs: FAULT.fromMs, content: 0, fields: { contents, timestamps: contents.map((n) => 100 * n) } };
  expect(repeatsIn(batchesOf([...ORDERS.slice(0, 100), backlog]))).toEqual({ resent: 10 });
});

test('a resend with an event time from before the run only warns, because its wait is unknown', () => {
  const batches = batchesOf([...ORDERS, ...again(TIMED_OUT, 1000)]);
  expect(repeatsIn(batches.map((batch) => ({ ...batch, dateOffsetUs: -1e12 })))).toEqual({ repeated: 20 });
});

test('a repeat after a rebalance only warns, because the producer may be copying a redelivered record', () => {
  const batches = batchesOf([...ORDERS, ...again(TIMED_OUT, 1000)]);
  expect(repeatsIn(batches, [12_500_000])).toEqual({ repeated: 20 });
});

test.each([
  [1, { repeated: 1 }],
  [2, { resent: 2 }],
])('%i repeats of the only delayed records are %j', (count, expected) => {
  const delayed = TIMED_OUT.slice(0, count);
  expect(repeatsIn(batchesOf([...ORDERS.slice(0, 100), ...delayed, ...again(delayed, 1000)]))).toEqual(expected);
});

test.each([
  ['committed', { resent: 2 }],
  ['aborted', {}],
] as const)('redoing a transaction that was %s without a response yields %j', (outcome, expected) => {
  const inTransaction = (sends: readonly Send[], transaction: SentBatch['transaction']): Send[] =>
    again(sends, 0, { transaction });
  const unconfirmed = ORDERS.slice(98, 100);
  const sends = [
    ...inTransaction(unconfirmed, { outcome, isConfirmed: false }),
    ...inTransaction([...ORDERS.slice(0, 98), ...again(unconfirmed, 5000)], {
      outcome: 'committed',
      isConfirmed: true,
    }),
  ];
  expect(repeatsIn(batchesOf(sends))).toEqual(expected);
});

test("a client library's retry without idempotence is left to the delivery anomalies", () => {
  expect(repeatsIn([sentBatch(0, { error: null }), sentBatch(1, { contents: [0] })])).toEqual({});
});
