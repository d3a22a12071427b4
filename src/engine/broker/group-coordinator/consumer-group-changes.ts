import { unreachable } from '../../kernel/assert.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { mapDelete, mapGet, mapSet, mapKeys } from '../../kernel/persistent-map.ts';
import {
  consumerGroupCurrentMemberAssignmentKeyCodec,
  type ConsumerGroupCurrentMemberAssignmentKey,
} from '../../protocol/generated/consumer-group-current-member-assignment-key.ts';
import {
  consumerGroupCurrentMemberAssignmentValueCodec,
  type ConsumerGroupCurrentMemberAssignmentValue,
} from '../../protocol/generated/consumer-group-current-member-assignment-value.ts';
import { consumerGroupMemberMetadataKeyCodec } from '../../protocol/generated/consumer-group-member-metadata-key.ts';
import { consumerGroupMemberMetadataValueCodec } from '../../protocol/generated/consumer-group-member-metadata-value.ts';
import { consumerGroupMetadataKeyCodec } from '../../protocol/generated/consumer-group-metadata-key.ts';
import { consumerGroupMetadataValueCodec } from '../../protocol/generated/consumer-group-metadata-value.ts';
import { consumerGroupPartitionMetadataKeyCodec } from '../../protocol/generated/consumer-group-partition-metadata-key.ts';
import { consumerGroupPartitionMetadataValueCodec } from '../../protocol/generated/consumer-group-partition-metadata-value.ts';
import { consumerGroupTargetAssignmentMemberKeyCodec } from '../../protocol/generated/consumer-group-target-assignment-member-key.ts';
import { consumerGroupTargetAssignmentMemberValueCodec } from '../../protocol/generated/consumer-group-target-assignment-member-value.ts';
import { consumerGroupTargetAssignmentMetadataKeyCodec } from '../../protocol/generated/consumer-group-target-assignment-metadata-key.ts';
import { consumerGroupTargetAssignmentMetadataValueCodec } from '../../protocol/generated/consumer-group-target-assignment-metadata-value.ts';
import { decodeStored, encodeStored, storedVersion } from '../../protocol/stored-record.ts';
import {
  byTopicId,
  keysOf,
  newConsumerMember,
  putConsumerMember,
  removeConsumerMember,
  type AssignedKeys,
  type ConsumerGroup,
  type ConsumerMember,
  type ConsumerMemberState,
  type SubscribedTopic,
  assignedKey,
} from '../groups/consumer-group.ts';

/**
 * A change to a group, stored as one `__consumer_offsets` record. Groups are modified only through these changes, so a
 * new coordinator that replays them gets the same state (GroupMetadataManager.replay). `null` is a tombstone.
 */
export type ConsumerGroupChange =
  | { readonly type: 'groupEpoch'; readonly epoch: number | null }
  | { readonly type: 'topics'; readonly topics: readonly SubscribedTopic[] | null }
  | { readonly type: 'member'; readonly memberId: string; readonly member: ConsumerMember | null }
  | { readonly type: 'assignmentEpoch'; readonly epoch: number | null }
  | { readonly type: 'target'; readonly memberId: string; readonly target: AssignedKeys | null }
  | { readonly type: 'current'; readonly memberId: string; readonly current: CurrentAssignment | null };

export type CurrentAssignment = Pick<
  ConsumerMember,
  'memberEpoch' | 'previousMemberEpoch' | 'state' | 'assigned' | 'revoking' | 'assignmentEpochs'
>;

const VALUE_VERSION = 0;
/** The member states, indexed by their value in records (MemberState.value). */
const STATES: readonly ConsumerMemberState[] = ['STABLE', 'UNREVOKED_PARTITIONS', 'UNRELEASED_PARTITIONS'];

export function applyChange(group: Mutable<ConsumerGroup>, change: ConsumerGroupChange): void {
  switch (change.type) {
    case 'groupEpoch':
      group.groupEpoch = change.epoch ?? 0;
      return;
    case 'topics':
      group.topics = change.topics ?? [];
      return;
    case 'member': {
      const known = mapGet(group.members, change.memberId);
      if (change.member === null) return removeConsumerMember(group, change.memberId);
      // The current assignment has its own records, so it is preserved here.
      return putConsumerMember(group, { ...change.member, ...(known === undefined ? {} : currentOf(known)) });
    }
    case 'assignmentEpoch':
      group.assignmentEpoch = change.epoch ?? 0;
      return;
    case 'target':
      group.targetAssignment =
        change.target === null
          ? mapDelete(group.targetAssignment, change.memberId)
          : mapSet(group.targetAssignment, change.memberId, change.target);
      return;
    case 'current': {
      const member = mapGet(group.members, change.memberId);
      // In a compacted log, the assignment can precede the member's own record.
      if (member !== undefined || change.current !== null)
        putConsumerMember(group, {
          ...(member ?? newConsumerMember(change.memberId)),
          ...(change.current ?? currentOf(newConsumerMember(''))),
        });
      return;
    }
    default:
      return unreachable(change);
  }
}

