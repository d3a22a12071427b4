import { arrayGet } from '../../kernel/persistent-array.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { FetchRequest } from '../../protocol/generated/fetch-request.ts';
import { senderName, type RequestFrameOf } from '../../protocol/wire.ts';
import {
  getPartition,
  putPartition,
  replicationContext,
  withDelayedFetch,
  type BrokerState,
} from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { leaveSession, openFetch, touchSession } from '../responses/fetch-context.ts';
import type { FetchedPartition } from '../fetch-sessions/fetch-session.ts';
import { findTopic, type TopicMetadata } from '../metadata/metadata-cache.ts';
import { canComplete, completeAllOperations } from '../purgatory/completion.ts';
import {
  isFromFollower,
  type DelayedFetch,
  type FetchIsolation,
  type FetchParams,
  type RejectedPartition,
} from '../state/delayed-operations.ts';
import { completeDeletions } from '../purgatory/delayed-deletion.ts';
import { expiryUs, park } from '../state/purgatory.ts';
import { detachFromSession, updateFetchState } from '../partition/follower-replica.ts';
import { maybeIncrementLeaderHighWatermark } from '../partition/high-watermark.ts';
import { maybeExpandIsr } from '../replication/isr.ts';
import { findFollower, withFollower, withRole, type Partition } from '../partition/partition.ts';
import {
  bytesRead,
  readNext,
  sessionErrorResponse,
  startReading,
  type FetchReadState,
} from '../responses/fetch-response-builder.ts';
import { isUnchanged, type PartitionRead } from '../responses/read-partition.ts';
import { respondToFetch } from '../responses/respond-to-fetch.ts';
import { maxFetchBytesInQuota } from '../quotas/client-throttling.ts';

const FIRST_VERSION_WITH_REPLICA_STATE = 15;
const FIRST_VERSION_WITH_RACK = 11;
const NONE_REJECTED: readonly RejectedPartition[] = [];

/**
 * Handles a follower or consumer fetch (KafkaApis.handleFetchRequest, ReplicaManager.fetchMessages). A follower's fetch
 * also reports its position, which may expand the ISR and advance the high watermark, but the response has the earlier
 * offsets.
 */
export function onFetch(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'Fetch'>,
  scope: BrokerScope,
): BrokerState {
  const opened = openFetch(state, frame);
  if (opened.error !== null) {
    scope.effects.push({ type: 'respond', requestId, api: 'Fetch', body: sessionErrorResponse(opened.error) });
    return state;
  }
  const params = fetchParams(state, frame);
  const from: Fetcher = {
    params,
    sessionId: opened.context.kind === 'incremental' ? opened.context.session.sessionId : 0,
  };
  const refused = unknownPartitions(opened.state, opened.partitions);
  const partitions =
    refused.length === 0
      ? opened.partitions
      : opened.partitions.filter((requested) => !refused.some((each) => each.requested === requested));
  const reading = startReading(params);
  let next = opened.state;
  for (const each of refused) next = rejectPartition(next, each, from, scope);
  for (const requested of partitions) next = fetchPartition(next, requested, { from, reading }, scope);
  let { context } = opened;
  if (context.kind === 'incremental') ({ state: next, context } = touchSession(next, context.session, scope));
  const answersNow =
    reading.mustRespond || params.maxWaitMs <= 0 || partitions.length === 0 || bytesRead(reading) >= params.minBytes;
  if (!answersNow) {
    const { nowUs } = scope.context;
    const keys = partitions.map((requested) => requested.key);
    const operation: DelayedFetch = {
      requestId,
      parkedUs: nowUs,
      expiresUs: expiryUs(nowUs, params.maxWaitMs),
      keys,
      params,
      context,
      partitions,
      refused,
    };
    // Unchanged partitions have no data.
    const changedPartitions = reading.found.map((each) => each.requested);
    if (!canComplete(next, operation, changedPartitions, scope))
      return withDelayedFetch(next, park(next.delayedFetch, operation, scope));
  }
  return respondToFetch(next, { requestId, params, context, refused }, reading, scope);
}

function fetchParams(state: BrokerState, frame: RequestFrameOf<'Fetch'>): FetchParams {
  const { body, version } = frame;
  const replicaId = version >= FIRST_VERSION_WITH_REPLICA_STATE ? body.replicaState.replicaId : body.replicaId;
  const fromFollower = replicaId >= 0;
  const quotaBytes = fromFollower ? body.maxBytes : maxFetchBytesInQuota(state, frame.clientId);
  const maxBytes = Math.min(body.maxBytes, state.config.fetchMaxBytes, quotaBytes);
  return {
    version,
    replicaId,
    replicaEpoch: body.replicaState.replicaEpoch,
    maxWaitMs: body.maxWaitMs,
    minBytes: Math.min(body.minBytes, maxBytes),
    maxBytes,
    isolation: fromFollower ? 'logEnd' : isolationOf(body),
    onlyLeader: fromFollower || version < FIRST_VERSION_WITH_RACK,
    rackId:
      fromFollower || version < FIRST_VERSION_WITH_RACK || !state.config.rackAwareReplicaSelector ? '' : body.rackId,
    clientId: frame.clientId,
    from: fromFollower ? `broker-${replicaId}` : senderName(frame),
  };
}

