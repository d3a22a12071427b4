import type { FetchRequest } from '../../protocol/generated/fetch-request.ts';
import { FINAL_SESSION_EPOCH, isFullFetch, nextSessionEpoch, NO_SESSION } from '../../protocol/fetch-metadata.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { copyBroker, getPartition, partitionKey, putPartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { topicNameOf } from '../metadata/metadata-cache.ts';
import type { FetchContext } from '../state/delayed-operations.ts';
import { detachFromSession } from '../partition/follower-replica.ts';
import { withFollower, withRole } from '../partition/partition.ts';
import {
  copySession,
  partitionsOfRequest,
  updatePartitions,
  type FetchedPartition,
  type FetchSession,
  type PartitionNameResolver,
} from '../fetch-sessions/fetch-session.ts';
import {
  addSession,
  countEviction,
  findSession,
  advanceShard,
  chooseEviction,
  putSession,
  removeSession,
  type NewSession,
} from '../fetch-sessions/session-cache.ts';
import { mapValues } from '../../kernel/persistent-map.ts';

const FIRST_VERSION_WITH_TOPIC_IDS = 13;
const SESSIONLESS: FetchContext = { kind: 'sessionless' };
const FULL: FetchContext = { kind: 'full' };

export type SessionError =
  | 'FETCH_SESSION_ID_NOT_FOUND'
  | 'INVALID_FETCH_SESSION_EPOCH'
  | 'FETCH_SESSION_TOPIC_ID_ERROR';

export type OpenedFetch =
  | { readonly error: SessionError }
  | {
      readonly error: null;
      readonly state: BrokerState;
      readonly context: FetchContext;
      readonly partitions: readonly FetchedPartition[];
    };

/**
 * Resolves the full set of partitions that a request fetches, and the kind of response it gets
 * (FetchManager.newContext).
 */
export function openFetch(state: BrokerState, frame: RequestFrameOf<'Fetch'>): OpenedFetch {
  const { body, version } = frame;
  const usesTopicIds = version >= FIRST_VERSION_WITH_TOPIC_IDS;
  const name = usesTopicIds ? nameById(state) : nameByTopic;
  if (isFullFetch(body.sessionEpoch)) {
    const context = body.sessionEpoch === FINAL_SESSION_EPOCH ? SESSIONLESS : FULL;
    return { error: null, state: closeNamedSession(state, body), context, partitions: partitionsOfRequest(body, name) };
  }
  const session = findSession(state.fetchSessions, body.sessionId);
  if (session === null) return { error: 'FETCH_SESSION_ID_NOT_FOUND' };
  if (session.epoch !== body.sessionEpoch) return { error: 'INVALID_FETCH_SESSION_EPOCH' };
  if (session.usesTopicIds !== usesTopicIds) return { error: 'FETCH_SESSION_TOPIC_ID_ERROR' };
  const partitions = resolveNames(updatePartitions(session, body, name), name);
  const settled = body.forgottenTopicsData.length === 0 ? state : detachForgottenPartitions(state, session, partitions);
  if (partitions.length === 0)
    return {
      error: null,
      state: closeSession(settled, session),
      context: SESSIONLESS,
      partitions: partitionsOfRequest(body, name),
    };
  return {
    error: null,
    state: settled,
    context: { kind: 'incremental', session: withPartitions(session, partitions) },
    partitions,
  };
}

/** Closes the session named by a full fetch request, if it exists. */
function closeNamedSession(state: BrokerState, body: FetchRequest): BrokerState {
  const session = body.sessionId === NO_SESSION ? null : findSession(state.fetchSessions, body.sessionId);
  return session === null ? state : closeSession(state, session);
}

function withPartitions(session: FetchSession, partitions: readonly FetchedPartition[]): FetchSession {
  return partitions === session.partitions ? session : assignFields(copySession(session), { partitions });
}

/** Updates the session's last-used time and advances its expected epoch. */
export function touchSession(
  state: BrokerState,
  session: FetchSession,
  scope: BrokerScope,
): { readonly state: BrokerState; readonly context: FetchContext } {
  const used = copySession(session);
  used.lastUsedMs = scope.context.nowMs;
  used.epoch = nextSessionEpoch(session.epoch);
  const next = copyBroker(state);
  next.fetchSessions = putSession(state.fetchSessions, used);
  return { state: next, context: { kind: 'incremental', session: used } };
}

