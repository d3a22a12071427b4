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

/** What one partition of a fetch gives. Offsets are those from before the fetch changed anything (LogReadInfo). */
export interface PartitionRead {
  readonly error: ErrorName | null;
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly lastStableOffset: Offset;
  /** The fetcher's log differs from this one beyond this end; no records then. */
  readonly divergingEpoch: EpochEnd | null;
  readonly records: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** The consumer is to read from that broker, and gets nothing here; -1 for none. */
  readonly preferredReadReplica: BrokerId;
  /** For a read_committed reader of these records; null for others. */
  readonly abortedTransactions: readonly AbortedTxn[] | null;
  /** What the answer's records cost the disk when they are sent; null without any. */
  readonly fileRead: ReadEffect | null;
}

export interface ReadLimits {
  readonly maxBytes: number;
  readonly minOneMessage: boolean;
  /** For the quota of throttled followers. */
  readonly nowMs: EpochMs;
}

const NO_RECORDS: readonly Uint8Array[] = [];

type FoundRecords = Pick<ReadData, 'batches' | 'sizeBytes' | 'path' | 'position'>;
const NOTHING: FoundRecords = { batches: NO_RECORDS, sizeBytes: 0, path: '', position: 0 };

/** ReplicaManager.readFromLog for one partition: checks in Kafka's order, then reads whole batches. Changes nothing. */
export function readPartition(
  state: BrokerState,
  asked: FetchedPartition,
  params: FetchParams,
  limits: ReadLimits,
): PartitionRead {
  const { fetch } = asked;
  const partition = getPartition(state, asked.key);
  if (partition === null) return refusedRead(notHostedError(state, asked.topic, fetch.partition));
  const error = fetchError(partition, asked, params);
  if (error !== null) return refusedRead(error);
  const { log } = partition;
  const preferred = findPreferredReadReplica(state, partition, {
    rackId: params.rackId,
    fetchOffset: fetch.fetchOffset,
  });
  if (preferred !== NO_PREFERRED_REPLICA) return readResult(log, { preferredReadReplica: preferred });
  if (fetch.lastFetchedEpoch !== NO_FETCHED_EPOCH) {
    const divergence = compareEpochs(log, fetch);
    if (divergence === 'unknown') return refusedRead('OFFSET_OUT_OF_RANGE');
    if (divergence !== null) return readResult(log, { divergingEpoch: divergence });
  }
  const maxBytes = Math.min(fetch.partitionMaxBytes, limits.maxBytes);
  const read = readLog(log, {
    startOffset: fetch.fetchOffset,
    maxBytes,
    upperBound: upperBound(log, params.isolation),
    minOneMessage: limits.minOneMessage,
  });
  if (read.error !== null) return refusedRead(read.error);
  if (read.sizeBytes > 0 && shouldLeaderThrottle(state, partition, params.replicaId, limits.nowMs))
    return readResult(log, {});
  return readResult(log, {
    read,
    abortedTransactions: params.isolation === 'txnCommitted' ? abortedTransactions(log, read, fetch.fetchOffset) : null,
  });
}

/**
 * Whether nothing is to be said about a partition that a session follows: no records, and offsets that the fetcher was told before. Most
 * partitions of most fetches are so, and cost no more than this look.
 */
export function hasNoNews(partition: Partition, asked: FetchedPartition, params: FetchParams): boolean {
  const { log } = partition;
  const { fetchOffset, lastFetchedEpoch } = asked.fetch;
  return (
    asked.highWatermark === log.highWatermark &&
    asked.logStartOffset === log.logStartOffset &&
    fetchOffset === upperBound(log, params.isolation) &&
    (lastFetchedEpoch === NO_FETCHED_EPOCH || lastFetchedEpoch === latestLeaderEpoch(log)) &&
    // A leader looks each time for a replica that is closer.
    (params.rackId === '' || partition.role.kind !== 'leader') &&
    fetchError(partition, asked, params) === null
  );
}

function fetchError(partition: Partition, asked: FetchedPartition, params: FetchParams): ErrorName | null {
  const { fetch } = asked;
  // The topic may have been deleted and made again.
  const logTopicId = partition.log.topicId;
  if (logTopicId !== null && asked.topicId !== ZERO_UUID && asked.topicId !== logTopicId)
    return 'INCONSISTENT_TOPIC_ID';
  const error = checkAccess(partition, { currentLeaderEpoch: fetch.currentLeaderEpoch, onlyLeader: params.onlyLeader });
  if (error !== null || !isFromFollower(params) || partition.role.kind !== 'leader') return error;
  if (findFollower(partition.role, params.replicaId) !== null) return null;
  // The epoch agrees, yet the replica is not assigned: its news is ahead of ours.
  return fetch.currentLeaderEpoch === NO_FETCHED_EPOCH ? 'NOT_LEADER_OR_FOLLOWER' : 'UNKNOWN_LEADER_EPOCH';
}

/** Where the fetcher's log parts from this one: null if it does not, `unknown` if that cannot be told or its offset is below the start. */
export function compareEpochs(
  log: LogState,
  fetch: { readonly lastFetchedEpoch: LeaderEpoch; readonly fetchOffset: Offset },
): EpochEnd | 'unknown' | null {
  // The usual case, told without making an answer: the fetcher has the latest epoch and stands within the log.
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

/** Nothing at or above it is returned. */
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
  { read = NOTHING, divergingEpoch, preferredReadReplica, abortedTransactions: aborted }: Found,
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

export function refusedRead(error: ErrorName): PartitionRead {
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
