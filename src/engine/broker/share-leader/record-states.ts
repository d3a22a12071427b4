import type { Mutable } from '../../kernel/mutable.ts';
import { mapGet, mapSet } from '../../kernel/persistent-map.ts';
import type { InstantUs } from '../../kernel/units.ts';
import { spliceRanges, rangesWithin, type InclusiveRange, totalSize } from '../../protocol/offset-ranges.ts';
import { type ShareWork, setShareTimer, shareGroupConfig, deadlineIn, traceShare } from '../coordinators/share-work.ts';
import { callPersister } from '../share-coordinator/persister.ts';
import {
  type SharePartition,
  type SharePartitionId,
  sharePartitionKey,
  type RecordRun,
  type RecordState,
  type RecordStateCause,
  isFinalState,
  newRecordRun,
  DELIVERY_STATES,
} from '../shares/share-partition.ts';
import type { OnSharePartition } from '../shares/trace.ts';

/** A share partition while a step changes it. */
export type PartitionDraft = Mutable<SharePartition>;

export function findSharePartition({ share }: ShareWork, id: SharePartitionId): SharePartition | null {
  return mapGet(share.partitions, sharePartitionKey(id)) ?? null;
}

/** Applies a change to a share partition, stores it, and sets its timer to the first lock that will expire. */
export function changeSharePartition<Result>(
  work: ShareWork,
  before: SharePartition,
  change: (draft: PartitionDraft) => Result,
): Result {
  const draft = { ...before };
  const result = change(draft);
  const key = sharePartitionKey(draft);
  work.share.partitions = mapSet(work.share.partitions, key, draft);
  if (firstExpiryUs(draft) !== firstExpiryUs(before)) setShareTimer(work, ['lock', key], firstExpiryUs(draft));
  return result;
}

function firstExpiryUs({ runs }: SharePartition): InstantUs {
  return runs.reduce((firstUs, run) => (isHeld(run) ? Math.min(firstUs, run.lockedUntilUs) : firstUs), Infinity);
}

/** Returns whether a member holds the records and has not acknowledged them yet. */
export function isHeld({ state, pending }: RecordRun): boolean {
  return state === 'acquired' && pending === null;
}

export function shareTraceFields(
  { state }: ShareWork,
  { groupId, topic, partition, leaderEpoch }: SharePartition,
): OnSharePartition {
  return { brokerId: state.identity.brokerId, groupId, topic, partition, leaderEpoch };
}

export function putRun(draft: PartitionDraft, run: RecordRun): void {
  draft.runs = spliceRanges(draft.runs, run, [run]);
}

/** Changes the state of records and traces it. Acquired records get a new lock. Every change of state passes through here. */
export function setRecordState(
  work: ShareWork,
  draft: PartitionDraft,
  run: RecordRun,
  { state, cause }: { readonly state: RecordState; readonly cause: RecordStateCause },
): void {
  const lockMs =
    state === 'acquired' ? shareGroupConfig(work.state, draft.groupId, 'share.record.lock.duration.ms') : 0;
  putRun(draft, { ...run, state, cause, pending: null, lockedUntilUs: deadlineIn(work, lockMs) });
  const { firstOffset, lastOffset, deliveryCount, holder } = run;
  traceShare(work, {
    type: 'ShareRecordsChanged',
    ...shareTraceFields(work, draft),
    firstOffset,
    lastOffset,
    state,
    cause,
    deliveryCount,
    memberId: holder?.memberId ?? '',
    clientId: holder?.clientId ?? '',
    lockMs,
  });
}

/** Returns the state of records after a delivery that did not succeed. */
export function stateAfterRelease(
  { state }: ShareWork,
  { groupId }: SharePartition,
  { deliveryCount }: RecordRun,
): RecordState {
  return deliveryCount >= shareGroupConfig(state, groupId, 'share.delivery.count.limit') ? 'archived' : 'available';
}

/** Moves the start offset past the finished records at the start. */
export function advanceStartOffset(work: ShareWork, draft: PartitionDraft): void {
  let startOffset = draft.startOffset;
  for (const run of draft.runs) {
    if (run.firstOffset > startOffset || !isFinalState(run.state)) break;
    startOffset = run.lastOffset + 1;
  }
  if (startOffset === draft.startOffset) return;
  draft.startOffset = startOffset;
  draft.runs = rangesWithin(draft.runs, { firstOffset: startOffset });
  traceShare(work, { type: 'ShareStartOffsetMoved', ...shareTraceFields(work, draft), startOffset });
}

/** Archives the records that the log no longer has. After compaction, members keep those that they have acquired. */
export function archiveMissing(
  work: ShareWork,
  draft: PartitionDraft,
  range: InclusiveRange,
  cause: 'compacted' | 'deleted',
): void {
  const runs = rangesWithin(draft.runs, range).reduce(
    (filled, run) => spliceRanges(filled, run, [run]),
    [newRecordRun(range)],
  );
  for (const run of runs)
    if (cause === 'deleted' ? !isFinalState(run.state) : run.state === 'available')
      setRecordState(work, draft, run, { state: 'archived', cause });
  advanceStartOffset(work, draft);
}

/** Sends new states to the share coordinator. The start offset is the one from before they take effect. */
export function persistRuns(
  work: ShareWork,
  part: SharePartition,
  changed: readonly RecordRun[],
  writeId: number,
): void {
  const { groupId, topicId, partition, stateEpoch, leaderEpoch, startOffset, loadId } = part;
  const stateBatches = changed.map((run) => ({
    firstOffset: run.firstOffset,
    lastOffset: run.lastOffset,
    deliveryState: DELIVERY_STATES[(run.pending ?? run).state],
    deliveryCount: run.deliveryCount,
  }));
  const deliveryCompleteCount = totalSize(part.runs.filter((run) => isFinalState((run.pending ?? run).state)));
  callPersister(
    work,
    [
      {
        api: 'WriteShareGroupState',
        groupId,
        topicId,
        partition,
        stateEpoch,
        leaderEpoch,
        startOffset,
        deliveryCompleteCount,
        stateBatches,
      },
    ],
    { type: 'write', loadId, writeId },
  );
}

/** Takes back the records whose lock has expired. Unlike an acknowledgment, this does not wait for the write. */
export function expireLocks(work: ShareWork, draft: PartitionDraft): void {
  const expired = draft.runs
    .filter((run) => isHeld(run) && run.lockedUntilUs <= work.scope.context.nowUs)
    .map((run) => ({ ...run, state: stateAfterRelease(work, draft, run) }));
  for (const run of expired) setRecordState(work, draft, run, { state: run.state, cause: 'lockExpired' });
  if (expired.length > 0) persistRuns(work, draft, expired, work.share.nextId++);
}
