import type { TraceRecord } from '../machine/contract.ts';
import { takeGapEnd } from './lost-tails.ts';
import { partitionKey, type CheckerState } from './invariant.ts';
import { exempt } from './exemptions.ts';

/**
 * Tracks the offset below which logs may legitimately differ, because compaction rewrites batches, deleted records are
 * not replicated and a power cut can leave a gap. Only offsets that both replicas still have are compared.
 */
export function trackCleaning(checkerState: CheckerState, { event }: TraceRecord): void {
  switch (event.type) {
    // The cleaner swaps in one group of segments after another, so readers see its work before it has finished.
    case 'LogCleaningStarted':
      return raise(checkerState, partitionKey(event), event.firstUncleanableOffset);
    case 'LogCleaned':
      return raise(checkerState, partitionKey(event), event.endOffset);
    case 'SegmentsDeleted':
    case 'LogStartOffsetIncremented':
      return raise(checkerState, partitionKey(event), event.logStartOffset);
    case 'LogRecovered': {
      const gapEnd = takeGapEnd(checkerState.lostTails, event);
      if (exempt(checkerState, { 'segment-gap': gapEnd > 0 })) raise(checkerState, partitionKey(event), gapEnd);
      return;
    }
    default:
      return;
  }
}

function raise(checkerState: CheckerState, key: string, offset: number): void {
  if (offset > cleanedBelow(checkerState, key)) checkerState.cleanedBelow.set(key, offset);
}

/** Returns the offset below which the partition was compacted or deleted, or 0. */
export function cleanedBelow(checkerState: Pick<CheckerState, 'cleanedBelow'>, key: string): number {
  return checkerState.cleanedBelow.get(key) ?? 0;
}

/** Exempts a failed check of an offset that may have been compacted or deleted. */
export function exemptCleaned(checkerState: CheckerState, key: string, offset: number): boolean {
  return exempt(checkerState, { 'cleaned-offsets': offset < cleanedBelow(checkerState, key) });
}
