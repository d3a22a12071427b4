import { partitionOf } from '../../narration/event-subject.ts';
import type { BrokerView, ElectionEvent, EventView, PartitionView, View } from '../../view.ts';
import type { WhyQuestion } from '../../why/why-view.ts';
import { isFault } from '../../event-classes.ts';
import { reachesControllerSlowly } from '../../diagnosis/reachability.ts';
import { isDown } from '../../leading-replica.ts';
import {
  diagnosisOf,
  replicationFactorOf,
  type Availability,
  type Outage,
  deletionOf,
} from '../../diagnosis/diagnose.ts';
import { knownIsrOf } from '../../diagnosis/known-isr.ts';
import { canCatchUp, hasGivenUp } from '../../diagnosis/repair.ts';
import { hasReturningFollower } from './cluster-effects.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { brokerById, isCut, replicaOn } from '../../lookup.ts';
import { committedOffsetOf, highWatermarkOf } from '../../committed.ts';

/** The most important thing that is true now about the focused partition. It is derived from the view, so it is never stale. */
export type Situation =
  /** There is no partition with a leader yet. */
  | { readonly kind: 'empty' }
  /** `isRecent` is false once other reports take precedence again. */
  | {
      readonly kind: 'lost';
      readonly key: string;
      readonly recordCount: number;
      readonly atUs: number;
      readonly isRecent: boolean;
      readonly divergence: Divergence | null;
    }
  /** A leader took over without committed records for which no producer had an acknowledgment. */
  | {
      readonly kind: 'rolledBack';
      readonly key: string;
      readonly from: number;
      readonly end: number;
      readonly atUs: number;
    }
  | LeaderDown
  | { readonly kind: 'deleting'; readonly key: string; readonly topic: string; readonly waitsFor: readonly number[] }
  | { readonly kind: 'noQuorum' }
  | Divergence
  | {
      readonly kind: 'waiting';
      readonly key: string;
      readonly brokerIds: readonly number[];
      readonly areDown: boolean;
      /** Whether the fault is the leader's, because it is cut from these followers, and from the controller or the other zones. */
      readonly isLeaderIsolated: boolean;
      readonly leader: number;
      readonly isrBlockedBy: Availability['isrBlockedBy'];
      readonly isShrinkDelayed: boolean;
    }
  | { readonly kind: 'notifying'; readonly key: string; readonly brokerId: number }
  | { readonly kind: 'catchingUp' | 'rejoined'; readonly key: string; readonly brokerId: number; readonly atUs: number }
  | {
      readonly kind: 'elected';
      readonly key: string;
      readonly brokerId: number;
      readonly strategy: ElectionEvent['strategy'];
      readonly hasLoss: boolean;
      readonly atUs: number;
    }
  | { readonly kind: 'belowMinIsr'; readonly key: string; readonly inSync: number; readonly wanted: number }
  | {
      readonly kind: 'underReplicated';
      readonly key: string;
      readonly leader: number;
      readonly inSync: number;
      readonly wanted: number;
      readonly missing: readonly number[];
      /** One of them that has given up on the partition, if any. */
      readonly stopped: number | null;
    }
  /** A reassignment is adding replicas that are not in sync yet. */
  | { readonly kind: 'moving'; readonly key: string; readonly leader: number; readonly missing: readonly number[] }
  | { readonly kind: 'healthy'; readonly key: string; readonly leader: number; readonly replicaCount: number };

interface Divergence {
  readonly kind: 'diverged';
  readonly key: string;
  readonly brokerId: number;
  readonly offset: number;
}

export interface LeaderDown {
  readonly kind: 'leaderDown';
  readonly key: string;
  /** The broker that the metadata still names as the leader, or null once the controller has removed it. */
  readonly leader: Pick<BrokerView, 'brokerId' | 'process' | 'processSinceUs'> | null;
  readonly outage: Outage;
  /** The candidates that have every committed record. */
  readonly safeOn: readonly number[];
  /** The replicas whose brokers are down. */
  readonly down: readonly number[];
  readonly areAllBrokersDown: boolean;
  /** Whether several brokers could be elected and all have crashed, so that the KRaft controller will trust none of them. */
  readonly haveAllCrashed: boolean;
  /** Whether no replica is eligible, even if all of them return. */
  readonly needsUncleanElection: boolean;
  readonly replicaCount: number;
}

export interface SituationInput {
  readonly view: View;
  readonly partition: PartitionView | null;
  /** Earlier elections and ISR changes are no longer reported. */
  readonly oldestUs: number;
}

/** A loss outranks everything else for this long. */
const RECENT_LOSS_US = 15_000_000;
/** A follower normally truncates within this time of an election or its start, which is too brief to read about. */
const TRUNCATION_US = 4_000_000;
/** A broker that has run for longer than this without joining the ISR is not just catching up. */
const CATCH_UP_US = 15_000_000;

