import type { ClusterSpec, ControllerSpec, Scenario } from './scenario.ts';
import type { HostName, Uuid } from '../kernel/units.ts';
import { zooKeeperHost, brokerHost, controllerHost } from '../metadata/hosts.ts';
import { uuidToBase64 } from '../log/partition-metadata.ts';
import { streamKey, randomUuid, drawAt } from '../kernel/random.ts';

const FIRST_CONTROLLER_ID = 101;
const DEFAULT_QUORUM_SIZE = 3;

type ControlPlaneSpec = Pick<ClusterSpec, 'mode' | 'zookeeperServers' | 'zookeeperRacks' | 'controllers' | 'brokers'>;

/** Returns the hosts of a cluster's ZooKeeper servers, of which a KRaft cluster has none. */
export function zooKeeperHostsOf({
  mode,
  zookeeperServers = DEFAULT_QUORUM_SIZE,
}: ControlPlaneSpec): readonly HostName[] {
  return Array.from({ length: mode === 'zookeeper' ? zookeeperServers : 0 }, (_, i) => zooKeeperHost(i + 1));
}

/** Returns a cluster's KRaft controllers with their hosts. The default ids skip those of the brokers. */
export function controllersOf(
  cluster: ControlPlaneSpec,
): readonly (ControllerSpec & { readonly host: HostName; readonly isBroker: boolean })[] {
  if (cluster.mode === 'zookeeper') return [];
  const isBroker = (nodeId: number): boolean => cluster.brokers.some(({ brokerId }) => brokerId === nodeId);
  const defaults: ControllerSpec[] = [];
  for (
    let nodeId = FIRST_CONTROLLER_ID;
    defaults.length < (cluster.zookeeperServers ?? DEFAULT_QUORUM_SIZE);
    nodeId++
  ) {
    const rack = cluster.zookeeperRacks?.[defaults.length];
    if (!isBroker(nodeId)) defaults.push(rack === undefined ? { nodeId } : { nodeId, rack });
  }
  return (cluster.controllers ?? defaults).map((controller) => ({
    ...controller,
    isBroker: isBroker(controller.nodeId),
    host: isBroker(controller.nodeId) ? brokerHost(controller.nodeId) : controllerHost(controller.nodeId),
  }));
}

/** Returns the machines that run only the control plane. */
export function controlPlaneHosts(cluster: ControlPlaneSpec): readonly HostName[] {
  return [
    ...zooKeeperHostsOf(cluster),
    ...controllersOf(cluster).flatMap(({ host, isBroker }) => (isBroker ? [] : [host])),
  ];
}

/** Returns the id that formatting gives to a node's log dir. The first log dir's id identifies a voter. */
export function directoryIdOf({ seed }: Pick<Scenario, 'seed'>, nodeId: number, logDirIndex = 0): Uuid {
  return derivedUuid(seed, `directory-${nodeId}-${logDirIndex}`);
}

/** Returns the id with which a KRaft cluster's disks are formatted. */
export function kraftClusterId({ seed }: Pick<Scenario, 'seed'>): string {
  return uuidToBase64(derivedUuid(seed, 'cluster-id'));
}

/** Like Kafka's Uuid.randomUuid, this never starts with a dash in base64, which tools would read as an option. */
export function derivedUuid(seed: number, purpose: string): Uuid {
  const key = streamKey({ seed, owner: 'kafka-storage', purpose });
  let count = 0;
  for (;;) {
    const uuid = randomUuid(() => drawAt(key, count++));
    if (!uuidToBase64(uuid).startsWith('-')) return uuid;
  }
}

/** Returns the cluster with another number of ZooKeeper servers or unlisted controllers, in the same zones. */
export function withQuorumSize(cluster: ClusterSpec, zookeeperServers: number): ClusterSpec {
  const { zookeeperRacks: racks } = cluster;
  if (racks === undefined) return { ...cluster, zookeeperServers };
  const zookeeperRacks = Array.from({ length: zookeeperServers }, (_, i) => racks[i % racks.length] ?? '');
  return { ...cluster, zookeeperServers, zookeeperRacks };
}
