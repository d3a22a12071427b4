import { emptyMap, mapDelete, mapEntries, mapGet, mapSet, type PersistentMap } from '../../../kernel/persistent-map.ts';
import type { InstantUs } from '../../../kernel/units.ts';
import type { WireErrorName } from '../../../protocol/zookeeper-types.ts';
import { updateFollowing, updateLeading, type TrackedSession, type Work } from './state.ts';

/**
 * Session tracking (SessionTrackerImpl). Only the leader expires sessions. Followers report the sessions that were
 * active.
 */

/** Starts tracking a session with its full timeout, when it is created or a new leader takes over. */
export function trackSession(
  work: Work,
  sessionId: string,
  params: { readonly timeoutMs: number; readonly owner: number | null },
): void {
  const { leading } = work.state;
  if (leading === null) return;
  const session: TrackedSession = { ...params, deadlineUs: deadlineUs(work, params.timeoutMs), closing: false };
  updateLeading(work, { sessions: mapSet(leading.sessions, sessionId, session) });
}

/** A new leader tracks every session of the tree. */
export function trackAllSessions(work: Work): void {
  updateLeading(work, { sessions: emptyMap() });
  for (const [sessionId, timeoutMs] of mapEntries(work.state.tree.sessions))
    trackSession(work, sessionId, { timeoutMs, owner: null });
}

/** Returns the expiry time, rounded up to the next multiple of tickTime (ExpiryQueue). */
function deadlineUs(work: Work, timeoutMs: number): InstantUs {
  const tickUs = work.state.config.tickTime * 1000;
  return (Math.floor((work.scope.context.nowUs + timeoutMs * 1000) / tickUs) + 1) * tickUs;
}

/** Records session activity. The leader extends the deadline, and a follower reports it with the next ping. */
export function touchSession(work: Work, sessionId: string): void {
  const { leading, following } = work.state;
  if (following !== null && !following.touched.includes(sessionId))
    updateFollowing(work, { touched: [...following.touched, sessionId] });
  const session = leading === null ? undefined : mapGet(leading.sessions, sessionId);
  if (session === undefined || session.closing) return;
  const deadline = deadlineUs(work, session.timeoutMs);
  if (deadline !== session.deadlineUs) putSession(work, sessionId, { ...session, deadlineUs: deadline });
}

function putSession(work: Work, sessionId: string, session: TrackedSession): void {
  const { leading } = work.state;
  if (leading !== null) updateLeading(work, { sessions: mapSet(leading.sessions, sessionId, session) });
}

/**
 * Returns the error for a request from server `owner` if the session has expired or moved to another server, or null.
 */
export function checkSession(work: Work, sessionId: string, owner: number): WireErrorName | null {
  const session = mapGet(trackedSessions(work), sessionId);
  if (session === undefined || session.closing) return 'SESSIONEXPIRED';
  if (session.owner === null) putSession(work, sessionId, { ...session, owner });
  return session.owner === null || session.owner === owner ? null : 'SESSIONMOVED';
}

/** Moves a session to server `owner`. Returns false if it has expired. */
export function revalidateSession(work: Work, sessionId: string, owner: number): boolean {
  const session = mapGet(trackedSessions(work), sessionId);
  if (session === undefined || session.closing) return false;
  putSession(work, sessionId, { ...session, owner });
  touchSession(work, sessionId);
  return true;
}

function trackedSessions(work: Work): PersistentMap<TrackedSession> {
  return work.state.leading?.sessions ?? emptyMap();
}

export function setSessionClosing(work: Work, sessionId: string): void {
  const session = mapGet(trackedSessions(work), sessionId);
  if (session !== undefined) putSession(work, sessionId, { ...session, closing: true });
}

export function untrackSession(work: Work, sessionId: string): void {
  const { leading } = work.state;
  if (leading !== null) updateLeading(work, { sessions: mapDelete(leading.sessions, sessionId) });
}

/** Sessions whose deadline has passed, in order of their ids. */
export function expiredSessions(work: Work): string[] {
  const { nowUs } = work.scope.context;
  return mapEntries(trackedSessions(work)).flatMap(([sessionId, session]) =>
    !session.closing && session.deadlineUs <= nowUs ? [sessionId] : [],
  );
}
