import { mapKeys, mapGet, mapDelete, mapSet } from '../../kernel/persistent-map.ts';
import type { PartitionId, EpochMs } from '../../kernel/units.ts';
import type { MessageCodec } from '../../protocol/codec.ts';
import { shareGroupCurrentMemberAssignmentValueCodec } from '../../protocol/generated/share-group-current-member-assignment-value.ts';
import type { ShareGroupDescribeResponseTopicPartitions } from '../../protocol/generated/share-group-describe-response.ts';
import { shareGroupMemberMetadataKeyCodec } from '../../protocol/generated/share-group-member-metadata-key.ts';
import { shareGroupMemberMetadataValueCodec } from '../../protocol/generated/share-group-member-metadata-value.ts';
import { shareGroupMetadataKeyCodec } from '../../protocol/generated/share-group-metadata-key.ts';
import { shareGroupMetadataValueCodec } from '../../protocol/generated/share-group-metadata-value.ts';
import { shareGroupStatePartitionMetadataValueCodec } from '../../protocol/generated/share-group-state-partition-metadata-value.ts';
import { shareGroupTargetAssignmentMemberValueCodec } from '../../protocol/generated/share-group-target-assignment-member-value.ts';
import { shareGroupTargetAssignmentMetadataValueCodec } from '../../protocol/generated/share-group-target-assignment-metadata-value.ts';
import type { KeyedValue } from '../coordinators/share-work.ts';
import {
  encodeStored,
  encodeTypedKey,
  storedVersion,
  decodeTypedKey,
  decodeStored,
} from '../../protocol/stored-record.ts';
import { byTopicId, type AssignedKeys, keysOf } from '../groups/consumer-group.ts';
import { type MetadataCache, topicNameOf } from '../metadata/metadata-cache.ts';
import { type ShareGroup, newShareGroup, newShareMember, type ShareMember } from '../shares/share-group.ts';

/** The types of a share group's records in `__consumer_offsets`. */
const MEMBER = 10;
const EPOCH = 11;
const ASSIGNMENT_EPOCH = 12;
const TARGET = 13;
const CURRENT = 14;
const STATE_PARTITIONS = 15;

/** Returns the records that turn one version of a group into the next. Null stands for a group that does not exist. */
export function shareGroupRecords(
  metadata: MetadataCache,
  groupId: string,
  { before, after }: { readonly before: ShareGroup | null; readonly after: ShareGroup | null },
): readonly KeyedValue[] {
  const records: KeyedValue[] = [];
  const compare = <Source, Value>(
    key: Uint8Array,
    versions: readonly (Source | null)[],
    codec: MessageCodec<Value>,
    valueOf: (source: Source) => Value,
  ): void => {
    const [old = null, value = null] = versions.map((source) =>
      source === null ? null : encodeStored(codec, valueOf(source), 0),
    );
    if (old?.join() !== value?.join()) records.push({ key, value });
  };
  const groups = [before, after];
  for (const memberId of new Set(groups.flatMap((group) => (group === null ? [] : mapKeys(group.members))))) {
    const members = groups.map((group) => (group === null ? null : (mapGet(group.members, memberId) ?? null)));
    if (members[0] === members[1]) continue;
    const key = (type: number): Uint8Array =>
      encodeTypedKey(shareGroupMemberMetadataKeyCodec, { groupId, memberId }, type);
    compare(key(CURRENT), members, shareGroupCurrentMemberAssignmentValueCodec, (member) => ({
      ...member,
      state: 0,
      assignedPartitions: byTopicId(member.assigned),
    }));
    compare(key(TARGET), members, shareGroupTargetAssignmentMemberValueCodec, ({ target }) => ({
      topicPartitions: byTopicId(target),
    }));
    compare(key(MEMBER), members, shareGroupMemberMetadataValueCodec, (member) => member);
  }
  const key = (type: number): Uint8Array => encodeTypedKey(shareGroupMetadataKeyCodec, { groupId }, type);
  compare(
    key(ASSIGNMENT_EPOCH),
    groups,
    shareGroupTargetAssignmentMetadataValueCodec,
    ({ assignmentEpoch, assignedMs }) => ({ assignmentEpoch, assignmentTimestamp: assignedMs }),
  );
  compare(key(STATE_PARTITIONS), groups, shareGroupStatePartitionMetadataValueCodec, (group) => ({
    initializingTopics: namedTopics(metadata, group.initializing),
    initializedTopics: namedTopics(metadata, group.initialized),
    deletingTopics: group.deleting.map((topicId) => ({
      topicId,
      topicName: topicNameOf(metadata, topicId) ?? '<UNKNOWN>',
    })),
  }));
  compare(key(EPOCH), groups, shareGroupMetadataValueCodec, ({ groupEpoch, metadataHash }) => ({
    epoch: groupEpoch,
    metadataHash,
  }));
  return records;
}

