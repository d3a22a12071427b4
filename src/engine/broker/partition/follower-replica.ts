import type { BrokerEpoch, BrokerId, EpochMs, Offset } from '../../kernel/units.ts';
import { NO_SESSION } from '../../protocol/fetch-metadata.ts';
import { findSession, type FetchSessionCache } from '../fetch-sessions/session-cache.ts';

/** Replica: what a leader knows of one follower, from the follower's fetches alone. */
export interface FollowerReplica {
  readonly brokerId: BrokerId;
  /** The offset it last asked for; -1 until it has fetched from this leader. */
  readonly logEndOffset: Offset;
  readonly logStartOffset: Offset;
  readonly lastFetchTimeMs: EpochMs;
  /** The leader's end at that fetch. */
  readonly lastFetchLeaderLogEndOffset: Offset;
  /** The latest time at which it had everything that the leader had then. */
  readonly lastCaughtUpTimeMs: EpochMs;
  readonly brokerEpoch: BrokerEpoch;
  /**
   * The fetch session of which every fetch since those times found it where it was, at the leader's end; 0 without one. The session's last use
   * is then the time of its last fetch and the time at which it was last caught up, and a fetch without news writes nothing here.
   */
  readonly fetchSessionId: number;
}

const UNKNOWN_OFFSET = -1;

/** A follower of which nothing is known yet. One in the ISR counts as caught up at the moment of the election, another one as never. */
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

/** The same leader with a new epoch keeps what it knows of offsets (Replica.resetReplicaState). */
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

/** When it last had everything that the leader had then. */
export function lastCaughtUpMs(replica: FollowerReplica, sessions: FetchSessionCache): EpochMs {
  if (replica.fetchSessionId === NO_SESSION) return replica.lastCaughtUpTimeMs;
  return Math.max(replica.lastCaughtUpTimeMs, findSession(sessions, replica.fetchSessionId)?.lastUsedMs ?? 0);
}

/** Takes the times over from the session: from now on it may say something else about this replica, or nothing any more. */
export function settleFetchTimes(replica: FollowerReplica, sessions: FetchSessionCache): FollowerReplica {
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
  /** The leader's end when the fetch was read. */
  readonly leaderEndOffset: Offset;
  readonly brokerEpoch: BrokerEpoch;
  /** 0 outside one. */
  readonly fetchSessionId: number;
}

/** Replica.updateFetchStateOrThrow, of a replica with settled times. A fetch at the leader's end shows that it is caught up now; one at the end of its previous fetch, that it was then. */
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
    lastCaughtUpTimeMs,
    brokerEpoch: fetch.brokerEpoch,
    fetchSessionId: fetch.fetchOffset === fetch.leaderEndOffset ? fetch.fetchSessionId : NO_SESSION,
  };
}

export interface CaughtUpFacts {
  readonly leaderEndOffset: Offset;
  readonly nowMs: EpochMs;
  readonly maxLagMs: number;
  readonly sessions: FetchSessionCache;
}

export function isCaughtUp(replica: FollowerReplica, at: CaughtUpFacts): boolean {
  return replica.logEndOffset === at.leaderEndOffset || at.nowMs - lastCaughtUpMs(replica, at.sessions) <= at.maxLagMs;
}
