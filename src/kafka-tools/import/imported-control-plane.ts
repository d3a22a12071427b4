import { controllersOf } from '../../engine/world/control-plane-spec.ts';
import type { ClusterSpec, ControllerSpec } from '../../engine/world/scenario.ts';
import { NOTES } from './config-notes.ts';
import type { DescribedCluster } from './described-cluster.ts';
import type { AddNote } from './import-notes.ts';
import type { Nodes } from './imported-nodes.ts';
import { sample } from './representative-part.ts';

const MAX_SERVERS = 5;

type ControlPlane = Pick<ClusterSpec, 'controllers' | 'dynamicQuorum' | 'zookeeperServers' | 'zookeeperRacks'>;

/** Returns the stated controllers or ZooKeeper servers, or assumed ones that avoid `takenIds`. */
export function controlPlaneOf(
  nodes: Nodes,
  { described, takenIds }: { readonly described: DescribedCluster; readonly takenIds: readonly number[] },
  note: AddNote,
): ControlPlane {
  const { mode, zookeepers, isDynamicQuorum } = nodes;
  const brokerIds = nodes.brokers.map(({ brokerId }) => brokerId);
  if (mode === 'zookeeper') {
    const servers = quorumOf(zookeepers, [MAX_SERVERS, 3, 1].find((count) => count <= zookeepers.length) ?? 0, note);
    note(servers.length === 0 ? NOTES.zookeepersAssumed() : NOTES.zookeeper(brokerIds, servers.length));
    if (servers.length === 0) return { zookeeperServers: 3 };
    const racks = servers.flatMap(({ rack }) => rack ?? []);
    return { zookeeperServers: servers.length, ...(racks.length === servers.length ? { zookeeperRacks: racks } : {}) };
  }
  if (nodes.controllers.length === 0) {
    const hasOutput = described.topics.length + described.groups.length > 0;
    // An image that is given no roles runs one combined node.
    const ids =
      !hasOutput && brokerIds.length === 1
        ? brokerIds
        : controllersOf({ mode, brokers: takenIds.map((brokerId) => ({ brokerId })) }).map(({ nodeId }) => nodeId);
    note(hasOutput ? { type: 'kraft', controllerIds: ids } : NOTES.controllersAssumed(ids));
    return { controllers: ids.map((nodeId) => ({ nodeId })) };
  }
  const voters = quorumOf(
    nodes.controllers.filter(({ observer }) => observer !== true),
    MAX_SERVERS,
    note,
  );
  const controllers = [...voters, ...nodes.controllers.filter(({ observer }) => observer === true)].slice(
    0,
    MAX_SERVERS,
  );
  note(
    NOTES.kraft(
      brokerIds,
      controllers.map(({ nodeId }) => nodeId),
    ),
  );
  return {
    controllers: controllers.map(specOf),
    ...(isDynamicQuorum ? { dynamicQuorum: true } : {}),
  };
}

function specOf(controller: Nodes['controllers'][number]): ControllerSpec {
  const { names: _, ...spec } = controller;
  return spec;
}

/** Returns at most `size` servers, from each rack in turn. */
function quorumOf<Server extends { readonly rack?: string }>(
  servers: readonly Server[],
  size: number,
  note: AddNote,
): readonly Server[] {
  if (size < servers.length) note(NOTES.quorumSize(servers.length, size));
  return sample(servers, size, ({ rack }) => rack).kept;
}
