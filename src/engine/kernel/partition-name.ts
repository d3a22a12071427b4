import type { PartitionId } from './units.ts';

/** The names are cached because they are map keys in most steps, and a new string must be hashed or compared in full. */
const namesByTopic = new Map<string, string[]>();

/** Returns a partition's name, such as `orders-0` (TopicPartition.toString). */
export function partitionName(topic: string, partition: PartitionId): string {
  let names = namesByTopic.get(topic);
  if (names === undefined) namesByTopic.set(topic, (names = []));
  return (names[partition] ??= `${topic}-${partition}`);
}
