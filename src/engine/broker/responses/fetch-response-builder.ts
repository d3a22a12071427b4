import { withFlippedBits } from '../../kernel/bytes.ts';
import type { ReadEffect } from '../../kernel/system.ts';
import type { Uuid } from '../../kernel/units.ts';
import { firstCorruptHeader } from '../../log/read.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import { NO_SESSION } from '../../protocol/fetch-metadata.ts';
import {
  fetchResponseEpochEndOffset,
  fetchResponseLeaderIdAndEpoch,
  fetchResponseSnapshotId,
  type FetchResponse,
  type FetchResponseFetchableTopicResponse,
  type FetchResponsePartitionData,
} from '../../protocol/generated/fetch-response.ts';
import { getPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { FetchedPartition } from '../fetch-sessions/fetch-session.ts';
import type { FetchParams, RejectedPartition } from '../state/delayed-operations.ts';
import { currentLeader, endpointsOf } from './current-leader.ts';
import { NO_PREFERRED_REPLICA } from './preferred-read-replica.ts';
import { isUnchanged, readPartition, failedRead, type PartitionRead } from './read-partition.ts';

const NO_DIVERGENCE = fetchResponseEpochEndOffset();
const NO_LEADER = fetchResponseLeaderIdAndEpoch();
const NO_SNAPSHOT = fetchResponseSnapshotId();
const NO_RECORDS: readonly Uint8Array[] = [];
const NO_RESPONSES: readonly FetchResponseFetchableTopicResponse[] = [];
const FIRST_VERSION_WITH_LEADERS = 16;

/** Accumulates a fetch's results while its partitions are read in order within the remaining size limit. */
export interface FetchReadState {
  readonly params: FetchParams;
  /** The results, which omit unchanged partitions. */
  readonly found: FoundPartition[];
  limitBytes: number;
  minOneMessage: boolean;
  mustRespond: boolean;
  /** The disk reads that are performed when the response is sent. */
  readonly fileReads: ReadEffect[];
}

export interface FoundPartition {
  readonly requested: FetchedPartition;
  readonly read: PartitionRead;
}

export interface PartitionResponse {
  readonly requested: FetchedPartition;
  readonly data: FetchResponsePartitionData;
}

export function startReading(params: FetchParams): FetchReadState {
  return { params, found: [], limitBytes: params.maxBytes, minOneMessage: true, mustRespond: false, fileReads: [] };
}

export function bytesRead({ found }: FetchReadState): number {
  let sizeBytes = 0;
  for (const { read } of found) sizeBytes += read.sizeBytes;
  return sizeBytes;
}

/**
 * Reads one partition and deducts its bytes from the limit. The first partition with records may exceed the limit, so
 * that the fetcher makes progress.
 */
export function readNext(
  state: BrokerState,
  requested: FetchedPartition,
  reading: FetchReadState,
  scope: BrokerScope,
): PartitionRead {
  const limits = { maxBytes: reading.limitBytes, minOneMessage: reading.minOneMessage, nowMs: scope.context.nowMs };
  const read = applyDiskCorruption(state, requested, readPartition(state, requested, reading.params, limits), scope);
  if (read.fileRead !== null) {
    reading.minOneMessage = false;
    reading.fileReads.push(read.fileRead);
  }
  reading.limitBytes = Math.max(0, reading.limitBytes - read.sizeBytes);
  if (read.error !== null || read.divergingEpoch !== null || read.preferredReadReplica !== NO_PREFERRED_REPLICA)
    reading.mustRespond = true;
  reading.found.push({ requested, read });
  return read;
}

/**
 * Applies disk corruption to a read. A leader does not check CRCs, but it navigates by batch headers. It returns
 * CORRUPT_MESSAGE for offsets between a corrupt header and the next index entry, and stops reading at the next corrupt
 * header.
 */
function applyDiskCorruption(
  state: BrokerState,
  requested: FetchedPartition,
  read: PartitionRead,
  scope: BrokerScope,
): PartitionRead {
  const { fileRead } = read;
  const flipped = fileRead === null ? null : scope.context.flippedBits(fileRead.path);
  if (fileRead === null || flipped === null) return read;
  const corruptAt = firstCorruptHeader(
    requirePartition(state, requested.key).log,
    requested.fetch.fetchOffset,
    flipped,
  );
  if (corruptAt <= fileRead.position) return failedRead('CORRUPT_MESSAGE');
  const records: Uint8Array[] = [];
  let end = fileRead.position;
  for (const batch of withFlippedBits(read.records, fileRead.position, flipped)) {
    if (end >= corruptAt) break;
    records.push(batch);
    end += batch.length;
  }
  const sizeBytes = end - fileRead.position;
  return { ...read, records, sizeBytes, fileRead: { ...fileRead, sizeBytes } };
}

/** Reads all partitions again with their current data and offsets, as a delayed fetch does on completion. */
export function readAll(
  state: BrokerState,
  partitions: readonly FetchedPartition[],
  params: FetchParams,
  scope: BrokerScope,
): FetchReadState {
  const reading = startReading(params);
  for (const requested of partitions) {
    const partition = getPartition(state, requested.key);
    if (partition === null || !isUnchanged(partition, requested, params)) readNext(state, requested, reading, scope);
  }
  return reading;
}

/** Builds the response entries for the partitions that were read, followed by the rejected ones. */
export function buildPartitionResponses(
  state: BrokerState,
  found: readonly FoundPartition[],
  { refused, params }: { readonly refused: readonly RejectedPartition[]; readonly params: FetchParams },
): readonly PartitionResponse[] {
  const entries: PartitionResponse[] = [];
  for (const { requested, read } of found)
    entries.push({ requested, data: partitionResponse(state, requested, read, params) });
  for (const { requested, error } of refused)
    entries.push({ requested, data: partitionErrorResponse(requested, error) });
  return entries;
}

function partitionResponse(
  state: BrokerState,
  requested: FetchedPartition,
  read: PartitionRead,
  params: FetchParams,
): FetchResponsePartitionData {
  const { divergingEpoch } = read;
  return {
    partitionIndex: requested.fetch.partition,
    errorCode: read.error === null ? 0 : errorCode(read.error),
    highWatermark: read.highWatermark,
    lastStableOffset: read.lastStableOffset,
    logStartOffset: read.logStartOffset,
    divergingEpoch:
      divergingEpoch === null
        ? NO_DIVERGENCE
        : { epoch: divergingEpoch.leaderEpoch, endOffset: divergingEpoch.endOffset },
    currentLeader: read.error === null ? NO_LEADER : leaderHint(state, requested, read.error, params),
    snapshotId: NO_SNAPSHOT,
    abortedTransactions:
      read.abortedTransactions?.map(({ producerId, firstOffset }) => ({ producerId, firstOffset })) ?? null,
    preferredReadReplica: read.preferredReadReplica,
    records: read.records,
  };
}

/** Returns the current leader for a fetcher that contacted the wrong broker (KIP-951). */
function leaderHint(
  state: BrokerState,
  requested: FetchedPartition,
  error: ErrorName,
  params: FetchParams,
): FetchResponsePartitionData['currentLeader'] {
  if (
    params.version < FIRST_VERSION_WITH_LEADERS ||
    (error !== 'NOT_LEADER_OR_FOLLOWER' && error !== 'FENCED_LEADER_EPOCH')
  )
    return NO_LEADER;
  return currentLeader(state, requested.topic, requested.fetch.partition);
}

function partitionErrorResponse(requested: FetchedPartition, error: ErrorName): FetchResponsePartitionData {
  return {
    partitionIndex: requested.fetch.partition,
    errorCode: errorCode(error),
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    divergingEpoch: NO_DIVERGENCE,
    currentLeader: NO_LEADER,
    snapshotId: NO_SNAPSHOT,
    abortedTransactions: [],
    preferredReadReplica: NO_PREFERRED_REPLICA,
    records: NO_RECORDS,
  };
}

export function fetchResponseOf(
  state: BrokerState,
  sessionId: number,
  entries: readonly PartitionResponse[],
): FetchResponse {
  const leaders: number[] = [];
  for (const { data } of entries) if (data.currentLeader.leaderId >= 0) leaders.push(data.currentLeader.leaderId);
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    sessionId,
    responses: groupByTopic(entries),
    nodeEndpoints: endpointsOf(state, leaders),
  };
}

/** Builds the response for a fetch session error, which contains no partitions. */
export function sessionErrorResponse(error: ErrorName): FetchResponse {
  return {
    throttleTimeMs: 0,
    errorCode: errorCode(error),
    sessionId: NO_SESSION,
    responses: NO_RESPONSES,
    nodeEndpoints: [],
  };
}

/** Groups consecutive partitions of the same topic into one entry (FetchResponse.toMessage). */
function groupByTopic(entries: readonly PartitionResponse[]): readonly FetchResponseFetchableTopicResponse[] {
  if (entries.length === 0) return NO_RESPONSES;
  const topics: { topic: string; topicId: Uuid; partitions: FetchResponsePartitionData[] }[] = [];
  for (const { requested, data } of entries) {
    const last = topics.at(-1);
    if (last !== undefined && last.topicId === requested.topicId && last.topic === requested.topic)
      last.partitions.push(data);
    else topics.push({ topic: requested.topic, topicId: requested.topicId, partitions: [data] });
  }
  return topics;
}

/** Emits the reads for sendfile, so that the next response waits for data that is not in the page cache. */
export function sendFiles(reading: FetchReadState, scope: BrokerScope): void {
  for (const read of reading.fileReads) scope.effects.push(read);
}
