import { type CheckerState, type EventOf, partitionKey } from './invariant.ts';
import { isRecreated } from './topic-identities.ts';
import { exempt } from './exemptions.ts';
import { shadowLog } from './shadow-logs.ts';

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

/** Exempts a failed check if offsets that were already read may now hold other records, after data loss or topic recreation. */
export function exemptRewritten(
  checkerState: CheckerState,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): boolean {
  const key = `${topic}-${partition}`;
  return exempt(checkerState, {
    'recreated-topic': isRecreated(checkerState, topic),
    'unclean-election': checkerState.unclean.has(key),
    'rewritten-epoch': checkerState.lostTails.rewritten.has(key),
    'lost-commits': checkerState.lostCommitted.has(key) || checkerState.losses.some((loss) => loss.partition === key),
  });
}

/**
 * Exempts what depends on committed records that a new leader lacks. A broker that acts on a stale election has lost
 * nothing: its successor has gone on without it.
 */
export function exemptShortLeader(checkerState: CheckerState, event: EventOf<'BecameLeader'>): boolean {
  const key = partitionKey(event);
  const isShort = event.logEndOffset < (checkerState.highWatermarks.get(key) ?? 0);
  const hasGap = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition).some((batch) =>
    checkerState.lostTails.inGaps.has(batch),
  );
  const isStale = event.leaderEpoch < (checkerState.isr.get(key)?.leaderEpoch ?? 0);
  return exempt(checkerState, { 'lost-commits': isShort && !isStale, 'segment-gap': hasGap });
}