export function situationOf(input: SituationInput): Situation {
  const { view, partition } = input;
  const divergence = partition === null ? null : divergenceOf(input, partition);
  const loss = view.losses.toSorted((a, b) => a.atUs - b.atUs).at(-1);
  const lost =
    loss === undefined ? null : ({ kind: 'lost', ...loss, divergence, isRecent: isNews(view, loss.atUs) } as const);
  if (lost?.isRecent === true) return lost;
  if (partition === null || partition.leader === null) return { kind: 'empty' };
  const { key, leader, replicas } = partition;
  const deletion = deletionOf(partition, view);
  if (deletion !== null) return { kind: 'deleting', key, topic: partition.topic, waitsFor: deletion.waitsFor };
  const rollback = view.commits.find((row) => row.key === key)?.rollback ?? null;
  const diagnosis = diagnosisOf(partition, view);
  if (rollback !== null && isNews(view, rollback.atUs)) return { kind: 'rolledBack', key, ...rollback };
  if (diagnosis.kind === 'unavailable')
    return diagnosis.awaits === 'notification'
      ? { kind: 'notifying', key, brokerId: leader }
      : leaderDown(view, partition, diagnosis);
  const { stalledFollowers: brokerIds, isrBlockedBy } = diagnosis;
  if (diagnosis.kind === 'stalled')
    return {
      kind: 'waiting',
      key,
      leader,
      brokerIds,
      isrBlockedBy,
      isShrinkDelayed: view.brokers.some((one) => one.brokerId === leader && reachesControllerSlowly(view, one)),
      areDown: downAmong(view, brokerIds).length === brokerIds.length,
      isLeaderIsolated:
        (isrBlockedBy === 'controllerLink' ||
          view.zones.some(({ isIsolated, hosts }) => isIsolated && hosts.includes(brokerHost(leader)))) &&
        brokerIds.every((id) => isCut(view.links, brokerHost(id), brokerHost(leader))),
    };
  if (isrBlockedBy === 'quorum' && diagnosis.kind !== 'belowMinIsr') return { kind: 'noQuorum' };
  const isr = knownIsrOf(view, partition);
  const known = { ...partition, isr };
  const urgent = divergence ?? catchingUp(view, partition, isr);
  if (urgent !== null) return urgent;
  if (!diagnosis.acceptsWrites) return { kind: 'belowMinIsr', key, inSync: isr.length, wanted: diagnosis.minIsr };
  // Otherwise, the lack of a replica could be the headline for just a moment before its return.
  const oldestUs = input.oldestUs - (hasReturningFollower(view, partition) ? CATCH_UP_US : 0);
  const change = recentChange({ ...input, oldestUs }, known);
  if (change !== null) return change;
  const missing = replicas.filter((id) => !isr.includes(id));
  if (missing.length === 0) return lost ?? { kind: 'healthy', key, leader, replicaCount: isr.length };
  if (missing.every((id) => partition.adding.includes(id))) return { kind: 'moving', key, leader, missing };
  const stopped = missing.find((id) => hasGivenUp(partition, view, id)) ?? null;
  return {
    kind: 'underReplicated',
    key,
    leader,
    inSync: isr.length,
    wanted: replicationFactorOf(partition),
    missing,
    stopped,
  };
}

/** Returns whether a loss is recent, and no fault has happened since. */
function isNews({ nowUs, events }: View, lostUs: number): boolean {
  return nowUs - lostUs < RECENT_LOSS_US && (events.findLast(isFault)?.atUs ?? 0) <= lostUs;
}

function downAmong({ brokers }: View, ids: readonly number[]): readonly number[] {
  return brokers.flatMap((broker) => (ids.includes(broker.brokerId) && isDown(broker) ? [broker.brokerId] : []));
}

function leaderDown(view: View, partition: PartitionView, outage: Outage): LeaderDown {
  const { key, leader, isr, replicas, elr = [], lastKnownElr = [] } = partition;
  const hasAll = (id: number): boolean => {
    const replica = replicaOn(brokerById(view, id), key);
    return replica !== undefined && committedOffsetOf(replica) === highWatermarkOf(view, key);
  };
  return {
    kind: 'leaderDown',
    key,
    leader: brokerById(view, leader) ?? null,
    outage,
    safeOn: outage.candidates.filter(hasAll),
    down: downAmong(view, replicas),
    areAllBrokersDown: view.brokers.every(isDown),
    // Without ELR, a leaderless partition keeps its last ISR member, which is elected even after a crash.
    haveAllCrashed:
      new Set([...isr, ...elr, ...lastKnownElr]).size > 1 &&
      (leader !== -1 || isr.length === 0) &&
      [...isr, ...elr].every((id) => brokerById(view, id)?.registration?.hasCrashed === true),
    needsUncleanElection: outage.cause === 'noLeader' && isr.length + elr.length + lastKnownElr.length === 0,
    replicaCount: replicas.length,
  };
}