export function currentOf({
  memberEpoch,
  previousMemberEpoch,
  state,
  assigned,
  revoking,
  assignmentEpochs,
}: ConsumerMember): CurrentAssignment {
  return { memberEpoch, previousMemberEpoch, state, assigned, revoking, assignmentEpochs };
}

/** Encodes a change as a record. Key versions 3 to 8 identify the kind of change (CoordinatorRecordHelpers). */
export function recordOf(
  groupId: string,
  change: ConsumerGroupChange,
): { readonly key: Uint8Array; readonly value: Uint8Array | null } {
  switch (change.type) {
    case 'groupEpoch':
      return {
        key: encodeStored(consumerGroupMetadataKeyCodec, { groupId }, 3),
        value:
          change.epoch === null
            ? null
            : encodeStored(consumerGroupMetadataValueCodec, { epoch: change.epoch, metadataHash: 0 }, VALUE_VERSION),
      };
    case 'topics':
      return {
        key: encodeStored(consumerGroupPartitionMetadataKeyCodec, { groupId }, 4),
        value: change.topics === null ? null : topicsValue(change.topics),
      };
    case 'member':
      return {
        key: encodeStored(consumerGroupMemberMetadataKeyCodec, { groupId, memberId: change.memberId }, 5),
        value: change.member === null ? null : memberValue(change.member),
      };
    case 'assignmentEpoch':
      return {
        key: encodeStored(consumerGroupTargetAssignmentMetadataKeyCodec, { groupId }, 6),
        value:
          change.epoch === null
            ? null
            : encodeStored(
                consumerGroupTargetAssignmentMetadataValueCodec,
                { assignmentEpoch: change.epoch, assignmentTimestamp: 0 },
                VALUE_VERSION,
              ),
      };
    case 'target':
      return {
        key: encodeStored(consumerGroupTargetAssignmentMemberKeyCodec, { groupId, memberId: change.memberId }, 7),
        value:
          change.target === null
            ? null
            : encodeStored(
                consumerGroupTargetAssignmentMemberValueCodec,
                { topicPartitions: byTopicId(change.target) },
                VALUE_VERSION,
              ),
      };
    case 'current':
      return {
        key: encodeStored(consumerGroupCurrentMemberAssignmentKeyCodec, { groupId, memberId: change.memberId }, 8),
        value: change.current === null ? null : currentValue(change.current),
      };
    default:
      return unreachable(change);
  }
}

/** Returns the tombstones for a member's three records, in Kafka's order. */
export function memberTombstones(memberId: string): readonly ConsumerGroupChange[] {
  return [
    { type: 'current', memberId, current: null },
    { type: 'target', memberId, target: null },
    { type: 'member', memberId, member: null },
  ];
}

/** Returns the keys of all of a group's records, in the order of their deletion (ConsumerGroup.createGroupTombstoneRecords). */
export function consumerGroupKeys({ groupId, members }: ConsumerGroup): readonly Uint8Array[] {
  const changes: readonly ConsumerGroupChange[] = [
    ...mapKeys(members).flatMap(memberTombstones),
    { type: 'assignmentEpoch', epoch: null },
    { type: 'topics', topics: null },
    { type: 'groupEpoch', epoch: null },
  ];
  return changes.map((made) => recordOf(groupId, made).key);
}

function topicsValue(topics: readonly SubscribedTopic[]): Uint8Array {
  const value = {
    topics: topics.map(({ topic, topicId, partitionCount }) => ({
      topicId,
      topicName: topic,
      numPartitions: partitionCount,
      partitionMetadata: [],
    })),
  };
  return encodeStored(consumerGroupPartitionMetadataValueCodec, value, VALUE_VERSION);
}

function memberValue(member: ConsumerMember): Uint8Array {
  const { instanceId, rackId, clientId, clientHost, subscribedTopics, rebalanceTimeoutMs, serverAssignor } = member;
  const value = {
    instanceId,
    rackId,
    clientId,
    clientHost,
    subscribedTopicNames: subscribedTopics,
    subscribedTopicRegex: member.subscribedRegex,
    rebalanceTimeoutMs,
    serverAssignor,
    classicMemberMetadata: member.classic,
  };
  return encodeStored(consumerGroupMemberMetadataValueCodec, value, VALUE_VERSION);
}

