import { clusterHealthOf, isServing } from '../../projection/cluster-health.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';
import { isKRaft } from '../../projection/narration/format.ts';
import { isIntervention } from '../../projection/narration/faults.ts';
import type { BrokerView, ElectionEvent, EventView, PartitionView, ProcessView, View } from '../../projection/view.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';

/** The most important thing that is true now about the focused partition. It is derived from the view, so it is never stale. */
export type Situation =
  /** There is no partition with a leader yet. */
  | { readonly kind: 'empty' }
  /** `isRecent` is false once other news takes precedence again. */
  | {
      readonly kind: 'lost';
      readonly key: string;
      readonly recordCount: number;
      readonly atUs: number;
      readonly isRecent: boolean;
      readonly divergence: Divergence | null;
    }
  | LeaderDown
  | { readonly kind: 'noQuorum'; readonly isKRaft: boolean }
  | Divergence
  | { readonly kind: 'waiting'; readonly key: string; readonly brokerIds: readonly number[]; readonly areDown: boolean }
  | { readonly kind: 'catchingUp' | 'rejoined'; readonly key: string; readonly brokerId: number }
  | {
      readonly kind: 'elected';
      readonly key: string;
      readonly brokerId: number;
      readonly strategy: ElectionEvent['strategy'];
      readonly hasLoss: boolean;
    }
  | { readonly kind: 'belowMinIsr'; readonly key: string; readonly inSync: number; readonly wanted: number }
  | {
      readonly kind: 'underReplicated';
      readonly key: string;
      readonly leader: number;
      readonly inSync: number;
      readonly wanted: number;
      readonly missing: readonly number[];
    }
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
  /** The running in-sync replicas, one of which can take over. */
  readonly candidates: readonly number[];
  /** The members of the ISR or the ELR that are down. The partition recovers when one of them returns. */
  readonly downInSync: readonly number[];
  readonly replicaCount: number;
  readonly isKRaft: boolean;
  readonly next: 'sessionExpiry' | 'election' | 'noCandidate' | 'noQuorum';
}

export interface SituationInput {
  readonly view: View;
  readonly partition: PartitionView | null;
  /** Earlier elections and ISR changes are no longer news. */
  readonly oldestUs: number;
  readonly isPlaying: boolean;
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
    loss === undefined
      ? null
      : ({ kind: 'lost', ...loss, divergence, isRecent: view.nowUs - loss.atUs < RECENT_LOSS_US } as const);
  if (lost?.isRecent === true) return lost;
  if (partition === null || partition.leader === null) return { kind: 'empty' };
  const { key, leader, replicas, isr } = partition;
  const health = clusterHealthOf({ ...view, partitions: [partition] }, key);
  if (health.kind === 'leaderless') return leaderDown(view, partition, health);
  if (health.kind === 'undecidable') return { kind: 'noQuorum', isKRaft: isKRaft(view.run.servers) };
  if (health.kind === 'waiting') {
    const areDown = health.brokerIds.every((id) => isDown(brokerOf(view, id)?.process));
    return { kind: 'waiting', key, brokerIds: health.brokerIds, areDown };
  }
  const urgent = divergence ?? catchingUp(view, partition);
  if (urgent !== null) return urgent;
  if (health.kind === 'belowMinIsr') return { kind: 'belowMinIsr', key, inSync: health.inSync, wanted: health.wanted };
  const change = recentChange(input, partition);
  if (change !== null) return change;
  if (health.kind !== 'underReplicated') return lost ?? { kind: 'healthy', key, leader, replicaCount: isr.length };
  const missing = replicas.filter((id) => !isr.includes(id));
  return { kind: 'underReplicated', key, leader, inSync: health.inSync, wanted: health.wanted, missing };
}

function brokerOf({ brokers }: View, id: number | null): BrokerView | undefined {
  return brokers.find(({ brokerId }) => brokerId === id);
}

function isDown(process: ProcessView | undefined): boolean {
  return process === 'killed' || process === 'stopped' || process === 'off';
}

function leaderDown(
  view: View,
  { key, leader, isr, replicas, elr = [], lastKnownElr = [] }: PartitionView,
  { isDecidable }: { readonly isDecidable: boolean },
): LeaderDown {
  const { liveBrokers } = view.metadata;
  const candidates = view.brokers
    .filter(
      ({ brokerId, process, offlineLogDirs }) =>
        isr.includes(brokerId) && liveBrokers.includes(brokerId) && isServing(process) && offlineLogDirs.length === 0,
    )
    .map(({ brokerId }) => brokerId);
  const step = liveBrokers.some((id) => id === leader) ? 'sessionExpiry' : 'election';
  const next = isDecidable ? (candidates.length === 0 ? 'noCandidate' : step) : 'noQuorum';
  const awaited = isr.length + elr.length > 0 ? [...isr, ...elr] : lastKnownElr;
  const downInSync = awaited.filter((id) => isDown(brokerOf(view, id)?.process)).toSorted((a, b) => a - b);
  return {
    kind: 'leaderDown',
    key,
    leader: brokerOf(view, leader) ?? null,
    candidates,
    downInSync,
    replicaCount: replicas.length,
    isKRaft: isKRaft(view.run.servers),
    next,
  };
}

