import { mapDelete, mapEntries, mapHas, mapKeys, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { EpochMs, PartitionId } from '../../kernel/units.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { groupRecordKey, offsetRecordKey } from './group-records.ts';
import { hasOffsets, type Group, type StoredOffset } from '../groups/group.ts';
import { changeGroup, findGroup, traceGroup, transitionTo, type GroupWork } from './group-work.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { appendTombstones } from './store-group.ts';
import { isConsumerGroup } from './subscriptions.ts';
import type { GroupTrace } from '../groups/trace.ts';

type RemovalReason = Extract<GroupTrace, { type: 'OffsetsRemoved' }>['reason'];

/**
 * GroupMetadataManager.cleanupGroupMetadata for one group: these offsets go, with tombstones in the log. A group without members and without offsets goes too.
 */
export function removeOffsets(work: GroupWork, removed: readonly StoredOffset[], reason: RemovalReason): void {
  const { group, state } = work;
  const { groupId } = group;
  const { brokerId } = state.identity;
  const keys = removed.map((offset) => partitionKey(offset.topic, offset.partition));
  for (const key of keys) group.offsets = mapDelete(group.offsets, key);
  const tombstones = removed.map((offset) => offsetRecordKey(groupId, offset));
  if (removed.length > 0) traceGroup(work, { type: 'OffsetsRemoved', brokerId, groupId, reason, partitions: keys });
  if (group.state === 'Empty' && !hasOffsets(group)) transitionTo(work, 'DEAD');
  if (group.state === 'Dead') {
    // One of the next generation protocol only had its offsets here.
    if (findConsumerGroup(state, groupId) === null) traceGroup(work, { type: 'GroupDeleted', brokerId, groupId });
    // A group that never had members has no record of its own.
    if (group.generationId > 0) tombstones.push(groupRecordKey(groupId));
  }
  appendTombstones(work, tombstones);
}

/** GroupMetadata.removeOffsets: also what is being written, or belongs to an open transaction. */
export function forgetPartitions(work: GroupWork, keys: readonly string[], reason: RemovalReason): void {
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

/** GroupCoordinator.handleDeletedPartitions: nobody reads on in a topic that is gone. */
export function forgetDeletedTopics(
  state: BrokerState,
  partitions: readonly { readonly topic: string; readonly partition: PartitionId }[],
  scope: BrokerScope,
): BrokerState {
  const keys = partitions.map(({ topic, partition }) => partitionKey(topic, partition));
  return forEachGroup(state, scope, (work) => forgetPartitions(work, keys, 'topicDeleted'));
}

/** The task `delete-expired-group-metadata`, every `offsets.retention.check.interval.ms`. */
export function removeExpiredOffsets(state: BrokerState, scope: BrokerScope): BrokerState {
  return forEachGroup(state, scope, (work) => {
    const expired = expiredOffsets(work.group, {
      nowMs: scope.context.nowMs,
      retentionMs: work.state.config.groups.offsetsRetentionMs,
    });
    const modern = findConsumerGroup(work.state, work.group.groupId);
    const isRead = ({ topic }: StoredOffset): boolean =>
      modern !== null && modern.members.size > 0 && modern.topics.some((known) => known.topic === topic);
    removeOffsets(
      work,
      expired.filter((offset) => !isRead(offset)),
      'expired',
    );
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
 * GroupMetadata.removeExpiredOffsets. An empty group's count from when it became empty, those of a consumer without a group from their commit; a stable
 * group's only for topics that nobody is subscribed to any more.
 */
export function expiredOffsets(
  group: Group,
  { nowMs, retentionMs }: { readonly nowMs: EpochMs; readonly retentionMs: number },
): readonly StoredOffset[] {
  const keeps = keepsSince(group);
  if (keeps === null) return [];
  return mapValues(group.offsets).filter((offset) => {
    const sinceMs = keeps(offset);
    if (sinceMs === null || mapHas(group.pendingOffsets, partitionKey(offset.topic, offset.partition))) return false;
    return offset.expireTimestampMs === -1 ? nowMs - sinceMs >= retentionMs : nowMs >= offset.expireTimestampMs;
  });
}

/** From when on an offset is old, null for one that stays; null for a group that keeps all. */
function keepsSince(group: Group): ((offset: StoredOffset) => EpochMs | null) | null {
  const { protocolType, state, stateSinceMs, subscribedTopics } = group;
  if (protocolType === null) return (offset) => offset.commitTimestampMs;
  if (state === 'Empty') return (offset) => (stateSinceMs === -1 ? offset.commitTimestampMs : stateSinceMs);
  if (!isConsumerGroup(group) || subscribedTopics === null || state !== 'Stable') return null;
  return (offset) => (subscribedTopics.includes(offset.topic) ? null : offset.commitTimestampMs);
}
