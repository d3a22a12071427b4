import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import { isDown } from '../leading-replica.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { brokerById, isCut, replicaOn } from '../lookup.ts';
import { allowsUncleanElection } from '../min-isr.ts';
import {
  hasQuorum,
  voterCountOf,
  type BrokerView,
  type PartitionView,
  type QuorumServerView,
  type View,
} from '../view.ts';
import { diagnosisOf, fatalDiskFault, hasFailedLog, type Outage, deletionOf } from './diagnose.ts';
import { commitsSlowly, isControllerDelayed, quorumLeader, reachesController } from './reachability.ts';
import { isSlow, type LinkEnds } from '../configs/link-speed.ts';

/** The actions of a repair, in the order in which they must be taken. */
const ACTIONS = ['healDisk', 'freeDisk', 'rejoin', 'speed', 'resume', 'kill', 'start'] as const;
export type RepairAction = (typeof ACTIONS)[number];

/** Actions that are sure to reach a goal. With lucky timing, fewer may do. */
export interface Repair {
  readonly goal: 'leader' | 'quorum' | 'writes' | 'commits';
  /** The list is empty if the cluster recovers by itself. */
  readonly steps: readonly { readonly action: RepairAction; readonly hosts: readonly HostName[] }[];
  /** The brokers that the goal depends on. */
  readonly brokerIds: readonly BrokerId[];
  /** The needed machines that are shutting down, even if paused. The repair cannot begin until they have stopped. */
  readonly stopping: readonly HostName[];
  /** Whether the steps may end without a leader, because the controller passes over a broker with a new disk. */
  readonly mayNeedElection: boolean;
}

type Machine = BrokerView | QuorumServerView;
type Step = readonly [RepairAction, HostName];

/** Returns what would repair the most severe problem of a partition, or null if it has none that needs the user. */
export function repairOf(partition: PartitionView, view: View): Repair | null {
  if (deletionOf(partition, view) !== null) return null;
  if (isQuorumBeyondRepair(view)) return null;
  const diagnosis = diagnosisOf(partition, view);
  const plan = (goal: Repair['goal'], ids: readonly BrokerId[]): Repair => planRepair(view, partition, goal, ids);
  if (diagnosis.kind === 'unavailable') {
    if (mayLackMetadata(view)) return plan('quorum', []);
    const ids = brokersForLeader(view, partition, diagnosis);
    // A change of min.insync.replicas clears the ELR, after which only an unclean election gives it a leader.
    return ids.length === 0 && hasQuorum(view.quorum) ? null : plan('leader', ids);
  }
  const { kind, leader, minIsr, isrBlockedBy } = diagnosis;
  if (isrBlockedBy === 'quorum') return plan('quorum', []);
  if (kind === 'stalled' && isrBlockedBy !== null) return plan('commits', [leader]);
  if (kind !== 'belowMinIsr' || minIsr > partition.replicas.length) return null;
  const followers = partition.replicas.filter((id) => id !== leader);
  return plan('writes', [leader, ...cheapest(followers, minIsr - 1, (id) => costOf(plan('writes', [leader, id])))]);
}

/** A KRaft view has the running nodes' metadata. A majority that is down may have committed another ISR without them. */
function mayLackMetadata({ run, quorum, metadata }: View): boolean {
  const down = quorum.servers.filter((server) => server.isObserver !== true && isDown(server));
  return run.mode === 'kraft' && metadata.known && 2 * down.length > voterCountOf(quorum);
}

/** Returns whether so many voters have lost their disks that the others can neither elect a leader nor replace them. */
export function isQuorumBeyondRepair({ quorum }: View): boolean {
  const lostCount = quorum.servers.filter(({ hasLostVote }) => hasLostVote === true).length;
  return lostCount > 0 && 2 * lostCount >= voterCountOf(quorum);
}

/** Returns whether a follower will join the ISR without the user's help. */
export function canCatchUp(partition: PartitionView, view: View, brokerId: BrokerId): boolean {
  const leader = partition.leader ?? -1;
  return (
    !hasGivenUp(partition, view, brokerId) && costOf(planRepair(view, partition, 'writes', [leader, brokerId])) === 0
  );
}

