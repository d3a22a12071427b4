import { resolveService } from './container-names.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import { quorumProblem, type Deployment } from './quorum-routes.ts';
import { interBrokerAddressOf } from './server-addresses.ts';
import { noCluster, startText, unlessCustomized, type StartProblem } from './start-problems.ts';
import { areLeftToNetworks, hasRole, type StartingServer } from './starting-servers.ts';

/** Returns the containers whose addresses can be followed, or null if some share a network with the host or each other. */
export function deploymentOf(servers: readonly StartingServer[], { compose }: DeclaredCluster): Deployment | null {
  const containers = [...new Set(servers.flatMap(({ container }) => container ?? []))];
  const services = compose?.services.filter(({ replicas }) => replicas > 0) ?? [];
  const isJoined = (names: readonly string[]): boolean =>
    services.some(({ networking: { mode } }) => mode.includes(':') && names.includes(mode.replace(/^\w+:/, '')));
  const hasOwnNetworks = containers.every(({ service }) => service.networking.mode === '' && !isJoined(service.names));
  return hasOwnNetworks ? { servers: containers, services } : null;
}

/** Returns the first container that cannot reach its controllers or ZooKeeper, or else a broker that the others cannot find. */
export function routeProblems(servers: readonly StartingServer[], declared: DeclaredCluster): readonly StartProblem[] {
  const deployment = deploymentOf(servers, declared);
  // An address may lead to a server in a file that was not given. There is no verdict without that file anyway.
  if (deployment === null || (declared.compose?.unread.length ?? 0) > 0) return [];
  const problems = deployment.servers.flatMap((server) => {
    const route = quorumProblem(server, deployment);
    if (route === null || route.kind === 'undecided') return [];
    const problem = noCluster([server.service], route.text);
    if (deployment.servers.some(({ hasOwnStart }) => hasOwnStart)) return unlessCustomized(problem);
    return route.kind === 'unreachable' ? problem : { ...problem, connections: 'undecided' as const };
  });
  const first = problems.find(({ connections }) => connections === 'broken');
  return first === undefined ? [...problems, ...unknownHostProblems(servers, deployment)].slice(0, 1) : [first];
}

function unknownHostProblems(servers: readonly StartingServer[], { services }: Deployment): readonly StartProblem[] {
  const brokers = areLeftToNetworks(servers) ? [] : servers.filter((server) => hasRole(server, 'broker'));
  return brokers.flatMap((broker) => {
    const host = interBrokerAddressOf(broker)?.host ?? '';
    const isUnknown = brokers.some(
      ({ container }) =>
        container !== null &&
        container !== broker.container &&
        resolveService(services, container.service, host) === 'unknown',
    );
    return isUnknown
      ? {
          ...noCluster(
            [broker],
            startText((words) => words.unknownHost(host)),
          ),
          connections: 'undecided' as const,
        }
      : [];
  });
}
