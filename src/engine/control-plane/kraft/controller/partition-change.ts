import type { BrokerId, Uuid } from '../../../kernel/units.ts';
import {
  type PartitionRegistration,
  type TopicPartitionState,
  NO_LEADER_CHANGE,
  type MetadataImage,
  registrationOf,
  UNASSIGNED_DIRECTORY,
  isReassigning,
  isActiveBroker,
  hasOnlineDirectory,
  RECOVERING,
} from '../image/metadata-image.ts';
import { type ControllerOperation, topicConfigText, isElrEnabled, writeRecord } from './controller-state.ts';
import { newRecord } from '../records/metadata-record.ts';
import { NO_LEADER } from '../../../broker/partition/partition.ts';
import { sameElements } from '../../../kernel/order.ts';

/** What an operation wants to change in a partition. The leader and the ELR follow from it. */
export interface PartitionTarget {
  readonly isr?: readonly BrokerId[];
  readonly replicas?: readonly BrokerId[];
  readonly addingReplicas?: readonly BrokerId[];
  readonly removingReplicas?: readonly BrokerId[];
  readonly leaderRecoveryState?: number;
  /** The default is `online`, which keeps a valid leader and otherwise takes the first valid replica. */
  readonly election?: 'online' | 'preferred' | 'unclean';
  /** A broker that must not lead, although the image still shows it as active. */
  readonly departing?: BrokerId;
  /** A broker that may have lost records, and so must not be in the ELR. */
  readonly uncleanShutdown?: BrokerId;
  readonly directory?: { readonly brokerId: BrokerId; readonly directoryId: Uuid };
}

type Assignment = Pick<PartitionRegistration, 'isr' | 'replicas' | 'addingReplicas' | 'removingReplicas'>;

/** Writes the record that takes a partition to the target, and returns false if nothing would change (PartitionChangeBuilder). */
export function changePartition(
  operation: ControllerOperation,
  { topic, partition, state }: TopicPartitionState,
  target: PartitionTarget,
): boolean {
  const { image } = operation;
  const {
    isr = state.isr,
    replicas = state.replicas,
    addingReplicas = state.addingReplicas,
    removingReplicas = state.removingReplicas,
  } = target;
  const assignment = maybeCompleteReassignment({ isr, replicas, addingReplicas, removingReplicas });
  const minIsr = Math.min(
    Number(topicConfigText(operation, topic.name, MIN_INSYNC_REPLICAS) ?? 1),
    assignment.replicas.length,
  );
  const elr = isElrEnabled(image) && assignment.isr.length < minIsr ? eligibleReplicas(state, assignment, target) : [];
  const after = elect(image, state, { ...assignment, elr }, target);
  // Removing a replica raises the leader epoch, which fences the fetches of the removed replica.
  const namesLeader =
    after.leader !== state.leader || state.replicas.some((replica) => !assignment.replicas.includes(replica));
  const directories = assignment.replicas.map((replica) =>
    replica === target.directory?.brokerId
      ? target.directory.directoryId
      : (state.directories[state.replicas.indexOf(replica)] ?? defaultDirectory(image, replica)),
  );
  const ifChanged = <T>(value: readonly T[], before: readonly T[]): readonly T[] | null =>
    sameElements(value, before) ? null : value;
  const lists = {
    isr: ifChanged(after.isr, state.isr),
    replicas: ifChanged(assignment.replicas, state.replicas),
    addingReplicas: ifChanged(assignment.addingReplicas, state.addingReplicas),
    removingReplicas: ifChanged(assignment.removingReplicas, state.removingReplicas),
    directories: ifChanged(directories, state.directories),
    eligibleLeaderReplicas: ifChanged(after.elr, state.elr),
    lastKnownElr: ifChanged(after.lastKnownElr, state.lastKnownElr),
  };
  const leaderRecoveryState = after.leaderRecoveryState === state.leaderRecoveryState ? -1 : after.leaderRecoveryState;
  if (!namesLeader && leaderRecoveryState < 0 && Object.values(lists).every((list) => list === null)) return false;
  const leader = namesLeader ? after.leader : NO_LEADER_CHANGE;
  writeRecord(
    operation,
    newRecord('PartitionChangeRecord', {
      topicId: topic.topicId,
      partitionId: partition,
      ...lists,
      leader,
      leaderRecoveryState,
    }),
  );
  return true;
}

export const MIN_INSYNC_REPLICAS = 'min.insync.replicas';

/** Returns the election that a topic allows when its leader is lost. */
export function electionForTopic(operation: ControllerOperation, topic: string): 'online' | 'unclean' {
  return topicConfigText(operation, topic, 'unclean.leader.election.enable')?.trim().toLowerCase() === 'true'
    ? 'unclean'
    : 'online';
}

