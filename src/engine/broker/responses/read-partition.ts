import type { ReadEffect } from '../../kernel/system.ts';
import type { BrokerId, EpochMs, LeaderEpoch, Offset } from '../../kernel/units.ts';
import type { EpochEnd } from '../../log/epoch-cache.ts';
import { endOffsetForEpoch, lastStableOffset, latestLeaderEpoch, type LogState } from '../../log/log-state.ts';
import { abortedTransactions, readLog, type ReadData } from '../../log/read.ts';
import type { AbortedTxn } from '../../log/txn-index.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { getPartition, notHostedError, type BrokerState } from '../state/broker-state.ts';
import type { FetchedPartition } from '../fetch-sessions/fetch-session.ts';
import {
  isFromFollower,
  NO_FETCHED_EPOCH,
  type FetchIsolation,
  type FetchParams,
} from '../state/delayed-operations.ts';
import { shouldLeaderThrottle } from '../quotas/throttling.ts';
import { findPreferredReadReplica, NO_PREFERRED_REPLICA } from './preferred-read-replica.ts';
import { checkAccess, findFollower, type Partition } from '../partition/partition.ts';

/** The result of reading one partition, with the offsets from before the fetch had any effect (LogReadInfo). */
export interface PartitionRead {
  readonly error: ErrorName | null;
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly lastStableOffset: Offset;
  /** The point where the fetcher's log diverges from this one. If it is set, no records are returned. */
  readonly divergingEpoch: EpochEnd | null;
  readonly records: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** The broker that the consumer is redirected to instead of receiving records, or -1. */
  readonly preferredReadReplica: BrokerId;
  /** The aborted transactions for a read_committed consumer, and otherwise null. */
  readonly abortedTransactions: readonly AbortedTxn[] | null;
  /** The disk read needed to send the records, or null if there are none. */
  readonly fileRead: ReadEffect | null;
}

export interface ReadLimits {
  readonly maxBytes: number;
  readonly minOneMessage: boolean;
  /** The current time, used for the replication quota. */
  readonly nowMs: EpochMs;
}

const NO_RECORDS: readonly Uint8Array[] = [];

type FoundRecords = Pick<ReadData, 'batches' | 'sizeBytes' | 'path' | 'position'>;
const EMPTY_READ: FoundRecords = { batches: NO_RECORDS, sizeBytes: 0, path: '', position: 0 };

/**
 * Validates one partition in Kafka's order and reads complete batches without changing state
 * (ReplicaManager.readFromLog).
 */
export function readPartition(
  state: BrokerState,
  requested: FetchedPartition,
  params: FetchParams,
  limits: ReadLimits,
): PartitionRead {
  const { fetch } = requested;
  const partition = getPartition(state, requested.key);
  if (partition === null) return failedRead(notHostedError(state, requested.topic, fetch.partition));
  const error = fetchError(partition, requested, params);
  if (error !== null) return failedRead(error);
  const { log } = partition;
  const preferred = findPreferredReadReplica(state, partition, {
    rackId: params.rackId,
    fetchOffset: fetch.fetchOffset,
  });
  if (preferred !== NO_PREFERRED_REPLICA) return readResult(log, { preferredReadReplica: preferred });
  if (fetch.lastFetchedEpoch !== NO_FETCHED_EPOCH) {
    const divergence = compareEpochs(log, fetch);
    if (divergence === 'unknown') return failedRead('OFFSET_OUT_OF_RANGE');
    if (divergence !== null) return readResult(log, { divergingEpoch: divergence });
  }
  const maxBytes = Math.min(fetch.partitionMaxBytes, limits.maxBytes);
  const read = readLog(log, {
    startOffset: fetch.fetchOffset,
    maxBytes,
    upperBound: upperBound(log, params.isolation),
    minOneMessage: limits.minOneMessage,
  });
  if (read.error !== null) return failedRead(read.error);
  if (read.sizeBytes > 0 && shouldLeaderThrottle(state, partition, params.replicaId, limits.nowMs))
    return readResult(log, {});
  return readResult(log, {
    read,
    abortedTransactions: params.isolation === 'txnCommitted' ? abortedTransactions(log, read, fetch.fetchOffset) : null,
  });
}

/**
 * Returns whether a session partition has no new records or offsets to report. This is the fast path for most
 * partitions of most fetches.
 */
