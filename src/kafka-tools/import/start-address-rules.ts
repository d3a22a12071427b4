import { formatAddress, type Address } from '../../engine/kernel/address.ts';
import { isLoopback } from '../../engine/networks/route.ts';
import { itemsOf, nodeIdOf } from './declared-cluster.ts';
import {
  advertisedBy,
  controllerListenerOf,
  interBrokerAddressOf,
  interBrokerListenerOf,
  isOneOfSeveralMachines,
  serversOnLocalhost,
  voterAddressesOf,
} from './server-addresses.ts';
import { endpointsOf } from './server-listeners.ts';
import { groupsOf, noCluster, startText, unknown, type StartProblem } from './start-problems.ts';
import { areLeftToNetworks, hasRole, knownValue, type StartingServer } from './starting-servers.ts';

/** Returns why the servers cannot bind their addresses, or do not reach each other at them. */
export function addressProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const brokers = servers.filter((server) => hasRole(server, 'broker'));
  const unreachable = areLeftToNetworks(servers)
    ? []
    : [...interBrokerProblems(brokers), ...voterAddressProblems(servers), ...loopbackListenerProblems(servers)];
  return [
    ...samePortProblems(servers),
    ...unreachable.map((problem): StartProblem => ({ ...problem, connections: 'undecided' })),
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
    const wrong = [...voters].find(([id, address]) => !mayLeadToVoter(address, id, servers));
    return wrong === undefined
      ? []
      : unknown(
          [server],
          startText((words) => words.wrongVoter(wrong[0], formatAddress(wrong[1]))),
        );
  });
}

/** Returns false if an address has a port that the voter does not listen on, or the host of another server. */
function mayLeadToVoter({ host, port }: Address, id: number, servers: readonly StartingServer[]): boolean {
  const voter = servers.find(({ configs }) => nodeIdOf(configs) === id);
  if (voter === undefined) return true;
  const hostOf = (server: StartingServer): string => interBrokerAddressOf(server)?.host ?? '';
  const isOthersHost =
    ![host, ''].includes(hostOf(voter)) && !isLoopback(host) && servers.some((other) => hostOf(other) === host);
  if (isOthersHost) return false;
  const names = itemsOf(knownValue(voter, 'controller.listener.names'));
  const listeners = endpointsOf(knownValue(voter, 'listeners')).filter(({ name }) => names.includes(name));
  const service = voter.container?.service;
  const isDirect =
    service === undefined || service.names.includes(host) || (service.networking.mode === 'host' && isLoopback(host));
  return !isDirect || listeners.length === 0 || listeners.some((listener) => listener.port === port);
}

/**
 * Finds a listener on localhost that other servers use under another name. On one machine, that name may lead to
 * localhost. But two servers with the same such listener cannot be on one machine.
 */
function loopbackListenerProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const hiddenListenersOf = (server: StartingServer): readonly string[] => {
    const voter = voterAddressesOf(server).get(nodeIdOf(server.configs) ?? -1);
    const isUsedFromOutside = (name: string): boolean => {
      const interBroker = name === interBrokerListenerOf(server) ? interBrokerAddressOf(server) : undefined;
      const used = name === controllerListenerOf(server) ? voter : interBroker;
      return used !== undefined && !isLoopback(used.host);
    };
    return endpointsOf(knownValue(server, 'listeners'))
      .filter(({ name, host }) => server.container === null && isLoopback(host) && isUsedFromOutside(name))
      .map(formatAddress);
  };
  const shared = new Map(groupsOf(servers, hiddenListenersOf));
  return servers.flatMap((server) =>
    hiddenListenersOf(server)
      .filter((address) => shared.has(address) || isOneOfSeveralMachines(server))
      .map((address) =>
        noCluster(
          [server],
          startText((words) => words.boundToLocalhost(address)),
        ),
      ),
  );
}

/** Finds a port of one machine that several servers bind or publish. */
function samePortProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const local = serversOnLocalhost(servers);
  const portsOf = (server: StartingServer): readonly number[] => {
    const networking = server.container?.service.networking;
    if (networking?.mode === '')
      return networking.ports.flatMap((port) => (port.kind === 'fixed' ? port.published : []));
    if (networking?.mode !== 'host' && !local.includes(server)) return [];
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
