import { changed } from '../../kernel/mutable.ts';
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
  type RefusedPartition,
} from '../state/delayed-operations.ts';
import { hasQuota, isThrottled, recordTransfer } from '../quotas/throttling.ts';
import { NO_PREFERRED_REPLICA } from './preferred-read-replica.ts';
import {
  answeredPartitions,
  fetchResponseOf,
  sendFiles,
  sessionErrorResponse,
  type AnsweredPartition,
  type FetchReading,
  type FoundPartition,
} from './fetch-answer.ts';

const FIRST_VERSION_WITH_TOPIC_IDS = 13;
const LENGTH_PREFIX_BYTES = 4;

/** Responds to a fetch and records in its session what was sent (FetchContext.updateAndGenerateResponseData). */
export function respondToFetch(
  state: BrokerState,
  fetch: Pick<DelayedFetch, 'requestId' | 'params' | 'context' | 'refused'>,
  reading: FetchReading,
  scope: BrokerScope,
): BrokerState {
  const { requestId, context, params } = fetch;
  if (context.kind === 'incremental')
    return respondInSession(state, requestId, { session: context.session, refused: fetch.refused, reading }, scope);
  const answers = answeredPartitions(state, reading.found, fetch);
  let next = state;
  let sessionId = 0;
  if (context.kind === 'full') {
    const usesTopicIds = params.version >= FIRST_VERSION_WITH_TOPIC_IDS;
    const wanted = {
      privileged: isFromFollower(params),
      usesTopicIds,
      partitions: answers.map(({ asked, data }) => toldOf(asked, data)),
    };
    ({ state: next, sessionId } = createSession(state, wanted, scope));
  }
  sendFiles(reading, scope);
  scope.effects.push({ type: 'respond', requestId, api: 'Fetch', body: fetchResponseOf(next, sessionId, answers) });
  return countThrottled(next, answers, params, scope);
}

/**
 * Charges the leader quota with the size of a response that has only the throttled partitions
 * (KafkaApis.sizeOfThrottledPartitions).
 */
function countThrottled(
  state: BrokerState,
  answers: readonly AnsweredPartition[],
  params: FetchParams,
  scope: BrokerScope,
): BrokerState {
  if (!isFromFollower(params) || !hasQuota(state, 'leader')) return state;
  const throttled = answers.filter(({ asked }) => {
    const partition = getPartition(state, asked.key);
    return partition !== null && isThrottled(partition, 'leader', state.identity.brokerId);
  });
  return recordTransfer(
    state,
    'leader',
    LENGTH_PREFIX_BYTES + fetchResponseCodec.size(fetchResponseOf(state, 0, throttled), params.version),
    scope,
  );
}

interface SessionAnswer {
  readonly session: FetchSession;
  readonly refused: readonly RefusedPartition[];
  readonly reading: FetchReading;
}

/**
 * Responds with only the changed partitions. If the session was evicted in the meantime, the fetcher finds out on its
 * next request.
 */
function respondInSession(
  state: BrokerState,
  requestId: number,
  answer: SessionAnswer,
  scope: BrokerScope,
): BrokerState {
  const { session, refused, reading } = answer;
  const cached = findSession(state.fetchSessions, session.sessionId);
  if (cached !== null && cached.epoch !== session.epoch) {
    const body = { ...sessionErrorResponse('INVALID_FETCH_SESSION_EPOCH'), sessionId: session.sessionId };
    scope.effects.push({ type: 'respond', requestId, api: 'Fetch', body });
    return state;
  }
  const news = answeredPartitions(state, reading.found.filter(isNews), { refused, params: reading.params });
  sendFiles(reading, scope);
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'Fetch',
    body: fetchResponseOf(state, session.sessionId, news),
  });
  const counted = countThrottled(state, news, reading.params, scope);
  if (cached === null || news.length === 0) return counted;
  const told = changed(copySession(session), { partitions: withNews(session.partitions, news, refused) });
  const next = copyBroker(counted);
  next.fetchSessions = putSession(counted.fetchSessions, told);
  return next;
}

/** Returns whether a partition belongs in an incremental response (CachedPartition.maybeUpdateResponseData). */
function isNews({ asked, read }: FoundPartition): boolean {
  return (
    read.sizeBytes > 0 ||
    read.highWatermark !== asked.highWatermark ||
    read.logStartOffset !== asked.logStartOffset ||
    read.error !== null ||
    read.preferredReadReplica !== NO_PREFERRED_REPLICA ||
    read.divergingEpoch !== null
  );
}

function toldOf({ key, topic, topicId, fetch }: FetchedPartition, data: FetchResponsePartitionData): FetchedPartition {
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
function withNews(
  partitions: readonly FetchedPartition[],
  news: readonly AnsweredPartition[],
  refused: readonly RefusedPartition[],
): readonly FetchedPartition[] {
  const told: FetchedPartition[] = [];
  const served: FetchedPartition[] = [];
  let at = 0;
  for (const partition of partitions) {
    const next = news[at];
    if (next === undefined || next.asked !== partition) {
      told.push(refused.some(({ asked }) => asked === partition) ? withoutOffsets(partition) : partition);
      continue;
    }
    at += 1;
    const isServed = next.data.records !== null && next.data.records.length > 0;
    (isServed ? served : told).push(toldOf(partition, next.data));
  }
  for (const partition of served) told.push(partition);
  return told;
}

/** Clears the cached offsets after an error, so that the next response includes them. */
function withoutOffsets({ key, topic, topicId, fetch }: FetchedPartition): FetchedPartition {
  return { key, topic, topicId, fetch, highWatermark: -1, logStartOffset: -1 };
}
