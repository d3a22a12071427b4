import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { acks1LosesData } from '../../scenario/built-in/acks1-loses-data.ts';
import { beforeLeaderEpochs } from '../../scenario/built-in/before-leader-epochs.ts';
import { ordersTopic } from '../../scenario/format/building-blocks.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { applyDelta } from '../apply-delta.ts';
import { diffViews } from '../diff-view.ts';
import { projectView } from '../cluster/project.ts';
import { clusterHealthOf, type HealthStatus } from './cluster-health.ts';
import { EMPTY_VIEW, type PartitionView, type ProcessView, type View, type ReplicaView } from '../view.ts';

const VIEW = fixtureView('failover', 0);
const ORDERS = VIEW.partitions[0] as PartitionView;

/** Builds a three-broker cluster with `orders-0` on every broker, some of which may be down. */
function cluster(provided: {
  readonly down?: Readonly<Record<number, ProcessView>>;
  readonly partition?: Partial<PartitionView>;
  readonly servers?: number;
  readonly minIsr?: string;
}): View {
  const partition = {
    ...ORDERS,
    leader: 1,
    isr: [1, 2, 3],
    replicas: [1, 2, 3],
    adding: [],
    removing: [],
    ...provided.partition,
  };
  return {
    ...VIEW,
    partitions: [partition, { ...partition, key: 'orders-1', partition: 1 }],
    brokers: VIEW.brokers.map((broker) => ({
      ...broker,
      process: provided.down?.[broker.brokerId] ?? 'running',
      replicas: ['orders-0', 'orders-1', 'orders-2'].map((key) => ({
        ...(broker.replicas[0] as ReplicaView),
        key,
        role: broker.brokerId === 1 ? 'leader' : 'follower',
        isr: partition.isr,
        followers: partition.replicas.slice(1).map((brokerId) => ({ brokerId, logEndOffset: 0 })),
      })),
    })),
    topics: VIEW.topics.map((topic) => ({ ...topic, configs: { 'min.insync.replicas': provided.minIsr ?? '2' } })),
    quorum: { ...VIEW.quorum, inQuorumCount: provided.servers ?? 3 },
    configs: VIEW.configs,
    run: VIEW.run,
    links: [],
    lostRecordCount: 0,
  };
}

