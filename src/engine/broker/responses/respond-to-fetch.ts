import { fetchResponseCodec, type FetchResponsePartitionData } from '../../protocol/generated/fetch-response.ts';
import { copyBroker, getPartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { createSession } from './fetch-context.ts';
import { copySession, type FetchedPartition, type FetchSession } from '../fetch-sessions/fetch-session.ts';
import { findSession, putSession } from '../fetch-sessions/session-cache.ts';
import {
  isFromFollower,
  type DelayedFetch,
  type FetchParams,
  type RejectedPartition,
} from '../state/delayed-operations.ts';
import { hasQuota, isThrottled, recordTransfer } from '../quotas/throttling.ts';
import { NO_PREFERRED_REPLICA } from './preferred-read-replica.ts';
import {
  buildPartitionResponses,
  fetchResponseOf,
  sendFiles,
  sessionErrorResponse,
  type PartitionResponse,
  type FetchReadState,
  type FoundPartition,
} from './fetch-response-builder.ts';
import { chargeQuota, hasClientQuotas } from '../quotas/client-throttling.ts';
import { LENGTH_PREFIX_BYTES } from '../../protocol/frames.ts';

const FIRST_VERSION_WITH_TOPIC_IDS = 13;

type CompletedFetch = Pick<DelayedFetch, 'requestId' | 'params' | 'context' | 'refused'>;

/**
 * Responds to a fetch. A consumer that the response would take over its quota gets an empty one instead, which leaves its
 * session's partitions as they are and creates no session (FetchContext.getThrottledResponse).
 */
export function respondToFetch(
  state: BrokerState,
  fetch: CompletedFetch,
  reading: FetchReadState,
  scope: BrokerScope,
): BrokerState {
  const { requestId, context, params } = fetch;
  if (isFromFollower(params) || !hasClientQuotas(state, 'fetch')) return sendFetched(state, fetch, reading, scope);
  const isIncremental = context.kind === 'incremental';
  const entries = buildPartitionResponses(
    state,
    isIncremental ? reading.found.filter(hasChanges) : reading.found,
    fetch,
  );
  const { state: charged, throttleTimeMs } = chargeQuota(
    state,
    {
      kind: 'fetch',
      requestId,
      clientId: params.clientId,
      from: params.from,
      sizeBytes: responseSize(state, entries, params),
    },
    scope,
  );
  if (throttleTimeMs === 0) return sendFetched(charged, fetch, reading, scope);
  const empty = fetchResponseOf(charged, isIncremental ? context.session.sessionId : 0, []);
  scope.effects.push({ type: 'respond', requestId, api: 'Fetch', body: { ...empty, throttleTimeMs } });
  return charged;
}

/** Returns the size by which quotas count a response (FetchResponse.sizeOf). */
function responseSize(state: BrokerState, entries: readonly PartitionResponse[], { version }: FetchParams): number {
  return LENGTH_PREFIX_BYTES + fetchResponseCodec.size(fetchResponseOf(state, 0, entries), version);
}

/** Sends the records and notes in the session what was sent (FetchContext.updateAndGenerateResponseData). */
function sendFetched(
  state: BrokerState,
  fetch: CompletedFetch,
  reading: FetchReadState,
  scope: BrokerScope,
): BrokerState {
  const { requestId, context, params } = fetch;
  if (context.kind === 'incremental')
    return respondInSession(state, requestId, { session: context.session, refused: fetch.refused, reading }, scope);
  const entries = buildPartitionResponses(state, reading.found, fetch);
  let next = state;
  let sessionId = 0;
  if (context.kind === 'full') {
    const usesTopicIds = params.version >= FIRST_VERSION_WITH_TOPIC_IDS;
    const wanted = {
      privileged: isFromFollower(params),
      usesTopicIds,
      partitions: entries.map(({ requested, data }) => withSentOffsets(requested, data)),
    };
    ({ state: next, sessionId } = createSession(state, wanted, scope));
  }
  sendFiles(reading, scope);
  scope.effects.push({ type: 'respond', requestId, api: 'Fetch', body: fetchResponseOf(next, sessionId, entries) });
  return countThrottled(next, entries, params, scope);
}

/**
 * Charges the leader quota with the size of a response that has only the throttled partitions
 * (KafkaApis.sizeOfThrottledPartitions).
 */
function countThrottled(
  state: BrokerState,
  entries: readonly PartitionResponse[],
  params: FetchParams,
  scope: BrokerScope,
): BrokerState {
  if (!isFromFollower(params) || !hasQuota(state, 'leader')) return state;
  const throttled = entries.filter(({ requested }) => {
    const partition = getPartition(state, requested.key);
    return partition !== null && isThrottled(partition, 'leader', state.identity.brokerId);
  });
  return recordTransfer(state, 'leader', responseSize(state, throttled, params), scope);
}

interface SessionResult {
  readonly session: FetchSession;
  readonly refused: readonly RejectedPartition[];
  readonly reading: FetchReadState;
}

/**
 * Responds with only the changed partitions. If the session was evicted in the meantime, the fetcher finds out on its
 * next request.
 */
function respondInSession(
  state: BrokerState,
  requestId: number,
  result: SessionResult,
  scope: BrokerScope,
): BrokerState {
  const { session, refused, reading } = result;
  const cached = findSession(state.fetchSessions, session.sessionId);
  if (cached !== null && cached.epoch !== session.epoch) {
    const body = { ...sessionErrorResponse('INVALID_FETCH_SESSION_EPOCH'), sessionId: session.sessionId };
    scope.effects.push({ type: 'respond', requestId, api: 'Fetch', body });
    return state;
  }
  const updates = buildPartitionResponses(state, reading.found.filter(hasChanges), { refused, params: reading.params });
  sendFiles(reading, scope);
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'Fetch',
    body: fetchResponseOf(state, session.sessionId, updates),
  });
  const counted = countThrottled(state, updates, reading.params, scope);
  if (cached === null || updates.length === 0) return counted;
  const unserved = copySession(session);
  unserved.partitions = applySentOffsets(session.partitions, updates, refused);
  const next = copyBroker(counted);
  next.fetchSessions = putSession(counted.fetchSessions, unserved);
  return next;
}