/** Groups partitions by topic, and omits the topics that were deleted. `Simplified:` Kafka writes a record for that. */
export function namedTopics(
  metadata: MetadataCache,
  keys: AssignedKeys,
): readonly ShareGroupDescribeResponseTopicPartitions[] {
  return byTopicId(keys).flatMap((topic) => {
    const topicName = topicNameOf(metadata, topic.topicId);
    return topicName === null ? [] : { ...topic, topicName };
  });
}

/** Rebuilds the share groups from the records of a `__consumer_offsets` partition. */
export function readShareGroups(
  records: readonly KeyedValue[],
  partition: PartitionId,
  nowMs: EpochMs,
): readonly ShareGroup[] {
  const groups = new Map<string, ShareGroup>();
  const groupOf = (groupId: string): ShareGroup => groups.get(groupId) ?? newShareGroup(groupId, partition, nowMs);
  for (const { key, value } of records) {
    const type = storedVersion(key);
    if ([MEMBER, TARGET, CURRENT].includes(type)) {
      const { groupId, memberId } = decodeTypedKey(shareGroupMemberMetadataKeyCodec, key);
      if (value === null && !groups.has(groupId)) continue;
      const { members } = groupOf(groupId);
      const member = mapGet(members, memberId) ?? newShareMember(memberId);
      groups.set(groupId, {
        ...groupOf(groupId),
        members:
          value === null
            ? mapDelete(members, memberId)
            : mapSet(members, memberId, { ...member, ...memberFields(type, value) }),
      });
    } else if ([EPOCH, ASSIGNMENT_EPOCH, STATE_PARTITIONS].includes(type)) {
      const { groupId } = decodeTypedKey(shareGroupMetadataKeyCodec, key);
      if (value === null) groups.delete(groupId);
      else groups.set(groupId, { ...groupOf(groupId), ...groupFields(type, value) });
    }
  }
  return [...groups.values()];
}

function memberFields(type: number, value: Uint8Array): Partial<ShareMember> {
  if (type === MEMBER) return decodeStored(shareGroupMemberMetadataValueCodec, value);
  if (type === TARGET)
    return { target: keysOf(decodeStored(shareGroupTargetAssignmentMemberValueCodec, value).topicPartitions) };
  const { memberEpoch, previousMemberEpoch, assignedPartitions } = decodeStored(
    shareGroupCurrentMemberAssignmentValueCodec,
    value,
  );
  return { memberEpoch, previousMemberEpoch, assigned: keysOf(assignedPartitions) };
}

function groupFields(type: number, value: Uint8Array): Partial<ShareGroup> {
  if (type === EPOCH) {
    const { epoch, metadataHash } = decodeStored(shareGroupMetadataValueCodec, value);
    return { groupEpoch: epoch, metadataHash };
  }
  if (type === ASSIGNMENT_EPOCH) {
    const { assignmentEpoch, assignmentTimestamp } = decodeStored(shareGroupTargetAssignmentMetadataValueCodec, value);
    return { assignmentEpoch, assignedMs: assignmentTimestamp };
  }
  const { initializingTopics, initializedTopics, deletingTopics } = decodeStored(
    shareGroupStatePartitionMetadataValueCodec,
    value,
  );
  return {
    initializing: keysOf(initializingTopics),
    initialized: keysOf(initializedTopics),
    deleting: deletingTopics.map(({ topicId }) => topicId),
  };
}