describe('cluster health', () => {
  test('reports lost records even after all replicas are back in sync', () => {
    const player = newPlayer(beforeLeaderEpochs);
    playUntil(player, beforeLeaderEpochs.untilMs);
    const { lostRecordCount } = projectView({
      world: player.world,
      checkerState: player.checker.checkerState,
      events: [],
    });
    expect(lostRecordCount).toBeGreaterThan(0);
    expect(clusterHealthOf({ ...cluster({}), lostRecordCount }, null)).toEqual({
      kind: 'lost',
      recordCount: lostRecordCount,
    });
  });

  test('counts an acks=1 record as lost exactly once, as soon as a leader lacks it', () => {
    const player = newPlayer(acks1LosesData);
    const counts = [40_000, 47_000, acks1LosesData.untilMs].map((atMs) => {
      playUntil(player, atMs);
      return projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] })
        .lostRecordCount;
    });
    expect(counts).toEqual([0, 1, 1]);
  });

  test('attributes losses from legacy truncation to a bug, but not acks=1 losses', () => {
    const toBug = [beforeLeaderEpochs, acks1LosesData].map((scenario) => {
      const player = newPlayer(scenario);
      playUntil(player, scenario.untilMs);
      const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
      return applyDelta(EMPTY_VIEW, diffViews(EMPTY_VIEW, view)).hasLostToOldBug;
    });
    expect(toBug).toEqual([true, false]);
  });

  test("lists a lost record's partition and offset until the topic is deleted", () => {
    const player = newPlayer(acks1LosesData);
    playUntil(player, 47_000);
    const input = { world: player.world, checkerState: player.checker.checkerState };
    expect(projectView({ ...input, events: [] }).losses).toEqual([
      { key: 'payments-0', fromOffset: 4, recordCount: 1, atUs: expect.any(Number) as number },
    ]);
    const event = { type: 'TopicDeleted', topic: 'payments', controllerEpoch: 1 } as const;
    expect(projectView({ ...input, events: [{ id: 1, atUs: 47_000_000, host: 'b3', event }] }).losses).toEqual([]);
  });

  test('is healthy when all replicas are in sync, ignoring replicas that a reassignment is adding', () => {
    expect(clusterHealthOf(cluster({}), null)).toEqual({ kind: 'whole' });
    expect(clusterHealthOf(cluster({ partition: { replicas: [1, 2, 3, 4], adding: [4] } }), null)).toEqual({
      kind: 'whole',
    });
    expect(clusterHealthOf({ ...cluster({}), partitions: [] }, null)).toEqual({ kind: 'empty' });
  });

  test.each(['killed', 'paused'] as const)(
    'reports a partition as leaderless when its leader is %s, although ZooKeeper still names it',
    (process) => {
      expect(clusterHealthOf(cluster({ down: { 1: process } }), 'orders-1')).toEqual({
        kind: 'leaderless',
        keys: ['orders-1', 'orders-0'],
        isDecidable: true,
      });
      expect(clusterHealthOf(cluster({ down: { 1: process }, servers: 1 }), null)).toMatchObject({
        kind: 'leaderless',
        isDecidable: false,
      });
    },
  );

  test('names an offline partition of an internal topic, unless a shown partition is unavailable too', () => {
    const offsets = { ...ORDERS, topic: '__consumer_offsets', key: '__consumer_offsets-0', replicas: [3], isr: [3] };
    const healthWith = (leader: number, view: View): HealthStatus =>
      clusterHealthOf({ ...view, partitions: [...view.partitions, { ...offsets, leader }] }, null);
    const followerDown = cluster({ down: { 3: 'stopped' }, partition: { isr: [1, 2] } });
    expect(healthWith(-1, followerDown)).toMatchObject({ kind: 'leaderless', keys: [offsets.key] });
    expect(healthWith(-1, cluster({ partition: { isr: [1] } }))).toMatchObject({ keys: [offsets.key] });
    expect(healthWith(3, followerDown)).toMatchObject({ kind: 'underReplicated' });
    expect(healthWith(-1, cluster({ down: { 1: 'killed' } }))).toMatchObject({ keys: ['orders-0', 'orders-1'] });
  });

  test('ranks a lost quorum above too few in-sync replicas, and that above under-replication', () => {
    const alone = { partition: { isr: [1] } };
    expect(clusterHealthOf(cluster({ ...alone, servers: 1 }), null)).toEqual({ kind: 'undecidable' });
    expect(clusterHealthOf(cluster(alone), null)).toMatchObject({ kind: 'belowMinIsr', inSync: 1, wanted: 2 });
    expect(clusterHealthOf(cluster({ ...alone, minIsr: '1' }), null)).toMatchObject({
      kind: 'underReplicated',
      inSync: 1,
      wanted: 3,
    });
  });

  test.each<[readonly Command[], readonly number[]]>([
    [[{ type: 'killProcess', machine: 'b3' }], [3]],
    [[{ type: 'pauseProcess', machine: 'b2' }], [2]],
    [
      [
        { type: 'cutLink', from: 'b1', to: 'b3' },
        { type: 'cutLink', from: 'b2', to: 'b1' },
      ],
      [2, 3],
    ],
    [[{ type: 'cutLink', from: 'b2', to: 'b3' }], []],
  ])('after %j, reports that commits are waiting for ISR members %j', (commands, brokerIds) => {
    const run = createWhyRun({
      ...firstLook,
      cluster: { ...firstLook.cluster, topics: [ordersTopic(1)] },
      commands: commands.map((command) => ({ atMs: 26_000, command })),
    });
    const [before, after] = [28_000, 30_000].map((atMs) => (run.playTo(atMs), run.view())) as [View, View];
    const [then, now] = [before, after].map(({ brokers }) => brokers[0]?.replicas[0]?.highWatermark);
    expect(now === then).toBe(brokerIds.length > 0);
    expect(clusterHealthOf(after, null)).toEqual(
      brokerIds.length > 0 ? { kind: 'waiting', keys: ['orders-0'], brokerIds } : { kind: 'whole' },
    );
  });

  test('keeps the ISR of a leader that has yet to learn of the controller’s change', () => {
    const withIsr = (view: View, isr: number[]): View => ({
      ...view,
      partitions: view.partitions.map((row) => ({ ...row, isr })),
    });
    expect(clusterHealthOf(withIsr(cluster({}), [1, 2]), null)).toEqual({ kind: 'whole' });
    expect(clusterHealthOf(withIsr(cluster({ partition: { isr: [1, 2] } }), [1, 2, 3]), null)).toMatchObject({
      kind: 'underReplicated',
      inSync: 2,
    });
    const rejoining = cluster({ down: { 3: 'killed' }, partition: { isr: [1, 2] } });
    expect(clusterHealthOf(withIsr(rejoining, [1, 2, 3]), null)).toMatchObject({ kind: 'waiting', brokerIds: [3] });
  });

  test('ranks stalled commits above under-replication and below too few in-sync replicas', () => {
    const provided = { down: { 2: 'killed' }, partition: { isr: [1, 2] } } as const;
    expect(clusterHealthOf(cluster(provided), 'orders-1')).toEqual({
      kind: 'waiting',
      keys: ['orders-1', 'orders-0'],
      brokerIds: [2],
    });
    expect(clusterHealthOf(cluster({ ...provided, minIsr: '3' }), null)).toMatchObject({ kind: 'belowMinIsr' });
  });

  test('reports replica counts per partition if they are equal, and as totals otherwise', () => {
    const { partitions, ...rest } = cluster({ partition: { isr: [1, 2] } });
    expect(clusterHealthOf({ ...rest, partitions }, null)).toMatchObject({
      keys: ['orders-0', 'orders-1'],
      inSync: 2,
      wanted: 3,
    });
    const third = {
      ...ORDERS,
      key: 'orders-2',
      leader: 1,
      isr: [1, 2],
      replicas: [1, 2, 3, 4],
      adding: [],
      removing: [],
    };
    expect(clusterHealthOf({ ...rest, partitions: [...partitions, third] }, null)).toMatchObject({
      inSync: 6,
      wanted: 10,
    });
  });
});

test.each(['kraft', 'zookeeper'] as const)('with %s, no moment of a topic’s creation is an outage', (mode) => {
  const run = bootedRun('default', mode).fork();
  run.give({ type: 'createTopic', topic: 'payments', partitionCount: 3, replicationFactor: 3 });
  const kinds = new Set<string>();
  for (let step = 0; step < 100; step++) {
    run.runTo(run.nowUs + 50_000);
    kinds.add(clusterHealthOf(run.view(), null).kind);
  }
  expect([
    run.view().partitions.filter(({ topic, leader }) => topic === 'payments' && leader !== null).length,
    [...kinds],
  ]).toEqual([3, ['whole']]);
});
