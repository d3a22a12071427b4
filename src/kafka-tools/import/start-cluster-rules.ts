import { isLoopback } from '../../engine/networks/route.ts';
import { logDirsOf, sharedDirectoryProblems } from './data-directories.ts';
import { nodeIdOf, votersOf } from './declared-cluster.ts';
import {
  controllerListenerOf,
  interBrokerAddressOf,
  interBrokerListenerOf,
  protocolOf,
  serversOnLocalhost,
  zooKeeperHostsOf,
} from './server-addresses.ts';
import { addressProblems } from './start-address-rules.ts';
import { groupsOf, noCluster, startText, unknown, type StartProblem } from './start-problems.ts';
import { hasRole, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

/** Returns why servers that each start do not work together. */
export function clusterProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const local = serversOnLocalhost(servers);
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
    ...addressProblems(servers),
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

/**
 * Brokers may name different servers of one ensemble, such as the one on their own machine. Two other lists that have
 * no server in common may belong to different ensembles.
 */
function separateEnsembleProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const usesOwnMachine = (server: StartingServer): boolean =>
    zooKeeperHostsOf(server).some((host) => isLoopback(host) || host === interBrokerAddressOf(server)?.host);
  const lists = servers
    .filter((server) => !usesOwnMachine(server))
    .map(zooKeeperHostsOf)
    .filter((hosts) => hosts.length > 0);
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
  const settings: Readonly<Record<string, (server: StartingServer) => string | undefined>> = {
    'process.roles': (server) =>
      usesKRaft(server) ? 'KRaft' : 'zookeeper.connect' in server.configs ? 'ZooKeeper' : undefined,
    'controller.quorum.voters': (server) =>
      knownValue(server, 'controller.quorum.voters') &&
      votersOf(server.configs)
        .toSorted((a, b) => a - b)
        .join(),
    'controller.listener.names': controllerListenerOf,
    // An env file without its Compose file has this variable among its configs.
    CLUSTER_ID: (server) => knownValue(server, 'CLUSTER_ID'),
    'zookeeper.connect': (server) =>
      usesKRaft(server) ? undefined : knownValue(server, 'zookeeper.connect')?.replace(/^[^/]*\/?/, ''),
  };
  const unequal = Object.keys(settings).filter((config) => differ(settings[config] ?? (() => undefined)));
  const protocolsDiffer =
    differ((server) => protocolOf(server, controllerListenerOf(server))) ||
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
