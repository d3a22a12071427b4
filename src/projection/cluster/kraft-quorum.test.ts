import { expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { configRows } from '../configs/config-rows.ts';
import { quorumLeader, recordsOfReplica } from '../world-queries.ts';
import { projectView } from './project.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { hasQuorum } from '../view.ts';
import { readFilesOf } from '../disk/files-view.ts';
import { decodeFile } from '../files/decode-file.ts';

function play(commands: readonly Command[], untilMs: number, cluster: Partial<ClusterSpec> = {}) {
  const player = newPlayer({
    ...defaultCluster,
    cluster: { ...defaultCluster.cluster, mode: 'kraft', ...cluster },
    commands: commands.map((command) => ({ atMs: 20_000, command })),
  });
  playUntil(player, untilMs);
  return {
    world: player.world,
    view: projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] }),
  };
}

test('shows the controllers, registrations and records of a healthy KRaft cluster', () => {
  const { world, view } = play([], 19_000);
  expect(view.quorum.servers.map(({ host }) => host)).toEqual(['c101', 'c102', 'c103']);
  expect(view.quorum.inQuorumCount).toBe(3);
  expect(view.invariants.map(({ id }) => id)).not.toContain('zookeeper-agreement');
  expect(quorumLeader(view.quorum)).toBe(view.metadata.controller);
  expect(view.brokers).toMatchObject(
    [1, 2, 3].map((brokerId) => ({
      brokerId,
      process: 'running',
      session: 'connected',
      isController: false,
      registration: { state: 'unfenced', isStale: false },
    })),
  );
  expect(recordsOfReplica(world, 2, 'orders-0')?.length).toBeGreaterThan(0);
  const linger = configRows(view, { kind: 'client', name: 'producer-1' }).find(({ name }) => name === 'linger.ms');
  expect(linger?.kafkaDefault).toBe('5');
});

test('shows a paused broker as fenced and with stale metadata', () => {
  const { view } = play([{ type: 'pauseProcess', machine: 'b3' }], 50_000);
  expect(view.brokers[2]?.registration).toMatchObject({ state: 'fenced', isStale: true });
});

test('has no quorum after two of three controllers are killed', () => {
  const { view } = play(
    ['c101', 'c102'].map((machine) => ({ type: 'killProcess', machine })),
    20_100,
  );
  expect(hasQuorum(view.quorum)).toBe(false);
});

test('lists a combined node as both a broker and a controller', () => {
  const { view } = play([], 19_000, { controllers: [{ nodeId: 1 }] });
  expect(view.quorum).toMatchObject({ servers: [{ host: 'b1', role: 'leading' }], inQuorumCount: 1 });
  expect(view.brokers).toHaveLength(3);
});

test('decodes every file of a KRaft controller and broker', () => {
  const { world } = play([], 19_000);
  const files = ['c101', 'b1'].flatMap((host) => readFilesOf(world, host, ''));
  expect(files.map(({ path }) => path)).toContain('__cluster_metadata-0/quorum-state');
  const undecoded = files.filter(({ path, bytes }) => {
    const { kind, problem } = decodeFile(path, bytes, world.codecs);
    return bytes.length > 0 && (kind === 'unknown' || problem !== null);
  });
  expect(undecoded.map(({ path }) => path)).toEqual([]);
});
