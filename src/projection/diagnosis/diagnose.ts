import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import { highWatermarkOf } from '../committed.ts';
import { isServing } from '../leading-replica.ts';
import { brokerById, isCut, replicaOn } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import { allowsUncleanElection, minIsrOf } from '../min-isr.ts';
import { hasQuorum, type BrokerView, type PartitionView, type View, type TopicView } from '../view.ts';
import { isControllerDelayed, reachesController, reachesQuorum } from './reachability.ts';

/** Whether a partition can be read and written, and why not. `repairOf` returns what would change that. */
export type Diagnosis = Outage | Availability;

/** The partition has no working leader, so it can be neither read nor written. */
export interface Outage {
  readonly kind: 'unavailable';
  /** With the last three causes, the metadata still or already names a leader. */
  readonly cause: 'creating' | 'noLeader' | 'leaderDown' | 'logOffline' | 'notNotified';
  /** What has to happen next. A topic that awaits its deletion gets no more leaders. */
  readonly awaits:
    | 'notification'
    | 'sessionExpiry'
    | 'election'
    | 'preferredElection'
    | 'quorum'
    | 'delayedController'
    | 'replica'
    | 'deletion';
  /** Where the next leader will come from. Without a candidate, this is the last place where the controller may look. */
  readonly pool: 'isr' | 'elr' | 'lastKnownLeader' | 'unclean';
  /** The members of the pool that can take over now. */
  readonly candidates: readonly BrokerId[];
  /** The broker that is or will be elected, if its link to the controller is cut so that it cannot be notified. */
  readonly cutOffChoice: BrokerId | null;
}

/** The partition has a working leader, so it can be read. `kind` is its most severe problem. */
export interface Availability {
  readonly kind: 'belowMinIsr' | 'stalled' | 'underReplicated' | 'healthy';
  readonly leader: BrokerId;
  /** Whether the leader accepts writes with acks=all. It learns of an ISR change shortly after the controller. */
  readonly acceptsWrites: boolean;
  /** The size of the ISR that such writes need. */
  readonly minIsr: number;
  /** The followers that commits wait for, although they cannot fetch. */
  readonly stalledFollowers: readonly BrokerId[];
  /** What keeps the ISR from changing, if anything. */
  readonly isrBlockedBy: 'quorum' | 'controllerLink' | null;
}

/** Diagnoses a partition. The result keeps its identity until it changes, so components can select it. */
export const diagnosisOf = memoize((partition: PartitionView, view: View) => diagnose(partition, view));

/** Like `diagnosisOf`, without the cost of caching. */
export function diagnose(partition: PartitionView, view: View): Diagnosis {
  const { key, isr } = partition;
  const leader = brokerById(view, partition.leader);
  const replica = replicaOn(leader, key);
  if (leader === undefined) return outageOf(view, partition, partition.leader === null ? 'creating' : 'noLeader');
  if (!isWorking(leader)) return outageOf(view, partition, 'leaderDown');
  if (replica?.role !== 'leader')
    return outageOf(view, partition, replica?.role === 'failed' ? 'logOffline' : 'notNotified');
  // Since Kafka 3.7, the minimum is capped at the number of replicas (Partition.effectiveMinIsr).
  const minIsr = Math.min(
    replica.minIsr ?? minIsrOf(view, partition),
    view.run.features.holdsBelowMinIsr === false ? Infinity : replica.followers.length + 1,
  );
  const acceptsWrites = replica.isr.length >= minIsr;
  // The leader already waits for a follower that it has asked to add, and still waits for one that it has not seen removed.
  const stalledFollowers = [...new Set([...replica.isr, ...isr])]
    .filter((id) => {
      const follower = brokerById(view, id);
      return (
        follower === undefined ||
        !isWorking(follower) ||
        hasFailedLog(follower, key) ||
        isCut(view.links, follower.host, leader.host)
      );
    })
    .sort((a, b) => a - b);
  const replication = isr.length < replicationFactorOf(partition) ? 'underReplicated' : 'healthy';
  return {
    kind: !acceptsWrites && isr.length < minIsr ? 'belowMinIsr' : stalledFollowers.length > 0 ? 'stalled' : replication,
    leader: leader.brokerId,
    acceptsWrites,
    minIsr,
    stalledFollowers,
    isrBlockedBy: hasQuorum(view.quorum) ? (reachesController(view, leader) ? null : 'controllerLink') : 'quorum',
  };
}

