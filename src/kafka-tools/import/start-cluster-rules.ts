import { formatAddress, parseAddress, type Address, type Endpoint } from '../../engine/kernel/address.ts';
import { isLoopback } from '../../engine/networks/route.ts';
import { itemsOf, nodeIdOf, votersOf } from './declared-cluster.ts';
import { logDirsOf, sharedDirectoryProblems } from './data-directories.ts';
import { endpointsOf } from './server-listeners.ts';
import { noCluster, startText, unknown, type StartProblem } from './start-problems.ts';
import { areLeftToNetworks, hasRole, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

/** Returns why servers that each start do not work together. */
export function clusterProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const brokers = servers.filter((server) => hasRole(server, 'broker'));
  const addresses = areLeftToNetworks(servers)
    ? []
    : [...interBrokerProblems(brokers), ...voterAddressProblems(servers)];
  const local = servers.filter(isOnLocalhost);
  return [
    ...sameIdProblems(servers),
    ...sameContainerNameProblems(servers),
    ...disagreements(servers),
    ...separateEnsembleProblems(servers),
    ...sharedDirectoryProblems(
      servers.map((server) => ({
        name: server.name,
        directories: server.container !== null || local.includes(server) ? logDirsOf(server) : [],
      })),
    ),
    ...samePortProblems(servers),
    ...addresses.map((problem): StartProblem => ({ ...problem, connections: 'undecided' })),
  ];
}

/** Two files or services with a stated id are rejected earlier. This finds the replicas of a service, and images' default ids. */
function sameIdProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const containers = servers.filter(({ container }) => container !== null);
  return groupsOf(containers, ({ configs }) => [nodeIdOf(configs) ?? []].flat().map(String)).map(([id, group]) =>
    noCluster(
      group,
      startText((words) => words.sameId(id)),
    ),
  );
}

function sameContainerNameProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const containerNameOf = ({ container }: StartingServer): readonly string[] =>
    (container?.service.names.slice(1, 2) ?? []).filter((name) => name !== '' && !name.includes(UNSET));
  return groupsOf(servers, containerNameOf).map(([name, group]) =>
    noCluster(
      group,
      startText((words) => words.sameContainerName(name)),
    ),
  );
}

/** Brokers may name different servers of one ensemble, but two that have none in common may use different ones. */
function separateEnsembleProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const lists = servers.map(zooKeeperHostsOf).filter((hosts) => hosts.length > 0 && !hosts.some(isLoopback));
  const haveCommonHosts = lists.every((hosts) => hosts.some((host) => lists[0]?.includes(host)));
  const areFiles = servers.every(({ container }) => container === null);
  return haveCommonHosts || !areFiles
    ? []
    : [
        unknown(
          servers,
          startText((words) => words.disagree('zookeeper.connect')),
        ),
      ];
}

/** Returns a problem for each setting on which all servers have to agree, and do not. */
function disagreements(servers: readonly StartingServer[]): readonly StartProblem[] {
  const differ = (valueOf: (server: StartingServer) => string | undefined): boolean =>
    new Set(servers.flatMap((server) => valueOf(server) ?? [])).size > 1;
  const controllerListener = (server: StartingServer): string | undefined =>
    itemsOf(knownValue(server, 'controller.listener.names'))[0];
  const settings: Readonly<Record<string, (server: StartingServer) => string | undefined>> = {
    'process.roles': (server) =>
      usesKRaft(server) ? 'KRaft' : 'zookeeper.connect' in server.configs ? 'ZooKeeper' : undefined,
    'controller.quorum.voters': (server) =>
      knownValue(server, 'controller.quorum.voters') &&
      votersOf(server.configs)
        .toSorted((a, b) => a - b)
        .join(),
    'controller.listener.names': controllerListener,
    'zookeeper.connect': (server) =>
      usesKRaft(server) ? undefined : knownValue(server, 'zookeeper.connect')?.replace(/^[^/]*\/?/, ''),
  };
  const unequal = Object.keys(settings).filter((config) => differ(settings[config] ?? (() => undefined)));
  const protocolsDiffer =
    differ((server) => protocolOf(server, controllerListener(server))) ||
    servers.some((one) => {
      const listener = hasRole(one, 'broker') ? interBrokerListenerOf(one) : undefined;
      return differ((server) => (hasRole(server, 'broker') ? protocolOf(server, listener) : undefined));
    });
  return [
    ...unequal.map((config) =>
      unknown(
        servers,
        startText((words) => words.disagree(config)),
      ),
    ),
    ...(protocolsDiffer
      ? [
          noCluster(
            servers,
            startText((words) => words.protocolsDiffer),
          ),
        ]
      : []),
  ];
}

function interBrokerProblems(brokers: readonly StartingServer[]): readonly StartProblem[] {
  const lacking = [...new Set(brokers.flatMap((broker) => interBrokerListenerOf(broker) ?? []))].flatMap((listener) => {
    const without = brokers.filter((broker) => advertisedBy(broker)?.some(({ name }) => name === listener) === false);
    // A broker that lacks its own inter-broker listener does not start, which is reported already.
    const others = without.filter((broker) => interBrokerListenerOf(broker) !== listener);
    return others.length === 0
      ? []
      : [
          noCluster(
            others,
            startText((words) => words.missingInterBroker(listener)),
          ),
        ];
  });
  const isShared = brokers.some(({ container }) => container?.service.networking.mode.includes(':'));
  const isApart = (broker: StartingServer): boolean =>
    broker.container === null
      ? isOneOfSeveralMachines(broker)
      : brokers.length > 1 && !isShared && !broker.container.service.sharesNetwork;
  const isolated = brokers.filter((broker) => isApart(broker) && isLoopback(interBrokerAddressOf(broker)?.host ?? ''));
  if (isolated.length > 0)
    return [
      noCluster(
        isolated,
        startText((words) => words.advertisesLocalhost),
      ),
    ];
  const addressesOf = (broker: StartingServer): readonly string[] => {
    const address = interBrokerAddressOf(broker);
    const isPlaceholder = broker.container?.placeholders.some(({ host }) => host === address?.host) === true;
    return address === undefined || address.host === '' || isPlaceholder ? [] : [formatAddress(address)];
  };
  const shared = groupsOf(brokers, addressesOf).map(([address, group]) =>
    noCluster(
      group,
      startText((words) => words.sameAddress(address)),
    ),
  );
  return [...lacking, ...shared];
}

