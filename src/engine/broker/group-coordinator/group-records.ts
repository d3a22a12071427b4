import type { RecordToWrite } from '../../protocol/record-batch.ts';
import { groupMetadataKeyCodec } from '../../protocol/generated/group-metadata-key.ts';
import { groupMetadataValueCodec, type GroupMetadataValue } from '../../protocol/generated/group-metadata-value.ts';
import { offsetCommitKeyCodec, type OffsetCommitKey } from '../../protocol/generated/offset-commit-key.ts';
import { offsetCommitValueCodec } from '../../protocol/generated/offset-commit-value.ts';
import { decodeStored, encodeStored, storedVersion } from '../../protocol/stored-record.ts';
import type { EpochMs } from '../../kernel/units.ts';
import { emptyMap } from '../../kernel/persistent-map.ts';
import {
  copyGroup,
  membersOf,
  newGroup,
  NO_ASSIGNMENT,
  protocolMetadata,
  putMember,
  type CommittedOffset,
  type Group,
} from '../groups/group.ts';
import { subscribedTopics } from './subscriptions.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

/** The record versions that Kafka 3.9 writes. The key version distinguishes offsets (0, 1) from groups (2). */
const OFFSET_KEY_VERSION = 1;
const GROUP_KEY_VERSION = 2;
const OFFSET_VALUE_VERSION = 3;
/** The last version that has an expiry timestamp. */
const EXPIRING_OFFSET_VALUE_VERSION = 1;
const GROUP_VALUE_VERSION = 3;
const NO_TIMESTAMP = -1;

/** A decoded `__consumer_offsets` key. Kinds that Kafka 3.9's coordinator skips decode to null. */
export type GroupRecordKey =
  | { readonly kind: 'offset'; readonly key: OffsetCommitKey }
  | { readonly kind: 'group'; readonly groupId: string };

export function readRecordKey(key: Uint8Array): GroupRecordKey | null {
  const version = storedVersion(key);
  if (version === 0 || version === OFFSET_KEY_VERSION)
    return { kind: 'offset', key: decodeStored(offsetCommitKeyCodec, key) };
  return version === GROUP_KEY_VERSION
    ? { kind: 'group', groupId: decodeStored(groupMetadataKeyCodec, key).group }
    : null;
}

export function offsetRecordKey(
  group: string,
  { topic, partition }: Pick<CommittedOffset, 'topic' | 'partition'>,
): Uint8Array {
  return encodeStored(offsetCommitKeyCodec, { group, topic, partition }, OFFSET_KEY_VERSION);
}

export function groupRecordKey(group: string): Uint8Array {
  return encodeStored(groupMetadataKeyCodec, { group }, GROUP_KEY_VERSION);
}

export function tombstone(key: Uint8Array, nowMs: EpochMs): RecordToWrite {
  return { timestamp: nowMs, key, value: null, headers: [] };
}

export function offsetRecord(group: string, committed: CommittedOffset, nowMs: EpochMs): RecordToWrite {
  const {
    offset,
    leaderEpoch,
    metadata,
    commitTimestampMs: commitTimestamp,
    expireTimestampMs: expireTimestamp,
  } = committed;
  const version = expireTimestamp === NO_TIMESTAMP ? OFFSET_VALUE_VERSION : EXPIRING_OFFSET_VALUE_VERSION;
  const value = encodeStored(
    offsetCommitValueCodec,
    { offset, topicId: ZERO_UUID, leaderEpoch, metadata, commitTimestamp, expireTimestamp },
    version,
  );
  return { timestamp: nowMs, key: offsetRecordKey(group, committed), value, headers: [] };
}

export function readOffsetRecord({ topic, partition }: OffsetCommitKey, value: Uint8Array): CommittedOffset {
  const { offset, leaderEpoch, metadata, commitTimestamp, expireTimestamp } = decodeStored(
    offsetCommitValueCodec,
    value,
  );
  return {
    topic,
    partition,
    offset,
    leaderEpoch,
    metadata,
    commitTimestampMs: commitTimestamp,
    expireTimestampMs: expireTimestamp,
  };
}

/** Encodes the group with the given assignments (GroupMetadataManager.groupMetadataValue). */
export function groupRecord(group: Group, assignments: ReadonlyMap<string, Uint8Array>, nowMs: EpochMs): RecordToWrite {
  const members = membersOf(group).map((member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    rebalanceTimeout: member.rebalanceTimeoutMs,
    sessionTimeout: member.sessionTimeoutMs,
    subscription: protocolMetadata(member, group.protocolName),
    assignment: assignments.get(member.memberId) ?? NO_ASSIGNMENT,
  }));
  const value: GroupMetadataValue = {
    protocolType: group.protocolType ?? '',
    generation: group.generationId,
    protocol: group.protocolName,
    leader: group.leaderId,
    currentStateTimestamp: group.stateSinceMs,
    members,
  };
  return {
    timestamp: nowMs,
    key: groupRecordKey(group.groupId),
    value: encodeStored(groupMetadataValueCodec, value, GROUP_VALUE_VERSION),
    headers: [],
  };
}

/** Decodes a group record into a stable group, or an empty one if it has no members (GroupMetadata.loadGroup). */
export function readGroupRecord(
  of: { readonly groupId: string; readonly partition: number },
  bytes: Uint8Array,
  nowMs: EpochMs,
): Group {
  const value = decodeStored(groupMetadataValueCodec, bytes);
  const group = copyGroup(newGroup(of.groupId, of.partition, nowMs));
  group.state = value.members.length === 0 ? 'Empty' : 'Stable';
  group.stateSinceMs = value.currentStateTimestamp;
  group.generationId = value.generation;
  group.protocolType = value.protocolType === '' ? null : value.protocolType;
  group.protocolName = value.protocol;
  group.leaderId = value.leader;
  for (const member of value.members) {
    const { memberId, groupInstanceId, clientId, clientHost, sessionTimeout, rebalanceTimeout, assignment } = member;
    putMember(group, {
      memberId,
      groupInstanceId,
      clientId,
      clientHost,
      rebalanceTimeoutMs: storedVersion(bytes) === 0 ? sessionTimeout : rebalanceTimeout,
      sessionTimeoutMs: sessionTimeout,
      protocols: [{ name: value.protocol ?? '', metadata: member.subscription }],
      assignment,
      join: null,
      sync: null,
      pendingSync: false,
      isNew: false,
    });
  }
  group.subscribedTopics = subscribedTopics(group);
  group.offsets = emptyMap();
  return group;
}