function divergenceOf({ view }: SituationInput, { key }: PartitionView): Divergence | null {
  for (const { brokerId, process, processSinceUs, replicas } of view.brokers) {
    const offset = replicas.find((replica) => replica.key === key)?.divergedFrom ?? null;
    if (offset === null || (process !== 'running' && process !== 'starting')) continue;
    const election = view.events.findLast(
      (entry) => entry.event.type === 'LeaderElected' && partitionOf(entry) === key,
    );
    const electedUs = election?.atUs ?? 0;
    // A broker that lost its session and kept running learns of the new leader only after it has registered again.
    const startup = view.events.findLast(
      ({ event }) => event.type === 'BrokerStartupHandled' && event.brokerIds.includes(brokerId),
    );
    const sinceUs = processSinceUs > electedUs ? processSinceUs : Math.max(electedUs, startup?.atUs ?? 0);
    const isSettled = process === 'running' && view.nowUs - sinceUs > TRUNCATION_US;
    if (isSettled) return { kind: 'diverged', key, brokerId, offset };
  }
  return null;
}

function catchingUp(view: View, partition: PartitionView, isr: readonly number[]): Situation | null {
  const { key, replicas, adding } = partition;
  const broker = view.brokers.find(
    ({ brokerId, process, processSinceUs }) =>
      replicas.includes(brokerId) &&
      !isr.includes(brokerId) &&
      !adding.includes(brokerId) &&
      (process === 'starting' || (process === 'running' && view.nowUs - processSinceUs < CATCH_UP_US)) &&
      canCatchUp(partition, view, brokerId),
  );
  return broker === undefined
    ? null
    : { kind: 'catchingUp', key, brokerId: broker.brokerId, atUs: broker.processSinceUs };
}

/** Returns the partition's latest election or ISR expansion, if it is recent and nothing has changed since. */
function recentChange({ view, oldestUs }: SituationInput, { key, leader, isr }: PartitionView): Situation | null {
  const isUnknownToLeader = ({ event }: EventView): boolean =>
    event.type === 'IsrChanged' && event.isr.some((id) => !isr.includes(id) && !event.previousIsr.includes(id));
  const last = view.events.findLast(
    (entry) =>
      entry.atUs < oldestUs || (isPartitionChange(entry) && partitionOf(entry) === key && !isUnknownToLeader(entry)),
  );
  if (last === undefined || last.atUs < oldestUs) return null;
  const { event } = last;
  if (event.type === 'LeaderElected' && event.leader === leader && event.strategy !== 'newPartition')
    return {
      kind: 'elected',
      key,
      brokerId: event.leader,
      strategy: event.strategy,
      // With acks=0 nothing is acknowledged, so that count says nothing about what was lost.
      hasLoss:
        view.lostRecordCount > 0 ||
        view.ownRecord?.fate.kind === 'lost' ||
        view.producers.some(({ acks }) => acks === 0),
      atUs: last.atUs,
    };
  const added = event.type === 'IsrChanged' ? event.isr.find((id) => !event.previousIsr.includes(id)) : undefined;
  return added === undefined || !isr.includes(added)
    ? null
    : { kind: 'rejoined', key, brokerId: added, atUs: last.atUs };
}

export function isPartitionChange({ event }: EventView): boolean {
  return event.type === 'LeaderElected' || event.type === 'IsrChanged';
}

/** Returns the preferred leader if it is in sync and running but not the leader, otherwise null. */
export function waitingPreferredLeader(view: View, partition: PartitionView | null): number | null {
  const preferred = partition?.replicas[0];
  if (partition === null || preferred === undefined || partition.adding.length + partition.removing.length > 0)
    return null;
  if (partition.leader === preferred || !partition.isr.includes(preferred)) return null;
  const diagnosis = diagnosisOf(partition, view);
  return diagnosis.kind !== 'unavailable' && diagnosis.kind !== 'stalled' && canCatchUp(partition, view, preferred)
    ? preferred
    : null;
}

/** Returns whether a preferred leader election would move the leadership or end an outage. */
export function offersPreferredElection(view: View, partition: PartitionView): boolean {
  const diagnosis = diagnosisOf(partition, view);
  return diagnosis.kind === 'unavailable'
    ? diagnosis.awaits === 'preferredElection'
    : waitingPreferredLeader(view, partition) !== null;
}

/** Returns the question that Why? asks about a situation. */
export function questionAbout(situation: Situation): WhyQuestion | null {
  switch (situation.kind) {
    case 'empty':
      return null;
    case 'noQuorum':
      return { kind: 'quorum' };
    case 'lost':
      return { kind: 'lost', key: situation.key };
    case 'deleting':
    case 'rolledBack':
    case 'notifying':
    case 'leaderDown':
    case 'elected':
      return { kind: 'leader', key: situation.key };
    case 'diverged':
    case 'catchingUp':
    case 'rejoined':
      return { kind: 'replica', key: situation.key, brokerId: situation.brokerId };
    case 'moving':
    case 'underReplicated':
      return { kind: 'replica', key: situation.key, brokerId: situation.missing[0] ?? situation.leader };
    default:
      return { kind: 'highWatermark', key: situation.key };
  }
}
