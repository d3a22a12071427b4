import type { Ghosts } from './invariant.ts';

/** Returns the partition name that clients use, without the suffix that distinguishes a recreated topic. */
export function nameOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic.replace(/#\d+$/, '')}-${partition}`;
}

/** Returns whether offsets that were already read may now hold other records, after data loss or topic recreation. */
export function isWrittenAnew(
  ghosts: Ghosts,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): boolean {
  const key = `${topic}-${partition}`;
  return (
    ghosts.unclean.has(key) ||
    ghosts.lostTails.rewritten.has(key) ||
    ghosts.losses.some((loss) => loss.partition === key) ||
    (ghosts.topics.ids.get(topic.replace(/#\d+$/, ''))?.length ?? 0) > 1
  );
}