/** Returns whether nothing has happened to a partition since it was created. */
export function isNewPartition(view: View, { key, leader, leaderEpoch, partitionEpoch }: PartitionView): boolean {
  return leader === null || (leaderEpoch === 0 && partitionEpoch === 0 && highWatermarkOf(view, key) === 0);
}

/** Returns the number of replicas without those that a reassignment is adding. */
export function replicationFactorOf({ replicas, adding }: PartitionView): number {
  return replicas.length - adding.length;
}

/** Returns why a machine cannot reach the leader of a partition, or null if it can. */
export function obstacleToLeader(view: View, partition: PartitionView, host: HostName): 'noLeader' | 'linkCut' | null {
  if (diagnosisOf(partition, view).kind === 'unavailable') return 'noLeader';
  return isCut(view.links, host, brokerById(view, partition.leader)?.host ?? '') ? 'linkCut' : null;
}

/** Returns what the deletion of a partition's topic waits for, or null if it is not being deleted. */
export function deletionOf({ topic }: PartitionView, { topics }: View): TopicView['deletion'] {
  return topics.find((row) => row.topic === topic)?.deletion ?? null;
}

function isWorking({ process, recovering }: BrokerView): boolean {
  return isServing(process) && !recovering;
}

export function hasFailedLog(broker: BrokerView, key: string): boolean {
  return broker.offlineLogDirs.length > 0 && replicaOn(broker, key)?.role === 'failed';
}

/** Returns the fault that will fail a broker's next write, whichever log directory it goes to. */
export function fatalDiskFault({ disk: { faults }, logDirs }: BrokerView): 'failed' | 'full' | null {
  if (faults === null) return null;
  if (faults.failedDirs.includes('') || faults.failedDirs.length >= logDirs.length) return 'failed';
  return faults.freeBytes === null ? null : 'full';
}

/** Follows the controllers' election rules: the ISR, the ELR, the last known leader, and then any replica if allowed. */
function outageOf(view: View, partition: PartitionView, cause: Outage['cause']): Outage {
  const { key, leader, replicas, isr, elr = [], lastKnownElr = [] } = partition;
  const { liveBrokers } = view.metadata;
  const canLead = (id: BrokerId): boolean => {
    const broker = brokerById(view, id);
    return (
      broker?.process === 'running' &&
      !broker.recovering &&
      liveBrokers.includes(id) &&
      !hasFailedLog(broker, key) &&
      fatalDiskFault(broker) === null &&
      reachesController(view, broker)
    );
  };
  const pools: readonly (readonly [Outage['pool'], readonly BrokerId[]])[] = [
    ['isr', cause === 'creating' ? replicas : isr],
    ['elr', elr],
    ['lastKnownLeader', isr.length + elr.length === 0 ? lastKnownElr : []],
    ['unclean', allowsUncleanElection(view, partition) ? replicas : []],
  ];
  const [pool, members] = pools.find(([, ids]) => ids.some(canLead)) ??
    pools.findLast(([, ids]) => ids.length > 0) ?? ['isr', []];
  const candidates = members.filter(canLead).sort((a, b) => a - b);
  // The controller takes the first registered replica, and does not replace it while it keeps its ZooKeeper session.
  const choice = (cause === 'notNotified' ? [leader] : replicas.filter((id) => members.includes(id)))
    .flatMap((id) => brokerById(view, id) ?? [])
    .find((broker) => isWorking(broker) && liveBrokers.includes(broker.brokerId) && reachesQuorum(view, broker));
  const cutOffChoice = choice === undefined || reachesController(view, choice) ? null : choice.brokerId;
  const awaited = (): Outage['awaits'] => {
    if (deletionOf(partition, view) !== null) return 'deletion';
    if (!hasQuorum(view.quorum)) return 'quorum';
    if (cause === 'notNotified' && canLead(leader ?? -1)) return 'notification';
    if (candidates.length === 0 || cutOffChoice !== null) return 'replica';
    // KRaft elects a broker together with unfencing it, unless it has returned with new directory ids.
    if (view.run.mode === 'kraft' && cause === 'noLeader' && pool !== 'unclean') return 'preferredElection';
    if (isControllerDelayed(view)) return 'delayedController';
    return cause !== 'logOffline' && liveBrokers.includes(leader ?? -1) ? 'sessionExpiry' : 'election';
  };
  return { kind: 'unavailable', cause, awaits: awaited(), pool, candidates, cutOffChoice };
}
