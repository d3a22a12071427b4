import { required } from '../../kernel/assert.ts';
import {
  type InclusiveRange,
  rangeSize,
  rangesWithin,
  spliceRanges,
  joinRanges,
  totalSize,
} from '../../protocol/offset-ranges.ts';
import { type ShareWork, shareGroupConfig } from '../coordinators/share-work.ts';
import {
  type RecordHolder,
  type SharePartition,
  inFlightEnd,
  nextFetchOffset,
  type RecordRun,
  newRecordRun,
} from '../shares/share-partition.ts';
import type { FetchedShare } from '../shares/share-state.ts';
import { type PartitionDraft, archiveMissing, setRecordState, advanceStartOffset, putRun } from './record-states.ts';

/** What one fetch has read from a partition, and how much of it the member wants. */
export interface Acquisition {
  readonly holder: RecordHolder;
  /** The offsets of the record batches, of which there is at least one, and of those in aborted transactions. */
  readonly batches: readonly InclusiveRange[];
  readonly aborted: readonly InclusiveRange[];
  readonly maxRecords: number;
  readonly batchSize: number;
  /** Whether `maxRecords` is a strict limit. Otherwise it is rounded up to a whole batch. */
  readonly isStrict: boolean;
}

/** Returns how many more records may be in flight. Finished records count until the start offset passes them. */
function freeLocks({ state }: ShareWork, part: SharePartition): number {
  return (
    shareGroupConfig(state, part.groupId, 'share.partition.max.record.locks') - (inFlightEnd(part) - part.startOffset)
  );
}

export function canAcquire(work: ShareWork, part: SharePartition): boolean {
  return part.isLoaded && (nextFetchOffset(part) < inFlightEnd(part) || freeLocks(work, part) > 0);
}

/** Locks available records for a member, and returns their ranges (SharePartition.acquire). */
export function acquireRecords(
  work: ShareWork,
  draft: PartitionDraft,
  acquisition: Acquisition,
): FetchedShare['acquiredRecords'] {
  const { holder, batches, aborted } = acquisition;
  const missing = { firstOffset: nextFetchOffset(draft), lastOffset: required(batches[0], 'a batch').firstOffset - 1 };
  if (rangeSize(missing) > 0) archiveMissing(work, draft, missing, 'compacted');
  let chosen = chooseRecords(work, draft, acquisition).map((run) => ({ ...run, deliveryCount: run.deliveryCount + 1 }));
  for (const range of aborted) {
    for (const run of rangesWithin(chosen, range))
      setRecordState(work, draft, run, { state: 'archived', cause: 'aborted' });
    chosen = spliceRanges(chosen, range, []);
  }
  chosen = joinRanges(
    chosen,
    (a, b) => a.batch.firstOffset === b.batch.firstOffset && a.deliveryCount === b.deliveryCount,
  );
  for (const run of chosen) setRecordState(work, draft, { ...run, holder }, { state: 'acquired', cause: 'fetch' });
  // No acknowledgment will follow aborted records that fill the window.
  if (chosen.length === 0 && freeLocks(work, draft) <= 0) advanceStartOffset(work, draft);
  return chosen.map(({ firstOffset, lastOffset, deliveryCount }) => ({ firstOffset, lastOffset, deliveryCount }));
}

/** Chooses available records, one in-flight batch after another. */
function chooseRecords(work: ShareWork, draft: PartitionDraft, acquisition: Acquisition): readonly RecordRun[] {
  const { batches, maxRecords, isStrict } = acquisition;
  const limit = shareGroupConfig(work.state, draft.groupId, 'share.delivery.count.limit');
  const free = freeLocks(work, draft);
  const lastOffset = Math.min(
    required(batches.at(-1), 'a batch').lastOffset,
    free > 0 ? Infinity : inFlightEnd(draft) - 1,
  );
  let wanted = free > 0 ? Math.min(maxRecords, free) : maxRecords;
  const chosen: RecordRun[] = [];
  for (let firstOffset = nextFetchOffset(draft); firstOffset <= lastOffset && wanted > 0;) {
    const [next] = rangesWithin(draft.runs, { firstOffset, lastOffset });
    const run =
      next?.firstOffset === firstOffset
        ? next
        : newBatch({ firstOffset, lastOffset: (next?.firstOffset ?? lastOffset + 1) - 1 }, wanted, acquisition);
    if (run !== next) putRun(draft, run);
    const available = rangesWithin(draft.runs, {
      firstOffset,
      lastOffset: Math.min(lastOffset, run.batch.lastOffset),
    }).filter(({ state }) => state === 'available');
    const taken = takeFromBatch(available, { maxCount: isStrict ? wanted : Infinity, limit });
    if (available.some(({ deliveryCount }) => deliveryCount >= suspectCount(limit)))
      return chosen.length > 0 ? chosen : taken;
    chosen.push(...taken);
    wanted -= totalSize(taken);
    firstOffset = run.batch.lastOffset + 1;
  }
  return chosen;
}

/** Starts an in-flight batch in a range that has none. It ends with a record batch. */
function newBatch(
  { firstOffset, lastOffset }: InclusiveRange,
  wanted: number,
  { batches, batchSize, isStrict }: Acquisition,
): RecordRun {
  const lastWanted = firstOffset + wanted - 1;
  const containing = batches.find((batch) => batch.firstOffset <= lastWanted && lastWanted <= batch.lastOffset);
  const following = isStrict
    ? undefined
    : batches.find((batch) => batch.firstOffset - firstOffset >= Math.max(1, batchSize));
  return newRecordRun({
    firstOffset,
    lastOffset: Math.min(lastOffset, containing?.lastOffset ?? lastWanted, (following?.firstOffset ?? Infinity) - 1),
  });
}

/** Returns the delivery count from which records are delivered apart from other batches. */
function suspectCount(limit: number): number {
  return Math.max(2, Math.ceil(limit / 2));
}

/**
 * Takes the available records of one batch. A batch that keeps failing is halved with each delivery, and the last
 * delivery has a single record, so that a poison record does not get its neighbours archived.
 */
function takeFromBatch(
  available: readonly RecordRun[],
  { maxCount, limit }: { readonly maxCount: number; readonly limit: number },
): readonly RecordRun[] {
  const suspect = available.find(({ deliveryCount }) => deliveryCount >= suspectCount(limit));
  const taken: RecordRun[] = [];
  let left = maxCount;
  for (const run of available) {
    if (limit > 2 && run.deliveryCount === limit - 1)
      return taken.length > 0 ? taken : [{ ...run, lastOffset: run.firstOffset }];
    if (run === suspect) {
      const allowed =
        Math.max(1, rangeSize(run.batch) >> (run.deliveryCount - suspectCount(limit) + 1)) - totalSize(taken);
      if (allowed > 0) left = Math.min(left, allowed);
    }
    taken.push({ ...run, lastOffset: Math.min(run.lastOffset, run.firstOffset + left - 1) });
    left -= rangeSize(run);
    if (left <= 0) break;
  }
  return taken;
}
