import { expect, test } from 'vitest';
import { emptyTree, listPaths } from '../engine/kernel/files.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { oneDiskOfTwo } from '../scenario/built-in/one-disk-of-two.ts';
import { firstLook } from '../scenario/built-in/first-look.ts';
import { projectView } from './cluster/project.ts';

const KILLED_MS = 30_000;

test("shows a starting broker's logs from disk before it receives LeaderAndIsr", () => {
  const player = newPlayer({
    ...firstLook,
    commands: [
      { atMs: KILLED_MS, command: { type: 'killProcess', machine: 'b1' } },
      { atMs: KILLED_MS + 1000, command: { type: 'start', machine: 'b1' } },
    ],
  });
  playUntil(player, KILLED_MS);
  const replicaOf = () => {
    const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
    const broker = view.brokers.find((row) => row.brokerId === 1);
    return { broker, replica: broker?.replicas.find((row) => row.key === 'orders-0') };
  };
  const retained = replicaOf().replica?.logEndOffset ?? 0;
  expect(retained).toBeGreaterThan(0);
  const seen = new Set<string | undefined>();
  for (let ms = KILLED_MS + 500; ms < KILLED_MS + 20_000; ms += 250) {
    playUntil(player, ms);
    const { broker, replica } = replicaOf();
    seen.add(broker?.process);
    expect(replica?.logEndOffset).toBeGreaterThanOrEqual(retained);
  }
  // The broker may exit and restart while ZooKeeper still holds its previous session.
  expect([...seen].slice(0, 2)).toEqual(['killed', 'starting']);
  expect([...seen].at(-1)).toBe('running');
});

test('shows the replicas of a failed log directory, and reads every log directory of a stopped broker', () => {
  const player = newPlayer(oneDiskOfTwo);
  const rolesAt = (atMs: number): unknown => {
    playUntil(player, atMs);
    const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
    const replicas = view.brokers.find((row) => row.brokerId === 1)?.replicas ?? [];
    expect(replicas.map((row) => row.key)).toEqual(
      view.partitions.flatMap(({ key }) => (replicas.some((row) => row.key === key) ? [key] : [])),
    );
    return replicas.map((row) => `${row.key} ${row.role}${row.logEndOffset > 0 ? '' : ', empty'}`).toSorted();
  };
  expect(rolesAt(35_000)).toEqual(['orders-0 leader', 'orders-1 failed', 'orders-2 follower', 'orders-3 failed']);
  expect(rolesAt(58_900)).toEqual([
    'later-0 none, empty',
    'orders-0 none',
    'orders-1 none',
    'orders-2 none',
    'orders-3 none',
  ]);
});

test('reports segment base offsets that match the log files, also after the broker is killed', () => {
  const topics = firstLook.cluster.topics.map((topic) => ({ ...topic, configs: { 'segment.bytes': '500' } }));
  const player = newPlayer({
    ...firstLook,
    cluster: { ...firstLook.cluster, topics },
    commands: [{ atMs: 40_000, command: { type: 'killProcess', machine: 'b1' } }],
  });
  for (const atMs of [39_999, 40_001]) {
    playUntil(player, atMs);
    const [broker] = projectView({
      world: player.world,
      checkerState: player.checker.checkerState,
      events: [],
    }).brokers;
    const files =
      player.world.runners.find(({ environment }) => environment.spec.host === 'b1')?.state.disk.cache ?? emptyTree();
    const named = listPaths(files, 'orders-0/').flatMap((path) => /(\d+)\.log$/.exec(path)?.[1] ?? []);
    expect(named.length).toBeGreaterThan(2);
    expect(broker?.replicas[0]?.rolledAt).toEqual(named.slice(1).map(Number));
  }
});
