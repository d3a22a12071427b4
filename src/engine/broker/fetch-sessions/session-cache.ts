import { emptyMap, mapDelete, mapGet, mapSet, mapValues, type PersistentMap } from '../../kernel/persistent-map.ts';
import { MAX_INT, type EpochMs } from '../../kernel/units.ts';
import { INITIAL_SESSION_EPOCH, nextSessionEpoch, NO_SESSION } from '../../protocol/fetch-metadata.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { FetchedPartition, FetchSession } from './fetch-session.ts';

/** Holds the sessions by id in shards, each with its own id range and share of the slots (FetchSessionCache). */
export interface FetchSessionCache {
  readonly sessions: PersistentMap<FetchSession>;
  /** The number of creation attempts, used to pick shards round-robin. */
  readonly created: number;
  /** The eviction count behind IncrementalFetchSessionEvictionsPerSec. */
  readonly evictions: number;
}

export const NO_FETCH_SESSIONS: FetchSessionCache = { sessions: emptyMap(), created: 0, evictions: 0 };

/** The value of KafkaBroker.NumFetchSessionCacheShards. */
const SHARDS = 8;
const IDS_PER_SHARD = Math.floor(MAX_INT / SHARDS);
/**
 * A session unused for longer than this is stale, and a younger session is protected from eviction by its peers
 * (KafkaServer.MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS).
 */
const MIN_EVICTION_MS = 120_000;

export function findSession(cache: FetchSessionCache, sessionId: number): FetchSession | null {
  return mapGet(cache.sessions, String(sessionId)) ?? null;
}

export function putSession(cache: FetchSessionCache, session: FetchSession): FetchSessionCache {
  return {
    sessions: mapSet(cache.sessions, String(session.sessionId), session),
    created: cache.created,
    evictions: cache.evictions,
  };
}

export function removeSession(cache: FetchSessionCache, sessionId: number): FetchSessionCache {
  return { sessions: mapDelete(cache.sessions, String(sessionId)), created: cache.created, evictions: cache.evictions };
}

export interface NewSession {
  readonly privileged: boolean;
  readonly usesTopicIds: boolean;
  readonly partitions: readonly FetchedPartition[];
}

/**
 * Chooses the session to evict from the next shard (FetchSessionCacheShard.tryEvict). Returns `free` if a slot is
 * available, then prefers a session unused for two minutes, then the smallest one that the new session outranks.
 * Returns `refused` if none qualifies.
 */
export function chooseEviction(
  cache: FetchSessionCache,
  wanted: NewSession,
  params: { readonly nowMs: EpochMs; readonly slots: number },
): FetchSession | 'free' | 'refused' {
  const shard = cache.created % SHARDS;
  const inShard = mapValues(cache.sessions).filter((session) => shardOf(session.sessionId) === shard);
  if (inShard.length < Math.floor(params.slots / SHARDS)) return 'free';
  const oldest = minBy(inShard, (a, b) => a.lastUsedMs - b.lastUsedMs || a.sessionId - b.sessionId);
  if (oldest === null) return 'refused';
  if (params.nowMs - oldest.lastUsedMs > MIN_EVICTION_MS) return oldest;
  const evictable = inShard.filter((session) => isEvictable(session) || (wanted.privileged && !session.privileged));
  const weakest = minBy(evictable, (a, b) => compareWeight(a, b) || a.sessionId - b.sessionId);
  return weakest === null || compareWeight(wanted, weakest) <= 0 ? 'refused' : weakest;
}

/** Returns whether the session is old enough to be evicted. Kafka evaluates this when the session is used. */
function isEvictable(session: FetchSession): boolean {
  return session.lastUsedMs - session.creationMs > MIN_EVICTION_MS;
}

function compareWeight(
  a: Pick<FetchSession, 'privileged' | 'partitions'>,
  b: Pick<FetchSession, 'privileged' | 'partitions'>,
): number {
  return Number(a.privileged) - Number(b.privileged) || a.partitions.length - b.partitions.length;
}

function minBy(
  sessions: readonly FetchSession[],
  compare: (a: FetchSession, b: FetchSession) => number,
): FetchSession | null {
  let found: FetchSession | null = null;
  for (const session of sessions) if (found === null || compare(session, found) < 0) found = session;
  return found;
}

function shardOf(sessionId: number): number {
  return Math.floor(sessionId / IDS_PER_SHARD);
}

/** Adds a session with an id from the next shard, which must have a free slot. */
export function addSession(
  cache: FetchSessionCache,
  wanted: NewSession,
  scope: BrokerScope,
): { readonly cache: FetchSessionCache; readonly sessionId: number } {
  const { nowMs } = scope.context;
  const sessionId = randomSessionId(cache, scope);
  const session: FetchSession = {
    sessionId,
    privileged: wanted.privileged,
    usesTopicIds: wanted.usesTopicIds,
    creationMs: nowMs,
    lastUsedMs: nowMs,
    epoch: nextSessionEpoch(INITIAL_SESSION_EPOCH),
    partitions: wanted.partitions,
  };
  return { cache: putSession(advanceShard(cache), session), sessionId };
}

/** Advances to the next shard. Every creation attempt does this, even a failed one. */
export function advanceShard(cache: FetchSessionCache): FetchSessionCache {
  return { sessions: cache.sessions, created: cache.created + 1, evictions: cache.evictions };
}

export function countEviction(cache: FetchSessionCache): FetchSessionCache {
  return { sessions: cache.sessions, created: cache.created, evictions: cache.evictions + 1 };
}

/** Picks a random id and probes for the next free one. Kafka redraws instead, which is equivalent. */
function randomSessionId(cache: FetchSessionCache, scope: BrokerScope): number {
  const first = (cache.created % SHARDS) * IDS_PER_SHARD;
  let place = scope.context.draw('fetch-session-id') % IDS_PER_SHARD;
  while (first + place === NO_SESSION || findSession(cache, first + place) !== null)
    place = (place + 1) % IDS_PER_SHARD;
  return first + place;
}