/** Returns whether a partition belongs in an incremental response (CachedPartition.maybeUpdateResponseData). */
function hasChanges({ requested, read }: FoundPartition): boolean {
  return (
    read.sizeBytes > 0 ||
    read.highWatermark !== requested.highWatermark ||
    read.logStartOffset !== requested.logStartOffset ||
    read.error !== null ||
    read.preferredReadReplica !== NO_PREFERRED_REPLICA ||
    read.divergingEpoch !== null
  );
}

function withSentOffsets(
  { key, topic, topicId, fetch }: FetchedPartition,
  data: FetchResponsePartitionData,
): FetchedPartition {
  return {
    key,
    topic,
    topicId,
    fetch,
    highWatermark: data.errorCode === 0 ? data.highWatermark : -1,
    logStartOffset: data.logStartOffset,
  };
}

/**
 * Updates a session's partitions and moves those that returned records to the end. The updates are in session order,
 * except for rejected partitions.
 */
function applySentOffsets(
  partitions: readonly FetchedPartition[],
  updates: readonly PartitionResponse[],
  refused: readonly RejectedPartition[],
): readonly FetchedPartition[] {
  const unserved: FetchedPartition[] = [];
  const served: FetchedPartition[] = [];
  let at = 0;
  for (const partition of partitions) {
    const next = updates[at];
    if (next === undefined || next.requested !== partition) {
      unserved.push(refused.some(({ requested }) => requested === partition) ? withoutOffsets(partition) : partition);
      continue;
    }
    at += 1;
    const isServed = next.data.records !== null && next.data.records.length > 0;
    (isServed ? served : unserved).push(withSentOffsets(partition, next.data));
  }
  for (const partition of served) unserved.push(partition);
  return unserved;
}

/** Clears the cached offsets after an error, so that the next response includes them. */
function withoutOffsets({ key, topic, topicId, fetch }: FetchedPartition): FetchedPartition {
  return { key, topic, topicId, fetch, highWatermark: -1, logStartOffset: -1 };
}
