import { mapDelete, mapEntries, mapHas, mapKeys, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { EpochMs, PartitionId } from '../../kernel/units.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { groupRecordKey, offsetRecordKey } from './group-records.ts';
import { hasOffsets, type Group, type StoredOffset, isEmptyGroup } from '../groups/group.ts';
import { changeGroup, findGroup, traceGroup, transitionTo, type GroupWork } from './group-work.ts';
import { appendTombstones } from './store-group.ts';
import { isConsumerGroup, isSubscribed } from './subscriptions.ts';
import type { GroupTrace } from '../groups/trace.ts';
import { consumerGroupKeys } from './consumer-group-changes.ts';

type RemovalReason = Extract<GroupTrace, { type: 'OffsetsRemoved' }>['reason'];

/**
 * Removes offsets and writes their tombstones. A group left without members and offsets is deleted too
 * (GroupMetadataManager.cleanupGroupMetadata).
 */
export function removeOffsets(work: GroupWork, removed: readonly StoredOffset[], reason: RemovalReason): void {
  const { group, state } = work;
  const { groupId } = group;
  const { brokerId } = state.identity;
  const keys = removed.map((offset) => partitionKey(offset.topic, offset.partition));
  for (const key of keys) group.offsets = mapDelete(group.offsets, key);
  const tombstones = removed.map((offset) => offsetRecordKey(groupId, offset));
  if (removed.length > 0) traceGroup(work, { type: 'OffsetsRemoved', brokerId, groupId, reason, partitions: keys });
  // Only the periodic check deletes an unused group, except for a classic one in Kafka 3.9.
  const mayDelete = (group.consumer === null && state.features.release === '3.9') || reason === 'expired';
  if (mayDelete && isEmptyGroup(group) && !hasOffsets(group)) transitionTo(work, 'DEAD');
  if (group.state === 'Dead') {
    if (group.consumer !== null) tombstones.push(...consumerGroupKeys(group.consumer));
    traceGroup(work, { type: 'GroupDeleted', brokerId, groupId });
    // A group that never had members has no metadata record.
    if (group.generationId > 0) tombstones.push(groupRecordKey(groupId));
  }
  appendTombstones(work, tombstones);
}

/** Removes the offsets of partitions, including pending and transactional ones (GroupMetadata.removeOffsets). */
export function removePartitionOffsets(work: GroupWork, keys: readonly string[], reason: RemovalReason): void {
  const { group } = work;
  const removed = mapValues(group.offsets).filter((offset) =>
    keys.includes(partitionKey(offset.topic, offset.partition)),
  );
  for (const key of keys) group.pendingOffsets = mapDelete(group.pendingOffsets, key);
  for (const [producer, pending] of mapEntries(group.pendingTxnOffsets)) {
    const left = keys.reduce((offsets, key) => mapDelete(offsets, key), pending);
    if (left !== pending) group.pendingTxnOffsets = mapSet(group.pendingTxnOffsets, producer, left);
  }
  removeOffsets(work, removed, reason);
}

/** Removes every group's offsets for deleted partitions (GroupCoordinator.handleDeletedPartitions). */
export function removeDeletedTopicOffsets(
  state: BrokerState,
  partitions: readonly { readonly topic: string; readonly partition: PartitionId }[],
  scope: BrokerScope,
): BrokerState {
  const keys = partitions.map(({ topic, partition }) => partitionKey(topic, partition));
  return forEachGroup(state, scope, (work) => removePartitionOffsets(work, keys, 'topicDeleted'));
}

/** Runs the `delete-expired-group-metadata` task, which repeats every `offsets.retention.check.interval.ms`. */
export function removeExpiredOffsets(state: BrokerState, scope: BrokerScope): BrokerState {
  return forEachGroup(state, scope, (work) => {
    const expired = expiredOffsets(work.group, {
      nowMs: scope.context.nowMs,
      retentionMs: work.state.config.groups.offsetsRetentionMs,
    });
    removeOffsets(work, expired, 'expired');
  });
}

function forEachGroup(state: BrokerState, scope: BrokerScope, change: (work: GroupWork) => void): BrokerState {
  let next = state;
  for (const groupId of mapKeys(state.groupCoordinator.groups)) {
    const group = findGroup(next, groupId);
    if (group !== null) next = changeGroup(next, group, scope, change);
  }
  return next;
}

/**
 * Returns the expired offsets (GroupMetadata.removeExpiredOffsets). Retention starts when a group becomes empty, or at
 * the commit for a standalone consumer. In a stable group, only the offsets of unsubscribed topics expire.
 */
function expiredOffsets(
  group: Group,
  { nowMs, retentionMs }: { readonly nowMs: EpochMs; readonly retentionMs: number },
): readonly StoredOffset[] {
  const retentionStartOf = retentionStartResolver(group);
  if (retentionStartOf === null) return [];
  return mapValues(group.offsets).filter((offset) => {
    const sinceMs = retentionStartOf(offset);
    if (sinceMs === null || mapHas(group.pendingOffsets, partitionKey(offset.topic, offset.partition))) return false;
    return offset.expireTimestampMs === -1 ? nowMs - sinceMs >= retentionMs : nowMs >= offset.expireTimestampMs;
  });
}

/**
 * Returns a function that gives the start of an offset's retention period, or null if it does not expire. Returns null
 * itself if none of the group's offsets expire.
 */
function retentionStartResolver(group: Group): ((offset: StoredOffset) => EpochMs | null) | null {
  const { protocolType, state, stateSinceMs, subscribedTopics } = group;
  if (group.consumer !== null) return (offset) => (isSubscribed(group, offset.topic) ? null : offset.commitTimestampMs);
  if (protocolType === null) return (offset) => offset.commitTimestampMs;
  if (state === 'Empty') return (offset) => (stateSinceMs === -1 ? offset.commitTimestampMs : stateSinceMs);
  if (!isConsumerGroup(group) || subscribedTopics === null || state !== 'Stable') return null;
  return (offset) => (subscribedTopics.includes(offset.topic) ? null : offset.commitTimestampMs);
}
