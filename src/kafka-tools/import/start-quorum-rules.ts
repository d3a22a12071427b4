import { itemsOf, nodeIdOf, type DeclaredCluster } from './declared-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { isBefore } from './kafka-version.ts';
import { OWN_COMMAND, zooKeeperImageFor, type QuorumWay } from './known-quorums.ts';
import { reachesController } from './quorum-routes.ts';
import type { ListeningServer } from './server-listeners.ts';
import {
  noCluster,
  startNote,
  startText,
  stops,
  unknown,
  unlessCustomized,
  type StartProblem,
} from './start-problems.ts';
import { deploymentOf } from './start-route-rules.ts';
import { hasRole, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import { storageFormatOf, type StorageFormat } from './storage-format.ts';
import { UNSET } from './variables.ts';

/** Matches 16 bytes in base64, which is how Kafka writes a UUID. */
const UUID = /^[\w-]{22}(?:==)?$/;

type FormattedServer = StartingServer & StorageFormat & { readonly container: ListeningServer };

/** Returns why the containers of a Compose file do not, or may not, form one quorum. */
export function quorumProblems(servers: readonly StartingServer[], declared: DeclaredCluster): readonly StartProblem[] {
  const formatted = formattedServers(servers);
  const inKRaft = formatted.filter(usesKRaft);
  const ownProblems = formatted.flatMap((server) => certainFor([server], wayProblem(server) ?? idProblem(server)));
  if (ownProblems.length > 0) return ownProblems;
  const controllers = inKRaft.filter((server) => hasRole(server, 'controller'));
  return [
    ...certainFor(inKRaft, differentIdsProblem(inKRaft)),
    ...certainFor(
      controllers,
      dynamicQuorumProblem(controllers) ?? initialControllersProblem(controllers, servers, declared),
    ),
  ];
}

/** Returns what is assumed about each image whose tag leaves open whether it forms the quorum. */
export function releaseAssumptions(servers: readonly StartingServer[]): readonly ImportNote[] {
  return formattedServers(servers).flatMap((server) => {
    const { known, way, container } = server;
    const { service, image } = container;
    if (!needsWay(server)) return [];
    if (image.release === 'unknown' && !known.every(({ works }) => works.includes(way)))
      return startNote('warning', (words) => words.releaseAssumed(service.image, way));
    const isAtRisk = known.at(-1)?.dependsOnBuild === true && (way === 'voters' || way === 'votersOfVersion0');
    return isAtRisk ? startNote('warning', (words) => words.buildAssumed(service.image)) : [];
  });
}

/** Returns what is assumed about containers whose cluster id the input does not show. */
export function formatAssumptions(servers: readonly StartingServer[]): readonly ImportNote[] {
  const formatted = formattedServers(servers).filter(usesKRaft);
  const hasAssumedId = formatted.some(
    ({ clusterId, container }) => clusterId === 'assumed' && container.image.family !== 'other',
  );
  return hasAssumedId && formatted.length > 1 ? [startNote('assumed', (words) => words.idAssumed)] : [];
}

function formattedServers(servers: readonly StartingServer[]): readonly FormattedServer[] {
  return servers.flatMap((server) => {
    const { container, configs } = server;
    const hasMode =
      knownValue(server, 'process.roles') !== undefined || (!usesKRaft(server) && 'zookeeper.connect' in configs);
    return container === null || !hasMode ? [] : { ...server, ...storageFormatOf(server, container), container };
  });
}

function certainFor(servers: readonly StartingServer[], problem: StartProblem | null): readonly StartProblem[] {
  if (problem === null) return [];
  return [servers.some(({ isCustomized }) => isCustomized) ? unlessCustomized(problem) : problem];
}

/** A node that is only a broker is formatted in the same way for every quorum, if its image knows KRaft at all. */
function needsWay(server: FormattedServer): boolean {
  const knowsKRaft = server.known.some(({ works }) => works.some((way) => way !== 'zookeeper'));
  return !usesKRaft(server) || hasRole(server, 'controller') || !knowsKRaft;
}

function wayProblem(server: FormattedServer): StartProblem | null {
  const { way, known, isFormatted, container } = server;
  if (!isFormatted)
    return unknown(
      [server],
      startText((words) => words.notFormatted),
    );
  const candidates = container.image.release === 'unknown' ? known : known.slice(-1);
  if (!needsWay(server) || candidates.some(({ works }) => works.includes(way))) return null;
  const facts = {
    image: known.includes(OWN_COMMAND) ? null : container.service.image,
    way,
    working: known.at(-1)?.works ?? [],
    zooKeeperImage: way === 'zookeeper' ? zooKeeperImageFor(container.image) : undefined,
  };
  return known.every(({ fails }) => fails.includes(way))
    ? noCluster(
        [server],
        startText((words) => words.wayFails(facts)),
      )
    : unknown(
        [server],
        startText((words) => words.wayUnknown(facts)),
      );
}

function idProblem(server: FormattedServer): StartProblem | null {
  const { name, clusterId, version } = server;
  if (!usesKRaft(server)) return null;
  if (clusterId === 'missing')
    return stops(
      name,
      startText((words) => words.missingConfig(['CLUSTER_ID'])),
    );
  const isInvalid = typeof clusterId !== 'string' && !UUID.test(clusterId.id) && isBefore(version, [3, 7]);
  return isInvalid
    ? stops(
        name,
        startText((words) => words.invalidClusterId),
      )
    : null;
}

function differentIdsProblem(servers: readonly FormattedServer[]): StartProblem | null {
  const ids = new Set(servers.flatMap(({ clusterId }) => (typeof clusterId === 'string' ? [] : clusterId.id)));
  const drawing = servers.find(({ clusterId }) => clusterId === 'drawn');
  if (servers.length < 2 || (ids.size < 2 && drawing === undefined)) return null;
  if (drawing === undefined)
    return noCluster(
      servers,
      startText((words) => words.idsOfClustersDiffer),
    );
  const { idVariables: [variable] = [], uncertainIdVariable = '' } = drawing.known.at(-1) ?? {};
  const reason = startText((words) => words.drawnId(drawing.name, variable));
  // A script may keep the id that it draws in a volume of all servers.
  const mayShare = variable === undefined && /\bcat\b/.test(drawing.container.service.scriptText);
  return (mayShare || uncertainIdVariable in drawing.container.service.environment ? unknown : noCluster)(
    servers,
    reason,
  );
}

/** Checks that exactly one standalone controller or one list founds a dynamic quorum, and that the others become voters. */
function dynamicQuorumProblem(controllers: readonly FormattedServer[]): StartProblem | null {
  const withWay = (...ways: readonly QuorumWay[]): readonly FormattedServer[] =>
    controllers.filter(({ way }) => ways.includes(way));
  const [standalone, joining] = [withWay('standalone'), withWay('joining')];
  const lists = new Set(controllers.flatMap(({ initialControllers }) => initialControllers ?? []));
  const founderCount =
    standalone.length + lists.size + Math.min(1, withWay('oneVoter', 'voters', 'votersOfVersion0').length);
  if (founderCount > 1)
    return noCluster(
      controllers,
      startText((words) => words.separateQuorums),
    );
  if (founderCount === 0 && joining.length > 0)
    return noCluster(
      controllers,
      startText((words) => words.noFounder),
    );
  const [founder] = standalone;
  if (founder === undefined) return null;
  const joinsItself = (server: StartingServer): boolean =>
    knownValue(server, 'controller.quorum.auto.join.enable')?.toLowerCase() === 'true' &&
    !isBefore(server.version, [4, 2]);
  const observers = joining.filter((server) => !joinsItself(server));
  if (observers.length > 0)
    return unknown(
      observers,
      startText((words) => words.staysObserver),
    );
  const listed = itemsOf(founder.configs['controller.quorum.bootstrap.servers']).length;
  return listed > controllers.length
    ? unknown(
        controllers,
        startText((words) => words.undefinedControllers('controller.quorum.bootstrap.servers')),
      )
    : null;
}

/** Checks the list of `--initial-controllers`, whose items have the form `id@host:port:directory` (DynamicVoter). */
function initialControllersProblem(
  controllers: readonly FormattedServer[],
  servers: readonly StartingServer[],
  declared: DeclaredCluster,
): StartProblem | null {
  const founder = controllers.find(({ initialControllers }) => initialControllers !== undefined);
  const list = founder?.initialControllers;
  if (founder === undefined || list === undefined) return null;
  if (!/^\d+@/.test(list) && list.includes(UNSET))
    return unknown(
      controllers,
      startText((words) => words.computedControllers),
    );
  const voters = itemsOf(list).map((item) => {
    const [, address = '', id, directory = ''] = /^((\d+)@.+:[\d\uFDD0]+):([^:]+)$/.exec(item) ?? [];
    return { address, id: Number(id), isValid: UUID.test(directory) || directory.includes(UNSET) };
  });
  if (!voters.every(({ isValid }) => isValid))
    return noCluster(
      controllers,
      startText((words) => words.malformedList('--initial-controllers', 'id@host:port:directory-id')),
    );
  const ids = controllers.map(({ configs }) => nodeIdOf(configs));
  if (!ids.includes(null) && voters.some(({ id }) => !ids.includes(id)))
    return unknown(
      controllers,
      startText((words) => words.undefinedControllers('--initial-controllers')),
    );
  const deployment = deploymentOf(servers, declared);
  const wrong = voters.find(
    ({ address }) =>
      deployment !== null &&
      controllers.some(({ container }) => reachesController(container, address, deployment) === false),
  );
  return wrong === undefined
    ? null
    : noCluster(
        controllers,
        startText((words) => words.wrongInitialController(wrong.id)),
      );
}