function isolationOf(body: FetchRequest): FetchIsolation {
  return body.isolationLevel === 1 ? 'txnCommitted' : 'highWatermark';
}

/** Returns the partitions that are not in the metadata cache. */
function unknownPartitions(state: BrokerState, partitions: readonly FetchedPartition[]): readonly RejectedPartition[] {
  let refused: RejectedPartition[] | null = null;
  let topic: TopicMetadata | null = null;
  for (const requested of partitions) {
    if (topic === null || topic.topic !== requested.topic) topic = findTopic(state.metadata, requested.topic);
    if (
      requested.key !== '' &&
      topic !== null &&
      (arrayGet(topic.partitions, requested.fetch.partition) ?? null) !== null
    )
      continue;
    refused ??= [];
    refused.push({ requested, error: requested.key === '' ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION' });
  }
  return refused ?? NONE_REJECTED;
}

interface Fetcher {
  readonly params: FetchParams;
  /** This is 0 unless the fetch is incremental. */
  readonly sessionId: number;
}

function rejectPartition(
  state: BrokerState,
  { requested, error }: RejectedPartition,
  from: Fetcher,
  scope: BrokerScope,
): BrokerState {
  traceRejection(state, { requested, params: from.params, error }, scope);
  return from.sessionId === 0 ? state : leaveSession(state, from.sessionId, requested.key);
}

/** Reads one partition and records a follower's position, unless nothing has changed since the last fetch. */
function fetchPartition(
  state: BrokerState,
  requested: FetchedPartition,
  fetch: { readonly from: Fetcher; readonly reading: FetchReadState },
  scope: BrokerScope,
): BrokerState {
  const { from, reading } = fetch;
  const partition = getPartition(state, requested.key);
  if (
    partition !== null &&
    isUnchanged(partition, requested, from.params) &&
    (!isFromFollower(from.params) || isTrackedBySession(partition, requested, from))
  )
    return state;
  const read = readNext(state, requested, reading, scope);
  if (read.error !== null) traceRejection(state, { requested, params: from.params, error: read.error }, scope);
  if (!isFromFollower(from.params)) return state;
  if (read.error === null && read.divergingEpoch === null)
    return recordFollowerFetch(state, requested, { read, from }, scope);
  return from.sessionId === 0 ? state : leaveSession(state, from.sessionId, requested.key);
}

/** Returns whether the follower is in sync, has not moved and is already tracked by this session. */
function isTrackedBySession({ role }: Partition, { fetch }: FetchedPartition, { params, sessionId }: Fetcher): boolean {
  if (role.kind !== 'leader' || sessionId === 0) return false;
  const follower = findFollower(role, params.replicaId);
  return (
    follower !== null &&
    follower.fetchSessionId === sessionId &&
    follower.logEndOffset === fetch.fetchOffset &&
    follower.logStartOffset === fetch.logStartOffset &&
    follower.brokerEpoch === params.replicaEpoch &&
    role.committedIsr.includes(params.replicaId)
  );
}

/**
 * Records a follower's position, then expands the ISR and advances the high watermark if possible
 * (Partition.updateFollowerFetchState).
 */
function recordFollowerFetch(
  state: BrokerState,
  requested: FetchedPartition,
  fetched: { readonly read: PartitionRead; readonly from: Fetcher },
  scope: BrokerScope,
): BrokerState {
  const { params, sessionId } = fetched.from;
  const partition = getPartition(state, requested.key);
  if (partition === null || partition.role.kind !== 'leader') return state;
  const before = findFollower(partition.role, params.replicaId);
  if (before === null) return state;
  const { fetchOffset, logStartOffset } = requested.fetch;
  const follower = updateFetchState(detachFromSession(before, state.fetchSessions), {
    fetchOffset,
    logStartOffset,
    timeMs: scope.context.nowMs,
    leaderEndOffset: fetched.read.logEndOffset,
    brokerEpoch: params.replicaEpoch,
    fetchSessionId: sessionId,
  });
  const updated = withRole(partition, withFollower(partition.role, follower));
  const next = maybeExpandIsr(putPartition(state, updated), updated, follower, scope);
  if (before.logEndOffset === follower.logEndOffset)
    return before.logStartOffset < follower.logStartOffset ? completeDeletions(next, requested.key, scope) : next;
  const current = getPartition(next, requested.key) ?? updated;
  const advanced = maybeIncrementLeaderHighWatermark(current, replicationContext(next), scope);
  if (advanced === current && before.logStartOffset < follower.logStartOffset)
    return completeDeletions(next, requested.key, scope);
  return advanced === current ? next : completeAllOperations(putPartition(next, advanced), requested.key, scope);
}

function traceRejection(
  state: BrokerState,
  rejection: { readonly requested: FetchedPartition; readonly params: FetchParams; readonly error: ErrorName },
  scope: BrokerScope,
): void {
  const { requested, params, error } = rejection;
  const { brokerId } = state.identity;
  const { topic, fetch } = requested;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'RequestRefused',
      brokerId,
      topic,
      partition: fetch.partition,
      api: 'Fetch',
      error,
      from: params.from,
    },
  });
}
