import { formatAddress } from '../../engine/kernel/address.ts';
import { required } from '../../engine/kernel/assert.ts';
import { publishedPortsOf, type Member, type MemberSpec } from '../../engine/networks/network.ts';
import { isIpAddress, isLoopback } from '../../engine/networks/route.ts';
import type { ClientContainer, Containers } from '../../engine/world/containers.ts';
import { nameOf } from '../../projection/network/problems.ts';
import {
  advertisedOn,
  clientOutcome,
  clusterOutcome,
  deploymentOf,
  HOST,
  listenerNames,
  listenerOutcome,
  protocolOf,
  replicationOutcome,
  type Deployment,
  type Outcome,
} from './client-routes.ts';
import { sentences } from './connection-words.ts';

const MAX_BOOTSTRAP_SERVERS = 5;

export interface Attempt extends Outcome {
  readonly bootstrap: string | null;
}

/** What the addresses of a Compose file lead to, before any run. */
export interface Prediction extends Deployment {
  readonly host: Attempt;
  readonly container: Attempt;
  /** The attempts of `containers.clients`, in their order. */
  readonly services: readonly Attempt[];
  readonly replicates: boolean | null;
}

export function predictConnections(containers: Containers): Prediction {
  const deployment = deploymentOf(containers);
  const { brokers, clients, mode } = containers;
  const isUnpublished =
    brokers.length > 0 &&
    brokers.every(
      (one) => publishedPortsOf(one.member).length + one.randomPorts.length === 0 && one.undecidedPorts === undefined,
    ) &&
    !deployment.network.some(({ listeners }) =>
      listeners?.advertised.some(({ port }) => containers.otherPorts.includes(port)),
    );
  const unpublished = { works: false, bootstrap: null, reason: sentences((words) => words.noPublishedPort) };
  const common = clusterOutcome(deployment);
  if (common !== null) {
    const any = { ...common, bootstrap: null };
    const services = clients.map((client) => ({ ...common, bootstrap: bootstrapOf(client) }));
    return {
      ...deployment,
      host: isUnpublished ? unpublished : any,
      container: any,
      services,
      replicates: common.works,
    };
  }
  const replication = replicationOutcome(deployment);
  const inCluster = (attempt: Attempt): Attempt => {
    if (replication === null || attempt.works === false) return attempt;
    if (mode === 'zookeeper')
      return attempt.works === replication.works
        ? attempt
        : { ...attempt, ...replication, reason: sentences(replication.reason, (words) => words.noController) };
    if (attempt.works === null) return attempt;
    const key = replication.works === null ? 'undecidedReplication' : 'noReplication';
    return { ...attempt, reason: sentences(attempt.reason, (words) => words[key], replication.reason) };
  };
  const container = inCluster(fromContainer(deployment));
  return {
    ...deployment,
    host: isUnpublished ? unpublished : inCluster(fromHost(deployment)),
    container,
    services: clients.map((client) => inCluster(fromService(deployment, client, container))),
    replicates: replication === null ? true : replication.works,
  };
}

export function sharesNetwork({ networks = [] }: MemberSpec, { anyClient }: Containers): boolean {
  return networks.some((name) => anyClient.networks?.includes(name));
}

function bootstrapOf({ member }: ClientContainer): string | null {
  return member.configs['bootstrap.servers'] ?? null;
}

function boundPort({ listeners }: Member, listener: string): number {
  return listeners?.bound.find(({ name }) => name === listener)?.port ?? 0;
}

function attemptWith(deployment: Deployment, client: MemberSpec, addresses: readonly string[]): Attempt {
  const bootstrap = [...new Set(addresses)].slice(0, MAX_BOOTSTRAP_SERVERS).join(',');
  return { ...clientOutcome(deployment, client, bootstrap), bootstrap };
}

/** Returns the first attempt that works without security, or else that works, that may work, or that fails. */
function best({ network }: Deployment, attempts: readonly Attempt[]): Attempt {
  const working = attempts.filter(({ works }) => works === true);
  const plain = working.find(({ listener }) => protocolOf(network, listener) === 'PLAINTEXT');
  return required(plain ?? working[0] ?? attempts.find(({ works }) => works === null) ?? attempts[0], 'a listener');
}

