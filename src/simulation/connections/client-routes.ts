import { listItems, parseAddress, type Address } from '../../engine/kernel/address.ts';
import { required } from '../../engine/kernel/assert.ts';
import { localize, type LocalizedText } from '../../engine/kernel/language.ts';
import { buildNetwork } from '../../engine/networks/build-network.ts';
import { publishedPortsOf, type Member, type MemberSpec, type Network } from '../../engine/networks/network.ts';
import { isWildcard, routeTo } from '../../engine/networks/route.ts';
import type { Containers } from '../../engine/world/containers.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import type { ConnectionProblem } from '../../projection/network-view.ts';
import { PROBLEM_WORDS } from '../../projection/network/problem-words.ts';
import { explainFailure, interBrokerProblem, nameOf } from '../../projection/network/problems.ts';
import { decideVerdict } from '../../scenario/verdict.ts';
import { sentences } from './connection-words.ts';

/** The containers of a Compose file, and the network of its brokers in the same order. */
export interface Deployment {
  readonly containers: Containers;
  readonly network: Network;
}

/** What the engine's routes predict for a connection. */
export interface Outcome {
  readonly works: boolean | null;
  readonly reason: LocalizedText;
  /** The listener from which the client gets its metadata, if it gets any. */
  readonly listener?: string;
  /** Whether a run would show a success or a failure where the file decides neither. */
  readonly isMisleading?: boolean;
}

/** The outcome of a connection that no run has shown. */
export const UNCONFIRMED: Outcome = { works: null, reason: sentences((words) => words.unconfirmed) };

/** A client on the host. */
export const HOST: MemberSpec = { machine: 'producer', configs: {} };

export function deploymentOf(containers: Containers): Deployment {
  const { brokers, mode } = containers;
  const roles = brokers.map(({ member, brokerId, isController }) => ({
    machine: member.machine,
    brokerId,
    isController,
  }));
  return {
    containers,
    network: buildNetwork(
      brokers.map(({ member }) => member),
      roles,
      releaseOfMode(mode),
    ),
  };
}

/** Returns the outcome for every client if a broker does not start or the file was not understood, and otherwise null. */
export function clusterOutcome({ containers: { broken, undecided, brokers }, network }: Deployment): Outcome | null {
  if (broken === undefined && undecided !== undefined) return { works: null, reason: undecided, isMisleading: true };
  const reason = broken ?? brokers.find(({ imageError }) => imageError !== undefined)?.imageError;
  if (reason !== undefined) return { works: false, reason, isMisleading: true };
  for (const { brokerId, startError: message } of network)
    if (message !== null) return { works: false, reason: sentenceOf({ kind: 'startFailed', brokerId, message }) };
  return null;
}

/** Returns why the brokers may not reach each other, or null if they do. */
export function replicationOutcome(deployment: Deployment): Outcome | null {
  const { network, containers } = deployment;
  const problems = network.flatMap((member) => interBrokerProblem(network, member, containers.mode) ?? []);
  return problems.length === 0 ? null : decidingOutcome(problems.map((problem) => outcomeOf(deployment, problem)));
}

/** Follows a client from its bootstrap servers to every broker. */
export function clientOutcome(deployment: Deployment, spec: MemberSpec, bootstrap: string): Outcome {
  const { network } = deployment;
  const client = asMember(spec);
  const addresses = listItems(bootstrap).flatMap((item) => parseAddress(item) ?? []);
  const routes = addresses.map((address) => routeTo(network, client, address));
  const listeners = new Set(routes.flatMap(({ listener, problem }) => (problem === null ? (listener ?? []) : [])));
  const reached = [...listeners].map((listener) => listenerOutcome(deployment, spec, listener));
  const missed = addresses
    .filter((_, i) => routes[i]?.problem !== null)
    .map((address) => outcomeOf(deployment, explainFailure(network, client, address, null)));
  const [working, failing] = [reached.find(({ works }) => works === true), reached.find(({ works }) => works !== true)];
  if (working !== undefined && failing !== undefined)
    return { works: null, reason: sentences((words) => words.mixedBootstrap, failing.reason), isMisleading: true };
  const all = [...reached, ...missed];
  const message = 'No resolvable bootstrap urls given in bootstrap.servers';
  return (
    working ??
    all.find(({ works }) => works === null) ??
    all[0] ?? { works: false, reason: sentenceOf({ kind: 'startFailed', brokerId: null, message }) }
  );
}

