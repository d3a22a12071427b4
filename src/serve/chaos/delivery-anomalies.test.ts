import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findAnomalies } from './delivery-anomalies.ts';
import type { SentBatch } from './sent-batches.ts';

type Attempt = Partial<SentBatch> & {
  contents: readonly number[];
  outcome: 'acknowledged' | 'responseLost' | 'rejected';
};

/** Plays attempts one after another on one partition, and returns the number of records by anomaly. */
function anomaliesOf(attempts: Attempt[], finalRestartCount = 0) {
  const batches = attempts.map(({ outcome, ...fields }, index): SentBatch => ({
    index,
    clientId: 'shop',
    restartCount: 0,
    connection: 1,
    correlationId: index,
    brokerId: 1,
    partition: 'orders-0',
    acks: -1,
    producer: null,
    baseSequence: -1,
    timestamps: fields.contents,
    sentUs: 10 * index,
    endedUs: 10 * index + 5,
    error: { acknowledged: 'NONE', responseLost: null, rejected: 'NOT_ENOUGH_REPLICAS' }[outcome],
    append: outcome === 'rejected' ? null : { offset: 10 * index, leaderEpoch: 0, leaderships: [] },
    ...fields,
  }));
  const counts: Record<string, number> = {};
  for (const { kind, count } of findAnomalies(batches, finalRestartCount)) counts[kind] = (counts[kind] ?? 0) + count;
  return counts;
}

const attempt = (outcome: Attempt['outcome'], content: number, fields: Partial<SentBatch> = {}): Attempt => ({
  outcome,
  contents: [content],
  ...fields,
});

test('the anomalies of any history of sends equal those that its log shows', () => {
  const send = fc.record({
    contents: fc.uniqueArray(fc.nat(8), { minLength: 1, maxLength: 3 }),
    outcome: fc.constantFrom('acknowledged', 'responseLost', 'rejected'),
  });
  fc.assert(
    fc.property(fc.array(send, { maxLength: 12 }), fc.boolean(), (drawn, renewsTimestamps) => {
      const done = new Set<number>();
      const attempts = drawn.flatMap(({ outcome, contents: all }, i): Attempt[] => {
        const contents = all.filter((one) => !done.has(one));
        if (outcome === 'acknowledged') for (const one of contents) done.add(one);
        return contents.length === 0
          ? []
          : [{ outcome, contents, timestamps: contents.map(() => (renewsTimestamps ? i : 0)) }];
      });
      const sent = [...new Set(attempts.flatMap(({ contents }) => contents))];
      const sentAt = (one: number) => attempts.findIndex(({ contents }) => contents.includes(one));
      const storedAt = (one: number) =>
        attempts.flatMap(({ outcome, contents }, i) => (outcome !== 'rejected' && contents.includes(one) ? [i] : []));
      const isOvertaken = (one: number) =>
        sent.some((other) => sentAt(other) > sentAt(one) && Number(storedAt(other)[0]) < Number(storedAt(one)[0]));
      expect({ neverStored: 0, duplicated: 0, reordered: 0, ...anomaliesOf(attempts) }).toEqual({
        neverStored: sent.filter((one) => storedAt(one).length === 0).length,
        duplicated: sent.filter((one) => storedAt(one).length > 1).length,
        reordered: sent.filter(isOvertaken).length,
      });
    }),
    { seed: 1, numRuns: 1000 },
  );
});

test("an idempotent producer's equal records are no duplicates", () => {
  const at = (baseSequence: number) => ({ producer: '7:0', baseSequence });
  expect(
    anomaliesOf([
      attempt('responseLost', 1, at(0)),
      attempt('acknowledged', 1, at(1)),
      attempt('acknowledged', 1, { ...at(0), append: null }),
    ]),
  ).toEqual({});
});

test('a failed record is ambiguous if its contents recur with other timestamps', () => {
  const outcomes = ['acknowledged', 'responseLost', 'acknowledged'] as const;
  expect(anomaliesOf(outcomes.map((outcome, i) => attempt(outcome, 1, { timestamps: [i] })))).toEqual({ ambiguous: 1 });
});

test('another producer with the same client id reorders nothing', () => {
  expect(
    anomaliesOf([attempt('rejected', 1), attempt('acknowledged', 2, { connection: 2 }), attempt('acknowledged', 1)]),
  ).toEqual({});
});

test.each([null, '7:0'])(
  'a request that is read after its own retry is no missing record (producer %s)',
  (producer) => {
    const late = attempt('rejected', 1, { producer, error: 'NOT_LEADER_OR_FOLLOWER' });
    expect(anomaliesOf([attempt('acknowledged', 1, { producer, connection: 2 }), late])).toEqual({});
  },
);

test('an acks=1 record that a deposed leader acknowledged is lost unless the client sent it again', () => {
  const append = { offset: 4, leaderEpoch: 0, leaderships: [{ leaderEpoch: 1, logEndOffset: 4 }] };
  const deposed = attempt('acknowledged', 1, { acks: 1, append, contents: [1, 2, 3] });
  expect(anomaliesOf([attempt('acknowledged', 1, { acks: 1, connection: 2 }), deposed])).toEqual({ lost: 2 });
  const repeated = attempt('acknowledged', 1, { acks: 1, connection: 2 });
  expect(anomaliesOf([repeated, deposed, repeated])).toEqual({ lost: 3 });
});

test('a record that is too large is invalid, and not missing', () => {
  expect(anomaliesOf([attempt('rejected', 1, { error: 'MESSAGE_TOO_LARGE' })])).toEqual({ invalid: 1 });
});

test('a killed command is not blamed for the records that it had in flight', () => {
  expect(
    anomaliesOf(
      [attempt('responseLost', 1), attempt('rejected', 2), attempt('acknowledged', 1, { restartCount: 1 })],
      1,
    ),
  ).toEqual({ interrupted: 1 });
});

test('a record that a later leader lacks is not stored', () => {
  const append = { offset: 4, leaderEpoch: 0, leaderships: [{ leaderEpoch: 1, logEndOffset: 4 }] };
  expect(
    anomaliesOf([
      attempt('responseLost', 1, { append }),
      attempt('acknowledged', 1),
      attempt('responseLost', 2, { append, acks: 0 }),
    ]),
  ).toEqual({ neverStored: 1 });
});
