import type { Service } from './compose-services.ts';
import { hostPortsOf } from './compose-networking.ts';
import { isZooKeeper } from './compose-servers.ts';
import { isDockerHost } from './container-names.ts';
import { containerNote } from './container-notes.ts';
import { zooKeeperAddressesIn } from './declared-cluster.ts';
import { startText, unknown, type StartProblem } from './start-problems.ts';
import { knownValue, type StartingServer } from './starting-servers.ts';
import { DEFAULT_CLIENT_PORT, listensOn } from './zookeeper-images.ts';

/**
 * Returns why ZooKeeper may not get its ports on the Docker host, or the brokers may not find it through that host.
 * Neither is a sure failure, because the order of the starts and the host's own programs are not known.
 */
export function hostProblems(
  brokers: readonly StartingServer[],
  zooKeepers: readonly Service[],
  services: readonly Service[],
): readonly StartProblem[] {
  if (zooKeepers.length === 0) return [];
  return [
    ...zooKeepers.flatMap((zooKeeper) => sharedPortProblems(zooKeeper, services)),
    ...brokers.flatMap((broker) => {
      const from = broker.container?.service;
      const addresses = zooKeeperAddressesIn(knownValue(broker, 'zookeeper.connect'));
      if (from === undefined || addresses.length === 0) return [];
      if (addresses.some((address) => mayLeadToZooKeeper(address, from, services))) return [];
      return unknown(
        [broker],
        startText((words) => words.noZooKeeperAt(addresses.join())),
      );
    }),
  ];
}

function sharedPortProblems(zooKeeper: Service, services: readonly Service[]): readonly StartProblem[] {
  return hostPortsOf(zooKeeper).flatMap((port) => {
    const names = services.filter((one) => one.replicas > 0 && hostPortsOf(one).includes(port)).map(({ name }) => name);
    return names.length < 2
      ? []
      : unknown(
          [zooKeeper],
          containerNote((words) => words.sharedPort(names, port)),
        );
  });
}

/** Decides only the addresses that involve the Docker host. The route rules follow those within Docker's networks. */
function mayLeadToZooKeeper(address: string, from: Service, services: readonly Service[]): boolean {
  const [, host, port = DEFAULT_CLIENT_PORT] = /^([\w.-]+)(?::(\d+))?$/.exec(address) ?? [];
  if (host === undefined) return true;
  const isRenamed = from.networking.hosts.some(([alias]) => alias === host.toLowerCase());
  const named = isRenamed ? undefined : services.find((one) => isZooKeeper(one) && one.names.includes(host));
  if (from.networking.mode === '' && named?.networking.mode === 'host') return false;
  // On the host's network, a service's name is often an entry for localhost in the hosts file.
  const isHost = isDockerHost(services, from, host) || (from.networking.mode === 'host' && named !== undefined);
  return !isHost || from.networking.mode.includes(':') || services.some((one) => mayServeOnHost(one, Number(port)));
}

/** Any other service that publishes the port may be a proxy. */
function mayServeOnHost(service: Service, hostPort: number): boolean {
  const { mode, ports } = service.networking;
  const mayListen = (port: number): boolean => !isZooKeeper(service) || listensOn(service, port) !== false;
  if (mode !== '' && isZooKeeper(service)) return mayListen(hostPort);
  return ports.some((port) =>
    port.kind === 'fixed'
      ? port.published === hostPort && mayListen(port.target)
      : port.kind === 'undecided' && isZooKeeper(service),
  );
}