function divergenceOf({ view, isPlaying }: SituationInput, { key }: PartitionView): Divergence | null {
  for (const { brokerId, process, processSinceUs, replicas } of view.brokers) {
    const offset = replicas.find((replica) => replica.key === key)?.divergedFrom ?? null;
    if (offset === null || (process !== 'running' && process !== 'starting')) continue;
    const election = view.events.findLast(
      (entry) => entry.event.type === 'LeaderElected' && partitionOf(entry) === key,
    );
    const isSettled =
      process === 'running' && view.nowUs - Math.max(processSinceUs, election?.atUs ?? 0) > TRUNCATION_US;
    if (isSettled || !isPlaying) return { kind: 'diverged', key, brokerId, offset };
  }
  return null;
}

function catchingUp(view: View, { key, replicas, isr, adding }: PartitionView): Situation | null {
  const broker = view.brokers.find(
    ({ brokerId, host, process, processSinceUs }) =>
      replicas.includes(brokerId) &&
      !isr.includes(brokerId) &&
      !adding.includes(brokerId) &&
      (process === 'starting' || (process === 'running' && view.nowUs - processSinceUs < CATCH_UP_US)) &&
      !view.links.some(({ a, b, cut }) => cut !== 'no' && (a === host || b === host)),
  );
  return broker === undefined ? null : { kind: 'catchingUp', key, brokerId: broker.brokerId };
}

/** Returns the partition's latest election or ISR expansion, if it is recent and nothing has changed since. */
function recentChange({ view, oldestUs }: SituationInput, { key, leader }: PartitionView): Situation | null {
  const last = view.events.findLast(
    (entry) => entry.atUs < oldestUs || (isPartitionChange(entry) && partitionOf(entry) === key),
  );
  if (last === undefined || last.atUs < oldestUs) return null;
  const { event } = last;
  if (event.type === 'LeaderElected' && event.leader === leader && event.strategy !== 'newPartition')
    return {
      kind: 'elected',
      key,
      brokerId: event.leader,
      strategy: event.strategy,
      hasLoss: view.lostRecordCount > 0,
    };
  const added = event.type === 'IsrChanged' ? event.isr.find((id) => !event.previousIsr.includes(id)) : undefined;
  return added === undefined ? null : { kind: 'rejoined', key, brokerId: added };
}

function isPartitionChange({ event }: EventView): boolean {
  return event.type === 'LeaderElected' || event.type === 'IsrChanged';
}

/** Returns the preferred leader if it is in sync and running but not the leader, otherwise null. */
export function waitingPreferredLeader(view: View, partition: PartitionView | null): number | null {
  const preferred = partition?.replicas[0];
  if (partition === null || preferred === undefined || partition.adding.length + partition.removing.length > 0)
    return null;
  const isRunning = (id: number | null): boolean => brokerOf(view, id)?.process === 'running';
  return partition.leader !== preferred &&
    partition.isr.includes(preferred) &&
    isRunning(preferred) &&
    isRunning(partition.leader)
    ? preferred
    : null;
}

/** The steps of a failover, which Simple summarises as a situation. */
const FAILOVER_STEPS: ReadonlySet<EventView['event']['type']> = new Set([
  'BrokerStarting',
  'BrokerRegistered',
  'BrokerStopped',
  'BrokerStartupHandled',
  'BrokerFailureHandled',
  'BrokerSessionExpired',
  'BrokerFenced',
  'BrokerUnfenced',
  'LogRecovered',
  'ControllerElected',
  'ControllerResigned',
  'ZooKeeperSessionLost',
  'ZooKeeperSessionBack',
  'ZooKeeperSessionClosed',
  'LeaderElected',
  'IsrChanged',
]);

/** Returns whether the narrator reports the situation instead of the given event. */
export function outranksEvent(situation: Situation, entry: EventView, level: 'simple' | 'detailed'): boolean {
  if (situation.kind === 'lost' && situation.isRecent)
    return (
      !isIntervention(entry) ||
      entry.atUs <= situation.atUs ||
      (situation.divergence !== null && entry.event.type === 'ProcessStarting')
    );
  if (situation.kind === 'diverged') return !isIntervention(entry) || entry.event.type === 'ProcessStarting';
  // A new partition's first leader is part of the setup, and the situation names it too.
  if (entry.event.type === 'LeaderElected' && entry.event.strategy === 'newPartition') return true;
  if (level === 'detailed' || situation.kind === 'empty') return false;
  const { type } = entry.event;
  // No situation describes a failover of the KRaft controller.
  if (type === 'ControllerActivated' && situation.kind !== 'leaderDown' && situation.kind !== 'waiting') return false;
  if (situation.kind === 'healthy' || situation.kind === 'lost')
    return isPartitionChange(entry) || type.startsWith('Broker');
  if (situation.kind === 'leaderDown' || situation.kind === 'waiting' || situation.kind === 'catchingUp')
    return !isIntervention(entry) || type.startsWith('Process');
  if (situation.kind === 'elected' || situation.kind === 'rejoined') return !isIntervention(entry);
  return FAILOVER_STEPS.has(type);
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
    case 'leaderDown':
    case 'elected':
      return { kind: 'leader', key: situation.key };
    case 'diverged':
    case 'catchingUp':
    case 'rejoined':
      return { kind: 'replica', key: situation.key, brokerId: situation.brokerId };
    case 'underReplicated':
      return { kind: 'replica', key: situation.key, brokerId: situation.missing[0] ?? situation.leader };
    default:
      return { kind: 'highWatermark', key: situation.key };
  }
}