function nameById(state: BrokerState): PartitionNameResolver {
  return ({ topicId }, partition) => {
    const topic = topicNameOf(state.metadata, topicId);
    return topic === null ? UNKNOWN_TOPIC : { topic, key: partitionKey(topic, partition) };
  };
}

const UNKNOWN_TOPIC = { topic: '', key: '' };

function nameByTopic(
  { topic }: { readonly topic: string },
  partition: number,
): { readonly topic: string; readonly key: string } {
  return { topic, key: partitionKey(topic, partition) };
}

/**
 * Resolves topic ids that have reached the metadata cache since the last fetch
 * (CachedPartition.maybeResolveUnknownName).
 */
function resolveNames(
  partitions: readonly FetchedPartition[],
  name: PartitionNameResolver,
): readonly FetchedPartition[] {
  if (!partitions.some((partition) => partition.key === '')) return partitions;
  return partitions.map((partition) =>
    partition.key === '' ? { ...partition, ...name(partition, partition.fetch.partition) } : partition,
  );
}

function detachForgottenPartitions(
  state: BrokerState,
  session: FetchSession,
  left: readonly FetchedPartition[],
): BrokerState {
  if (!session.privileged) return state;
  const keys = new Set(left.map((partition) => partition.key));
  let next = state;
  for (const partition of session.partitions)
    if (!keys.has(partition.key)) next = leaveSession(next, session.sessionId, partition.key);
  return next;
}

/** Detaches a partition from a follower's session and copies the session's fetch times into the follower state. */
export function leaveSession(state: BrokerState, sessionId: number, key: string): BrokerState {
  const partition = getPartition(state, key);
  if (partition === null || partition.role.kind !== 'leader') return state;
  const { role } = partition;
  const follower = role.followers.find((each) => each.fetchSessionId === sessionId);
  return follower === undefined
    ? state
    : putPartition(state, withRole(partition, withFollower(role, detachFromSession(follower, state.fetchSessions))));
}

function closeSession(state: BrokerState, session: FetchSession): BrokerState {
  let next = state;
  if (session.privileged)
    for (const partition of session.partitions) next = leaveSession(next, session.sessionId, partition.key);
  return assignFields(copyBroker(next), { fetchSessions: removeSession(next.fetchSessions, session.sessionId) });
}

/**
 * Closes the followers' sessions whose topics have all been deleted, because an idle fetcher stops without closing its
 * session. `Simplified:` Kafka keeps them until the cache is full.
 */
function closeAbandonedSessions(state: BrokerState): BrokerState {
  const isDeleted = ({ key, topicId }: FetchedPartition): boolean =>
    key !== '' && topicNameOf(state.metadata, topicId) === null;
  return mapValues(state.fetchSessions.sessions)
    .filter(({ privileged, usesTopicIds, partitions }) => privileged && usesTopicIds && partitions.every(isDeleted))
    .reduce(closeSession, state);
}

/**
 * Creates a session and returns its id, or 0 if the cache is full and nothing can be evicted
 * (FetchSessionCacheShard.maybeCreateSession).
 */
export function createSession(
  before: BrokerState,
  wanted: NewSession,
  scope: BrokerScope,
): { readonly state: BrokerState; readonly sessionId: number } {
  const state = closeAbandonedSessions(before);
  const params = { nowMs: scope.context.nowMs, slots: state.config.maxIncrementalFetchSessionCacheSlots };
  const eviction = chooseEviction(state.fetchSessions, wanted, params);
  if (eviction === 'refused')
    return {
      state: assignFields(copyBroker(state), { fetchSessions: advanceShard(state.fetchSessions) }),
      sessionId: NO_SESSION,
    };
  const cleared = eviction === 'free' ? state : closeSession(state, eviction);
  const { cache, sessionId } = addSession(
    eviction === 'free' ? cleared.fetchSessions : countEviction(cleared.fetchSessions),
    wanted,
    scope,
  );
  return { state: assignFields(copyBroker(cleared), { fetchSessions: cache }), sessionId };
}