function currentValue({
  memberEpoch,
  previousMemberEpoch,
  state,
  assigned,
  revoking,
  assignmentEpochs,
}: CurrentAssignment): Uint8Array {
  const withEpochs = (keys: AssignedKeys): ConsumerGroupCurrentMemberAssignmentValue['assignedPartitions'] =>
    byTopicId(keys).map(({ topicId, partitions }) => ({
      topicId,
      partitions,
      assignmentEpochs: partitions.map((partition) => assignmentEpochs[assignedKey(topicId, partition)] ?? 0),
    }));
  const value = {
    memberEpoch,
    previousMemberEpoch,
    state: STATES.indexOf(state),
    assignedPartitions: withEpochs(assigned),
    partitionsPendingRevocation: withEpochs(revoking),
  };
  return encodeStored(consumerGroupCurrentMemberAssignmentValueCodec, value, VALUE_VERSION);
}

/** Decodes a record into a group id and a change. Returns null for other record types. */
export function readChange(
  key: Uint8Array,
  value: Uint8Array | null,
): { readonly groupId: string; readonly change: ConsumerGroupChange } | null {
  switch (storedVersion(key)) {
    case 3: {
      const { groupId } = decodeStored(consumerGroupMetadataKeyCodec, key);
      return {
        groupId,
        change: {
          type: 'groupEpoch',
          epoch: value === null ? null : decodeStored(consumerGroupMetadataValueCodec, value).epoch,
        },
      };
    }
    case 4: {
      const { groupId } = decodeStored(consumerGroupPartitionMetadataKeyCodec, key);
      return { groupId, change: { type: 'topics', topics: value === null ? null : readTopics(value) } };
    }
    case 5: {
      const { groupId, memberId } = decodeStored(consumerGroupMemberMetadataKeyCodec, key);
      return {
        groupId,
        change: { type: 'member', memberId, member: value === null ? null : readMember(memberId, value) },
      };
    }
    case 6: {
      const { groupId } = decodeStored(consumerGroupTargetAssignmentMetadataKeyCodec, key);
      const epoch =
        value === null ? null : decodeStored(consumerGroupTargetAssignmentMetadataValueCodec, value).assignmentEpoch;
      return { groupId, change: { type: 'assignmentEpoch', epoch } };
    }
    case 7: {
      const { groupId, memberId } = decodeStored(consumerGroupTargetAssignmentMemberKeyCodec, key);
      const target =
        value === null
          ? null
          : keysOf(decodeStored(consumerGroupTargetAssignmentMemberValueCodec, value).topicPartitions);
      return { groupId, change: { type: 'target', memberId, target } };
    }
    case 8: {
      const { groupId, memberId }: ConsumerGroupCurrentMemberAssignmentKey = decodeStored(
        consumerGroupCurrentMemberAssignmentKeyCodec,
        key,
      );
      return { groupId, change: { type: 'current', memberId, current: value === null ? null : readCurrent(value) } };
    }
    default:
      return null;
  }
}

function readTopics(value: Uint8Array): readonly SubscribedTopic[] {
  return decodeStored(consumerGroupPartitionMetadataValueCodec, value).topics.map(
    ({ topicId, topicName, numPartitions }) => ({
      topic: topicName,
      topicId,
      partitionCount: numPartitions,
    }),
  );
}

function readMember(memberId: string, value: Uint8Array): ConsumerMember {
  const {
    instanceId,
    rackId,
    clientId,
    clientHost,
    subscribedTopicNames,
    subscribedTopicRegex,
    rebalanceTimeoutMs,
    serverAssignor,
    classicMemberMetadata,
  } = decodeStored(consumerGroupMemberMetadataValueCodec, value);
  return {
    ...newConsumerMember(memberId),
    instanceId,
    rackId,
    clientId,
    clientHost,
    subscribedTopics: subscribedTopicNames,
    subscribedRegex: subscribedTopicRegex ?? '',
    rebalanceTimeoutMs,
    serverAssignor,
    // An absent tagged field decodes to a struct without protocols.
    classic: classicMemberMetadata?.supportedProtocols.length === 0 ? null : classicMemberMetadata,
  };
}

function readCurrent(value: Uint8Array): CurrentAssignment {
  const { memberEpoch, previousMemberEpoch, state, assignedPartitions, partitionsPendingRevocation } = decodeStored(
    consumerGroupCurrentMemberAssignmentValueCodec,
    value,
  );
  return {
    memberEpoch,
    previousMemberEpoch,
    state: STATES[state] ?? 'STABLE',
    assigned: keysOf(assignedPartitions),
    revoking: keysOf(partitionsPendingRevocation),
    assignmentEpochs: Object.fromEntries(
      [...assignedPartitions, ...partitionsPendingRevocation].flatMap((topic) =>
        keysOf([topic]).map((key, i) => [key, topic.assignmentEpochs?.[i] ?? Math.max(memberEpoch, 0)]),
      ),
    ),
  };
}
