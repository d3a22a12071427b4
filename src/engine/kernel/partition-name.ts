import type { PartitionId } from './units.ts';

export interface TopicPartition {
  readonly topic: string;
  readonly partition: PartitionId;
}

/** The names are cached because they are map keys in most steps, and a new string must be hashed or compared in full. */
const namesByTopic = new Map<string, string[]>();
/** The cache is cleared at this size, because a served cluster can see any number of topics. */
const MAX_TOPICS = 2000;

/** Returns a partition's name, such as `orders-0` (TopicPartition.toString). */
export function partitionName(topic: string, partition: PartitionId): string {
  let names = namesByTopic.get(topic);
  if (names === undefined) {
    if (namesByTopic.size >= MAX_TOPICS) namesByTopic.clear();
    namesByTopic.set(topic, (names = []));
  }
  return (names[partition] ??= `${topic}-${partition}`);
}

/** Splits a name such as `eu-orders-0` into its topic and partition. */
export function parsePartitionName(name: string): TopicPartition {
  const dash = name.lastIndexOf('-');
  return { topic: name.slice(0, dash), partition: Number(name.slice(dash + 1)) };
}

/** Groups partitions by topic in order of first appearance. */
export function partitionsByTopic(
  keys: readonly string[],
): readonly { readonly topic: string; readonly partitions: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of keys.map(parsePartitionName)) {
    const partitions = topics.get(topic);
    if (partitions === undefined) topics.set(topic, [partition]);
    else partitions.push(partition);
  }
  return [...topics].map(([topic, partitions]) => ({ topic, partitions }));
}
