import { mapKeys } from '../../kernel/persistent-map.ts';
import { buildBatch } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { appendWithoutAcks } from '../coordinators/coordinator-log.ts';
import { GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';
import type { ConsumerGroup } from '../groups/consumer-group.ts';
import { recordOf, type ConsumerGroupChange } from './consumer-group-changes.ts';
import { removeConsumerGroup } from './consumer-group-work.ts';

/** Writes tombstones for all records of an empty group (ConsumerGroup.createGroupTombstoneRecords). */
export function deleteConsumerGroup(state: BrokerState, group: ConsumerGroup, scope: BrokerScope): BrokerState {
  const { groupId, partition, targetAssignment } = group;
  const changes: ConsumerGroupChange[] = [
    ...mapKeys(targetAssignment).map((memberId): ConsumerGroupChange => ({ type: 'target', memberId, target: null })),
    { type: 'assignmentEpoch', epoch: null },
    { type: 'topics', topics: null },
    { type: 'groupEpoch', epoch: null },
  ];
  const { nowMs: timestamp } = scope.context;
  const records = changes.map((change) => ({ timestamp, ...recordOf(groupId, change), headers: [] }));
  const batch = buildBatch(records, {}, (sizeBytes) => scope.context.allocate(sizeBytes));
  scope.effects.push({ type: 'trace', event: { type: 'GroupDeleted', brokerId: state.identity.brokerId, groupId } });
  return appendWithoutAcks(
    removeConsumerGroup(state, groupId),
    { topic: GROUP_METADATA_TOPIC, partition, batch },
    scope,
  );
}
