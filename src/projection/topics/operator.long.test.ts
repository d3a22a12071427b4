import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { Command } from '../../engine/world/command.ts';
import { newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { appendToEventLog } from '../narration/event-log.ts';
import { projectView } from '../cluster/project.ts';
import type { EventView, PartitionView, View } from '../view.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { previewElections } from './elections.ts';
import { leavesSomeWithoutRack, rackForNewBroker, rackSpread } from './rack-spread.ts';
import { latestReassignment, previewReassignment } from './reassignment.ts';
import { isNotable } from '../event-classes.ts';

/** Starts a run and provides its current view. */
function watched(scenario: Scenario): { readonly player: Player; view(): View } {
  let events: readonly EventView[] = [];
  const player = newPlayer(scenario, {
    onTrace: (record) => (isNotable(record) ? (events = appendToEventLog(events, record, [])) : undefined),
  });
  return {
    player,
    view: () => projectView({ world: player.world, checkerState: player.checker.checkerState, events }),
  };
}

function partitionOf(view: View, key: string): PartitionView {
  const partition = view.partitions.find((row) => row.key === key);
  if (partition === undefined) throw new Error(`${key} expected`);
  return partition;
}

const ADD_4: Command = { type: 'addBroker', brokerId: 4, rack: 'b' };
const FAR = firstLook.cluster.brokers.map((broker) => ({ ...broker, rack: 'a' }));

describe('replica reassignment', () => {
  test('matches its plan: adds the new replica first and removes the old one last, in three epochs', () => {
    const { player, view } = watched({
      ...firstLook,
      cluster: { ...firstLook.cluster, brokers: FAR },
      commands: [{ atMs: 21_000, command: ADD_4 }],
    });
    playUntil(player, 30_000);
    const before = view();
    const target = [2, 3, 4];
    const cluster = { brokers: before.brokers, liveBrokers: before.metadata.liveBrokers };
    expect(previewReassignment(partitionOf(before, 'orders-0'), target, cluster)).toEqual({
      comes: [4],
      goes: [1],
      isSame: false,
      refused: [],
      awaited: [],
      onlyRack: null,
    });
    expect(
      previewReassignment(partitionOf(before, 'orders-0'), [1, 2, 4], { ...cluster, liveBrokers: [1, 3] }),
    ).toMatchObject({
      refused: [4],
      awaited: [2],
    });
    expect(previewReassignment(partitionOf(before, 'orders-0'), [1, 2, 3], cluster)).toMatchObject({
      isSame: true,
      onlyRack: 'a',
    });
    player.pending.push({
      atMs: 30_000,
      command: { type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: target },
    });
    const seen = new Set<string>();
    for (let ms = 30_000; ms < 50_000; ms += 50) {
      playUntil(player, ms);
      const { adding, removing } = partitionOf(view(), 'orders-0');
      seen.add(`+${adding.join()} -${removing.join()}`);
    }
    expect([...seen]).toEqual(['+ -', '+4 -1']);
    const move = latestReassignment(view().events, { topic: 'orders', partition: 0 });
    expect(move).toMatchObject({ comes: [4], goes: [1], isDone: true });
    expect(move?.epochs.map(({ leaderEpoch, step }) => [leaderEpoch, step.type])).toEqual([
      [1, 'copies'],
      [2, 'leads'],
      [3, 'leaves'],
    ]);
    expect(latestReassignment(view().events, { topic: 'orders', partition: 1 })).toBeNull();
  });
});

describe('election preview', () => {
  const kill = (machine: string, atMs: number): Scenario['commands'][number] => ({
    atMs,
    command: { type: 'killProcess', machine },
  });

  test('predicts how many committed records an unclean election loses', () => {
    const { player, view } = watched({
      ...firstLook,
      cluster: {
        ...firstLook.cluster,
        topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      },
      commands: [kill('b2', 24_000), kill('b1', 44_000), { atMs: 46_000, command: { type: 'start', machine: 'b2' } }],
    });
    playUntil(player, 43_000);
    expect(previewElections(view(), partitionOf(view(), 'orders-0'))).toEqual({
      preferred: { brokerId: 1, outcome: 'leads' },
      unclean: { outcome: 'notNeeded', brokerId: 1 },
    });
    playUntil(player, 43_990);
    const water = view().brokers[0]?.replicas[0]?.highWatermark ?? 0;
    playUntil(player, 62_000);
    const now = view();
    const outlook = previewElections(now, partitionOf(now, 'orders-0'));
    const lost = outlook.unclean.outcome === 'unclean' ? outlook.unclean.lostCount : 0;
    expect(outlook).toMatchObject({ preferred: { outcome: 'refused' }, unclean: { outcome: 'unclean', brokerId: 2 } });
    const reallyLost = water - (now.brokers[1]?.replicas[0]?.logEndOffset ?? 0);
    expect(lost).toBeGreaterThan(10);
    expect(lost).toBeLessThanOrEqual(reallyLost);
    player.pending.push({
      atMs: 62_000,
      command: { type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders', partition: 0 },
    });
    playUntil(player, 66_000);
    expect(partitionOf(view(), 'orders-0').leader).toBe(2);
    expect(previewElections(now, { ...partitionOf(now, 'orders-0'), isr: [2] }).unclean).toEqual({
      outcome: 'inSync',
      brokerId: 2,
    });
  });
});

test('does not count records appended below min.insync.replicas as committed', () => {
  const kill = (machine: string, atMs: number): Scenario['commands'][number] => ({
    atMs,
    command: { type: 'killProcess', machine },
  });
  const { player, view } = watched({
    ...firstLook,
    commands: [
      kill('b2', 24_000),
      kill('b3', 24_000),
      kill('b1', 44_000),
      { atMs: 46_000, command: { type: 'start', machine: 'b2' } },
    ],
  });
  playUntil(player, 43_990);
  const leader = view().brokers[0]?.replicas[0];
  playUntil(player, 62_000);
  const now = view();
  const { unclean } = previewElections(now, partitionOf(now, 'orders-0'));
  const end = now.brokers[1]?.replicas[0]?.logEndOffset ?? 0;
  expect(unclean).toMatchObject({ outcome: 'unclean', brokerId: 2 });
  expect(unclean.outcome === 'unclean' ? unclean.lostCount : -1).toBeLessThanOrEqual(
    Math.max(0, (leader?.highWatermark ?? 0) - end),
  );
});

describe('racks', () => {
  test('reports how many racks each partition spans, and which partitions are on a single rack', () => {
    const { player, view } = watched({
      ...firstLook,
      cluster: {
        ...firstLook.cluster,
        brokers: [1, 2, 3].map((brokerId) => ({ brokerId, rack: brokerId === 3 ? 'b' : 'a' })),
      },
      commands: [
        { atMs: 20_000, command: { type: 'createTopic', topic: 'poor', assignment: { 0: [1, 2], 1: [1, 3] } } },
      ],
    });
    playUntil(player, 24_000);
    const { brokers, partitions } = view();
    expect(rackSpread(brokers, partitions, 'orders')).toMatchObject({ racks: ['a', 'b'], poor: [], minRacks: 2 });
    expect(rackSpread(brokers, partitions, 'poor')).toMatchObject({
      poor: ['poor-0'],
      rows: [{ replicas: [[1, 2], []] }, { replicas: [[1], [3]] }],
    });
    expect(rackSpread(brokers, partitions, 'nothing')).toBeNull();
    const bare = brokers.map((broker) => (broker.brokerId === 3 ? broker : { ...broker, rack: null }));
    expect(rackSpread(bare, partitions, 'poor')).toMatchObject({ poor: [], minRacks: 0 });
    expect(rackForNewBroker(brokers)).toBe('b');
    expect([leavesSomeWithoutRack(brokers, 'b'), leavesSomeWithoutRack(brokers, '')]).toEqual([false, true]);
  });

  test('suggests no rack for a new broker in a cluster without racks', () => {
    const brokers = [{ rack: null }, { rack: null }];
    expect(rackForNewBroker(brokers)).toBe('');
    expect([leavesSomeWithoutRack(brokers, ''), leavesSomeWithoutRack(brokers, 'a')]).toEqual([false, true]);
  });

  test('shows a partition that has a replica on an unknown broker, led by another replica', () => {
    const { player, view } = watched({
      ...firstLook,
      commands: [{ atMs: 20_000, command: { type: 'createTopic', topic: 'odd', assignment: { 0: [9, 2] } } }],
    });
    playUntil(player, 30_000);
    expect(partitionOf(view(), 'odd-0')).toMatchObject({ replicas: [9, 2], leader: 2, isr: [2] });
  });
});

test('lists the brokers that a topic deletion is waiting for', () => {
  const { player, view } = watched({
    ...firstLook,
    commands: [
      { atMs: 22_000, command: { type: 'killProcess', machine: 'b3' } },
      { atMs: 34_000, command: { type: 'deleteTopic', topic: 'orders' } },
      { atMs: 42_000, command: { type: 'start', machine: 'b3' } },
    ],
  });
  playUntil(player, 33_000);
  expect(view().topics[0]?.deletion).toBeNull();
  playUntil(player, 41_000);
  expect(view().topics[0]?.deletion).toEqual({ waitsFor: [3], waitsForReassignment: false });
  playUntil(player, 60_000);
  expect(view().topics).toEqual([]);
});
