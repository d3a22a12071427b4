import { expect, test } from 'vitest';
import type { TraceRecord } from '../machine/contract.ts';
import { newChecker, observe } from './checker.ts';

type Event = TraceRecord['event'];

const ORDERS = { topic: 'orders', partition: 0 };
const leads = (brokerId: number, leaderEpoch: number): Event => ({
  type: 'BecameLeader',
  ...ORDERS,
  brokerId,
  topicId: 'first',
  leaderEpoch,
  isr: [1, 2],
  logEndOffset: 0,
  highWatermark: 0,
});
const appends = (brokerId: number, leaderEpoch: number): Event => ({
  type: 'RecordsAppended',
  ...ORDERS,
  brokerId,
  role: 'leader',
  leaderEpoch,
  baseOffset: 0,
  logEndOffset: 1,
  sizeBytes: 70,
  batchCrc: brokerId,
  producer: null,
});
const ACKNOWLEDGED: Event = { type: 'RecordsAcknowledged', client: 'p', ...ORDERS, acks: 1, baseOffset: 0, recordCount: 1, values: ['v'] };

test('[R5] what a deposed leader acknowledges with acks=1 is forfeited, and no loss; what its successor does is kept', () => {
  const checker = newChecker();
  const events = [leads(1, 0), leads(2, 1), appends(1, 0), ACKNOWLEDGED, appends(2, 1), ACKNOWLEDGED];
  events.forEach((event, i) => observe(checker, { id: { atUs: i, machine: 0, step: i }, host: 'b1', event }));
  expect(checker.ghosts).toMatchObject({ forfeits: [{ at: { atUs: 3 }, recordCount: 1 }], losses: [] });
});
