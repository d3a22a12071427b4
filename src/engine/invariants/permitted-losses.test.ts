import { expect, test } from 'vitest';
import { smallCluster } from '../../testing/small-cluster.ts';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from '../world/command.ts';
import type { Scenario } from '../world/scenario.ts';
import { issueCommand, runUntil } from '../world/world.ts';
import { newWorld } from '../world/new-world.ts';
import { newTraceChecker, observe } from './checker.ts';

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
  batchCrc: 10 * brokerId + leaderEpoch,
  sentCrc: 10 * brokerId + leaderEpoch,
  producer: null,
});
const acknowledges = (nodeId: number, writtenInEpoch: number): Event => ({
  type: 'RecordsAcknowledged',
  client: 'p',
  ...ORDERS,
  acks: 1,
  baseOffset: 0,
  recordCount: 1,
  values: ['v'],
  nodeId,
  sentCrc: 10 * nodeId + writtenInEpoch,
});

const cuts = (brokerId: number): Event => ({
  type: 'LogTruncated',
  ...ORDERS,
  brokerId,
  from: 1,
  to: 0,
  leaderEpoch: 1,
  reason: 'divergingEpoch',
});

function permittedLossCount(events: readonly Event[]): number {
  const checker = newTraceChecker();
  events.forEach((event, i) => observe(checker, { id: { atUs: i, machine: 0, step: i }, host: 'b1', event }));
  return checker.checkerState.permittedLosses.reduce((sum, { recordCount }) => sum + recordCount, 0);
}

test('counts one of two acknowledgements for the same offset as lost', () => {
  const again = [leads(1, 0), appends(1, 0), leads(2, 1), cuts(1), leads(1, 2), appends(1, 2)];
  const answered = (...epochs: readonly number[]): number =>
    permittedLossCount([...again, ...epochs.map((epoch) => acknowledges(1, epoch))]);
  expect([answered(2), answered(0), answered(2, 0), answered(0, 2)]).toEqual([0, 1, 1, 1]);
});

test("counts a deposed leader's acks=1 record as a permitted loss, but not its successor's", () => {
  const checker = newTraceChecker();
  const events = [leads(1, 0), leads(2, 1), appends(1, 0), acknowledges(1, 0), appends(2, 1), acknowledges(2, 1)];
  events.forEach((event, i) => observe(checker, { id: { atUs: i, machine: 0, step: i }, host: 'b1', event }));
  expect(checker.checkerState).toMatchObject({ permittedLosses: [{ at: { atUs: 3 }, recordCount: 1 }], losses: [] });
});

const byHand = (acks: string) => ({
  configs: {
    acks,
    'linger.ms': '0',
    ...(acks === '1' ? { 'request.timeout.ms': '30000', 'delivery.timeout.ms': '60000' } : {}),
  },
  topic: 'orders',
  recordsPerSecond: 0,
  keyCount: 0,
  valueBytes: 0,
});

const ZOMBIE: Scenario = {
  format: 1,
  name: 'zombie-leader',
  title: { en: 'Zombie leader', ko: '좀비 리더' },
  seed: 5,
  cluster: smallCluster({
    producers: [
      { name: 'stale', config: byHand('1') },
      { name: 'careful', config: byHand('all') },
    ],
    consumers: [],
  }),
  commands: [],
  claims: [],
  untilMs: 90_000,
};

const send = (client: string, value: string): Command => ({ type: 'produce', client, ...ORDERS, key: null, value });
const OTHERS = ['zk1', 'b2', 'b3', 'careful'];

type Timed = readonly (readonly [number, Command])[];

const SUCCESSOR_WRITES: Timed = [
  [36, send('careful', 'new 1')],
  [50, send('careful', 'new 2')],
];

/**
 * Isolates broker 1 with one producer while broker 2 writes offsets 1 and 2 for the other, then runs the commands at
 * their times in seconds.
 */
