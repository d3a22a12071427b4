import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import { scenarioAsChosen } from '../../scenario/built-in/chosen-scenario.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { playReplayableRun } from '../../testing/replayable-run.ts';
import { ENSEMBLE, FLOW_GROUPS, type FlowMessage, type FlowView, type FlowWatch } from './flow-view.ts';
import { FlowProjector } from './project-flow.ts';
import { FlowRecording } from './recording.ts';

const SECOND_US = 1_000_000;

const WATCH: FlowWatch = {
  focus: 'orders-0',
  hidden: [],
  groups: FLOW_GROUPS.filter((group) => group !== 'pulse'),
  separatesServers: false,
  untilUs: null,
  screenUs: 2 * SECOND_US,
  screens: 2,
  unfolded: [],
};

function recorded(scenario: Scenario, fromS: number, toS: number): FlowRecording {
  const recording = new FlowRecording(
    playReplayableRun(scenario, { keptMs: fromS * 1000, untilMs: toS * 1000 }),
    fromS * SECOND_US,
  );
  recording.extend(toS * SECOND_US);
  return recording;
}

function wayOf({ from, to, deliveryStatus, summary }: FlowMessage): string {
  const about =
    'recordCount' in summary
      ? 'Produce'
      : 'leader' in summary
        ? `leader ${summary.leader}${summary.isStale ? ', stale' : ''}`
        : 'path' in summary
          ? summary.path
          : '';
  const what =
    summary.type === 'request'
      ? `${summary.api} ${summary.leaderEpoch ?? ''}`.trim()
      : about === ''
        ? summary.type
        : about;
  return `${from} > ${to}: ${what}${deliveryStatus === 'lost' ? ' (lost)' : ''}`;
}

/** Asserts that lines ending in each of `expected` occur in that order. Other lines may come between them. */
function expectInOrder(lines: readonly string[], expected: readonly string[]): void {
  let at = -1;
  const found = expected.filter((line) => {
    const next = lines.findIndex((one, i) => i > at && one.endsWith(line));
    if (next >= 0) at = next;
    return next >= 0;
  });
  expect(found).toEqual(expected);
}

function isOpenAt({ ranges }: FlowView, atUs: number): boolean {
  return ranges.some((one) => one.folded === null && one.fromUs <= atUs && atUs <= one.toUs);
}

test('markers have distinct keys, also when one step unfences several brokers', () => {
  const projector = new FlowProjector(recorded(scenarioAsChosen(defaultCluster, { mode: 'kraft' }), 0, 20), 'orders-0');
  const { marks } = projector.project({ ...WATCH, screens: 20 }, 20 * SECOND_US);
  expect(marks.filter(({ event }) => event.type === 'BrokerUnfenced')).toHaveLength(3);
  expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
});