/** Compares the voters' addresses with each other, and with the controllers' listeners. */
function voterAddressProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  return servers.flatMap((server) => {
    const voters = voterAddressesOf(server);
    const [duplicate] = groupsOf([...voters.values()], (address) => [formatAddress(address)]);
    if (duplicate !== undefined)
      return noCluster(
        [server],
        startText((words) => words.sameVoterAddress(duplicate[0])),
      );
    const id = nodeIdOf(server.configs) ?? -1;
    const [own, names] = [voters.get(id), itemsOf(knownValue(server, 'controller.listener.names'))];
    const listeners = endpointsOf(knownValue(server, 'listeners')).filter(({ name }) => names.includes(name));
    const isDirect = server.container?.service.names.includes(own?.host ?? '') ?? true;
    if (own === undefined || !isDirect || listeners.length === 0 || listeners.some(({ port }) => port === own.port))
      return [];
    return unknown(
      [server],
      startText((words) => words.voterPort(formatAddress(own))),
    );
  });
}

/** Finds a port of one machine that several servers bind or publish. */
function samePortProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const portsOf = (server: StartingServer): readonly number[] => {
    const networking = server.container?.service.networking;
    if (networking?.mode === '')
      return networking.ports.flatMap((port) => (port.kind === 'fixed' ? port.published : []));
    if (networking?.mode !== 'host' && !isOnLocalhost(server)) return [];
    const listeners = knownValue(server, 'listeners') ?? (server.isComplete ? 'PLAINTEXT://:9092' : '');
    return endpointsOf(listeners).flatMap(({ port }) => (port === 0 ? [] : port));
  };
  return groupsOf(servers, (server) => [...new Set(portsOf(server))].map(String))
    .filter(([, group]) => !areLeftToNetworks(servers) || !group.every((server) => hasRole(server, 'broker')))
    .slice(0, 1)
    .map(([port, group]) =>
      noCluster(
        group,
        startText((words) => words.samePort(port)),
      ),
    );
}

/** Returns whether a server's properties show that it runs on the same machine as the others for which this holds. */
function isOnLocalhost(server: StartingServer): boolean {
  const voters = [...voterAddressesOf(server).values()];
  const hosts = [
    [interBrokerAddressOf(server)?.host ?? ''],
    voters.map(({ host }) => host),
    // Each of several machines may use a ZooKeeper server of its own, so this counts only without any other address.
    interBrokerAddressOf(server)?.host ? [] : zooKeeperHostsOf(server),
  ];
  return (
    server.container === null &&
    !isOneOfSeveralMachines(server) &&
    hosts.some((some) => some.length > 0 && some.every(isLoopback))
  );
}

function zooKeeperHostsOf(server: StartingServer): readonly string[] {
  return usesKRaft(server)
    ? []
    : itemsOf(knownValue(server, 'zookeeper.connect')).map((item) => item.replace(/[:/].*/, ''));
}

/** Returns whether a controller's properties show other controllers on other machines, because they all have one port. */
function isOneOfSeveralMachines(server: StartingServer): boolean {
  const voters = [...voterAddressesOf(server).values()];
  const haveOnePort = new Set(voters.map(({ port }) => port)).size === 1;
  return hasRole(server, 'controller') && haveOnePort && new Set(voters.map(({ host }) => host)).size > 1;
}

function voterAddressesOf(server: StartingServer): ReadonlyMap<number, Address> {
  return new Map(
    itemsOf(knownValue(server, 'controller.quorum.voters')).flatMap((item) => {
      const [id, text = ''] = item.split('@');
      const address = parseAddress(text);
      return address === null ? [] : [[Number(id), address] as const];
    }),
  );
}

function interBrokerListenerOf(server: StartingServer): string | undefined {
  const { configs, isComplete, container } = server;
  const stated = configs['inter.broker.listener.name'] ?? configs['security.inter.broker.protocol'];
  const hasDefault = container === null ? isComplete : container.hasKnownDefaults;
  const hasPlaintext = advertisedBy(server)?.some(({ name }) => name === 'PLAINTEXT') === true;
  const name = stated ?? (hasDefault || hasPlaintext ? 'PLAINTEXT' : UNSET);
  return name.includes(UNSET) ? undefined : name.trim().toUpperCase();
}

/** Returns a broker's advertised listeners. An unset port leaves those of a service known, with port 0 in its place. */
function advertisedBy({ configs, container }: StartingServer): readonly Endpoint[] | undefined {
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

function protocolOf(server: StartingServer, listener: string | undefined): string | undefined {
  const entries = itemsOf(knownValue(server, 'listener.security.protocol.map')?.toUpperCase());
  return entries.map((entry) => entry.split(/\s*:\s*/)).find(([name]) => name === listener)?.[1];
}

/** Returns each key that several items have, with those items. */
function groupsOf<Item>(
  items: readonly Item[],
  keysOf: (item: Item) => readonly string[],
): readonly (readonly [string, readonly Item[]])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) for (const key of keysOf(item)) groups.set(key, [...(groups.get(key) ?? []), item]);
  return [...groups].filter(([, group]) => group.length > 1);
}
