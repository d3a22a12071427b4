import type { HostName } from '../../../engine/kernel/units.ts';
import { fatalDiskFault } from '../../diagnosis/diagnose.ts';
import { reachesQuorum } from '../../diagnosis/reachability.ts';
import { isDown, isServing } from '../../leading-replica.ts';
import { brokerById, isCut, processOnHost, shownPartitions } from '../../lookup.ts';
import { canVote, hasQuorum, voterCountOf, type BrokerView, type View } from '../../view.ts';
import { ended, eventSince, important, nameOf, namesOf, waiting, type Action, type Progress } from './action-story.ts';
import { controllerBefore, effectsOf, newControllerOf, partitionStatesOf } from './cluster-effects.ts';
import type { ReportText } from './report.ts';

type AnyAction = Action<unknown>;

/**
 * Returns how far the cluster has got with a fault or a repair of some servers. The stories of processes, zones, links
 * and disks share it. `headline` is the outcome if no server is missing, and no controller or partition matters more.
 */
export function serverProgress(action: AnyAction, hosts: readonly HostName[], headline: string): Progress {
  return (
    quorumProgress(action) ??
    controllerProgress(action) ??
    shutdownProgress(action, hosts) ??
    memberProgress(action, hosts) ??
    registrationProgress(action) ??
    reconnectionProgress(action) ??
    partitionProgress(action) ??
    newSessionProgress(action) ??
    outcome(action, hosts, headline)
  );
}

export function isServer({ brokers, quorum }: View, host: HostName): boolean {
  return [...brokers, ...quorum.servers].some((row) => row.host === host);
}

export function areQuorum({ quorum }: View, hosts: readonly HostName[]): boolean {
  return hosts.every((host) => quorum.servers.some((server) => server.host === host));
}

function quorumProgress({ view, strings }: AnyAction): Progress | null {
  if (hasQuorum(view.quorum)) return null;
  const texts = strings.servers[view.run.mode];
  if (!canElectQuorumLeader(view)) return ended(texts.noMajority);
  const { unavailable, belowMinIsr, stalled } = partitionStatesOf(view);
  const takesWrites = unavailable.length + belowMinIsr.length + stalled.length === 0 && view.partitions.length > 0;
  // Votes can time out on a delayed link without end. The outage's own report then says which delay to remove.
  const isDelayed = view.links.some(({ a, b, slow }) => slow && areQuorum(view, [a, b]));
  return (isDelayed ? waiting : important)(
    takesWrites ? `${texts.electing} ${strings.servers.writesContinue}` : texts.electing,
  );
}

/** Returns whether some running voter can reach a majority. */
export function canElectQuorumLeader({ quorum, links }: View): boolean {
  const up = quorum.servers.filter(
    (server) => canVote(server) && (server.process === 'starting' || isServing(server.process)),
  );
  const majority = voterCountOf(quorum) / 2;
  return up.some(({ host }) => up.filter((peer) => !isCut(links, host, peer.host)).length > majority);
}

/** With ZooKeeper, a broker is the controller for as long as its session holds the znode `/controller`. */
function controllerProgress(action: AnyAction): Progress | null {
  const { view, strings } = action;
  if (view.run.mode === 'kraft') return null;
  const controller = brokerById(view, view.metadata.controller);
  const hasCandidate = view.brokers.some((row) => row !== controller && keepsSession(view, row));
  if (!hasCandidate || controller?.process === 'stopping') return null;
  const texts = strings.servers.znode;
  if (controller === undefined) return important(texts.racing);
  const name = nameOf(action, controller.host);
  if (controller.isController && keepsSession(view, controller)) return null;
  const isWinner = keepsSession(view, controller) && controller.host !== controllerBefore(action);
  return important(isWinner ? texts.loading(name) : texts.expiring(name));
}

function keepsSession(view: View, broker: BrokerView): boolean {
  return isServing(broker.process) && reachesQuorum(view, broker);
}

function shutdownProgress(action: AnyAction, hosts: readonly HostName[]): Progress | null {
  const stopping = action.view.brokers.find(({ host, process }) => process === 'stopping' && hosts.includes(host));
  return stopping === undefined ? null : important(action.strings.servers.handingOver(nameOf(action, stopping.host)));
}

/** A server of the quorum is back once it follows the leader. */
function memberProgress(action: AnyAction, hosts: readonly HostName[]): Progress | null {
  const { view } = action;
  const unaware = view.quorum.servers.find(
    ({ host, role, process }) =>
      hosts.includes(host) && role === 'following' && process === 'running' && isMissingServer(view, host),
  );
  // A KRaft controller that is cut off returns to following after each failed pre-vote.
  if (unaware !== undefined && view.run.mode === 'zookeeper')
    return waiting(action.strings.servers.noticing(nameOf(action, unaware.host)));
  const joining = view.quorum.servers.filter(
    ({ host, role }) => hosts.includes(host) && (role === 'looking' || role === 'none') && !isMissingServer(view, host),
  );
  return joining.length === 0
    ? null
    : waiting(
        action.strings.servers.findingLeader(
          namesOf(
            action,
            joining.map(({ host }) => host),
          ),
        ),
      );
}