describe('the message flow of a leader failover', () => {
  // A record that is sent linger.ms and half a latency before the kill is in flight when the leader dies.
  const send = {
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: 0,
    key: null,
    value: 'last',
  } as const;
  const commands = [{ atMs: (killTheLeader.commands[0]?.atMs ?? NaN) - 575, command: send }, ...killTheLeader.commands];
  const recording = recorded({ ...killTheLeader, commands }, 24, 41);
  const projector = new FlowProjector(recording, 'orders-0');
  const view = projector.project({ ...WATCH, screens: 4 }, 40 * SECOND_US);

  test("lists the failover's messages in the order in which they were sent", () => {
    expectInOrder(view.messages.map(wayOf), [
      'b2 > b1: fetch',
      'producer-1 > b1: Produce (lost)',
      'b3 > consumer-1: leader 1, stale',
      `${ENSEMBLE} > b3: /brokers/ids`,
      `b3 > ${ENSEMBLE}: /brokers/topics/orders/partitions/0/state`,
      'b3 > b2: LeaderAndIsr 1',
      '> producer-1: leader 2',
      'producer-1 > b2: Produce',
      'b2 > b3: records',
    ]);
    expect(view.messages.map(({ sentUs }) => sentUs)).toEqual(
      view.messages.map(({ sentUs }) => sentUs).sort((a, b) => a - b),
    );
  });

  test('expands the time around each event and counts the messages in collapsed ranges', () => {
    expect(view.marks.map(({ event, column }) => [event.type, column])).toEqual([
      ['ProcessKilled', 'b1'],
      ['ZooKeeperSessionClosed', ENSEMBLE],
      ['BecameLeader', 'b2'],
    ]);
    for (const mark of view.marks) expect(isOpenAt(view, mark.atUs)).toBe(true);
    const folded = view.ranges.filter((one) => one.folded !== null);
    expect(folded.length).toBeGreaterThan(0);
    expect(folded.some((one) => one.folded?.some(({ what, count }) => what === 'pulse' && count > 0))).toBe(true);
    view.ranges.slice(1).forEach((one, i) => expect(one.fromUs).toBe(view.ranges[i]?.toUs));
    expect(view.ranges.at(-1)?.toUs).toBe(40 * SECOND_US);
    const fold = folded[0];
    const opened = projector.project({ ...WATCH, screens: 4, unfolded: [fold?.fromUs ?? 0] }, 40 * SECOND_US);
    expect(isOpenAt(opened, ((fold?.fromUs ?? 0) + (fold?.toUs ?? 0)) / 2)).toBe(true);
  });

  test('shows the old leader until it is killed and the new one from when it is notified', () => {
    const [old, next] = view.leaderships;
    expect(old).toMatchObject({ host: 'b1', leaderEpoch: 0, toUs: 26 * SECOND_US, staleFromUs: null });
    expect(next).toMatchObject({ host: 'b2', leaderEpoch: 1, toUs: null });
  });

  test('shows an earlier time without revealing later outcomes', () => {
    const then = projector.project(WATCH, 26 * SECOND_US);
    expect(then.messages.every(({ sentUs }) => sentUs < 26 * SECOND_US)).toBe(true);
    expect(then.messages.filter(({ deliveryStatus }) => deliveryStatus === 'lost')).toEqual([]);
    const onItsWay = then.messages.find(
      (one) => one.from === 'producer-1' && one.summary.type === 'produce' && one.deliveryStatus === 'underWay',
    );
    expect(onItsWay).toBeDefined();
    expect(view.messages.find(({ id }) => id === onItsWay?.id)?.deliveryStatus).toBe('lost');
  });

  test("shows a request in the purgatory until its response or its broker's failure", () => {
    const waits = projector.project(WATCH, 27 * SECOND_US).waits.filter(({ host }) => host === 'b1');
    expect(waits.some(({ toUs }) => toUs === 26 * SECOND_US)).toBe(true);
    const answered = waits.find(({ toUs }) => toUs !== null && toUs < 26 * SECOND_US);
    expect(recording.find(answered?.id ?? -1)?.answer?.sentUs).toBe(answered?.toUs);
  });

  test('omits hidden columns and message categories', () => {
    const less = projector.project({ ...WATCH, screens: 4, hidden: ['b3'], groups: ['produce'] }, 40 * SECOND_US);
    expect(less.messages.length).toBeGreaterThan(0);
    for (const { from, to, kind } of less.messages)
      expect([from === 'b3' || to === 'b3', kind]).toEqual([false, 'produce']);
    const apart = projector.project({ ...WATCH, separatesServers: true }, 36 * SECOND_US);
    expect(apart.messages.some(({ from, to }) => from.startsWith('zk') && to.startsWith('zk'))).toBe(true);
  });
});

test('shows a message on a cut link as held, and as delivered after the link heals', () => {
  const commands: Scenario['commands'] = [
    { atMs: 24_000, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
    { atMs: 26_500, command: { type: 'healLink', from: 'b1', to: 'b2' } },
  ];
  const projector = new FlowProjector(recorded({ ...firstLook, commands }, 23, 32), 'orders-0');
  const during = projector
    .project(WATCH, 26 * SECOND_US)
    .messages.filter(({ deliveryStatus }) => deliveryStatus === 'held');
  expect(during.length).toBeGreaterThan(0);
  const after = projector.project({ ...WATCH, screens: 4 }, 31 * SECOND_US).messages;
  for (const { id } of during) expect(after.find((one) => one.id === id)).toMatchObject({ deliveryStatus: 'taken' });
});
