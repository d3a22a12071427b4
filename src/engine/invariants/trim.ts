import type { Checker } from './checker.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { firstWithin, type ShadowBatch } from './shadow-logs.ts';
import { expireForgottenTopics, forgetDeletedTopics } from './deleted-topics.ts';

/** The number of recent entries that an invariant retains for comparison. */
const MAX_ENTRIES = 10_000;

/**
 * Frees the batches that retention or compaction has removed, which no invariant compares any more. A run without an
 * end calls this regularly.
 */
export function trimChecker({ checkerState, invariants }: Checker): void {
  // This order gives late events one interval to arrive, however many topics are deleted at once.
  expireForgottenTopics(checkerState, invariants);
  forgetDeletedTopics(checkerState, invariants);
  const floorOf = (key: string): number =>
    Math.min(cleanedBelow(checkerState, key), checkerState.committed.get(key)?.at(-1)?.endOffset ?? 0);
  // The last batch below the floor stays, because the end of a list and the predecessor of a batch are read from it.
  const trimLog = (log: ShadowBatch[], key: string): void => void log.splice(0, firstWithin(log, floorOf(key)) - 1);
  for (const [key, replicas] of checkerState.logs.partitions) for (const log of replicas.values()) trimLog(log, key);
  for (const [key, log] of checkerState.committed) trimLog(log, key);
  for (const [key, batches] of checkerState.acknowledged) {
    const floor = floorOf(key);
    if ((batches[0]?.endOffset ?? Infinity) <= floor)
      checkerState.acknowledged.set(
        key,
        batches.filter(({ endOffset }) => endOffset > floor),
      );
  }
  for (const [key, { kept }] of checkerState.leaderAcks) {
    const floor = floorOf(key);
    for (const batch of kept) {
      if (batch.endOffset > floor) break;
      kept.delete(batch);
    }
  }
  for (const invariant of invariants) invariant.trim?.(checkerState);
}

/** Removes the oldest entries of a collection that would otherwise grow without a bound. */
export function trimOldest(entries: Map<unknown, unknown> | Set<unknown>): void {
  for (const key of entries.keys()) {
    if (entries.size <= MAX_ENTRIES) return;
    entries.delete(key);
  }
}
