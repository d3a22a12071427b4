import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type CheckerState, type EventOf } from './invariant.ts';
import { mayElectUnclean } from './requested-configs.ts';

/** The newest state of a partition that a controller or its leader has reported. */
export interface PartitionState {
  leader: number;
  leaderEpoch: number;
  /** The most recent leader, which remains while the partition is offline. */
  lastLeader: number;
  isr: readonly number[];
  elr: readonly number[];
  /** The replicas that a controller may have added to the ISR without reporting it, with the leader epoch of the request. */
  readonly joining: Map<number, number>;
}

export interface PartitionStates {
  readonly partitions: Map<string, PartitionState>;
  /** The brokers that have registered after an unclean shutdown and are still fenced. They leave every ELR. */
  readonly uncleanBrokers: Set<number>;
  /** How the latest LeaderElected or BecameLeader event chose its leader. */
  election: 'clean' | 'permittedUnclean' | 'forbiddenUnclean';
}

export function newPartitionStates(): PartitionStates {
  return { partitions: new Map(), uncleanBrokers: new Set(), election: 'clean' };
}

export const PARTITION_STATE_EVENTS = [
  'LeaderElected',
  'BecameLeader',
  'IsrChanged',
  'LeaderEpochRaised',
  'IsrChangeRequested',
  'IsrShrunk',
  'IsrExpanded',
  'ElrChanged',
  'UncleanShutdownDetected',
  'BrokerUnfenced',
] as const;

/**
 * Tracks each partition's leader, ISR and ELR, and classifies elections by them. KRaft reports every change once and in
 * order. A ZooKeeper-mode controller may report its write late or never, so there the leader's events count too.
 */
export function trackPartitionStates({ event }: TraceRecord, checkerState: CheckerState): void {
  const { states, features } = checkerState;
  if (event.type === 'UncleanShutdownDetected') states.uncleanBrokers.add(event.brokerId);
  if (event.type === 'BrokerUnfenced') states.uncleanBrokers.delete(event.brokerId);
  if (!('partition' in event && 'topic' in event)) return;
  const state = states.partitions.get(partitionKey(event));
  const trustsLeader = !checkerState.isKRaft && 'leaderEpoch' in event && event.leaderEpoch === state?.leaderEpoch;
  switch (event.type) {
    case 'LeaderElected':
      return onElection(checkerState, event, event.leader);
    case 'BecameLeader':
      if (trustsLeader) {
        for (const id of [...state.isr, ...event.isr]) state.joining.set(id, event.leaderEpoch);
        state.isr = state.isr.filter((id) => event.isr.includes(id));
      }
      return onElection(checkerState, event, event.brokerId);
    case 'IsrChanged':
    case 'LeaderEpochRaised':
      // A leader that writes its own ISR is ahead of the controller's reports.
      if (state !== undefined && !(trustsLeader && features.isrWriter === 'leader')) update(state, event, event.leader);
      return;
    case 'IsrChangeRequested':
      if (event.change === 'expand') for (const id of event.replicas) state?.joining.set(id, event.leaderEpoch);
      return;
    case 'IsrShrunk':
    case 'IsrExpanded':
      if (trustsLeader) update(state, event, event.brokerId);
      return;
    case 'ElrChanged':
      if (state !== undefined) state.elr = event.elr;
      return;
    default:
      return;
  }
}

function onElection(
  checkerState: CheckerState,
  event: EventOf<'LeaderElected' | 'BecameLeader'>,
  leader: number,
): void {
  const { states } = checkerState;
  const { leaderEpoch, isr } = event;
  const key = partitionKey(event);
  const state = states.partitions.get(key);
  states.election = 'clean';
  if (state === undefined) {
    states.partitions.set(key, { leader, leaderEpoch, lastLeader: leader, isr, elr: [], joining: new Map() });
    return;
  }
  if (leaderEpoch <= state.leaderEpoch) return;
  if (leader >= 0 && !isEligible(states, state, event, leader))
    states.election = mayElectUnclean(checkerState.requested, event) ? 'permittedUnclean' : 'forbiddenUnclean';
  // A replica that asked to join may not have been added. Only the controller knows, and a permitted claim is harmless.
  else if ('strategy' in event && event.strategy === 'unclean' && mayElectUnclean(checkerState.requested, event))
    states.election = 'permittedUnclean';
  if (states.election === 'permittedUnclean') checkerState.unclean.set(key, leaderEpoch);
  update(state, event, leader);
}

/** Returns whether a replica is in the ISR or the ELR, or is the last known leader while both are empty (KIP-966). */
function isEligible(
  { uncleanBrokers }: PartitionStates,
  { isr, elr, joining, lastLeader }: PartitionState,
  event: EventOf<'LeaderElected' | 'BecameLeader'>,
  leader: number,
): boolean {
  if (isr.includes(leader) || elr.includes(leader) || joining.has(leader)) return true;
  const leavesElr = (id: number): boolean =>
    uncleanBrokers.has(id) || ('replicas' in event && !event.replicas.includes(id));
  return isr.length === 0 && leader === lastLeader && elr.every(leavesElr);
}

function update(
  state: PartitionState,
  { leaderEpoch, isr }: { readonly leaderEpoch: number; readonly isr: readonly number[] },
  leader: number,
): void {
  if (leaderEpoch < state.leaderEpoch) return;
  Object.assign(state, { leader, leaderEpoch, isr, lastLeader: leader < 0 ? state.lastLeader : leader });
  for (const [id, epoch] of state.joining) if (epoch < leaderEpoch || isr.includes(id)) state.joining.delete(id);
}
