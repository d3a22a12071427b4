/** `orders-0` and its like, by which the producer's state names partitions. A topic's name may have hyphens itself. */
export function queueKey(topic: string, partition: number): string {
  return `${topic}-${partition}`;
}

export function partitionNamed(key: string): { readonly topic: string; readonly partition: number } {
  const at = key.lastIndexOf('-');
  return { topic: key.slice(0, at), partition: Number(key.slice(at + 1)) };
}

/** Partitions grouped by topic, in order of their first coming. */
export function byTopic(
  keys: readonly string[],
): readonly { readonly topic: string; readonly partitions: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of keys.map(partitionNamed)) {
    const partitions = topics.get(topic);
    if (partitions === undefined) topics.set(topic, [partition]);
    else partitions.push(partition);
  }
  return [...topics].map(([topic, partitions]) => ({ topic, partitions }));
}