/** Waits until the control plane's list of live brokers is the list of those that really are. */
function registrationProgress(action: AnyAction): Progress | null {
  const { view } = action;
  const { servers } = action.strings;
  const names = (holds: (broker: BrokerView, isLive: boolean) => boolean): string[] =>
    namesOf(
      action,
      view.brokers
        .filter((broker) => holds(broker, view.metadata.liveBrokers.includes(broker.brokerId)))
        .map(({ host }) => host),
    );
  const joining = names(
    (broker, isLive) =>
      reachesQuorum(view, broker) &&
      fatalDiskFault(broker) === null &&
      (broker.process === 'starting' || (broker.process === 'running' && !isLive)),
  );
  if (joining.length > 0) return waiting(servers[view.run.mode].registering(joining));
  const silent = names((broker, isLive) => isLive && !keepsSession(view, broker));
  return silent.length === 0 ? null : waiting(servers[view.run.mode].expiring(silent));
}

/** A broker whose ZooKeeper server has left the quorum may or may not find another before its session expires. */
function reconnectionProgress(action: AnyAction): Progress | null {
  const { view } = action;
  if (view.run.mode === 'kraft') return null;
  const hosts = view.brokers
    .filter(({ session, sessionServer = '' }) => session === 'connecting' || isMissingServer(view, sessionServer))
    .filter((broker) => keepsSession(view, broker))
    .map(({ host }) => host);
  return hosts.length === 0 ? null : waiting(action.strings.servers.reconnecting(namesOf(action, hosts)));
}

function partitionProgress(action: AnyAction): Progress | null {
  const { servers } = action.strings;
  const { outdated, electing, shrinking, shrunk, expanding } = partitionStatesOf(action.view);
  const step = isWide(action) ? important : waiting;
  if (outdated.length > 0) return step(servers.outdated(outdated));
  if (electing.length > 0) return step(servers.electing(electing));
  if (shrunk.length > 0) return step(servers.shrunk(shrunk));
  if (shrinking.length > 0) return step(servers.shrinking(shrinking));
  return expanding.length === 0 ? null : waiting(servers.expanding(expanding));
}

/** A broker can register again before the controller has handled its expired session, which then still has consequences. */
function newSessionProgress(action: AnyAction): Progress | null {
  const hosts = action.view.brokers.filter(({ isNewToController }) => isNewToController).map(({ host }) => host);
  return hosts.length === 0 ? null : waiting(action.strings.servers.newSession(namesOf(action, hosts)));
}

/**
 * Returns whether a fault may affect more than one partition. Their steps then interleave too quickly for each to have a
 * headline, so the action keeps it, and its outcome sums them up.
 */
function isWide(action: AnyAction): boolean {
  return shownPartitions(action.view.partitions, null).length > 1 || newControllerOf(action) !== null;
}

function outcome(action: AnyAction, hosts: readonly HostName[], headline: string): Progress {
  const { view } = action;
  const { servers } = action.strings;
  const controller = newControllerOf(action);
  if (controller !== null) {
    const detail = [servers[view.run.mode].tookOver, ...effectsOf(action, { controller: true })].join(' ');
    return {
      ...ended({ headline: servers[view.run.mode].elected(nameOf(action, controller)), detail }),
      isImportant: true,
    };
  }
  const missing = hosts.filter((host) => isMissing(view, host));
  const brokers = missing.filter((host) => view.brokers.some((row) => row.host === host));
  if (brokers.length === 0 && missing.length > 0) return ended(quorumOutcome(action, missing));
  const observer = view.quorum.servers.find(({ host, hasLostVote }) => hasLostVote === true && hosts.includes(host));
  if (observer !== undefined) return ended(servers.lostVote(nameOf(action, observer.host)));
  const effects = effectsOf(action);
  const detail = effects.length === 0 ? servers.allHealthy : effects.join(' ');
  if (brokers.length === 0) return ended({ headline, detail });
  const isEmpty = view.metadata.liveBrokers.length === 0;
  const summary = ended({ headline: isEmpty ? servers.noBrokers : servers.without(namesOf(action, brokers)), detail });
  return isWide(action) ? { ...summary, isImportant: true } : summary;
}

function isMissing(view: View, host: HostName): boolean {
  const broker = view.brokers.find((row) => row.host === host);
  return broker === undefined ? isMissingServer(view, host) : !view.metadata.liveBrokers.includes(broker.brokerId);
}

function isMissingServer(view: View, host: HostName): boolean {
  const server = view.quorum.servers.find((row) => row.host === host);
  if (server === undefined) return false;
  const leader = view.quorum.servers.filter(({ role }) => role === 'leading').toSorted((a, b) => b.epoch - a.epoch)[0];
  const process = processOnHost(view, host) ?? 'running';
  return isDown({ process }) || process === 'paused' || isCut(view.links, host, leader?.host ?? '');
}

function quorumOutcome(action: AnyAction, missing: readonly HostName[]): ReportText {
  const { quorum } = action.view;
  const { servers } = action.strings;
  const established = eventSince(action, 'ZooKeeperLeaderEstablished');
  return {
    headline: servers.quorumWithout(namesOf(action, missing)),
    detail: [
      ...(established === undefined ? [] : [servers.zooKeeperLeader(established.server)]),
      ...(missing.some((host) => processOnHost(action.view, host) === 'running') ? [servers.cutFromLeader] : []),
      servers.majority(voterCountOf(quorum)),
      ...effectsOf(action),
    ].join(' '),
  };
}
