import type { ZooKeeperState } from '../../../engine/control-plane/zookeeper/ensemble/state.ts';
import { mapGet } from '../../../engine/kernel/persistent-map.ts';
import type { BrokerId } from '../../../engine/kernel/units.ts';
import { brokerIdOf } from '../../../engine/metadata/hosts.ts';
import { transactionAfter } from '../../../engine/control-plane/zookeeper/ensemble/transaction-log.ts';
import type { KafkaServerState } from '../../../engine/process/kafka-server-state.ts';
import { brokerPath } from '../../../engine/protocol/znodes.ts';
import { committedTree, ensembleLeaderOf, serversOf, sessionExpiryOf } from '../../../engine/world/cluster-image.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { kafkaServerOf, runnerOn } from '../../quorum/controller-load.ts';
import type {
  BrokerSessionView,
  EnsembleView,
  WatchedPath,
  WatchesView,
  WriteView,
} from '../../quorum/ensemble-view.ts';
import type { EnsembleHistory } from './ensemble-history.ts';
import { projectControllerWork } from './project-controller-work.ts';

/** A watch that is not set again is shown as fired for this long. */
const FIRED_US = 2_000_000;

/** The key under which a server keeps the watches on each path. */
const WATCH_KEYS: Readonly<Record<WatchedPath, string>> = {
  '/brokers/ids': 'child:/brokers/ids',
  '/controller': 'data:/controller',
};

export function projectEnsemble(world: World, history: EnsembleHistory): EnsembleView {
  const servers = world.runners.flatMap(({ environment, state: { process } }) =>
    process.state?.kind === 'zooKeeper' ? [{ host: environment.spec.host, state: process.state.state }] : [],
  );
  const states = servers.map(({ state }) => state);
  const watchesOn = (path: WatchedPath): WatchesView => watchesOf(path, { world, states, history });
  return {
    mode: 'zookeeper',
    zxids: Object.fromEntries(servers.map(({ host, state }) => [host, state.log.lastZxid])),
    write: writeOf(states),
    brokers: serversOf(world).flatMap(({ host, brokerId }) => {
      const runner = runnerOn(world, host);
      if (brokerId === null || runner === undefined) return [];
      return sessionOf(world, brokerId, kafkaServerOf(runner));
    }),
    deletions: [...history.deletions.values()],
    watches: { '/brokers/ids': watchesOn('/brokers/ids'), '/controller': watchesOn('/controller') },
    controller: projectControllerWork(world, history),
  };
}

function sessionOf(world: World, brokerId: BrokerId, server: KafkaServerState | null): BrokerSessionView {
  const nodes = committedTree(world)?.nodes;
  const owner = nodes && mapGet(nodes, brokerPath(brokerId))?.ephemeralOwner;
  const step = server?.controller.current?.awaiting?.step;
  const epoch = server?.broker?.controllerEpoch ?? 0;
  return {
    brokerId,
    expiry: sessionExpiryOf(world, brokerId),
    ownsZnode: server !== null && server.session.sessionId === owner,
    isClaiming: step?.type === 'claim' && step.epoch > 0,
    knownEpoch: epoch > 0 ? epoch : null,
  };
}

function writeOf(states: readonly ZooKeeperState[]): WriteView | null {
  const leader = ensembleLeaderOf(states);
  if (leader === undefined) return null;
  const { log, tree, leading, config } = leader;
  const pending = transactionAfter(log, tree.lastZxid);
  const zxid = pending?.zxid ?? log.lastZxid;
  const followerIds = (leading?.learners ?? []).filter(({ ackedZxid }) => ackedZxid >= zxid).map(({ id }) => id);
  return {
    zxid,
    isCommitted: pending === undefined,
    serverIds: [...(log.flushedZxid >= zxid ? [config.myid] : []), ...followerIds].sort((a, b) => a - b),
  };
}

interface WatchSources {
  readonly world: World;
  readonly states: readonly ZooKeeperState[];
  readonly history: EnsembleHistory;
}

/** A watch is kept only by the server that its client is connected to. */
function watchesOf(path: WatchedPath, { world, states, history }: WatchSources): WatchesView {
  const idsOf = (hosts: readonly string[]): BrokerId[] =>
    [...new Set(hosts.flatMap((host) => brokerIdOf(serversOf(world), host) ?? []))].sort((a, b) => a - b);
  const set = idsOf(
    states.flatMap(({ watches, clients }) =>
      (mapGet(watches, WATCH_KEYS[path]) ?? []).flatMap(
        (connection) => mapGet(clients, String(connection))?.peer ?? [],
      ),
    ),
  );
  const recent = history.firedWatches.filter((watch) => watch.path === path && world.nowUs < watch.sentUs + FIRED_US);
  return { set, fired: idsOf(recent.map(({ client }) => client)).filter((id) => !set.includes(id)) };
}
