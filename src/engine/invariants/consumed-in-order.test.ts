import { expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import { violationsOf, newTraceChecker, observe } from './checker.ts';
import type { PositionCause } from '../client/trace.ts';

type Event = TraceRecord['event'];
const ORDERS = { topic: 'orders', partition: 0 } as const;

const elected = (leader: number, leaderEpoch: number, strategy: 'newPartition' | 'unclean'): Event[] => [
  {
    type: 'LeaderElected',
    ...ORDERS,
    topicId: 't',
    leader,
    leaderEpoch,
    isr: [leader],
    replicas: [1, 2],
    controllerEpoch: 1,
    strategy,
  },
  {
    type: 'BecameLeader',
    brokerId: leader,
    ...ORDERS,
    topicId: 't',
    leaderEpoch,
    isr: [leader],
    logEndOffset: 0,
    highWatermark: 0,
  },
];
const LEADER = { brokerId: 1, ...ORDERS, role: 'leader', leaderEpoch: 0 } as const;
const FOUR_RECORDS: readonly Event[] = [
  ...elected(1, 0, 'newPartition'),
  {
    type: 'RecordsAppended',
    ...LEADER,
    baseOffset: 0,
    logEndOffset: 4,
    sizeBytes: 70,
    batchCrc: 1,
    sentCrc: 1,
    producer: null,
  },
  { type: 'HighWatermarkAdvanced', ...LEADER, highWatermark: 4, previous: 0 },
];
const READ_TWO: Event = {
  type: 'RecordsConsumed',
  client: 'c',
  ...ORDERS,
  baseOffset: 0,
  nextOffset: 2,
  highWatermark: 4,
  values: ['a', 'b'],
  isolation: 'read_uncommitted',
};
const put = (offset: number, cause: PositionCause): Event => ({
  type: 'PositionReset',
  client: 'c',
  ...ORDERS,
  offset,
  cause,
  reason: cause === 'autoOffsetReset' ? 'auto.offset.reset=latest' : cause,
});
const BY_POLICY = put(4, 'autoOffsetReset');

function isViolation(...events: readonly Event[]): boolean {
  const checker = newTraceChecker();
  [...FOUR_RECORDS, ...events].forEach((event, i) =>
    observe(checker, { id: { atUs: i, machine: 0, step: i }, host: 'b1', event }),
  );
  return violationsOf(checker).some((violation) => violation.invariant === 'consumed-in-order');
}

test('reports auto.offset.reset moving a consumer with a valid position', () => {
  expect(isViolation(READ_TWO, BY_POLICY)).toBe(true);
  expect(isViolation(put(2, 'committedOffset'), BY_POLICY)).toBe(true);
  expect(isViolation(READ_TWO, put(4, 'seekToBound'))).toBe(false);
});

test('allows auto.offset.reset for a position that is missing, out of range, lost or deleted', () => {
  const member = { client: 'c', group: 'g', memberId: 'm', generation: 2 };
  const assigned: Event = {
    type: 'PartitionsAssigned',
    ...member,
    partitions: ['orders-0'],
    added: ['orders-0'],
    works: false,
  };
  const deleted: Event = {
    type: 'LogStartOffsetIncremented',
    brokerId: 1,
    ...ORDERS,
    logStartOffset: 3,
    reason: 'clientRecordDeletion',
  };
  expect(isViolation(BY_POLICY)).toBe(false);
  expect(isViolation(READ_TWO, assigned, BY_POLICY)).toBe(false);
  expect(isViolation(put(9, 'committedOffset'), BY_POLICY)).toBe(false);
  expect(isViolation(READ_TWO, ...elected(2, 1, 'unclean'), BY_POLICY)).toBe(false);
  expect(isViolation(READ_TWO, deleted, BY_POLICY)).toBe(false);
});
