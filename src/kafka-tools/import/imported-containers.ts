import { distinctBy } from '../../engine/kernel/duplicates.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { buildNetwork } from '../../engine/networks/build-network.ts';
import { publishedPortsOf, type Member, type Network } from '../../engine/networks/network.ts';
import { resolveName } from '../../engine/networks/route.ts';
import type { BrokerContainer, Containers } from '../../engine/world/containers.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { PROBLEM_WORDS } from '../../projection/network/problem-words.ts';
import { interBrokerProblem } from '../../projection/network/problems.ts';
import { containersParser, MAX_CLIENT_CONTAINERS } from '../../scenario/format/parse-containers.ts';
import { parseWith } from '../../scenario/format/schema.ts';
import { clientContainerOf } from './client-containers.ts';
import { hostPortsOf } from './compose-networking.ts';
import { isServer, isZooKeeper, type ComposeCluster } from './compose-servers.ts';
import type { Service } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { namesOf, placementOf, type NameScope } from './container-names.ts';
import { containerNote } from './container-notes.ts';
import { rolesOf } from './declared-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import type { Nodes } from './imported-nodes.ts';
import { noteStrings } from './note-strings.ts';
import { quorumProblem, type Deployment } from './quorum-routes.ts';
import { endpointsOf, networkModeNote, variablesOf, withListeners, type ListeningServer } from './server-listeners.ts';
import type { ServerStart } from './start-check.ts';
import { groupedProblems, kafkaError, noteOfProblem, stops, unknown, type ConnectionEffect } from './start-problems.ts';
import { UNSET } from './variables.ts';

const MAX_PORTS = 40;

interface ImportedContainers {
  readonly containers: Containers;
  readonly notes: readonly ImportNote[];
}

interface NetworkCheck extends Pick<Containers, 'broken' | 'undecided'> {
  readonly notes: readonly ImportNote[];
}

/** Returns the containers of a Compose file, and a note for each certain failure that only their networks reveal. */
export function importContainers(compose: ComposeCluster, nodes: Nodes, start: ServerStart): ImportedContainers {
  const services = compose.services.filter(({ replicas }) => replicas > 0);
  const servers = compose.servers.filter(({ service }) => service.replicas > 0).map(withListeners);
  const own = servers.filter(({ effective }) => rolesOf(effective).includes('broker'));
  const scope = {
    services,
    brokers: own.map(({ service }) => service),
    hosts: own.flatMap(({ listeners }) => hostsOf(listeners['advertised.listeners'] ?? listeners['listeners'])),
  };
  const brokers = nodes.brokers.flatMap(({ brokerId, names }) =>
    own.filter(({ service }) => service.name === names?.[0]).map((server) => brokerOf(server, brokerId, scope)),
  );
  const [first] = scope.brokers;
  if (first === undefined || brokers.length !== scope.brokers.reduce((sum, { replicas }) => sum + replicas, 0))
    return { containers: undecidedContainers(containerNote((words) => words.otherBrokers())), notes: [] };
  const networks = [...new Set(brokers.flatMap(({ member }) => member.networks ?? []))].map((name) => ({
    name,
    aliases: [],
  }));
  const anyService = { ...first, names: [], networking: { ...first.networking, networks, hosts: [] } };
  const assumption = start.releaseAssumptions[0];
  const containers: Containers = {
    mode: own.some(({ effective }) => 'process.roles' in effective) ? 'kraft' : 'zookeeper',
    brokers,
    anyClient: { machine: 'consumer', ...placementOf(anyService, scope), configs: {} },
    clients: services
      .filter((one) => !isServer(one) && !isZooKeeper(one))
      .flatMap((one) => clientContainerOf(one, scope))
      .slice(0, MAX_CLIENT_CONTAINERS),
    otherPorts: [...new Set(services.filter((one) => !scope.brokers.includes(one)).flatMap(hostPortsOf))],
    placeholders: distinctBy(
      own.flatMap(({ placeholders }) => placeholders),
      ({ host }) => host,
    ),
    ...(assumption === undefined ? {} : { assumption: noteStrings(assumption) }),
  };
  if (!parseWith(containersParser, containers).ok)
    return { containers: undecidedContainers(containerNote((words) => words.tooLarge())), notes: [] };
  const textOf = (effect: ConnectionEffect): LocalizedText | undefined =>
    start.problems.filter(({ connections }) => connections === effect).map(({ note }) => noteStrings(note))[0];
  const [broken, fixable] = [textOf('broken'), textOf('fixable')];
  if (broken !== undefined) return { containers: { ...containers, broken }, notes: [] };
  const [undecided] = [
    ...compose.unread.map(noteStrings),
    ...servers.flatMap((one) => one.undecided ?? []),
    ...[textOf('undecided') ?? []].flat(),
  ];
  const { notes, ...verdict }: NetworkCheck =
    undecided === undefined
      ? checkNetwork(containers, { servers, services }, fixable !== undefined)
      : { notes: [], undecided };
  // A server that does not start decides every connection, whatever else is open.
  if (verdict.undecided !== undefined && fixable !== undefined)
    return { containers: { ...containers, broken: fixable }, notes };
  // A service in a server's network namespace may listen on any of its ports.
  const [shared] = services
    .filter(
      ({ networking: { mode } }) =>
        mode.includes(':') && servers.some(({ service }) => service.names.includes(mode.replace(/^\w+:/, ''))),
    )
    .map(networkModeNote);
  return shared !== undefined && notes.length > 0
    ? { containers: { ...containers, undecided: shared }, notes: [] }
    : { containers: { ...containers, ...verdict }, notes };
}

