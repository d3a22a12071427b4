import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findDeliveryAnomalies } from './delivery-anomalies.ts';
import { countByKind, sentBatch } from './sent-batch.test-support.ts';
import type { SentBatch } from './sent-batch.ts';
import { groupSuspectRecords } from './sent-records.ts';

type Attempt = Partial<SentBatch> & {
  contents: readonly number[];
  outcome: 'acknowledged' | 'responseLost' | 'rejected';
};

const OUTCOMES: Readonly<Record<Attempt['outcome'], Partial<SentBatch>>> = {
  acknowledged: {},
  responseLost: { error: null },
  rejected: { error: 'NOT_ENOUGH_REPLICAS', append: null },
};

const [A, B] = [1, 2];
const TRUNCATED = { offset: 4, leaderEpoch: 0, leaderships: [{ leaderEpoch: 1, logEndOffset: 4 }] };
/** The command was killed, so no run of it was observed to its own end. */
const KILLED = null;

/** Plays attempts one after another on one partition, and returns the number of records by anomaly. */
function anomaliesOf(attempts: readonly Attempt[], finalRestartCount: number | null = 0): Record<string, number> {
  const batches = attempts.map(({ outcome, ...fields }, index) =>
    sentBatch(index, { ...OUTCOMES[outcome], ...fields }),
  );
  return countByKind(findDeliveryAnomalies({ batches, groups: groupSuspectRecords(batches), finalRestartCount }));
}

const attempt = (outcome: Attempt['outcome'], content: number, fields: Partial<SentBatch> = {}): Attempt => ({
  outcome,
  contents: [content],
  ...fields,
});

test.each<[example: string, outcome: string, attempts: Attempt[], finalRestartCount?: null]>([
  ['acknowledged with acks=1 and truncated', 'lost', [attempt('acknowledged', A, { acks: 1, append: TRUNCATED })]],
  ['stored again after a lost response', 'duplicated', [attempt('responseLost', A), attempt('acknowledged', A)]],
  [
    'retried behind a newer one',
    'reordered',
    [attempt('rejected', A), attempt('acknowledged', B), attempt('acknowledged', A)],
  ],
  ['retried after a rejection', 'delivered', [attempt('rejected', A), attempt('acknowledged', A)]],
  ['sent with acks=0 and dropped', 'neverStored', [attempt('responseLost', A, { acks: 0, append: null })], KILLED],
  ['too large', 'invalid', [attempt('rejected', A, { error: 'MESSAGE_TOO_LARGE' })]],
  [
    'unanswered between two equal ones',
    'ambiguous',
    [
      attempt('acknowledged', A, { timestamps: [0] }),
      attempt('responseLost', A),
      attempt('acknowledged', A, { timestamps: [2] }),
    ],
  ],
  ['stored without a response or a retry', 'delivered', [attempt('responseLost', A)]],
  [
    'rejected and sent again after a restart',
    'delivered',
    [attempt('rejected', A), attempt('acknowledged', A, { restartCount: 1 })],
  ],
  [
    'rejected between two equal ones just before a kill',
    'delivered',
    [
      attempt('acknowledged', A, { timestamps: [0] }),
      attempt('rejected', A),
      attempt('responseLost', A, { timestamps: [2] }),
    ],
    KILLED,
  ],
  [
    'read by a paused broker after its retry',
    'delivered',
    [attempt('acknowledged', A, { connection: 2 }), attempt('rejected', A, { error: 'NOT_LEADER_OR_FOLLOWER' })],
  ],
  [
    'rejected and given up for the next one',
    'neverStored',
    [attempt('rejected', A), attempt('acknowledged', B)],
    KILLED,
  ],
  ['rejected before the command exits', 'neverStored', [attempt('rejected', A)]],
  ['rejected just before a kill', 'interrupted', [attempt('rejected', A)], KILLED],
])('a record that is %s counts as %s', (_, outcome, attempts, finalRestartCount?: null) => {
  expect(anomaliesOf(attempts, finalRestartCount)).toEqual(outcome === 'delivered' ? {} : { [outcome]: 1 });
});

test('of equal records with acks=0, the stored ones are delivered and the dropped one is never stored', () => {
  const stored = attempt('responseLost', A, { acks: 0 });
  expect(anomaliesOf([stored, { ...stored, append: null }, stored])).toEqual({ neverStored: 1 });
});

test('a rejected record of an aborted transaction is no anomaly', () => {
  const transaction = { outcome: 'aborted', isConfirmed: true } as const;
  expect(anomaliesOf([attempt('rejected', A, { producer: { id: 7, epoch: 0 }, transaction })])).toEqual({});
});

test('the anomalies of any history of sends equal those that its log shows', async () => {
  const send = fc.record({
    contents: fc.uniqueArray(fc.nat(8), { minLength: 1, maxLength: 3 }),
    outcome: fc.constantFrom('acknowledged', 'responseLost', 'rejected'),
  });
  await fc.assert(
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
        reordered: sent.filter((one) => storedAt(one).length === 1 && isOvertaken(one)).length,
      });
    }),
    { seed: 1, numRuns: 1000 },
  );
});

test("an idempotent producer's equal records are no duplicates", () => {
  const at = (baseSequence: number) => ({ producer: { id: 7, epoch: 0 }, baseSequence });
  expect(
    anomaliesOf([
      attempt('responseLost', 1, at(0)),
      attempt('acknowledged', 1, at(1)),
      attempt('acknowledged', 1, { ...at(0), append: null }),
    ]),
  ).toEqual({});
});

test('another producer with the same client id reorders nothing', () => {
  expect(
    anomaliesOf([attempt('rejected', 1), attempt('acknowledged', 2, { connection: 2 }), attempt('acknowledged', 1)]),
  ).toEqual({});
});

test("an idempotent producer's request that is read after its own retry is no missing record", () => {
  const producer = { id: 7, epoch: 0 };
  const late = attempt('rejected', 1, { producer, error: 'NOT_LEADER_OR_FOLLOWER' });
  expect(anomaliesOf([attempt('acknowledged', 1, { producer, connection: 2 }), late])).toEqual({});
});

test('an acks=1 record that a deposed leader acknowledged is lost unless the client sent it again', () => {
  const deposed = attempt('acknowledged', 1, { acks: 1, append: TRUNCATED, contents: [1, 2, 3] });
  expect(anomaliesOf([attempt('acknowledged', 1, { acks: 1, connection: 2 }), deposed])).toEqual({ lost: 2 });
  const repeated = attempt('acknowledged', 1, { acks: 1, connection: 2 });
  expect(anomaliesOf([repeated, deposed, repeated])).toEqual({ lost: 3 });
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
  expect(
    anomaliesOf([
      attempt('responseLost', 1, { append: TRUNCATED }),
      attempt('acknowledged', 1),
      attempt('responseLost', 2, { append: TRUNCATED, acks: 0 }),
    ]),
  ).toEqual({ neverStored: 1 });
});
