import { changed } from '../../../kernel/mutable.ts';
import { mapDelete, mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import { partitionKey, type TopicPartition } from '../../assignors/assignor.ts';
import { worksOnRecords } from '../state/application-state.ts';
import { newPartition } from '../state/consumer-state.ts';
import { putPartition } from '../state/put-partition.ts';
import { memberFacts, traceMember } from './ask-coordinator.ts';
import type { MemberWork } from '../state/group-member.ts';

/** SubscriptionState.assignedPartitions. */
export function ownedPartitions(work: MemberWork): TopicPartition[] {
  return mapValues(work.state.partitions).map(({ topic, partition }) => ({ topic, partition }));
}

/** Given up as agreed (`revoked`), or gone because this member was put out of its group (`lost`): others may have them already. */
export function giveUpPartitions(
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
    ...memberFacts(work),
    partitions: partitions.map(partitionKey),
  });
}

/** SubscriptionState.assignFromSubscribed: new ones begin where the group has committed; what stays goes on undisturbed. */
export function takePartitions(work: MemberWork, partitions: readonly TopicPartition[]): void {
  const { isPaused } = work.state.application;
  const added = partitions.filter((partition) => mapGet(work.state.partitions, partitionKey(partition)) === undefined);
  for (const partition of added)
    putPartition(work, changed(newPartition(partition, 'needsCommitted'), { paused: isPaused }));
  const works = worksOnRecords(work.state.config, true);
  traceMember(work, {
    type: 'PartitionsAssigned',
    ...memberFacts(work),
    partitions: partitions.map(partitionKey),
    added: added.map(partitionKey),
    works,
  });
}
