import { assignFields } from '../../kernel/mutable.ts';
import { partitionName } from '../../kernel/partition-name.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import type { PolledRecord } from '../consumer/state/application-state.ts';
import { copyConsumed, type ConsumerState, type Work } from '../consumer/state/consumer-state.ts';
import { putPartition } from '../consumer/state/put-partition.ts';
import type { GroupMetadata, OffsetToCommit } from '../producer/transaction-manager.ts';

/** Returns the consumer's membership, or null while it has none or has not applied that generation's assignment. */
export function completedMembership({ group }: ConsumerState): GroupMetadata | null {
  if (group === null) return null;
  const { generation, settings, next, lastAssignment } = group;
  if (generation.id <= 0 || (next === null && lastAssignment?.generation !== generation.id)) return null;
  return {
    groupId: settings.groupId,
    generationId: generation.id,
    memberId: generation.memberId,
    groupInstanceId: settings.instanceId,
  };
}

/** Records the offsets of a committed transaction, which the consumer did not send itself. */
export function noteCommitted(consumer: Work, offsets: readonly OffsetToCommit[]): void {
  for (const { topic, partition, offset } of offsets) {
    const part = mapGet(consumer.state.partitions, partitionName(topic, partition));
    if (part !== undefined) putPartition(consumer, assignFields(copyConsumed(part), { committed: offset }));
  }
}

/** Returns the offset after the last of these records in each partition. */
export function offsetsAfter(records: readonly PolledRecord[]): readonly OffsetToCommit[] {
  const offsets = new Map<string, OffsetToCommit>();
  for (const { topic, partition, offset } of records)
    offsets.set(partitionName(topic, partition), { topic, partition, offset: offset + 1 });
  return [...offsets.values()];
}