function afterZombie(
  commands: Timed,
  meanwhile = SUCCESSOR_WRITES,
): { readonly acknowledged: readonly string[]; readonly forfeited: number } {
  const world = newWorld(ZOMBIE);
  const checker = newTraceChecker();
  const acknowledged: string[] = [];
  const trace = (record: TraceRecord): void => {
    observe(checker, record);
    const { event } = record;
    if (event.type === 'RecordsAcknowledged') acknowledged.push(`${event.baseOffset} ${event.values.join()}`);
  };
  const before: typeof commands = [
    [20, send('stale', 'kept')],
    ...OTHERS.map((to) => [25, { type: 'cutLink', from: 'b1', to }] as const),
  ];
  for (const [atS, command] of [...before, ...meanwhile, ...commands].toSorted(([a], [b]) => a - b)) {
    runUntil(world, atS * 1_000_000, { trace });
    expect(issueCommand(world, command)).toMatchObject({ ok: true });
  }
  runUntil(world, ZOMBIE.untilMs * 1000, { trace });
  expect(checker.checkerState).toMatchObject({ violations: [], losses: [] });
  return {
    acknowledged,
    forfeited: checker.checkerState.permittedLosses.reduce((sum, { recordCount }) => sum + recordCount, 0),
  };
}

test('counts records that a zombie acknowledges at offsets that its successor has used', () => {
  expect(
    afterZombie([
      [60, send('stale', 'lost 1')],
      [62, send('stale', 'lost 2')],
    ]),
  ).toEqual({ acknowledged: ['0 kept', '1 new 1', '2 new 2', '1 lost 1', '2 lost 2'], forfeited: 2 });
});

const healed = (atS: number): Timed => OTHERS.map((to) => [atS, { type: 'healLink', from: 'b1', to }]);
const heldBack: Timed = [
  [56, { type: 'cutLink', from: 'b1', to: 'stale', oneWay: true }],
  [56, send('stale', 'lost')],
];
const arrives = [80, { type: 'healLink', from: 'b1', to: 'stale', oneWay: true }] as const;

test("counts a zombie's acknowledgement that arrives after it truncated the record", () => {
  const { acknowledged, forfeited } = afterZombie([...heldBack, ...healed(57), arrives]);
  expect([acknowledged.at(-1), forfeited]).toEqual(['1 lost', 1]);
});

test("counts a zombie's acknowledgement that arrives after its successor deleted that offset", () => {
  const { acknowledged, forfeited } = afterZombie([
    ...heldBack,
    ...healed(57),
    [70, { type: 'deleteRecords', ...ORDERS, beforeOffset: 3 }],
    arrives,
  ]);
  expect([acknowledged.at(-1), forfeited]).toEqual(['1 lost', 1]);
});

test("counts a zombie's acknowledgement that arrives after it is re-elected", () => {
  const { acknowledged, forfeited } = afterZombie([
    ...heldBack,
    ...healed(57),
    [74, { type: 'electLeaders', electionType: 'PREFERRED', ...ORDERS }],
    arrives,
  ]);
  expect([acknowledged.at(-1), forfeited]).toEqual(['1 lost', 1]);
});

test.each([{}, { 'message.timestamp.type': 'LogAppendTime' }])(
  "counts a zombie's acknowledgement that arrives after it rewrote the offset as leader: %o",
  (set) => {
    const configured: Timed =
      Object.keys(set).length === 0 ? [] : [[21, { type: 'alterConfig', topic: 'orders', set }]];
    const leadsAgain: Timed = [
      [68, { type: 'electLeaders', electionType: 'PREFERRED', ...ORDERS }],
      [74, send('careful', 'other')],
    ];
    expect(afterZombie([...heldBack, ...healed(57), ...leadsAgain, arrives], configured)).toEqual({
      acknowledged: ['0 kept', '1 other', '1 lost'],
      forfeited: 1,
    });
  },
);

test('counts no loss when a recreated topic reuses offsets', () => {
  const { acknowledged, forfeited } = afterZombie([
    ...healed(51),
    [62, { type: 'deleteTopic', topic: 'orders' }],
    [68, { type: 'createTopic', topic: 'orders', assignment: { 0: [3, 1] } }],
    [74, send('stale', 'anew')],
  ]);
  expect([acknowledged.at(-1), forfeited]).toEqual(['0 anew', 0]);
});

test('counts a loss in a recreated topic at an offset that the old topic also had', () => {
  const { acknowledged, forfeited } = afterZombie([
    ...healed(51),
    [56, { type: 'deleteTopic', topic: 'orders' }],
    [62, { type: 'createTopic', topic: 'orders', assignment: { 0: [2, 1] } }],
    [66, { type: 'addProducer', name: 'fresh', config: byHand('1') }],
    [70, { type: 'cutLink', from: 'b1', to: 'b2' }],
    [70, send('fresh', 'anew')],
    [74, { type: 'killProcess', machine: 'b2' }],
  ]);
  expect([acknowledged.at(-1), forfeited]).toEqual(['0 anew', 1]);
});
