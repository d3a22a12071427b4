import { appendAsFollower, type AppendResult } from '../../log/append.ts';
import type { EpochEnd } from '../../log/epoch-cache.ts';
import { incrementLogStartOffset } from '../../log/retention.ts';
import { truncateFully } from '../../log/truncate.ts';
import { onSessionResponse, type SessionPartition } from '../../network-client/fetch-session-handler.ts';
import { errorName } from '../../protocol/errors.ts';
import type { FetchResponse, FetchResponsePartitionData } from '../../protocol/generated/fetch-response.ts';
import { baseOffset, lastOffset, partitionLeaderEpoch } from '../../protocol/record-batch.ts';
import { getPartition, putPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { scheduleFileDeletion } from '../logs/file-deletion.ts';
import { completeFetches } from '../purgatory/completion.ts';
import { isThrottled, recordTransfer } from '../quotas/throttling.ts';
import { moveHighWatermark } from '../partition/high-watermark.ts';
import { replicaTraceFields, withLog, type Partition } from '../partition/partition.ts';
import { traceAppend } from '../partition/trace-append.ts';
import {
  copyFetcher,
  findFetcherPartition,
  getFetcher,
  isReadyForFetch,
  putFetcher,
  updateAndMoveToEnd,
} from './fetcher-state.ts';
import { requestLatestOffset } from './out-of-range.ts';
import { delayPartitions, markPartitionFailed, onFenced } from './partition-errors.ts';
import { fetchingFrom, truncateReplica, truncationOf } from './truncation.ts';
import type { FetcherPartition } from '../state/replica-fetcher-state.ts';

/** The work deferred until all partitions of a response have been processed. */
interface DeferredWork {
  readonly diverging: { readonly key: string; readonly end: EpochEnd }[];
  readonly delayed: string[];
  readonly outOfRange: SessionPartition[];
  readonly movedHighWatermark: string[];
}

/**
 * Appends fetched records, updates high watermarks, truncates diverging logs and backs off after errors
 * (AbstractFetcherThread.processFetchRequest).
 */
export function onFetchResponse(
  state: BrokerState,
  owner: string,
  body: FetchResponse,
  scope: BrokerScope,
): BrokerState {
  const fetcher = getFetcher(state, owner);
  if (fetcher === null || fetcher.request === null || fetcher.request.kind !== 'fetch') return state;
  const { handler, usable } = onSessionResponse(fetcher.session, body);
  const updated = copyFetcher(fetcher);
  updated.session = handler;
  updated.request = null;
  const deferred: DeferredWork = { diverging: [], delayed: [], outOfRange: [], movedHighWatermark: [] };
  let next = putFetcher(state, updated);
  // Kafka throws if the two brokers disagree about topic ids. Any other session error just makes the next fetch a full
  // one.
  if (errorName(body.errorCode) === 'FETCH_SESSION_TOPIC_ID_ERROR')
    for (const { key } of fetcher.partitions) deferred.delayed.push(key);
  if (usable) {
    for (const topic of body.responses) {
      for (const data of topic.partitions) {
        const requested = handler.partitions.find(
          (each) => each.fetch.partition === data.partitionIndex && each.topicId === topic.topicId,
        );
        if (requested !== undefined) next = onPartitionData(next, owner, { requested, data, deferred }, scope);
      }
    }
  }
  for (const { key, end } of deferred.diverging) next = truncateToDivergence(next, owner, { key, end }, scope);
  next = delayPartitions(next, owner, deferred.delayed, scope);
  for (const key of deferred.movedHighWatermark) next = completeFetches(next, key, scope);
  return requestLatestOffset(next, owner, deferred.outOfRange, scope);
}

interface PartitionResponse {
  readonly requested: SessionPartition;
  readonly data: FetchResponsePartitionData;
  readonly deferred: DeferredWork;
}

/**
 * Processes one partition's data, unless its fetch offset or leader epoch (KAFKA-18723) has changed since the request,
 * or it is no longer ready to fetch.
 */
function onPartitionData(
  state: BrokerState,
  owner: string,
  response: PartitionResponse,
  scope: BrokerScope,
): BrokerState {
  const { requested, data, deferred } = response;
  const fetcher = getFetcher(state, owner);
  const fetchState = fetcher === null ? null : findFetcherPartition(fetcher, requested.key);
  if (
    fetchState === null ||
    fetchState.fetchOffset !== requested.fetch.fetchOffset ||
    fetchState.currentLeaderEpoch !== requested.fetch.currentLeaderEpoch ||
    !isReadyForFetch(fetchState, scope.context.nowUs)
  )
    return state;
  switch (errorName(data.errorCode)) {
    case 'NONE':
      if (data.divergingEpoch.epoch >= 0) {
        deferred.diverging.push({
          key: requested.key,
          end: { leaderEpoch: data.divergingEpoch.epoch, endOffset: data.divergingEpoch.endOffset },
        });
        return state;
      }
      return processRecords(state, owner, { fetchState, data, deferred }, scope);
    case 'OFFSET_OUT_OF_RANGE':
      deferred.outOfRange.push(requested);
      return state;
    case 'FENCED_LEADER_EPOCH':
      return onFenced(state, owner, requested, deferred.delayed);
    default:
      deferred.delayed.push(requested.key);
      return state;
  }
}

interface RecordsToProcess {
  readonly fetchState: FetcherPartition;
  readonly data: FetchResponsePartitionData;
  readonly deferred: DeferredWork;
}

/**
 * Appends the records, then updates the high watermark and the log start offset
 * (ReplicaFetcherThread.processPartitionData).
 */
function processRecords(state: BrokerState, owner: string, what: RecordsToProcess, scope: BrokerScope): BrokerState {
  const { fetchState, data, deferred } = what;
  const { key } = fetchState;
  const partition = getPartition(state, key);
  if (partition === null || partition.log.logEndOffset !== fetchState.fetchOffset)
    return markPartitionFailed(state, owner, key);
  const records = data.records ?? [];
  if (records.length === 0 && isUnchanged(partition, fetchState, data)) return state;
  const result = appendFetched(partition, records, scope);
  const written = withLog(partition, result.log);
  if (result.error !== null) {
    const refused = putPartition(state, written);
    if (result.error !== 'CORRUPT_MESSAGE' && result.error !== 'INVALID_RECORD')
      return markPartitionFailed(refused, owner, key);
    deferred.delayed.push(key);
    return refused;
  }
  const { brokerId } = state.identity;
  traceAppend(written, result.info, brokerId, scope);
  const followed = moveHighWatermark(written, data.highWatermark, brokerId, scope);
  if (followed !== written) deferred.movedHighWatermark.push(key);
  const started = incrementLogStartOffset(followed.log, data.logStartOffset, scope);
  if (started.changed) {
    const { logStartOffset } = started.log;
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'LogStartOffsetIncremented',
        ...replicaTraceFields(partition, brokerId),
        logStartOffset,
        reason: 'leaderOffsetIncremented',
      },
    });
  }
  const retained = putPartition(state, started.log === followed.log ? followed : withLog(followed, started.log));
  const next = isThrottled(partition, 'follower', brokerId)
    ? recordTransfer(retained, 'follower', sizeOf(records), scope)
    : retained;
  return started.error === null
    ? advanceFetchState(next, owner, { fetchState, data, records: result.info.batches })
    : markPartitionFailed(next, owner, key);
}