export function isUnchanged(partition: Partition, requested: FetchedPartition, params: FetchParams): boolean {
  const { log } = partition;
  const { fetchOffset, lastFetchedEpoch } = requested.fetch;
  return (
    requested.highWatermark === log.highWatermark &&
    requested.logStartOffset === log.logStartOffset &&
    fetchOffset === upperBound(log, params.isolation) &&
    (lastFetchedEpoch === NO_FETCHED_EPOCH || lastFetchedEpoch === latestLeaderEpoch(log)) &&
    // A leader checks for a closer replica on every fetch.
    (params.rackId === '' || partition.role.kind !== 'leader') &&
    fetchError(partition, requested, params) === null
  );
}

function fetchError(partition: Partition, requested: FetchedPartition, params: FetchParams): ErrorName | null {
  const { fetch } = requested;
  // The topic may have been deleted and recreated.
  const logTopicId = partition.log.topicId;
  if (logTopicId !== null && requested.topicId !== ZERO_UUID && requested.topicId !== logTopicId)
    return 'INCONSISTENT_TOPIC_ID';
  const error = checkAccess(partition, {
    currentLeaderEpoch: Math.max(NO_FETCHED_EPOCH, fetch.currentLeaderEpoch),
    onlyLeader: params.onlyLeader,
  });
  if (error !== null || !isFromFollower(params) || partition.role.kind !== 'leader') return error;
  if (findFollower(partition.role, params.replicaId) !== null) return null;
  // The epoch matches but the replica is not assigned, so its metadata is newer than this broker's.
  return fetch.currentLeaderEpoch === NO_FETCHED_EPOCH ? 'NOT_LEADER_OR_FOLLOWER' : 'UNKNOWN_LEADER_EPOCH';
}

/**
 * Returns where the fetcher's log diverges from this one, or null if it does not. Returns `unknown` if that cannot be
 * determined or the offset is below the log start.
 */
export function compareEpochs(
  log: LogState,
  fetch: { readonly lastFetchedEpoch: LeaderEpoch; readonly fetchOffset: Offset },
): EpochEnd | 'unknown' | null {
  // Fast path without allocation: the fetcher has the latest epoch and its offset is within the log.
  const { fetchOffset } = fetch;
  if (
    fetch.lastFetchedEpoch >= 0 &&
    fetch.lastFetchedEpoch === latestLeaderEpoch(log) &&
    fetchOffset >= log.logStartOffset &&
    fetchOffset <= log.logEndOffset
  )
    return null;
  const end = endOffsetForEpoch(log, fetch.lastFetchedEpoch);
  if (end.endOffset < 0 || end.leaderEpoch < 0 || fetch.fetchOffset < log.logStartOffset) return 'unknown';
  return end.leaderEpoch < fetch.lastFetchedEpoch || end.endOffset < fetch.fetchOffset ? end : null;
}

/** Returns the exclusive upper bound of a read at this isolation level. */
export function upperBound(log: LogState, isolation: FetchIsolation): Offset {
  switch (isolation) {
    case 'logEnd':
      return log.logEndOffset;
    case 'highWatermark':
      return log.highWatermark;
    case 'txnCommitted':
      return lastStableOffset(log);
  }
}

interface Found {
  readonly read?: FoundRecords;
  readonly divergingEpoch?: EpochEnd;
  readonly preferredReadReplica?: BrokerId;
  readonly abortedTransactions?: readonly AbortedTxn[] | null;
}

function readResult(
  log: LogState,
  { read = EMPTY_READ, divergingEpoch, preferredReadReplica, abortedTransactions: aborted }: Found,
): PartitionRead {
  const { sizeBytes } = read;
  return {
    error: null,
    highWatermark: log.highWatermark,
    logStartOffset: log.logStartOffset,
    logEndOffset: log.logEndOffset,
    lastStableOffset: lastStableOffset(log),
    divergingEpoch: divergingEpoch ?? null,
    records: read.batches,
    sizeBytes,
    preferredReadReplica: preferredReadReplica ?? NO_PREFERRED_REPLICA,
    abortedTransactions: aborted ?? null,
    fileRead:
      sizeBytes === 0 ? null : { type: 'read', path: read.path, position: read.position, sizeBytes, by: 'sendfile' },
  };
}

export function failedRead(error: ErrorName): PartitionRead {
  return {
    error,
    highWatermark: -1,
    logStartOffset: -1,
    logEndOffset: -1,
    lastStableOffset: -1,
    divergingEpoch: null,
    records: NO_RECORDS,
    sizeBytes: 0,
    preferredReadReplica: NO_PREFERRED_REPLICA,
    abortedTransactions: null,
    fileRead: null,
  };
}
