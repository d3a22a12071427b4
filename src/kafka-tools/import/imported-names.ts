import { brokerHost, controllerHost, zooKeeperHost } from '../../engine/metadata/hosts.ts';
import type { ClusterSpec, NodeNames } from '../../engine/world/scenario.ts';
import type { Nodes } from './imported-nodes.ts';
import { sample } from './representative-part.ts';

/** Matches the names that Docker and Kubernetes allow. A name with an unset variable does not match. */
const VALID_NAME = /^\w[\w.-]{0,252}$/;

/** Returns the names that the input gives to the nodes that are in the scenario. */
export function nodeNamesOf(
  nodes: Nodes,
  { controllers = [], zookeeperServers = 0 }: Pick<ClusterSpec, 'controllers' | 'zookeeperServers'>,
): readonly NodeNames[] {
  const isDedicated = (id: number): boolean =>
    controllers.some(({ nodeId }) => nodeId === id) && !nodes.brokers.some(({ brokerId }) => brokerId === id);
  const zookeepers = sample(nodes.zookeepers, zookeeperServers, ({ rack }) => rack).kept;
  return [
    ...nodes.brokers.map(({ brokerId, names }) => ({ machine: brokerHost(brokerId), names })),
    ...nodes.controllers
      .filter(({ nodeId }) => isDedicated(nodeId))
      .map(({ nodeId, names }) => ({ machine: controllerHost(nodeId), names })),
    ...zookeepers.map(({ names }, i) => ({ machine: zooKeeperHost(i + 1), names })),
  ]
    .map(({ machine, names }) => ({ machine, names: [...new Set(names)].filter((name) => VALID_NAME.test(name)) }))
    .filter(({ names }) => names.length > 0);
}
