import type { Ghosts } from './invariant.ts';

/** A topic that was made anew is told apart elsewhere; clients name it as it is called. */
export function nameOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic.replace(/#\d+$/, '')}-${partition}`;
}

/** Other records may stand at offsets that were read before: after a loss, or in a topic that was made anew. */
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
