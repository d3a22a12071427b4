import type { World } from './world-state.ts';
import type { ClusterImage } from '../metadata/cluster-image.ts';
import { imageOfTree } from '../control-plane/zookeeper/cluster-image/read-image.ts';
import type { Servers } from '../metadata/hosts.ts';
import type { HostName, InstantUs } from '../kernel/units.ts';
import type { ZnodeTree } from '../control-plane/zookeeper/ensemble/znode-tree.ts';
import type { ZooKeeperState } from '../control-plane/zookeeper/ensemble/state.ts';
import type { FileTree } from '../kernel/files.ts';
import { readStoredState } from '../control-plane/zookeeper/ensemble/stored-state.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import { BROKER_IDS_PATH } from '../protocol/znodes.ts';
import { quorumImage, fencingOf } from './quorum-image.ts';

/** Returns the committed metadata of the cluster. */
export function clusterImage(world: World): ClusterImage {
  if (world.scenario.cluster.mode === 'kraft') return quorumImage(world);
  const tree = committedTree(world);
  if (tree !== null) return imageOfTree(tree);
  const { topics, partitions } = imageOfTree(storedTree(world));
  return { ...imageOfTree(null), topics, partitions };
}

/**
 * Returns the identities of the machines that are not clients. The list is the same object until a machine is added.
 */
export function serversOf({ runners, topology }: World): Servers {
  const servers =
    serverLists.get(topology.hosts) ??
    runners.flatMap(
      ({
        environment: {
          spec: { host, process },
        },
      }): Servers => {
        if (process.kind === 'kafka') return [{ host, brokerId: process.config.brokerId, quorumId: null }];
        if (process.kind === 'kraft') {
          const { brokerId, nodeId, controllers } = process.config;
          return [
            {
              host,
              brokerId,
              quorumId: controllers.some((controller) => controller.nodeId === nodeId) ? nodeId : null,
            },
          ];
        }
        return process.kind === 'zooKeeper' ? [{ host, brokerId: null, quorumId: process.config.myid }] : [];
      },
    );
  serverLists.set(topology.hosts, servers);
  return servers;
}

const serverLists = new WeakMap<readonly HostName[], Servers>();

/** Returns the states of the running and paused ZooKeeper servers. */
function zooKeeperServersOf({ runners }: World): readonly ZooKeeperState[] {
  const servers: ZooKeeperState[] = [];
  for (const { state } of runners)
    if (state.process.state?.kind === 'zooKeeper') servers.push(state.process.state.state);
  return servers;
}

/** Returns the established leader. One that has been replaced without noticing, such as a paused one, does not count. */
export function ensembleLeaderOf(servers: readonly ZooKeeperState[]): ZooKeeperState | undefined {
  return servers.find(
    ({ leading, currentEpoch }) =>
      leading?.stage === 'broadcast' && servers.every((other) => other.currentEpoch <= currentEpoch),
  );
}

/** Returns the leader's tree, or else that of the most advanced running server. Returns null if no server runs. */
export function committedTree(world: World): ZnodeTree | null {
  const servers = zooKeeperServersOf(world);
  let best = ensembleLeaderOf(servers);
  if (best !== undefined) return best.tree;
  for (const server of servers) if (best === undefined || server.tree.lastZxid > best.tree.lastZxid) best = server;
  return best?.tree ?? null;
}

const storedTrees = new WeakMap<FileTree, ZnodeTree>();

/**
 * Returns the most advanced tree on the servers' disks. Brokers keep working when no ZooKeeper server runs, so their
 * topics must stay visible. Unchanged files are read only once.
 */
function storedTree(world: World): ZnodeTree | null {
  let best: ZnodeTree | null = null;
  for (const { environment, state } of world.runners) {
    if (environment.spec.process.kind !== 'zooKeeper') continue;
    const files = state.disk.cache;
    const tree = storedTrees.get(files) ?? readStoredState(files)?.tree;
    if (tree === undefined) continue;
    storedTrees.set(files, tree);
    if (best === null || tree.lastZxid > best.lastZxid) best = tree;
  }
  return best;
}

/** Returns when a registered broker's session expires unless it is renewed, or null if no quorum tracks it. */
export function sessionExpiryOf(
  world: World,
  brokerId: number,
): { readonly atUs: InstantUs; readonly timeoutMs: number } | null {
  if (world.scenario.cluster.mode === 'kraft') return fencingOf(world, brokerId);
  const { tree, leading = null } = ensembleLeaderOf(zooKeeperServersOf(world)) ?? {};
  if (tree === undefined || leading === null) return null;
  const sessionId = mapGet(tree.nodes, `${BROKER_IDS_PATH}/${brokerId}`)?.ephemeralOwner ?? null;
  const session = sessionId === null ? undefined : mapGet(leading.sessions, sessionId);
  return session === undefined ? null : { atUs: session.deadlineUs, timeoutMs: session.timeoutMs };
}