/** Returns whether a follower has stopped fetching for good. One with an old leader epoch resumes with the next metadata. */
export function hasGivenUp({ key, leaderEpoch }: PartitionView, view: View, brokerId: BrokerId): boolean {
  const replica = replicaOn(brokerById(view, brokerId), key);
  return replica?.hasStoppedFetching === true && replica.leaderEpoch === leaderEpoch;
}

/** Returns the brokers whose return is sure to give the partition a leader. */
function brokersForLeader(
  view: View,
  partition: PartitionView,
  { cause, candidates, cutOffChoice }: Outage,
): readonly BrokerId[] {
  const { leader, replicas, isr, elr = [], lastKnownElr = [] } = partition;
  const oneOf = (ids: readonly BrokerId[]): BrokerId[] =>
    cheapest(ids, 1, (id) => costOf(planRepair(view, partition, 'leader', [id])));
  if (cutOffChoice !== null) return [cutOffChoice];
  if (cause === 'notNotified' && leader !== null) return [leader];
  if (candidates.length > 0) return oneOf(candidates);
  if (cause === 'creating') return oneOf(replicas);
  // Until the controller has noticed every failure, their order decides which member remains.
  const mayShrink = isr.length > 1 && !view.brokers.every(isDown);
  const isSettled = view.metadata.known && !mayShrink && !isr.some((id) => view.metadata.liveBrokers.includes(id));
  const trusted = [...isr, ...elr].filter((id) => brokerById(view, id)?.registration?.hasCrashed !== true);
  // In KRaft, a crashed broker leaves the ELR when it returns. Only when that is empty is the last leader elected.
  const safe = isSettled && trusted.length > 0 ? oneOf(trusted) : [...new Set([...isr, ...elr, ...lastKnownElr])];
  if (!allowsUncleanElection(view, partition)) return safe;
  const returning = replicas.filter((id) => costOf(planRepair(view, partition, 'leader', [id])) === 0);
  return returning.length > 0 ? returning : oneOf(safe);
}

function planRepair(
  view: View,
  { key, leader }: PartitionView,
  goal: Repair['goal'],
  ids: readonly BrokerId[],
): Repair {
  const brokers = view.brokers.filter(({ brokerId }) => ids.includes(brokerId));
  const servers = hasQuorum(view.quorum) ? [] : serversForQuorum(view);
  const machines = [...servers, ...brokers];
  const all = [
    ...linkSteps(view, machines),
    ...brokers.flatMap((broker) => diskSteps(broker, key)),
    ...delaySteps(view, [
      ...neededLinks(view, brokers, servers),
      ...(goal === 'writes' ? replicationLinks(leader, brokers) : []),
      ...(goal === 'leader' ? notificationLinks(view, brokers) : []),
    ]),
    ...machines.flatMap(processSteps),
  ];
  return {
    goal,
    steps: ACTIONS.flatMap((action) => {
      const hosts = [...new Set(all.flatMap(([one, host]) => (one === action ? [host] : [])))];
      return hosts.length === 0 ? [] : [{ action, hosts }];
    }),
    brokerIds: brokers.map(({ brokerId }) => brokerId),
    mayNeedElection: goal === 'leader' && brokers.some(({ registration }) => registration?.hasNewDisk === true),
    stopping: machines.filter((machine) => isStopping(view, machine)).map(({ host }) => host),
  };
}

/** Returns the majority of the voters that takes the fewest actions to bring together. */
function serversForQuorum(view: View): readonly QuorumServerView[] {
  const { quorum, links } = view;
  const voters = quorum.servers.filter(({ isObserver }) => isObserver !== true);
  const cutCount = ({ host }: Machine): number => voters.filter((other) => isCut(links, host, other.host)).length;
  return cheapest(
    voters.filter(({ hasLostVote }) => hasLostVote !== true),
    Math.floor(voters.length / 2) + 1,
    (server) => (isStopping(view, server) ? 3 : processSteps(server).length) + cutCount(server) / voters.length,
  );
}

function isStopping({ machines }: View, { host, process }: Machine): boolean {
  return process === 'stopping' || machines.some((machine) => machine.host === host && machine.stopsWhenResumed);
}

function processSteps(machine: Machine): Step[] {
  return isDown(machine) ? [['start', machine.host]] : machine.process === 'paused' ? [['resume', machine.host]] : [];
}

