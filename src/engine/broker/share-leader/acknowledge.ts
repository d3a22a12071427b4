import { required } from '../../kernel/assert.ts';
import type { ShareAcknowledgeRequestAcknowledgementBatch } from '../../protocol/generated/share-acknowledge-request.ts';
import {
  rangeSize,
  rangesWithin,
  rangesOverlap,
  type InclusiveRange,
  joinRanges,
} from '../../protocol/offset-ranges.ts';
import { type AcknowledgeType, ACKNOWLEDGE_TYPES } from '../../protocol/share-protocol.ts';
import type { ShareWork } from '../coordinators/share-work.ts';
import { groupOverrides } from '../groups/group-state.ts';
import type { RecordRun, SharePartition } from '../shares/share-partition.ts';
import { type ShareError, shareError, NO_SHARE_ERROR } from '../shares/share-state.ts';
import {
  type PartitionDraft,
  isHeld,
  setRecordState,
  stateAfterRelease,
  putRun,
  persistRuns,
  advanceStartOffset,
} from './record-states.ts';

type Batch = ShareAcknowledgeRequestAcknowledgementBatch;

interface Change {
  readonly run: RecordRun;
  readonly cause: AcknowledgeType | 'sessionClosed';
}

/** Returns whether a partition's batches are in order and have valid types (KafkaApis.validateAcknowledgementBatches). */
export function areWellFormed(batches: readonly Batch[], { isRenewAck }: { readonly isRenewAck: boolean }): boolean {
  return batches.every(
    (batch, index) =>
      rangeSize(batch) > 0 &&
      batch.firstOffset >= (batches[index - 1]?.lastOffset ?? -1) &&
      [1, rangeSize(batch)].includes(batch.acknowledgeTypes.length) &&
      batch.acknowledgeTypes.every(
        (type) => ACKNOWLEDGE_TYPES[type] !== undefined && (isRenewAck || ACKNOWLEDGE_TYPES[type] !== 'renew'),
      ),
  );
}

/**
 * Applies all of a member's acknowledgments for a partition, or none (SharePartition.acknowledge). Returns the result, or
 * the id of the write that decides it. Offsets before the start offset are ignored.
 */
export function acknowledgeRecords(
  work: ShareWork,
  draft: PartitionDraft,
  memberId: string,
  batches: readonly Batch[],
): ShareError | number {
  const overrides = groupOverrides(work.state.groupCoordinator, draft.groupId);
  const mayRenew = overrides['share.renew.acknowledge.enable']?.trim().toLowerCase() !== 'false';
  const changes: Change[] = [];
  for (const batch of batches.filter(({ lastOffset }) => lastOffset >= draft.startOffset)) {
    const error = rangeError(draft, batch);
    if (error !== null) return error;
    for (const { cause, ...range } of rangesByType(batch))
      for (const run of rangesWithin(draft.runs, range)) {
        const previous = changes.at(-1);
        const isRepeated = previous !== undefined && previous.cause !== 'renew' && rangesOverlap(previous.run, run);
        if (!isHeld(run) || isRepeated)
          return shareError('INVALID_RECORD_STATE', 'The offset cannot be acknowledged. The offset is not acquired.');
        if (run.holder?.memberId !== memberId)
          return shareError('INVALID_RECORD_STATE', 'Member is not the owner of offset');
        if (cause === 'renew' && !mayRenew)
          return shareError('INVALID_RECORD_STATE', 'Renewing acquisition locks is not enabled for the group.');
        changes.push({ run, cause });
      }
  }
  return beginChanges(work, draft, changes) ?? NO_SHARE_ERROR;
}

function rangeError({ runs, startOffset }: SharePartition, batch: Batch): ShareError | null {
  const last = rangesWithin(runs, { lastOffset: batch.lastOffset }).at(-1);
  if (last === undefined || (runs[0]?.firstOffset ?? 0) > Math.max(startOffset, batch.firstOffset))
    return batch.firstOffset < startOffset
      ? shareError('UNKNOWN_SERVER_ERROR', null)
      : shareError(
          'INVALID_RECORD_STATE',
          'Batch record not found. The request batch offsets are not found in the cache.',
        );
  if (last.lastOffset === batch.lastOffset) return null;
  return shareError(
    'INVALID_REQUEST',
    `Batch record not found. The ${last.lastOffset < batch.firstOffset ? 'first' : 'last'} offset in request is past acquired records.`,
  );
}

/** Splits a batch, which has one type for all offsets or one for each, into ranges of the same type. */
function rangesByType({
  firstOffset,
  lastOffset,
  acknowledgeTypes,
}: Batch): readonly (InclusiveRange & { readonly cause: AcknowledgeType })[] {
  const ranges = acknowledgeTypes.map((type, index) => ({
    firstOffset: firstOffset + index,
    lastOffset: acknowledgeTypes.length === 1 ? lastOffset : firstOffset + index,
    cause: required(ACKNOWLEDGE_TYPES[type], 'a valid type'),
  }));
  return joinRanges(ranges, (a, b) => a.cause === b.cause);
}

/** Releases the records of a member whose session has ended. */
export function releaseRecordsOf(work: ShareWork, draft: PartitionDraft, memberId: string): void {
  beginChanges(
    work,
    draft,
    draft.runs
      .filter((run) => isHeld(run) && run.holder?.memberId === memberId)
      .map((run) => ({ run, cause: 'sessionClosed' })),
  );
}

/** Renews locks and writes the other changes. Returns the id of the write, if there is one. */
function beginChanges(work: ShareWork, draft: PartitionDraft, changes: readonly Change[]): number | null {
  const writeId = work.share.nextId++;
  const written: RecordRun[] = [];
  for (const { run, cause } of changes) {
    if (cause === 'renew') setRecordState(work, draft, run, { state: 'acquired', cause });
    else {
      const unsuccessful = cause === 'reject' || cause === 'gap' ? 'archived' : stateAfterRelease(work, draft, run);
      written.push({ ...run, pending: { writeId, cause, state: cause === 'accept' ? 'acknowledged' : unsuccessful } });
    }
  }
  if (written.length === 0) return null;
  for (const run of written) putRun(draft, run);
  persistRuns(work, draft, written, writeId);
  return writeId;
}

/** Applies the changes of a write that succeeded. After a failure, the member holds the records until their lock expires. */
export function finishChanges(work: ShareWork, draft: PartitionDraft, writeId: number, result: ShareError): void {
  for (const run of draft.runs) {
    if (run.pending?.writeId !== writeId) continue;
    if (result.errorCode === 0) setRecordState(work, draft, run, run.pending);
    else putRun(draft, { ...run, pending: null });
  }
  advanceStartOffset(work, draft);
}
