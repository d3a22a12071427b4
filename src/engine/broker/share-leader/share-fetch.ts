import type { LogState } from '../../log/log-state.ts';
import { type ReadResult, readLog, abortedTransactions } from '../../log/read.ts';
import type { AbortedTxn } from '../../protocol/generated/aborted-txn.ts';
import type { ShareFetchRequest } from '../../protocol/generated/share-fetch-request.ts';
import { totalSize, rangesOverlap, type InclusiveRange } from '../../protocol/offset-ranges.ts';
import { baseOffset, producerId, isControlBatch, lastOffset } from '../../protocol/record-batch.ts';
import { type TopicIdPartition, sameIdPartition, RECORD_LIMIT_MODE } from '../../protocol/share-protocol.ts';
import type { ShareWork } from '../coordinators/share-work.ts';
import { groupOverrides } from '../groups/group-state.ts';
import { upperBound } from '../responses/read-partition.ts';
import { type SharePartition, nextFetchOffset, inFlightEnd, sharePartitionKey } from '../shares/share-partition.ts';
import {
  type ShareError,
  type FetchedShare,
  type ShareRequest,
  shareError,
  NO_SHARE_ERROR,
} from '../shares/share-state.ts';
import { canAcquire, type Acquisition, acquireRecords } from './acquire.ts';
import { ledReplica, ensureSharePartition } from './load-partition.ts';
import { changeSharePartition, archiveMissing } from './record-states.ts';
import { mapSet } from '../../kernel/persistent-map.ts';

interface Source {
  readonly part: SharePartition;
  readonly log: LogState;
}

function emptyResult({ topicId, partition }: TopicIdPartition, error: ShareError): FetchedShare {
  return { topicId, partition, ...error, records: [], acquiredRecords: [] };
}

/** Gives up on one partition of a waiting fetch. */
export function withFailedPartition(request: ShareRequest, id: TopicIdPartition, error: ShareError): ShareRequest {
  if (request.fetch === null) return request;
  const partitions = request.fetch.partitions.filter((other) => !sameIdPartition(id, other));
  return {
    ...request,
    fetch: partitions.length === 0 ? null : { ...request.fetch, partitions },
    fetched: [...request.fetched, emptyResult(id, error)],
  };
}

/** Completes a request's fetch if there are enough bytes or its time is up (DelayedShareFetch). */
export function tryShareFetch(work: ShareWork, waiting: ShareRequest, timing: 'mayWait' | 'expired'): ShareRequest {
  if (waiting.fetch === null) return waiting;
  const {
    groupId,
    holder,
    fetch: { body, partitions },
  } = waiting;
  let request = waiting;
  const sources: Source[] = [];
  for (const { topicId, partition } of partitions) {
    const id = { groupId, topicId, partition };
    const replica = ledReplica(work.state, id);
    if (typeof replica === 'string') request = withFailedPartition(request, id, shareError(replica));
    else if (body.maxRecords === 0 || body.maxBytes === 0) continue;
    else sources.push({ part: ensureSharePartition(work, id, replica), log: replica.log });
  }
  const reads = readSources(
    work,
    groupId,
    inReadOrder(
      work,
      sources.filter(({ part }) => canAcquire(work, part)),
    ),
    body,
  );
  const sizeBytes = reads.reduce((sum, { read }) => sum + (read.error === null ? read.sizeBytes : Infinity), 0);
  if (
    timing === 'mayWait' &&
    sources.length > 0 &&
    (reads.length === 0 || sizeBytes < Math.min(body.minBytes, body.maxBytes))
  )
    return request;
  let { maxRecords } = body;
  const fetched = reads.map((source) => {
    const result = deliver(work, source, {
      holder,
      maxRecords,
      batchSize: body.batchSize,
      isStrict: body.shareAcquireMode === RECORD_LIMIT_MODE,
    });
    maxRecords -= totalSize(result.acquiredRecords);
    return result;
  });
  return { ...request, fetch: null, fetched: [...fetched, ...request.fetched] };
}

/**
 * Records each partition's fetch offset, and moves a partition to the end if that offset has changed. Kafka reads
 * such a partition separately, and appends the result to the others (DelayedShareFetch.combineLogReadResponse).
 */
