import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type Ghosts } from './invariant.ts';

/**
 * Tracks the offset below which logs may legitimately differ, because compaction rewrites batches and deleted records
 * are not replicated. Only offsets that both replicas still have are compared.
 */
export function noteCleaning(ghosts: Ghosts, { event }: TraceRecord): void {
  switch (event.type) {
    case 'LogCleaned':
      return raise(ghosts, partitionKey(event), event.endOffset);
    case 'SegmentsDeleted':
    case 'LogStartOffsetIncremented':
      return raise(ghosts, partitionKey(event), event.logStartOffset);
    default:
      return;
  }
}

function raise(ghosts: Ghosts, key: string, offset: number): void {
  if (offset > cleanedBelow(ghosts, key)) ghosts.cleanedBelow.set(key, offset);
}

/** Returns the offset below which the partition was compacted or deleted, or 0. */
export function cleanedBelow(ghosts: Pick<Ghosts, 'cleanedBelow'>, key: string): number {
  return ghosts.cleanedBelow.get(key) ?? 0;
}
