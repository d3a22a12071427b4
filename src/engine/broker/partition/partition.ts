import {
  type BrokerId,
  type ControllerEpoch,
  type LeaderEpoch,
  type Offset,
  type PartitionEpoch,
  type PartitionId,
  NO_EPOCH,
} from '../../kernel/units.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { logName, type LogState } from '../../log/log-state.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import type { Features } from '../../protocol/features.ts';
import type { FollowerReplica } from './follower-replica.ts';

/** A replica hosted by this broker, with its log (kafka.cluster.Partition). */
export interface Partition {
  /** The name, such as `orders-0`, used as the broker's map key, the purgatory watch key and the log directory. */
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly log: LogState;
  /** The assigned replicas. The first is the preferred leader. */
  readonly replicas: readonly BrokerId[];
  readonly addingReplicas: readonly BrokerId[];
  readonly removingReplicas: readonly BrokerId[];
  /** This is -1 until a LeaderAndIsr request is accepted. */
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
  readonly controllerEpoch: ControllerEpoch;
  readonly role: PartitionRole;
}

export type PartitionRole = LeaderRole | FollowerRole | OfflineRole;

export interface LeaderRole {
  readonly kind: 'leader';
  /** The ISR that the controller last confirmed. */
  readonly committedIsr: readonly BrokerId[];
  /** The ISR change in flight to the controller. */
  readonly pendingIsr: PendingIsr | null;
  /** The log end offset when this epoch began. A follower below it may lack committed records from earlier epochs. */
  readonly epochStartOffset: Offset;
  /** The other replicas, in assignment order. */
  readonly followers: readonly FollowerReplica[];
}

/** A requested ISR change, where `isr` is the proposed ISR (PendingExpandIsr, PendingShrinkIsr). */
export interface PendingIsr {
  readonly change: 'expand' | 'shrink';
  readonly replicas: readonly BrokerId[];
  readonly isr: readonly BrokerId[];
  /** The leader and partition epochs at the time of the request. A response for other epochs is stale. */
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
}

export interface FollowerRole {
  readonly kind: 'follower';
  readonly leader: BrokerId;
}

/** The replica has a log but no leader to follow, because the leader was not alive when it was assigned. */
export interface OfflineRole {
  readonly kind: 'offline';
}

export const NO_LEADER = -1;
const OFFLINE: OfflineRole = { kind: 'offline' };

/** Creates a hosted replica, which has no role until LeaderAndIsr assigns one. */
export function newPartition(log: LogState): Partition {
  return {
    key: logName(log),
    topic: log.topic,
    partition: log.partition,
    log,
    replicas: [],
    addingReplicas: [],
    removingReplicas: [],
    leaderEpoch: NO_EPOCH,
    partitionEpoch: NO_EPOCH,
    controllerEpoch: NO_EPOCH,
    role: OFFLINE,
  };
}

/** Returns the leader known to this replica, or -1. */
export function leaderOf(partition: Partition, localBrokerId: BrokerId): BrokerId {
  switch (partition.role.kind) {
    case 'leader':
      return localBrokerId;
    case 'follower':
      return partition.role.leader;
    case 'offline':
      return NO_LEADER;
  }
}

/**
 * Returns the committed ISR plus any replica being added. A pending shrink has no effect until it is confirmed
 * (KIP-497).
 */
export function maximalIsr(role: LeaderRole): readonly BrokerId[] {
  return role.pendingIsr !== null && role.pendingIsr.change === 'expand' ? role.pendingIsr.isr : role.committedIsr;
}

/**
 * Returns `min.insync.replicas`. Since 3.7 it is capped at the replica count, including replicas being added by a
 * reassignment (Partition.effectiveMinIsr).
 */
export function effectiveMinIsr({ log, replicas }: Partition, { holdsBelowMinIsr }: Features): number {
  const { minInsyncReplicas } = log.config;
  return holdsBelowMinIsr ? Math.min(minInsyncReplicas, replicas.length) : minInsyncReplicas;
}

export function isUnderMinIsr(partition: Partition, role: LeaderRole, features: Features): boolean {
  return role.committedIsr.length < effectiveMinIsr(partition, features);
}

export type EpochError = 'FENCED_LEADER_EPOCH' | 'UNKNOWN_LEADER_EPOCH';

/**
 * Returns the error for a request's leader epoch, or null if it matches or is absent
 * (Partition.checkCurrentLeaderEpoch, KIP-320).
 */
function checkLeaderEpoch(partition: Partition, currentLeaderEpoch: LeaderEpoch): EpochError | null {
  if (currentLeaderEpoch === NO_EPOCH || currentLeaderEpoch === partition.leaderEpoch) return null;
  return currentLeaderEpoch < partition.leaderEpoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
}

/** Returns the error for a request to this replica, or null if it may access the log (Partition.getLocalLog). */
export function checkAccess(
  partition: Partition,
  access: { readonly currentLeaderEpoch: LeaderEpoch; readonly onlyLeader: boolean },
): EpochError | 'NOT_LEADER_OR_FOLLOWER' | null {
  const epochError = checkLeaderEpoch(partition, access.currentLeaderEpoch);
  if (epochError !== null) return epochError;
  return access.onlyLeader && partition.role.kind !== 'leader' ? 'NOT_LEADER_OR_FOLLOWER' : null;
}

export function findFollower(role: LeaderRole, brokerId: BrokerId): FollowerReplica | null {
  for (const follower of role.followers) if (follower.brokerId === brokerId) return follower;
  return null;
}

export function withFollower(role: LeaderRole, replica: FollowerReplica): LeaderRole {
  const followers = role.followers.map((follower) => (follower.brokerId === replica.brokerId ? replica : follower));
  return {
    kind: 'leader',
    committedIsr: role.committedIsr,
    pendingIsr: role.pendingIsr,
    epochStartOffset: role.epochStartOffset,
    followers,
  };
}

export function withLog(partition: Partition, log: LogState): Partition {
  const next = copyPartition(partition);
  next.log = log;
  return next;
}

export function withRole(partition: Partition, role: PartitionRole): Partition {
  const next = copyPartition(partition);
  next.role = role;
  return next;
}

/** Returns a shallow mutable copy for hot paths. */
export function copyPartition(partition: Partition): Mutable<Partition> {
  return {
    key: partition.key,
    topic: partition.topic,
    partition: partition.partition,
    log: partition.log,
    replicas: partition.replicas,
    addingReplicas: partition.addingReplicas,
    removingReplicas: partition.removingReplicas,
    leaderEpoch: partition.leaderEpoch,
    partitionEpoch: partition.partitionEpoch,
    controllerEpoch: partition.controllerEpoch,
    role: partition.role,
  };
}

/** Returns the log's topic id in Kafka's text form, or an empty string if it has none. */
export function topicIdText(partition: Partition): string {
  return partition.log.topicId === null ? '' : uuidToBase64(partition.log.topicId);
}

/** Returns the fields that identify this replica in a trace event. */
export function replicaTraceFields(
  partition: Partition,
  brokerId: BrokerId,
): { readonly brokerId: BrokerId; readonly topic: string; readonly partition: PartitionId } {
  return { brokerId, topic: partition.topic, partition: partition.partition };
}
