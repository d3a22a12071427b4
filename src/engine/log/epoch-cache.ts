import { type LeaderEpoch, type Offset, NO_EPOCH } from '../kernel/units.ts';

/** A leader epoch and the first offset written (or to be written) in it. */
export interface EpochEntry {
  readonly epoch: LeaderEpoch;
  readonly startOffset: Offset;
}

/**
 * Epochs and start offsets, both strictly ascending (LeaderEpochFileCache). Updates return the same array if nothing
 * changes.
 */
export type EpochCache = readonly EpochEntry[];

const UNDEFINED_OFFSET = -1;

/** An epoch and its end offset. Both are -1 if unknown. */
export interface EpochEnd {
  readonly leaderEpoch: LeaderEpoch;
  readonly endOffset: Offset;
}

export function latestEpoch(cache: EpochCache): LeaderEpoch {
  return cache.at(-1)?.epoch ?? NO_EPOCH;
}

/**
 * Records an epoch's start offset, unless it is already the latest entry with the same or a lower offset. Entries that
 * would break the ascending order are removed, so only the last of several empty epochs remains.
 */
export function assignEpochStart(cache: EpochCache, entry: EpochEntry): EpochCache {
  const last = cache.at(-1);
  if (last !== undefined && last.epoch === entry.epoch && last.startOffset <= entry.startOffset) return cache;
  let retained = cache.length;
  while (retained > 0) {
    const tail = cache[retained - 1];
    if (tail === undefined || (tail.epoch < entry.epoch && tail.startOffset < entry.startOffset)) break;
    retained -= 1;
  }
  return [...cache.slice(0, retained), entry];
}

/** Removes the entries that start at or after `endOffset`. */
export function truncateEpochsFromEnd(cache: EpochCache, endOffset: Offset): EpochCache {
  let retained = cache.length;
  while (retained > 0 && (cache[retained - 1]?.startOffset ?? 0) >= endOffset) retained -= 1;
  return retained === cache.length ? cache : cache.slice(0, retained);
}

/** Removes the epochs that end at or below `startOffset`, and moves the epoch that contains it to start there. */
export function truncateEpochsFromStart(cache: EpochCache, startOffset: Offset): EpochCache {
  let passed = 0;
  while (passed < cache.length && (cache[passed]?.startOffset ?? 0) <= startOffset) passed += 1;
  const holder = cache[passed - 1];
  if (holder === undefined) return cache;
  if (passed === 1 && holder.startOffset === startOffset) return cache;
  return [{ epoch: holder.epoch, startOffset }, ...cache.slice(passed)];
}

/**
 * Returns the largest known epoch at or below `requested` and its end offset, which is the next epoch's start or the
 * log end. If all known epochs are higher, it returns `requested` with the first one's start. If all are lower, both
 * values are -1.
 */
export function endOffsetFor(cache: EpochCache, requested: LeaderEpoch, logEndOffset: Offset): EpochEnd {
  const undefinedEnd = { leaderEpoch: NO_EPOCH, endOffset: UNDEFINED_OFFSET };
  if (requested === NO_EPOCH) return undefinedEnd;
  if (cache.length > 0 && latestEpoch(cache) === requested) return { leaderEpoch: requested, endOffset: logEndOffset };
  const above = cache.findIndex((entry) => entry.epoch > requested);
  const higher = cache[above];
  if (higher === undefined) return undefinedEnd;
  const floor = cache[above - 1];
  return { leaderEpoch: floor === undefined ? requested : floor.epoch, endOffset: higher.startOffset };
}
