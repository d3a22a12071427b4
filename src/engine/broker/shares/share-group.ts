import { type PersistentMap, emptyMap } from '../../kernel/persistent-map.ts';
import type { PartitionId, EpochMs, Uuid } from '../../kernel/units.ts';
import type { ShareGroupMemberMetadataValue } from '../../protocol/generated/share-group-member-metadata-value.ts';
import type { AssignedKeys } from '../groups/consumer-group.ts';

/** The membership of a share group, which its group coordinator keeps in `__consumer_offsets` (ShareGroup). */
export interface ShareGroup {
  readonly groupId: string;
  /** The partition of `__consumer_offsets` that stores the group. */
  readonly partition: PartitionId;
  readonly groupEpoch: number;
  /** Changes with the subscribed topics and their partition counts. */
  readonly metadataHash: number;
  readonly assignmentEpoch: number;
  /** When the target assignment was computed, or 0. */
  readonly assignedMs: EpochMs;
  readonly members: PersistentMap<ShareMember>;
  /** The partitions whose state the share coordinator is creating, and has created. Only the latter are assigned. */
  readonly initializing: AssignedKeys;
  readonly initialized: AssignedKeys;
  /** The topics whose state is being deleted. */
  readonly deleting: readonly Uuid[];
  /** When the latest initialization began. This is not stored. */
  readonly initializingSinceMs: EpochMs;
}

export interface ShareMember extends ShareGroupMemberMetadataValue {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly assigned: AssignedKeys;
  readonly target: AssignedKeys;
}

export function newShareGroup(groupId: string, partition: PartitionId, nowMs: EpochMs): ShareGroup {
  return {
    groupId,
    partition,
    groupEpoch: 1,
    metadataHash: 0,
    assignmentEpoch: 1,
    assignedMs: 0,
    members: emptyMap(),
    initializing: [],
    initialized: [],
    deleting: [],
    initializingSinceMs: nowMs,
  };
}

export function newShareMember(memberId: string): ShareMember {
  return {
    memberId,
    rackId: null,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: [],
    memberEpoch: 0,
    previousMemberEpoch: -1,
    assigned: [],
    target: [],
  };
}

export function shareGroupState({ members }: ShareGroup): 'Empty' | 'Stable' {
  return members.size === 0 ? 'Empty' : 'Stable';
}
