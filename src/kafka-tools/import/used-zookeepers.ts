import type { Server } from './compose-servers.ts';
import type { Service } from './compose-services.ts';
import { isDockerHost, resolveService, servicesNamed } from './container-names.ts';
import { zooKeeperAddressesIn } from './declared-cluster.ts';
import { clientPortOf, DEFAULT_CLIENT_PORT, type ZooKeeperServer } from './zookeeper-images.ts';

interface ComposeServices {
  readonly services: readonly Service[];
  /** The Kafka servers of the cluster that is imported. */
  readonly servers: readonly Server[];
  readonly isOnlyCluster: boolean;
}

export interface UsedZooKeepers {
  readonly servers: readonly ZooKeeperServer[];
  readonly unused: readonly ZooKeeperServer[];
  /** It is false if some of them may belong to another application. */
  readonly areAllUsed: boolean;
}

/**
 * Returns the ZooKeeper servers that the brokers name, and those that may form an ensemble with them. An address that
 * cannot be followed may lead to any server, so none is left out then.
 */
export function usedZooKeepers(
  all: readonly ZooKeeperServer[],
  { services, servers, isOnlyCluster }: ComposeServices,
): UsedZooKeepers {
  const targets = servers.flatMap(({ service, configs }) =>
    zooKeeperAddressesIn(configs['zookeeper.connect']).map((address) => {
      const found = servicesAt(address, service, services);
      return all.filter((one) => found.includes(one.service));
    }),
  );
  const named = targets.flat();
  // Another server's unknown list does not count, because it can join the ensemble only if the members list it.
  const mayBeWith = (own: ZooKeeperServer, one: ZooKeeperServer): boolean =>
    mayList(own, one.service, services) || (one.members !== null && mayList(one, own.service, services));
  const mayBelong = (one: ZooKeeperServer): boolean => isOnlyCluster && named.some((own) => mayBeWith(own, one));
  const used = all.filter((one) => named.includes(one) || mayBelong(one));
  const isFollowed = targets.length > 0 && targets.every(({ length }) => length > 0);
  return isFollowed
    ? { servers: used, unused: all.filter((one) => !used.includes(one)), areAllUsed: true }
    : { servers: all, unused: [], areAllUsed: all.length === 1 || used.length === all.length };
}

/** Returns the services that an item of `zookeeper.connect` is meant for, or none if the file does not show that. */
function servicesAt(address: string, from: Service, services: readonly Service[]): readonly Service[] {
  const [host = '', port = DEFAULT_CLIENT_PORT] = address.split(':');
  const target = resolveService(services, from, host);
  if (typeof target !== 'string') return servicesNamed(services, from, host);
  if (isDockerHost(services, from, host)) return services.filter((one) => clientPortsOnHost(one).includes(port));
  // The name of a service on another network still shows what was meant. The route and host rules report that it fails.
  return services.filter(({ names }) => names.includes(host));
}

function clientPortsOnHost(service: Service): readonly string[] {
  const clientPort = clientPortOf(service);
  if (service.sharesNetwork) return [clientPort];
  return service.networking.ports.flatMap((port) =>
    port.kind === 'fixed' && String(port.target) === clientPort ? String(port.published) : [],
  );
}

/** Returns false if a server's list of the ensemble is known not to name a service. */
function mayList({ service, members }: ZooKeeperServer, other: Service, services: readonly Service[]): boolean {
  if (members === null) return true;
  return members.some(({ host }) => {
    const target = resolveService(services, service, host);
    if (target === 'loopback') return service.sharesNetwork;
    return typeof target === 'string' || target === other;
  });
}