function inReadOrder({ share }: ShareWork, sources: readonly Source[]): readonly Source[] {
  const unmoved: Source[] = [];
  const moved: Source[] = [];
  for (const source of sources) {
    const lastFetchOffset = nextFetchOffset(source.part);
    if (lastFetchOffset === source.part.lastFetchOffset) unmoved.push(source);
    else {
      const part = { ...source.part, lastFetchOffset };
      share.partitions = mapSet(share.partitions, sharePartitionKey(part), part);
      moved.push({ ...source, part });
    }
  }
  return [...unmoved, ...moved];
}

interface SourceRead extends Source {
  readonly read: ReadResult;
  readonly aborted: readonly AbortedTxn[];
}

/** Reads each partition from its first available record, with an equal share of the byte limit. */
function readSources(
  { state }: ShareWork,
  groupId: string,
  sources: readonly Source[],
  body: ShareFetchRequest,
): readonly SourceRead[] {
  const isCommitted =
    groupOverrides(state.groupCoordinator, groupId)['share.isolation.level']?.trim() === 'read_committed';
  const maxBytes = Math.max(0, Math.floor(Math.min(body.maxBytes, state.config.fetchMaxBytes) / sources.length));
  let minOneMessage = true;
  return sources.map(({ part, log }) => {
    const startOffset = Math.min(nextFetchOffset(part), log.logEndOffset);
    const read = readLog(log, {
      startOffset,
      maxBytes,
      minOneMessage,
      upperBound: upperBound(log, isCommitted ? 'txnCommitted' : 'highWatermark'),
    });
    if (read.error === null && read.sizeBytes > 0) minOneMessage = false;
    return {
      part,
      log,
      read,
      aborted: isCommitted && read.error === null ? abortedTransactions(log, read, startOffset) : [],
    };
  });
}

/** Acquires records from what was read, and returns them with the batches that contain them. */
function deliver(
  work: ShareWork,
  { part, log, read, aborted }: SourceRead,
  wanted: Omit<Acquisition, 'batches' | 'aborted'>,
): FetchedShare {
  if (read.error === 'CORRUPT_MESSAGE') return emptyResult(part, shareError(read.error));
  const empty = emptyResult(part, NO_SHARE_ERROR);
  if (read.error !== null) {
    changeSharePartition(work, part, (draft) =>
      archiveMissing(work, draft, { firstOffset: part.startOffset, lastOffset: log.logStartOffset - 1 }, 'deleted'),
    );
    return empty;
  }
  const [first] = read.batches;
  if (first === undefined || wanted.maxRecords <= 0) return empty;
  const reach = Math.max(inFlightEnd(part), baseOffset(first)) + wanted.maxRecords;
  const beyond = read.batches.findIndex((batch) => baseOffset(batch) >= reach);
  const batches = beyond < 0 ? read.batches : read.batches.slice(0, beyond + 1);
  const isAborted = (batch: Uint8Array): boolean =>
    aborted.some(
      (txn) => txn.producerId === producerId(batch) && !isControlBatch(batch) && rangesOverlap(txn, offsetsOf(batch)),
    );
  const acquiredRecords = changeSharePartition(work, part, (draft) =>
    acquireRecords(work, draft, {
      ...wanted,
      batches: batches.map(offsetsOf),
      aborted: batches.filter(isAborted).map(offsetsOf),
    }),
  );
  const span = {
    firstOffset: acquiredRecords[0]?.firstOffset ?? Infinity,
    lastOffset: acquiredRecords.at(-1)?.lastOffset ?? -1,
  };
  const records = batches.filter((batch) => rangesOverlap(span, offsetsOf(batch)));
  const sizeBytes = records.reduce((sum, batch) => sum + batch.length, 0);
  if (sizeBytes > 0)
    work.scope.effects.push({ type: 'read', path: read.path, position: read.position, sizeBytes, by: 'sendfile' });
  return { ...empty, records, acquiredRecords };
}

function offsetsOf(batch: Uint8Array): InclusiveRange {
  return { firstOffset: baseOffset(batch), lastOffset: lastOffset(batch) };
}