/** Returns the links that the voters' election and the brokers' registrations need. */
function neededLinks(view: View, brokers: readonly BrokerView[], voters: readonly QuorumServerView[]): LinkEnds[] {
  const between = (ends: readonly Machine[], others: readonly Machine[]): LinkEnds[] =>
    ends.flatMap(({ host: from }) => others.map(({ host: to }) => ({ from, to })));
  const joining = brokers.filter(({ session }) => session !== 'connected');
  const { servers } = view.quorum;
  const leader = quorumLeader(view);
  if (leader === undefined) return [...between(joining, servers), ...between(voters, voters)];
  const needsPromptCommits = isControllerDelayed(view) || (joining.length > 0 && commitsSlowly(view, leader));
  return [
    ...between(joining, view.run.mode === 'kraft' ? [leader] : servers),
    ...(needsPromptCommits ? between([leader], servers) : []),
  ];
}

/** A follower may never catch up over a delayed link to its leader. */
function replicationLinks(leader: BrokerId | null, brokers: readonly BrokerView[]): LinkEnds[] {
  return leader === null ? [] : brokers.map(({ host }) => ({ from: host, to: brokerHost(leader) }));
}

/** In ZooKeeper mode, a returning broker may become the controller or the leader, and the one must notify the other. */
function notificationLinks({ run, brokers: all }: View, brokers: readonly BrokerView[]): LinkEnds[] {
  if (run.mode === 'kraft') return [];
  const others = all.filter((broker) => !isDown(broker) || brokers.includes(broker));
  return brokers.filter(isDown).flatMap(({ host: from }) => others.map(({ host: to }) => ({ from, to })));
}

/** Removes the delays of some links, over which requests can time out, beginning with the machine that has the most. */
function delaySteps(view: View, needed: readonly LinkEnds[]): Step[] {
  let links = needed.filter((link) => isSlow(view, link));
  const hosts = links.flatMap(({ from, to }) => [from, to]);
  const linksWithout = (host: HostName): typeof links => links.filter(({ from, to }) => from !== host && to !== host);
  const steps: Step[] = [];
  for (const host of hosts.toSorted((a, b) => linksWithout(a).length - linksWithout(b).length)) {
    if (linksWithout(host).length === links.length) continue;
    steps.push(['speed', host]);
    links = linksWithout(host);
  }
  return steps;
}

function diskSteps(broker: BrokerView, key: string): Step[] {
  const { faults } = broker.disk;
  const hasFailed = hasFailedLog(broker, key);
  const actions: RepairAction[] = [];
  if (fatalDiskFault(broker) === 'failed' || (hasFailed && (faults?.failedDirs.length ?? 0) > 0))
    actions.push('healDisk');
  if ((faults?.freeBytes ?? null) !== null) actions.push('freeDisk');
  // A broker does not use a failed log directory again until it restarts.
  if (hasFailed) actions.push('kill', 'start');
  return actions.map((action) => [action, broker.host]);
}

/** Restores the links between the machines and to the controller, beginning with the machine that has lost the most. */
function linkSteps(view: View, machines: readonly Machine[]): Step[] {
  let links = view.links.filter(({ cut }) => cut !== 'no');
  const linksWithout = ({ host }: Machine): typeof links => links.filter(({ a, b }) => a !== host && b !== host);
  // A broker must reach the controller that wins the coming election, which may be any that runs.
  const isElecting = view.run.mode === 'kraft' && !hasQuorum(view.quorum);
  const electable = isElecting ? view.quorum.servers.filter((server) => !isDown(server)) : [];
  const steps: Step[] = [];
  for (const machine of machines.toSorted((a, b) => linksWithout(a).length - linksWithout(b).length)) {
    const isCutOff = 'brokerId' in machine && !reachesController({ ...view, links }, machine);
    const peers = 'brokerId' in machine ? [...machines, ...electable] : machines;
    if (!isCutOff && !peers.some(({ host }) => isCut(links, host, machine.host))) continue;
    steps.push(['rejoin', machine.host]);
    links = linksWithout(machine);
  }
  return steps;
}

function costOf({ steps, stopping }: Repair): number {
  return steps.flatMap(({ hosts }) => hosts).length + ACTIONS.length * stopping.length;
}

/** Returns the `count` items of the lowest cost, in their original order. */
function cheapest<T>(items: readonly T[], count: number, cost: (item: T) => number): T[] {
  const chosen = items.toSorted((a, b) => cost(a) - cost(b)).slice(0, count);
  return items.filter((item) => chosen.includes(item));
}
