import { partitionName } from '../../kernel/partition-name.ts';

/** Returns a partition key such as `orders-0`. The topic name may itself contain hyphens. */
export function queueKey(topic: string, partition: number): string {
  return partitionName(topic, partition);
}

export function parseQueueKey(key: string): { readonly topic: string; readonly partition: number } {
  const at = key.lastIndexOf('-');
  return { topic: key.slice(0, at), partition: Number(key.slice(at + 1)) };
}

/** Groups partitions by topic in order of first appearance. */
export function byTopic(
  keys: readonly string[],
): readonly { readonly topic: string; readonly partitions: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of keys.map(parseQueueKey)) {
    const partitions = topics.get(topic);
    if (partitions === undefined) topics.set(topic, [partition]);
    else partitions.push(partition);
  }
  return [...topics].map(([topic, partitions]) => ({ topic, partitions }));
}