function sizeOf(records: readonly Uint8Array[]): number {
  let sizeBytes = 0;
  for (const batch of records) sizeBytes += batch.length;
  return sizeBytes;
}

/**
 * Appends fetched batches. If the log is empty and its start offset falls inside the first batch, the log restarts at
 * that batch (Partition.appendRecordsToFollowerOrFutureReplica).
 */
function appendFetched(
  { log, leaderEpoch }: Partition,
  records: readonly Uint8Array[],
  scope: BrokerScope,
): AppendResult {
  const result = appendAsFollower(log, records, scope, leaderEpoch);
  const [first] = records;
  if (result.error !== 'UNEXPECTED_APPEND_OFFSET' || first === undefined) return result;
  const [from, to] = [baseOffset(first), lastOffset(records.at(-1) ?? first)];
  const startsWithin = log.logEndOffset === log.logStartOffset && from < log.logEndOffset && to >= log.logEndOffset;
  if (!startsWithin) return result;
  const restarted = truncateFully(log, { startAt: from }, scope);
  scheduleFileDeletion(restarted, scope);
  return appendAsFollower(restarted, records, scope, leaderEpoch);
}

/** Returns whether the response leaves this replica's offsets unchanged, which is the common case. */
function isUnchanged(partition: Partition, fetchState: FetcherPartition, data: FetchResponsePartitionData): boolean {
  const { log } = partition;
  const highWatermark = Math.min(Math.max(data.highWatermark, log.logStartOffset), log.logEndOffset);
  return highWatermark === log.highWatermark && data.logStartOffset <= log.logStartOffset && fetchState.lag !== null;
}

function advanceFetchState(
  state: BrokerState,
  owner: string,
  what: {
    readonly fetchState: FetcherPartition;
    readonly data: FetchResponsePartitionData;
    readonly records: readonly Uint8Array[];
  },
): BrokerState {
  const { fetchState, data, records } = what;
  const fetcher = getFetcher(state, owner);
  const last = records.at(-1);
  if (fetcher === null || (last === undefined && fetchState.lag !== null)) return state;
  const fetchOffset = requirePartition(state, fetchState.key).log.logEndOffset;
  const lastFetchedEpoch = last === undefined ? fetchState.lastFetchedEpoch : partitionLeaderEpoch(last);
  const lag = Math.max(0, data.highWatermark - fetchOffset);
  const { key, topic, partition, topicId, currentLeaderEpoch } = fetchState;
  const advanced: FetcherPartition = {
    key,
    topic,
    partition,
    topicId,
    fetchOffset,
    lastFetchedEpoch,
    currentLeaderEpoch,
    state: fetchState.state,
    delayedUntilUs: null,
    lag,
  };
  return putFetcher(state, updateAndMoveToEnd(fetcher, advanced));
}

function truncateToDivergence(
  state: BrokerState,
  owner: string,
  divergence: { readonly key: string; readonly end: EpochEnd },
  scope: BrokerScope,
): BrokerState {
  const fetcher = getFetcher(state, owner);
  const fetchState = fetcher === null ? null : findFetcherPartition(fetcher, divergence.key);
  if (fetcher === null || fetchState === null) return state;
  const { to } = truncationOf(requirePartition(state, divergence.key), fetchState, divergence.end);
  const next = truncateReplica(state, divergence.key, { to, reason: 'divergingEpoch' }, scope);
  return putFetcher(next, updateAndMoveToEnd(fetcher, fetchingFrom(next, fetchState, to)));
}
