import type { TopicRegistration, PartitionRegistration, MetadataImage } from './metadata-image.ts';
import type { PartitionId } from '../../../kernel/units.ts';
import { changedKeys } from '../../../kernel/map-changes.ts';
import { compareStrings } from '../../../kernel/order.ts';
import { mapGet } from '../../../kernel/persistent-map.ts';
import { arrayForEach, arrayGet } from '../../../kernel/persistent-array.ts';
import { hashString } from '../../../kernel/hash.ts';

/** A partition that was created (`before` is null), changed, or deleted (`after` is null). */
export interface PartitionDifference {
  readonly topic: TopicRegistration;
  readonly partition: PartitionId;
  readonly before: PartitionRegistration | null;
  readonly after: PartitionRegistration | null;
}

/**
 * Returns the partitions whose state is not the same object in both images. Deleted topics come first, because a new
 * topic may have the name of a deleted one.
 */
export function partitionDifferences(before: MetadataImage, after: MetadataImage): readonly PartitionDifference[] {
  const deleted: PartitionDifference[] = [];
  const changed: PartitionDifference[] = [];
  for (const topicId of changedKeys(before.topics, after.topics).slice().sort(compareStrings)) {
    const [old, topic] = [mapGet(before.topics, topicId), mapGet(after.topics, topicId)];
    if (topic !== undefined)
      arrayForEach(topic.partitions, (state, partition) => {
        const previous = (old === undefined ? null : arrayGet(old.partitions, partition)) ?? null;
        if (previous !== state) changed.push({ topic, partition, before: previous, after: state });
      });
    else if (old !== undefined)
      arrayForEach(old.partitions, (state, partition) =>
        deleted.push({ topic: old, partition, before: state, after: null }),
      );
  }
  return [...deleted, ...changed];
}

/**
 * Returns the checksum of `after`, given that of `before`. A checksum is the sum of the hashes of an image's entries, so
 * it depends only on the content, and updating it costs only as much as the change.
 */
export function updateChecksum(checksum: number, before: MetadataImage, after: MetadataImage): number {
  if (before === after) return checksum;
  let sum = checksum + after.nextProducerId - before.nextProducerId;
  const hashOf = (key: string, value: unknown): number =>
    value === undefined || value === null ? 0 : hashString(key + JSON.stringify(value));
  for (const table of ['features', 'brokers', 'controllers', 'configs', 'clientQuotas'] as const)
    for (const key of changedKeys<unknown>(before[table], after[table]))
      sum += hashOf(key, mapGet<unknown>(after[table], key)) - hashOf(key, mapGet<unknown>(before[table], key));
  for (const difference of partitionDifferences(before, after)) {
    const key = `${difference.topic.name} ${difference.topic.topicId} ${difference.partition}`;
    sum += hashOf(key, difference.after) - hashOf(key, difference.before);
  }
  return sum | 0;
}
