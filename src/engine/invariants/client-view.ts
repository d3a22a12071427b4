import type { CheckerState } from './invariant.ts';
import { isRecreated } from './topic-identities.ts';

/** Returns the partition name that clients use, without the suffix that distinguishes a recreated topic. */
export function clientPartitionName({
  topic,
  partition,
}: {
  readonly topic: string;
  readonly partition: number;
}): string {
  return `${topic.replace(/#\d+$/, '')}-${partition}`;
}

/** Returns whether offsets that were already read may now hold other records, after data loss or topic recreation. */
export function mayBeRewritten(
  checkerState: CheckerState,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): boolean {
  const key = `${topic}-${partition}`;
  return (
    checkerState.unclean.has(key) ||
    checkerState.lostTails.rewritten.has(key) ||
    checkerState.lostCommitted.has(key) ||
    checkerState.losses.some((loss) => loss.partition === key) ||
    isRecreated(checkerState, topic)
  );
}
