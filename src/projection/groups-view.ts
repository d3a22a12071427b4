import type { GroupState } from '../engine/broker/groups/transitions.ts';
import type { ConsumerGroupState } from '../engine/broker/groups/consumer-group.ts';
import type { BrokerId, HostName, Offset, PartitionId } from '../engine/kernel/units.ts';
import type { PartitionKey } from './view.ts';

export { GROUP_TRANSITIONS, type GroupState } from '../engine/broker/groups/transitions.ts';
export { CONSUMER_GROUP_TRANSITIONS, type ConsumerGroupState } from '../engine/broker/groups/consumer-group.ts';

/** A consumer group with its members and offsets. */
export interface GroupView {
  readonly groupId: string;
  /**
   * The coordinator, or null if there is none. In that case the other fields are read from the `__consumer_offsets`
   * log.
   */
  readonly coordinator: BrokerId | null;
  /** The `__consumer_offsets` partition that stores the group. */
  readonly partition: PartitionId;
  /** `consumer` is the KIP-848 protocol, in which the coordinator computes assignments. */
  readonly protocol: 'classic' | 'consumer';
  readonly state: GroupState | ConsumerGroupState;
  /** For the consumer protocol, this is the group epoch. */
  readonly generationId: number;
  /** The group epoch of the target assignment. Only the consumer protocol has one. */
  readonly assignmentEpoch?: number;
  /** The group's assignor. Null if the group has no members or only stores offsets. */
  readonly protocolName: string | null;
  /** Sorted by member id. */
  readonly members: readonly GroupMemberView[];
  /** The partitions that are assigned or have a committed offset, sorted by topic and partition. */
  readonly offsets: readonly GroupOffsetView[];
  /** The total lag of all partitions that have a committed offset. */
  readonly lag: number;
}

export interface GroupMemberView {
  /** For example, `consumer-1-<uuid>`. */
  readonly memberId: string;
  readonly clientId: string;
  readonly host: HostName;
  readonly groupInstanceId: string | null;
  /** Whether this member computes the assignment. */
  readonly isLeader: boolean;
  /**
   * The response that the member is waiting for. With the consumer protocol, `assignment` means that other members have
   * not released its partitions yet.
   */
  readonly waitsFor: 'generation' | 'assignment' | null;
  readonly assignment: readonly PartitionKey[];
  /** Only a member of the consumer protocol has an epoch and a target. */
  readonly memberEpoch?: number;
  readonly targetAssignment?: readonly PartitionKey[];
}

export interface GroupOffsetView {
  readonly key: PartitionKey;
  readonly topic: string;
  readonly partition: PartitionId;
  /** The next offset to read, or null before the first commit. */
  readonly committedOffset: Offset | null;
  /** The leader epoch that was committed with the offset, if any. */
  readonly leaderEpoch?: number;
  /** The high watermark, which Kafka's tools call the log end offset. Null if the partition has no leader. */
  readonly logEndOffset: Offset | null;
  /** `logEndOffset` minus `committedOffset`, or null if either is null. */
  readonly lag: number | null;
  /** The member that the partition is assigned to, or null. */
  readonly memberId: string | null;
}