/** Returns the log directory for a new replica, which is known only if the broker has just one. */
export function defaultDirectory(image: MetadataImage, brokerId: BrokerId): Uuid {
  const [only, another] = registrationOf(image, brokerId)?.logDirs ?? [];
  return only === undefined || another !== undefined ? UNASSIGNED_DIRECTORY : only;
}

/** Drops the old replicas once the new ones are in sync (PartitionReassignmentReplicas.maybeCompleteReassignment). */
function maybeCompleteReassignment(assignment: Assignment): Assignment {
  const { addingReplicas, removingReplicas } = assignment;
  const isr = assignment.isr.filter((replica) => !removingReplicas.includes(replica));
  const replicas = assignment.replicas.filter((replica) => !removingReplicas.includes(replica));
  // When the replication factor falls, all remaining replicas must be in sync.
  const awaited = addingReplicas.length < removingReplicas.length ? replicas : addingReplicas;
  const isComplete = isReassigning(assignment) && isr.length > 0 && awaited.every((replica) => isr.includes(replica));
  return isComplete ? { isr, replicas, addingReplicas: [], removingReplicas: [] } : assignment;
}

/**
 * Returns the ELR for an ISR below the minimum. The high watermark cannot advance then, so the replicas that leave the ISR
 * keep every committed record. `Simplified:` the ELR holds only assigned replicas, and the minimum is capped by this
 * partition's replica count. Kafka also keeps removed replicas, and uses the count of partition 0.
 */
function eligibleReplicas(
  state: PartitionRegistration,
  { isr, replicas }: Assignment,
  { uncleanShutdown }: PartitionTarget,
): readonly BrokerId[] {
  return replicas
    .filter(
      (replica) =>
        (state.elr.includes(replica) || state.isr.includes(replica)) &&
        !isr.includes(replica) &&
        replica !== uncleanShutdown,
    )
    .sort((a, b) => a - b);
}

type Leadership = Pick<PartitionRegistration, 'leader' | 'isr' | 'elr' | 'lastKnownElr' | 'leaderRecoveryState'>;

/** Chooses the leader from the ISR, else from the ELR, else the last known leader, and else any replica if that is allowed. */
function elect(
  image: MetadataImage,
  state: PartitionRegistration,
  { isr, elr, replicas }: Assignment & Pick<Leadership, 'elr'>,
  target: PartitionTarget,
): Leadership {
  const { leaderRecoveryState = state.leaderRecoveryState } = target;
  const isAcceptable = (replica: BrokerId): boolean =>
    replica !== target.departing && isActiveBroker(image, replica) && hasOnlineDirectory(image, state, replica);
  const candidates = [...(target.election === 'preferred' ? replicas.slice(0, 1) : []), state.leader, ...replicas];
  const clean = candidates.find((replica) => (isr.length > 0 ? isr : elr).includes(replica) && isAcceptable(replica));
  if (clean !== undefined)
    return {
      leader: clean,
      isr: isr.length > 0 ? isr : [clean],
      elr: elr.filter((replica) => replica !== clean),
      lastKnownElr: [],
      leaderRecoveryState,
    };
  const lastKnown =
    isr.length + elr.length === 0 ? state.lastKnownElr.filter((replica) => replicas.includes(replica)) : [];
  const unclean = [...lastKnown, ...(target.election === 'unclean' ? replicas : [])].find(isAcceptable);
  if (unclean !== undefined)
    return { leader: unclean, isr: [unclean], elr: [], lastKnownElr: [], leaderRecoveryState: RECOVERING };
  // Without ELR, the last member stays in the ISR, so that it can be elected when it returns.
  if (!isElrEnabled(image))
    return { leader: NO_LEADER, isr: isr.length > 0 ? isr : state.isr, elr: [], lastKnownElr: [], leaderRecoveryState };
  return {
    leader: NO_LEADER,
    isr,
    elr,
    lastKnownElr: state.leader === NO_LEADER ? state.lastKnownElr : [state.leader],
    leaderRecoveryState,
  };
}

/** Takes a broker out of the ISR of each partition, and elects new leaders (generateLeaderAndIsrUpdates). */
export function removeFromIsrs(
  operation: ControllerOperation,
  partitions: readonly TopicPartitionState[],
  target: PartitionTarget & { readonly departing: BrokerId },
): void {
  for (const partition of partitions) {
    const isr = partition.state.isr.filter((replica) => replica !== target.departing);
    changePartition(operation, partition, {
      ...target,
      isr,
      election: electionForTopic(operation, partition.topic.name),
    });
  }
}