/** Follows a client that has the metadata of a listener to every broker. */
export function listenerOutcome(deployment: Deployment, spec: MemberSpec, listener: string): Outcome {
  const { network } = deployment;
  const protocol = protocolOf(network, listener);
  const mechanisms = [protocol.includes('SASL') ? 'SASL' : [], protocol.endsWith('SSL') ? 'TLS' : []].flat();
  const reason = sentences(
    (words) => words.works(listener),
    mechanisms.length === 0 ? null : (words) => words.needsSecurity(protocol, mechanisms),
    deployment.containers.assumption ?? null,
  );
  const outcomes = network.map((broker): Outcome => {
    const address = advertisedOn(broker, listener);
    if (address === undefined)
      return outcomeOf(deployment, { kind: 'missingListener', listener, brokerId: brokerIdOf(broker) });
    return addressProblem(deployment, { client: asMember(spec), broker, listener }, address) ?? { works: true, reason };
  });
  return { ...decidingOutcome(outcomes), listener };
}

/** Returns why a client does not, or may not, reach a broker at an address that it advertises. Returns null if it does. */
export function addressProblem(
  deployment: Deployment,
  { client, broker, listener }: { readonly client: Member; readonly broker: Member; readonly listener: string },
  address: Address,
): Outcome | null {
  const { network, containers } = deployment;
  const brokerId = brokerIdOf(broker);
  const route = routeTo(network, client, address, brokerId);
  if (route.problem !== null) {
    const failure = outcomeOf(deployment, explainFailure(network, client, address, brokerId));
    const isId =
      address.host === broker.hostname && containers.brokers[network.indexOf(broker)]?.member.hostname === undefined;
    return { ...failure, reason: sentences(failure.reason, isId ? (words) => words.containerId(listener) : null) };
  }
  // The client's next metadata comes from the listener that this address leads to.
  const next = advertisedOn(broker, route.listener ?? '');
  if (next !== undefined && routeTo(network, client, next, brokerId).problem !== null) {
    const { reason } = outcomeOf(deployment, explainFailure(network, client, next, brokerId));
    return { works: null, reason, isMisleading: true };
  }
  const host = broker.listeners?.bound.find(({ name }) => name === route.listener)?.host ?? '';
  return isWildcard(host) || (broker.networks ?? []).length < 2
    ? null
    : { works: null, reason: sentences((words) => words.severalNetworks(nameOf(broker), host)), isMisleading: true };
}

/** Returns the outcome that explains the verdict on the parts of one connection, which works only if they all do. */
export function decidingOutcome(parts: readonly Outcome[]): Outcome {
  const verdict = decideVerdict({
    checked: parts.filter(({ works }) => works === true),
    failed: parts.filter(({ works }) => works === false),
    unchecked: parts.filter(({ works }) => works === null),
  });
  if (verdict.outcome === 'passed') return required(verdict.checked[0], 'a part that works');
  return verdict.outcome === 'failed'
    ? required(verdict.failed[0], 'a failure')
    : (verdict.unchecked[0] ?? UNCONFIRMED);
}

/** Returns a listener's security protocol, which is PLAINTEXT only if it is that on every broker. */
export function protocolOf(network: Network, listener: string | undefined): string {
  const all = network.flatMap(({ listeners }) => listeners?.bound ?? []);
  return all.find(({ name, protocol }) => name === listener && protocol !== 'PLAINTEXT')?.protocol ?? 'PLAINTEXT';
}

export function advertisedOn({ listeners }: Member, listener: string): Address | undefined {
  return listeners?.advertised.find(({ name }) => name === listener);
}

export function listenerNames(network: Network): readonly string[] {
  return [...new Set(network.flatMap(({ listeners }) => listeners?.advertised ?? []).map(({ name }) => name))];
}

export function asMember(spec: MemberSpec): Member {
  return { ...spec, hostname: spec.machine, brokerId: null, listeners: null, bootstrap: [], startError: null };
}

function brokerIdOf({ brokerId }: Member): number {
  return required(brokerId ?? undefined, 'a broker id');
}

function sentenceOf(problem: ConnectionProblem): LocalizedText {
  return localize(PROBLEM_WORDS, (words) => words.sentence(problem));
}

/** Returns a problem as a failure, unless something that the file does not decide may remove it. */
function outcomeOf({ containers, network }: Deployment, problem: ConnectionProblem): Outcome {
  const reason = sentenceOf(problem);
  if (problem.kind === 'outsideHost')
    return {
      works: null,
      reason: containers.placeholders.find(({ host }) => host === problem.address.host)?.text ?? reason,
    };
  if (problem.kind !== 'notPublished') return { works: false, reason };
  const { port } = problem.address;
  if (network.flatMap(publishedPortsOf).some(({ hostPort }) => hostPort === port))
    return { works: null, reason: sentences((words) => words.loopbackPort(port)), isMisleading: true };
  const open = containers.otherPorts.includes(port)
    ? sentences((words) => words.otherService(port))
    : containers.brokers.find(({ undecidedPorts }) => undecidedPorts !== undefined)?.undecidedPorts;
  return open === undefined ? { works: false, reason } : { works: null, reason: open, isMisleading: true };
}