function undecidedContainers(undecided: LocalizedText): Containers {
  const anyClient = { machine: 'consumer', configs: {} };
  return { mode: 'kraft', brokers: [], anyClient, clients: [], otherPorts: [], placeholders: [], undecided };
}

function hostsOf(listeners: string | undefined): readonly string[] {
  return endpointsOf(listeners).map(({ host }) => host);
}

function brokerOf(server: ListeningServer, brokerId: number, scope: NameScope): BrokerContainer {
  const { service, listeners, required, ownAddress } = server;
  const { ports, isInternal } = service.networking;
  const bound = endpointsOf(listeners['listeners'] ?? 'PLAINTEXT://:9092').map(({ port }) => port);
  const relevant = ports.filter(
    ({ target }) => target === null || server.undecided !== undefined || bound.includes(target),
  );
  const fixed = (isInternal ? [] : ports.length > MAX_PORTS ? relevant : ports).flatMap((port) =>
    port.kind === 'fixed' ? `${port.isLoopbackOnly ? '127.0.0.1:' : ''}${port.published}:${port.target}` : [],
  );
  const [undecidedPorts] = [
    networkModeNote(service) ?? [],
    isInternal && ports.length > 0 ? containerNote((words) => words.internalNetwork(service.name)) : [],
    relevant.flatMap((port) =>
      port.kind === 'undecided' ? containerNote((words) => words.undecidedPort(service.name, port.text)) : [],
    ),
    service.missingFiles.map((path) => noteStrings(NOTES.missingFile('', path))),
  ].flat();
  const [, , stated = ''] = service.names;
  const hostname = stated.includes(UNSET) ? `${service.name}.unknown` : stated;
  return {
    service: service.name,
    brokerId,
    isController: rolesOf(server.effective).includes('controller'),
    member: {
      machine: brokerHost(brokerId),
      ...placementOf(service, { ...scope, hosts: [...scope.hosts, ...hostsOf(listeners['listeners'])] }),
      names: [namesOf(service), ownAddress ?? []].flat(),
      ...(hostname === '' ? {} : { hostname }),
      ports: [...new Set(fixed)],
      configs: listeners,
    },
    ...variablesOf(server),
    ...(required === undefined
      ? {}
      : {
          imageError: noteStrings(
            noteOfProblem(
              stops(
                service.name,
                containerNote((words) => words.requiredVariable(required)),
              ),
            ),
          ),
        }),
    randomPorts: relevant.flatMap((port) => (port.kind === 'random' ? port.target : [])),
    hasMorePorts: fixed.length < ports.length,
    ...(undecidedPorts === undefined ? {} : { undecidedPorts }),
  };
}

