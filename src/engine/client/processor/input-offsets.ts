import { assignFields } from '../../kernel/mutable.ts';
import { partitionName } from '../../kernel/partition-name.ts';
import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import { copyConsumed, type ConsumerState, type Work } from '../consumer/state/consumer-state.ts';
import { putPartition, seekTo } from '../consumer/state/put-partition.ts';
import type { GroupMetadata } from '../producer/transaction-manager.ts';
import { offsetsToCommit, type Batch } from './processor-state.ts';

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
export function noteCommitted(consumer: Work, batch: Batch): void {
  for (const { topic, partition, offset } of offsetsToCommit(batch)) {
    const part = mapGet(consumer.state.partitions, partitionName(topic, partition));
    if (part !== undefined) putPartition(consumer, assignFields(copyConsumed(part), { committed: offset }));
  }
}

/**
 * Moves the partitions of a failed batch back to their committed offsets. One that has none returns to its first record
 * of the batch, because `auto.offset.reset=latest` would skip it.
 */
export function rewindToCommitted(consumer: Work, { records }: Batch): void {
  const client = consumer.state.config.clientId;
  for (const part of mapValues(consumer.state.partitions)) {
    const { topic, partition } = part;
    const offset = records.find((record) => record.topic === topic && record.partition === partition)?.offset;
    if (offset === undefined) continue;
    if (part.committed === null) {
      seekTo(consumer, part, offset);
      consumer.scope.effects.push({
        type: 'trace',
        event: { type: 'PositionReset', client, topic, partition, offset, cause: 'seek', reason: 'seek' },
      });
    } else
      putPartition(
        consumer,
        assignFields(copyConsumed(part), { status: 'needsCommitted', position: null, fetched: null }),
      );
  }
}
