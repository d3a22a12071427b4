import { elapsedMs, type BrokerEpoch, type BrokerId, type EpochMs, type Offset } from '../../kernel/units.ts';
import { NO_SESSION } from '../../protocol/fetch-metadata.ts';
import { findSession, type FetchSessionCache } from '../fetch-sessions/session-cache.ts';

/** A leader's view of one follower, derived only from its fetches (Replica). */
export interface FollowerReplica {
  readonly brokerId: BrokerId;
  /** The follower's last fetch offset, or -1 until it has fetched from this leader. */
  readonly logEndOffset: Offset;
  readonly logStartOffset: Offset;
  readonly lastFetchTimeMs: EpochMs;
  /** The leader's log end offset at the last fetch. */
  readonly lastFetchLeaderLogEndOffset: Offset;
  /** The last time at which the follower had all of the leader's records. */
  readonly lastCaughtUpTimeMs: EpochMs;
  readonly brokerEpoch: BrokerEpoch;
  /**
   * The session in which the follower has stayed at the leader's log end since the times above, or 0. While it is set,
   * the session's last use serves as both the last fetch time and the last caught-up time, so idle fetches write
   * nothing here.
   */
  readonly fetchSessionId: number;
}

const UNKNOWN_OFFSET = -1;

/**
 * Creates the state of a follower with unknown offsets. An ISR member counts as caught up at the election, and any
 * other as never caught up.
 */
export function newFollowerReplica(brokerId: BrokerId, lastCaughtUpTimeMs: EpochMs): FollowerReplica {
  return {
    brokerId,
    logEndOffset: UNKNOWN_OFFSET,
    logStartOffset: UNKNOWN_OFFSET,
    lastFetchTimeMs: 0,
    lastFetchLeaderLogEndOffset: UNKNOWN_OFFSET,
    lastCaughtUpTimeMs,
    brokerEpoch: -1,
    fetchSessionId: NO_SESSION,
  };
}

/** Resets the fetch times for a new epoch of the same leader and keeps the offsets (Replica.resetReplicaState). */
export function resetForNewEpoch(
  replica: FollowerReplica,
  epoch: { readonly nowMs: EpochMs; readonly inSync: boolean; readonly leaderEndOffset: Offset },
): FollowerReplica {
  const timeMs = epoch.inSync ? epoch.nowMs : 0;
  const { brokerId, logEndOffset, logStartOffset, brokerEpoch } = replica;
  return {
    brokerId,
    logEndOffset,
    logStartOffset,
    lastFetchTimeMs: timeMs,
    lastFetchLeaderLogEndOffset: epoch.leaderEndOffset,
    lastCaughtUpTimeMs: timeMs,
    brokerEpoch,
    fetchSessionId: NO_SESSION,
  };
}

/** Returns the last time at which the follower was caught up, taking its session into account. */
export function lastCaughtUpMs(replica: FollowerReplica, sessions: FetchSessionCache): EpochMs {
  if (replica.fetchSessionId === NO_SESSION) return replica.lastCaughtUpTimeMs;
  return Math.max(replica.lastCaughtUpTimeMs, findSession(sessions, replica.fetchSessionId)?.lastUsedMs ?? 0);
}

/** Copies the fetch times from the session and detaches from it, before the session changes or closes. */
export function detachFromSession(replica: FollowerReplica, sessions: FetchSessionCache): FollowerReplica {
  if (replica.fetchSessionId === NO_SESSION) return replica;
  const timeMs = lastCaughtUpMs(replica, sessions);
  const { brokerId, logEndOffset, logStartOffset, lastFetchLeaderLogEndOffset, brokerEpoch } = replica;
  return {
    brokerId,
    logEndOffset,
    logStartOffset,
    lastFetchTimeMs: timeMs,
    lastFetchLeaderLogEndOffset,
    lastCaughtUpTimeMs: timeMs,
    brokerEpoch,
    fetchSessionId: NO_SESSION,
  };
}

export interface FollowerFetch {
  readonly fetchOffset: Offset;
  readonly logStartOffset: Offset;
  readonly timeMs: EpochMs;
  /** The leader's log end offset when the fetch was read. */
  readonly leaderEndOffset: Offset;
  readonly brokerEpoch: BrokerEpoch;
  /** This is 0 for a sessionless fetch. */
  readonly fetchSessionId: number;
}

/**
 * Updates a follower that is detached from its session (Replica.updateFetchStateOrThrow). A fetch at the leader's log
 * end means that it is caught up now, and one at the log end of its previous fetch means that it was caught up then.
 */
export function updateFetchState(replica: FollowerReplica, fetch: FollowerFetch): FollowerReplica {
  let { lastCaughtUpTimeMs } = replica;
  if (fetch.fetchOffset >= fetch.leaderEndOffset) lastCaughtUpTimeMs = Math.max(lastCaughtUpTimeMs, fetch.timeMs);
  else if (fetch.fetchOffset >= replica.lastFetchLeaderLogEndOffset)
    lastCaughtUpTimeMs = Math.max(lastCaughtUpTimeMs, replica.lastFetchTimeMs);
  return {
    brokerId: replica.brokerId,
    logEndOffset: fetch.fetchOffset,
    logStartOffset: fetch.logStartOffset,
    lastFetchTimeMs: fetch.timeMs,
    lastFetchLeaderLogEndOffset: Math.max(fetch.leaderEndOffset, replica.lastFetchLeaderLogEndOffset),
    // The clock may have been stepped back.
    lastCaughtUpTimeMs: Math.min(lastCaughtUpTimeMs, fetch.timeMs),
    brokerEpoch: fetch.brokerEpoch,
    fetchSessionId: fetch.fetchOffset === fetch.leaderEndOffset ? fetch.fetchSessionId : NO_SESSION,
  };
}

export interface CaughtUpParams {
  readonly leaderEndOffset: Offset;
  readonly nowMs: EpochMs;
  readonly maxLagMs: number;
  readonly sessions: FetchSessionCache;
}

export function isCaughtUp(replica: FollowerReplica, at: CaughtUpParams): boolean {
  return (
    replica.logEndOffset === at.leaderEndOffset ||
    elapsedMs(lastCaughtUpMs(replica, at.sessions), at.nowMs) <= at.maxLagMs
  );
}