/** Checks that the brokers can bind their listeners, and that they reach their control plane and each other. */
function checkNetwork(containers: Containers, deployment: Deployment, hasInvalidListeners: boolean): NetworkCheck {
  const { brokers, mode } = containers;
  const { servers, services } = deployment;
  const network = buildNetwork(
    brokers.map(({ member }) => member),
    brokers.map((broker) => ({ ...broker, machine: broker.member.machine })),
    releaseOfMode(mode),
  );
  const [uncertain] = network.flatMap((member, i) => {
    const server = servers.find(({ service }) => service.name === brokers[i]?.service);
    return server === undefined || hasInvalidListeners ? [] : (uncertainStart(network, member, server) ?? []);
  });
  if (uncertain !== undefined) return uncertain;
  const notes = hasInvalidListeners ? [] : brokerFailures(containers, network);
  const [route] = servers.flatMap((server) => quorumProblem(server, deployment) ?? []);
  const sharedPort = sharedPortNote(containers, services);
  const undecided = route?.text ?? sharedPort;
  if (undecided === undefined) return { notes };
  const stopped = network.some(({ startError }) => startError !== null) ? notes[0] : undefined;
  if (stopped !== undefined) return { notes, broken: noteStrings(stopped) };
  const mayNotStart = sharedPort !== undefined && notes.length === 0 && !hasInvalidListeners;
  return { notes: mayNotStart ? [noteOfProblem(unknown([], sharedPort))] : notes, undecided };
}

/** Returns why a broker that the engine does not start may start in Docker. */
function uncertainStart(
  network: Network,
  member: Member,
  { service, placeholders }: ListeningServer,
): NetworkCheck | null {
  const { startError, listeners } = member;
  if (startError === null || startError.includes('already allocated')) return null;
  if (listeners === null) {
    // The image's older Kafka accepts these listeners, but no run can show them.
    const rule = PROBLEM_WORDS.en.cause({ kind: 'startFailed', brokerId: null, message: startError });
    return { notes: [], undecided: containerNote((words) => words.versionRule(service.image, rule)) };
  }
  const outside = listeners.bound.find(({ host }) => resolveName(network, member, host) === 'outsideHost');
  if (outside !== undefined) {
    const undecided = containerNote((words) => words.outsideBind(service.name, outside.host));
    return { notes: [noteOfProblem(unknown([service], undecided))], undecided };
  }
  const placeholder = placeholders.find(
    ({ host }) => startError.includes('already registered') && startError.includes(host),
  );
  return placeholder === undefined ? null : { notes: [], undecided: placeholder.text };
}

function brokerFailures({ brokers, mode, otherPorts }: Containers, network: Network): readonly ImportNote[] {
  const stopped = groupedProblems(
    network.flatMap(({ startError }, i) =>
      startError === null ? [] : stops(brokers[i]?.service ?? '', kafkaError(startError)),
    ),
  ).map(noteOfProblem);
  if (stopped.length > 0) return stopped;
  // Docker Desktop lets containers reach the ports that are published only on the host's loopback address.
  const mayBePublished = (port: number): boolean =>
    otherPorts.includes(port) ||
    network.flatMap(publishedPortsOf).some(({ hostPort }) => hostPort === port) ||
    brokers.some(({ undecidedPorts }) => undecidedPorts !== undefined);
  const failures = network.flatMap((member, i) => {
    const problem = interBrokerProblem(network, member, mode);
    if (problem === null || problem.kind === 'outsideHost') return [];
    return problem.kind === 'notPublished' && mayBePublished(problem.address.port)
      ? []
      : { service: brokers[i]?.service ?? '', problem };
  });
  const names = failures.map(({ service }) => service);
  return failures
    .slice(0, 1)
    .map(({ problem }) =>
      brokenNote(
        containerNote((words, language) => words.unreachableBrokers(names, PROBLEM_WORDS[language].sentence(problem))),
      ),
    );
}

function sharedPortNote({ brokers, otherPorts }: Containers, services: readonly Service[]): LocalizedText | undefined {
  const port = brokers
    .flatMap(({ member }) => publishedPortsOf(member))
    .find(({ hostPort }) => otherPorts.includes(hostPort));
  if (port === undefined) return undefined;
  const names = services.filter((one) => hostPortsOf(one).includes(port.hostPort)).map(({ name }) => name);
  return containerNote((words) => words.sharedPort(names, port.hostPort));
}

function brokenNote(text: LocalizedText): ImportNote {
  return { type: 'sentence', kind: 'broken', text };
}
