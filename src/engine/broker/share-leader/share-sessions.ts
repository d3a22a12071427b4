import { mapGet, mapSet, mapDelete, mapValues } from '../../kernel/persistent-map.ts';
import { MAX_INT } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { ShareAcknowledgeRequest } from '../../protocol/generated/share-acknowledge-request.ts';
import type { ShareFetchRequest } from '../../protocol/generated/share-fetch-request.ts';
import {
  OPEN_SESSION_EPOCH,
  CLOSE_SESSION_EPOCH,
  flattenTopicIds,
  sameIdPartition,
} from '../../protocol/share-protocol.ts';
import { type ShareWork, brokerNumber } from '../coordinators/share-work.ts';
import type { ShareSession, ShareRequest, SessionPartition, FetchedShare } from '../shares/share-state.ts';
import { releaseRecordsOf } from './acknowledge.ts';
import { unloadSharePartition } from './load-partition.ts';
import { findSharePartition, changeSharePartition } from './record-states.ts';

function sessionKey({ groupId, memberId }: Pick<ShareSession, 'groupId' | 'memberId'>): string {
  return `${groupId.length} ${groupId}${memberId}`;
}

export function shareSessionOf({ share }: ShareWork, { groupId, holder }: ShareRequest): ShareSession | null {
  return mapGet(share.sessions, sessionKey({ groupId, memberId: holder.memberId })) ?? null;
}

function putSession({ share }: ShareWork, session: ShareSession): void {
  share.sessions = mapSet(share.sessions, sessionKey(session), session);
}

/** Opens or continues the request's session, or returns why it cannot (SharePartitionManager.newContext). */
export function advanceShareSession(
  work: ShareWork,
  request: ShareRequest,
  fetch: ShareFetchRequest | null,
): ErrorName | null {
  const { groupId, holder, sessionEpoch, requestId: connection } = request;
  const session = shareSessionOf(work, request);
  const named = (fetch?.topics ?? []).flatMap(({ topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition }) => ({ topicId, partition, mustRespond: true })),
  );
  if (sessionEpoch === OPEN_SESSION_EPOCH) {
    if (fetch === null) return 'INVALID_SHARE_SESSION_EPOCH';
    if (carriesAcknowledgments(fetch)) return 'INVALID_REQUEST';
    if (session === null && work.share.sessions.size >= brokerNumber(work.state, 'group.share.max.share.sessions'))
      return 'SHARE_SESSION_LIMIT_REACHED';
    putSession(work, {
      groupId,
      memberId: holder.memberId,
      connection,
      epoch: 1,
      partitions: withAdded(
        [],
        named.map((one) => ({ ...one, mustRespond: false })),
      ),
    });
    work.share.connections = mapSet(work.share.connections, String(connection), groupId);
    return null;
  }
  if (session === null) return 'SHARE_SESSION_NOT_FOUND';
  if (sessionEpoch === CLOSE_SESSION_EPOCH) return null;
  if (sessionEpoch !== session.epoch) return 'INVALID_SHARE_SESSION_EPOCH';
  const forgotten = flattenTopicIds(fetch?.forgottenTopicsData ?? []);
  const partitions = withAdded(session.partitions, named).filter(
    (one) => !forgotten.some((other) => sameIdPartition(one, other)),
  );
  putSession(work, { ...session, epoch: (sessionEpoch % MAX_INT) + 1, partitions });
  return null;
}

function withAdded(
  known: readonly SessionPartition[],
  added: readonly SessionPartition[],
): readonly SessionPartition[] {
  return added.reduce((all, one) => (all.some((other) => sameIdPartition(one, other)) ? all : [...all, one]), known);
}

export function carriesAcknowledgments({ topics }: Pick<ShareAcknowledgeRequest, 'topics'>): boolean {
  return topics.some(({ partitions }) =>
    partitions.some(({ acknowledgementBatches }) => acknowledgementBatches.length > 0),
  );
}

/** Returns the results that have news for the member, and moves the partitions with records to the end of its session. */
export function reportedResults(work: ShareWork, request: ShareRequest): readonly FetchedShare[] {
  const session = shareSessionOf(work, request);
  if (session === null || request.sessionEpoch === OPEN_SESSION_EPOCH) return request.fetched;
  let { partitions } = session;
  const reported = request.fetched.filter(
    (result) =>
      result.errorCode !== 0 ||
      result.acquiredRecords.length > 0 ||
      partitions.some((one) => one.mustRespond && sameIdPartition(one, result)),
  );
  for (const result of reported) {
    const updated = { topicId: result.topicId, partition: result.partition, mustRespond: result.errorCode !== 0 };
    partitions =
      result.acquiredRecords.length > 0
        ? [...partitions.filter((one) => !sameIdPartition(one, result)), updated]
        : partitions.map((one) => (sameIdPartition(one, result) ? updated : one));
  }
  if (reported.length > 0) putSession(work, { ...session, partitions });
  return reported;
}

/** Removes a session and releases the member's records in its partitions. */
export function closeShareSession(work: ShareWork, session: ShareSession): void {
  work.share.sessions = mapDelete(work.share.sessions, sessionKey(session));
  for (const id of session.partitions) {
    const part = findSharePartition(work, { groupId: session.groupId, ...id });
    if (part !== null) changeSharePartition(work, part, (draft) => releaseRecordsOf(work, draft, session.memberId));
  }
}

/** Closes the session of a lost connection. The leader forgets a group that has no session left. */
export function onShareConnectionClosed(work: ShareWork, connection: number): void {
  const { share } = work;
  const groupId = mapGet(share.connections, String(connection));
  share.connections = mapDelete(share.connections, String(connection));
  share.requests = share.requests.filter(({ requestId }) => requestId !== connection);
  for (const session of mapValues(share.sessions))
    if (session.connection === connection) closeShareSession(work, session);
  if (mapValues(share.sessions).some((session) => session.groupId === groupId)) return;
  for (const part of mapValues(share.partitions))
    if (part.groupId === groupId) unloadSharePartition(work, part, 'noSessions');
}
