import { parseAddress, type Address, type Endpoint } from '../../engine/kernel/address.ts';
import { isLoopback } from '../../engine/networks/route.ts';
import { itemsOf } from './declared-cluster.ts';
import { endpointsOf } from './server-listeners.ts';
import { hasRole, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

export function zooKeeperHostsOf(server: StartingServer): readonly string[] {
  return usesKRaft(server)
    ? []
    : itemsOf(knownValue(server, 'zookeeper.connect')).map((item) => item.replace(/[:/].*/, ''));
}

export function voterAddressesOf(server: StartingServer): ReadonlyMap<number, Address> {
  return new Map(
    itemsOf(knownValue(server, 'controller.quorum.voters')).flatMap((item) => {
      const [id, text = ''] = item.split('@');
      const address = parseAddress(text);
      return address === null ? [] : [[Number(id), address] as const];
    }),
  );
}

export function interBrokerListenerOf(server: StartingServer): string | undefined {
  const { configs, isComplete, container } = server;
  const stated = configs['inter.broker.listener.name'] ?? configs['security.inter.broker.protocol'];
  const hasDefault = container === null ? isComplete : container.hasKnownDefaults;
  const hasPlaintext = advertisedBy(server)?.some(({ name }) => name === 'PLAINTEXT') === true;
  const name = stated ?? (hasDefault || hasPlaintext ? 'PLAINTEXT' : UNSET);
  return name.includes(UNSET) ? undefined : name.trim().toUpperCase();
}

/** Returns a broker's advertised listeners. An unset port leaves those of a service known, with port 0 in its place. */
export function advertisedBy({ configs, container }: StartingServer): readonly Endpoint[] | undefined {
  const stated = configs['advertised.listeners'] ?? configs['listeners'];
  const isComputed = container?.hasOwnStart === true;
  const text =
    stated === UNSET && !isComputed ? container?.configs['advertised.listeners']?.replaceAll(UNSET, '0') : stated;
  const endpoints = endpointsOf(text);
  return endpoints.length > 0 && endpoints.length === itemsOf(text).length ? endpoints : undefined;
}

export function interBrokerAddressOf(server: StartingServer): Address | undefined {
  return advertisedBy(server)?.find(({ name, port }) => name === interBrokerListenerOf(server) && port !== 0);
}

export function protocolOf(server: StartingServer, listener: string | undefined): string | undefined {
  const entries = itemsOf(knownValue(server, 'listener.security.protocol.map')?.toUpperCase());
  return entries.map((entry) => entry.split(/\s*:\s*/)).find(([name]) => name === listener)?.[1];
}

export function controllerListenerOf(server: StartingServer): string | undefined {
  return itemsOf(knownValue(server, 'controller.listener.names'))[0];
}

/** Returns whether a controller's properties show other controllers on other machines, because they all have one port. */
export function isOneOfSeveralMachines(server: StartingServer): boolean {
  const voters = [...voterAddressesOf(server).values()];
  const haveOnePort = new Set(voters.map(({ port }) => port)).size === 1;
  const hosts = voters.map(({ host }) => host).filter((host) => !host.startsWith('127.'));
  return hasRole(server, 'controller') && haveOnePort && new Set(hosts).size > 1;
}

/** Returns the servers whose properties show that they run on one machine. */
export function serversOnLocalhost(servers: readonly StartingServer[]): readonly StartingServer[] {
  // Each of several machines may call its own ZooKeeper server localhost, but their listeners need not differ then.
  const haveOwnListeners = new Set(servers.map((server) => knownValue(server, 'listeners'))).size > 1;
  return servers.filter((server) => {
    const advertised = interBrokerAddressOf(server)?.host ?? '';
    const hosts = [
      [advertised],
      Array.from(voterAddressesOf(server).values(), ({ host }) => host),
      advertised === '' && haveOwnListeners ? zooKeeperHostsOf(server) : [],
    ];
    return (
      server.container === null &&
      !isOneOfSeveralMachines(server) &&
      hosts.some((some) => some.length > 0 && some.every(isLoopback))
    );
  });
}
