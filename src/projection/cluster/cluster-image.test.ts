import { expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { scenarioAsChosen } from '../../scenario/built-in/chosen-scenario.ts';
import { zookeeperMajority } from '../../scenario/built-in/zookeeper-majority.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { projectView } from './project.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';

test('keeps topics visible and commits records when no ZooKeeper server runs, and marks the metadata as unknown', () => {
  const alone = scenarioAsChosen(firstLook, { zookeeperServers: 1 });
  const player = newPlayer({
    ...alone,
    commands: [{ atMs: 24_000, command: { type: 'killProcess', machine: 'zk1' } }],
  });
  const viewAt = (atMs: number) => {
    playUntil(player, atMs);
    return projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
  };
  const before = viewAt(23_900);
  const after = viewAt(30_000);
  expect(before.metadata.known).toBe(true);
  expect(after.metadata.known).toBe(false);
  expect(after.partitions).toEqual(before.partitions);
  expect(after.topics).toEqual(before.topics);
  const committed = (view: typeof after): number =>
    view.brokers[0]?.replicas.find((replica) => replica.key === 'orders-0')?.highWatermark ?? 0;
  expect(committed(after)).toBeGreaterThan(committed(before));
});

test('drops the scripted commands for servers that a smaller ensemble does not have', () => {
  const hosts = (servers: number): readonly string[] =>
    scenarioAsChosen(zookeeperMajority, { zookeeperServers: servers }).commands.flatMap(({ command }) =>
      'machine' in command && command.machine.startsWith('zk') ? [command.machine] : [],
    );
  expect(hosts(3).some((host) => host !== 'zk1')).toBe(true);
  expect(new Set(hosts(1))).toEqual(new Set(['zk1']));
});

test('decodes a znode again only when it changes', () => {
  const player = newPlayer({
    ...firstLook,
    commands: [{ atMs: 24_000, command: { type: 'killProcess', machine: 'b1' } }],
  });
  const partitionsAt = (atMs: number) => {
    playUntil(player, atMs);
    return clusterImage(player.world).partitions;
  };
  const before = partitionsAt(23_900);
  const after = partitionsAt(60_000);
  const replicas = (partitions: typeof after) => partitions.map((partition) => partition.replicas);
  expect(before.length).toBeGreaterThan(0);
  expect(replicas(after).every((list, i) => list === before[i]?.replicas)).toBe(true);
  expect(after.map((partition) => partition.leaderEpoch)).not.toEqual(before.map((partition) => partition.leaderEpoch));
});