/** Returns the listeners' names, from those that seem meant for containers to those that seem meant for the host. */
function listenersInsideFirst({ network }: Deployment): readonly string[] {
  const rankOf = (name: string): number =>
    (network.some((broker) => isLoopback(advertisedOn(broker, name)?.host ?? '')) ? 2 : 0) +
    (network[0]?.listeners?.interBroker === name ? 0 : 1);
  return listenerNames(network).toSorted((a, b) => rankOf(a) - rankOf(b));
}

function fromContainer(deployment: Deployment): Attempt {
  const { network, containers } = deployment;
  const attempts = listenersInsideFirst(deployment).map((listener) =>
    attemptWith(
      deployment,
      containers.anyClient,
      network
        .filter((broker) => advertisedOn(broker, listener) !== undefined)
        .map((broker) => `${nameOf(broker)}:${boundPort(broker, listener)}`),
    ),
  );
  return best(deployment, attempts);
}

function fromHost(deployment: Deployment): Attempt {
  const attempts = listenersInsideFirst(deployment)
    .toReversed()
    .flatMap((listener) => hostAttempt(deployment, listener) ?? []);
  if (attempts.length === 0) {
    const ports = deployment.network.flatMap(publishedPortsOf).map(({ hostPort }) => hostPort);
    return attemptWith(deployment, HOST, [`localhost:${ports[0] ?? 9092}`]);
  }
  const chosen = best(deployment, attempts);
  const trap = attempts.find(
    ({ works, listener, bootstrap }) => works === false && listener !== undefined && bootstrap !== null,
  );
  return chosen.works === false || trap === undefined
    ? chosen
    : { ...chosen, reason: sentences(chosen.reason, (words) => words.trap(trap.bootstrap ?? ''), trap.reason) };
}

/** Returns the attempt to use a listener from the host, or null if nothing suggests that it is meant for the host. */
function hostAttempt(deployment: Deployment, listener: string): Attempt | null {
  const { network, containers } = deployment;
  const published = network.flatMap((broker) =>
    publishedPortsOf(broker)
      .filter(({ containerPort }) => containerPort === boundPort(broker, listener))
      .map(({ hostPort }) => `localhost:${hostPort}`),
  );
  if (published.length > 0) return attemptWith(deployment, HOST, published);
  const outcome = listenerOutcome(deployment, HOST, listener);
  for (const [i, broker] of network.entries()) {
    const port = boundPort(broker, listener);
    if (outcome.works !== true && containers.brokers[i]?.randomPorts.includes(port) === true)
      return {
        ...outcome,
        bootstrap: null,
        reason: sentences((words) => words.randomPort(nameOf(broker), port), outcome.reason),
        isMisleading: outcome.works === null,
      };
  }
  const advertised = network.flatMap((broker) => advertisedOn(broker, listener) ?? []);
  const isForHost = advertised.some(({ host }) => isLoopback(host) || isIpAddress(host)) || outcome.works === null;
  if (!isForHost) return null;
  const attempt = attemptWith(deployment, HOST, advertised.map(formatAddress));
  const isPlaceholder = advertised.some(({ host }) => containers.placeholders.some((one) => one.host === host));
  if (isPlaceholder) return { ...attempt, bootstrap: null, isMisleading: true };
  return attempt.listener === undefined ? { ...attempt, reason: outcome.reason } : attempt;
}

function fromService(deployment: Deployment, client: ClientContainer, container: Attempt): Attempt {
  const { member, service, undecided } = client;
  const bootstrap = bootstrapOf(client);
  if (undecided !== undefined) return { works: null, bootstrap, reason: undecided };
  const outcome = clientOutcome(deployment, member, bootstrap ?? '');
  const reason =
    outcome.works === true
      ? client.awaitsBroker
        ? outcome.reason
        : sentences(outcome.reason, (words) => words.startOrder)
      : sentences(
          outcome.reason,
          sharesNetwork(member, deployment.containers) ? null : (words) => words.otherNetwork(service),
          container.works === true ? (words) => words.use(container.bootstrap ?? '') : null,
        );
  return { ...outcome, bootstrap, reason };
}
