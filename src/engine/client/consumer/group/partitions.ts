import { assignFields } from '../../../kernel/mutable.ts';
import { mapDelete, mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import { partitionKey } from '../../assignors/assignor.ts';
import { simulatesProcessing } from '../state/application-state.ts';
import { newPartition } from '../state/consumer-state.ts';
import { putPartition } from '../state/put-partition.ts';
import { memberTraceFields, traceMember } from './coordinator-requests.ts';
import type { MemberWork } from '../state/group-member.ts';
import type { TopicPartition } from '../../../kernel/partition-name.ts';

/** Returns the assigned partitions (SubscriptionState.assignedPartitions). */
export function ownedPartitions(work: MemberWork): TopicPartition[] {
  return mapValues(work.state.partitions).map(({ topic, partition }) => ({ topic, partition }));
}

/**
 * Removes partitions that were `revoked` in a rebalance or `lost` with the membership. Lost partitions may already have
 * a new owner.
 */
export function releasePartitions(
  work: MemberWork,
  partitions: readonly TopicPartition[],
  how: 'revoked' | 'lost',
): void {
  if (partitions.length === 0) return;
  for (const partition of partitions) {
    const key = partitionKey(partition);
    work.state.consumedBefore += mapGet(work.state.partitions, key)?.consumed ?? 0;
    work.state.partitions = mapDelete(work.state.partitions, key);
  }
  traceMember(work, {
    type: how === 'revoked' ? 'PartitionsRevoked' : 'PartitionsLost',
    ...memberTraceFields(work),
    partitions: partitions.map(partitionKey),
  });
}

/**
 * Adds newly assigned partitions, which start at the committed offsets, and leaves existing ones unchanged
 * (SubscriptionState.assignFromSubscribed).
 */
export function addAssignedPartitions(work: MemberWork, partitions: readonly TopicPartition[]): void {
  const { isPaused } = work.state.application;
  const added = partitions.filter((partition) => mapGet(work.state.partitions, partitionKey(partition)) === undefined);
  for (const partition of added)
    putPartition(work, assignFields(newPartition(partition, 'needsCommitted'), { paused: isPaused }));
  const works = simulatesProcessing(work.state.config, true);
  traceMember(work, {
    type: 'PartitionsAssigned',
    ...memberTraceFields(work),
    partitions: partitions.map(partitionKey),
    added: added.map(partitionKey),
    works,
  });
}
