import { votersOf } from './declared-cluster.ts';
import { startText, unknown, type StartProblem } from './start-problems.ts';
import { hasRole, type StartingServer } from './starting-servers.ts';

/** Matches the health checks that send a request, which a server answers only once the controllers have a leader. */
const CLIENT_TOOL = /kafka-(?:topics|cluster|configs|broker-api|metadata-quorum|ready)|\bk(?:afka)?cat\b/;

/** Finds a server whose health needs a quorum, although too many voters wait for it with `depends_on`. */
export function startOrderProblems(servers: readonly StartingServer[]): readonly StartProblem[] {
  const controllers = servers.filter((server) => hasRole(server, 'controller'));
  return servers.flatMap((server) => {
    const { container, configs } = server;
    const voterCount = votersOf(configs).length;
    if (container === null || voterCount === 0 || !CLIENT_TOOL.test(container.service.healthCheck)) return [];
    const waiting = waitingFor(server, servers);
    const missingCount = controllers.filter((controller) => waiting.has(controller)).length;
    return 2 * missingCount < voterCount
      ? []
      : unknown(
          [server],
          startText((words) => words.awaitedByVoters),
        );
  });
}

/** Returns the servers that start only once a server is healthy, directly or through others. */
function waitingFor(first: StartingServer, servers: readonly StartingServer[]): ReadonlySet<StartingServer> {
  const found = new Set([first]);
  for (const { name } of found)
    for (const other of servers) if (other.container?.service.awaited.includes(name) === true) found.add(other);
  found.delete(first);
  return found;
}
