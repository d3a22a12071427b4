import type { BrokerId } from '../../../kernel/units.ts';
import { targetReplicas } from '../../../protocol/assignment.ts';
import type { LeaderAndIsr } from '../../../protocol/znodes.ts';
import {
  isLive,
  isReplicaOnline,
  keyOf,
  onlineReplicas,
  type ActiveController,
  type ControlledPartition,
} from './state.ts';
import type { Outcome } from './steps.ts';
import type { ElectionStrategy } from '../../../metadata/controller-trace.ts';

/**
 * The outcome of a leader election (Election, PartitionLeaderElectionAlgorithms). The pure functions below return null
 * if no replica is eligible.
 */
export interface ElectionResult {
  readonly leader: BrokerId;
  readonly isr: readonly BrokerId[];
  readonly unclean: boolean;
  /** The brokers that receive LeaderAndIsr. */
  readonly recipients: readonly BrokerId[];
}

/**
 * The inputs of an election: the stored state, the strategy, and whether a replica outside the ISR may become leader.
 */
export interface ElectionParams {
  readonly current: LeaderAndIsr;
  readonly strategy: ElectionStrategy;
  readonly allowUnclean: boolean;
}

export function elect(
  active: ActiveController,
  part: ControlledPartition,
  params: ElectionParams,
): ElectionResult | null {
  switch (params.strategy) {
    case 'preferred':
      return electPreferred(active, part, params.current);
    case 'controlledShutdown':
      return electForShutdown(active, part, params.current);
    case 'reassign':
      return electForReassignment(active, part, params.current);
    default:
      return electOffline(active, part, params);
  }
}

/**
 * Elects the first online ISR member in assignment order, or else the first online replica if unclean election is
 * allowed.
 */
function electOffline(
  active: ActiveController,
  part: ControlledPartition,
  { current, allowUnclean }: ElectionParams,
): ElectionResult | null {
  const recipients = onlineReplicas(active, part);
  const leader = recipients.find((id) => current.isr.includes(id));
  if (leader !== undefined)
    return {
      leader,
      isr: current.isr.filter((brokerId) => isReplicaOnline(active, { key: keyOf(part), brokerId })),
      unclean: false,
      recipients,
    };
  const any = allowUnclean ? recipients[0] : undefined;
  return any === undefined ? null : { leader: any, isr: [any], unclean: true, recipients };
}

/** Elects the preferred replica if it is online and in the ISR. The ISR does not change. */
function electPreferred(
  active: ActiveController,
  part: ControlledPartition,
  current: LeaderAndIsr,
): ElectionResult | null {
  const preferred = part.replicas[0];
  if (
    preferred === undefined ||
    !current.isr.includes(preferred) ||
    !isReplicaOnline(active, { key: keyOf(part), brokerId: preferred })
  )
    return null;
  return { leader: preferred, isr: current.isr, unclean: false, recipients: part.replicas };
}

/** Elects the first target replica that is online and in the ISR. The ISR does not change. */
function electForReassignment(
  active: ActiveController,
  part: ControlledPartition,
  current: LeaderAndIsr,
): ElectionResult | null {
  const recipients = targetReplicas(part);
  const leader = recipients.find(
    (brokerId) => current.isr.includes(brokerId) && isReplicaOnline(active, { key: keyOf(part), brokerId }),
  );
  return leader === undefined ? null : { leader, isr: current.isr, unclean: false, recipients };
}

/** Elects the first live ISR member and removes brokers that are shutting down from the ISR. */
function electForShutdown(
  active: ActiveController,
  part: ControlledPartition,
  current: LeaderAndIsr,
): ElectionResult | null {
  const recipients = onlineReplicas(active, part, true);
  const leader = recipients.find((id) => current.isr.includes(id) && isLive(active, id));
  if (leader === undefined) return null;
  return { leader, isr: current.isr.filter((id) => !active.shuttingDown.includes(id)), unclean: false, recipients };
}

const STRATEGY_NAMES: Readonly<Record<ElectionStrategy, string>> = {
  offline: 'OfflinePartitionLeaderElectionStrategy(false)',
  unclean: 'OfflinePartitionLeaderElectionStrategy(true)',
  preferred: 'PreferredReplicaPartitionLeaderElectionStrategy',
  controlledShutdown: 'ControlledShutdownPartitionLeaderElectionStrategy',
  reassign: 'ReassignPartitionLeaderElectionStrategy',
  newPartition: 'OfflinePartitionLeaderElectionStrategy(false)',
};

/** Returns the error for a failed election (StateChangeFailedException). */
export function electionFailure(key: string, strategy: ElectionStrategy): Outcome {
  const error = strategy === 'preferred' ? 'PREFERRED_LEADER_NOT_AVAILABLE' : 'ELIGIBLE_LEADERS_NOT_AVAILABLE';
  return {
    key,
    error,
    message: `Failed to elect leader for partition ${key} under strategy ${STRATEGY_NAMES[strategy]}`,
  };
}
