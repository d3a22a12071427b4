import { required } from '../../kernel/assert.ts';
import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import { type ErrorName, errorName } from '../../protocol/errors.ts';
import type { ShareAcknowledgeRequest } from '../../protocol/generated/share-acknowledge-request.ts';
import { CLOSE_SESSION_EPOCH, sameIdPartition, isShareMemberId } from '../../protocol/share-protocol.ts';
import { senderName, type RequestFrameOf } from '../../protocol/wire.ts';
import {
  type ShareWork,
  setShareTimer,
  deadlineIn,
  servesShareGroups,
  existingTopic,
} from '../coordinators/share-work.ts';
import { topicNameOf } from '../metadata/metadata-cache.ts';
import type { SharePartition, SharePartitionId } from '../shares/share-partition.ts';
import {
  type ShareRequest,
  NO_SHARE_ERROR,
  shareError,
  type SharePartitionResult,
  type StateResult,
  type PersisterPurpose,
} from '../shares/share-state.ts';
import { type BrokerState, partitionKey } from '../state/broker-state.ts';
import { areWellFormed, acknowledgeRecords, finishChanges } from './acknowledge.ts';
import { ledReplica, unloadSharePartition, restoreSharePartition, persisterError } from './load-partition.ts';
import { findSharePartition, changeSharePartition, expireLocks } from './record-states.ts';
import { tryShareFetch, withFailedPartition } from './share-fetch.ts';
import { respondToShareRequest } from './share-response.ts';
import { advanceShareSession, carriesAcknowledgments, shareSessionOf } from './share-sessions.ts';
import { maxFetchBytesInQuota } from '../quotas/client-throttling.ts';

type Frame = RequestFrameOf<'ShareFetch'> | RequestFrameOf<'ShareAcknowledge'>;

/** Handles ShareFetch and ShareAcknowledge (SharePartitionManager). The leader does not know the group's members. */
export function onShareLeaderRequest(work: ShareWork, requestId: number, frame: Frame): void {
  const { api, body, version, clientId } = frame;
  const fetch =
    api === 'ShareFetch'
      ? { ...body, maxBytes: Math.min(body.maxBytes, Math.max(1, maxFetchBytesInQuota(work.state, clientId))) }
      : null;
  const sessionEpoch = body.shareSessionEpoch;
  let request: ShareRequest = {
    requestId,
    api,
    groupId: body.groupId ?? '',
    version,
    clientId,
    holder: { memberId: body.memberId ?? '', clientId: senderName(frame) },
    sessionEpoch,
    error: NO_SHARE_ERROR,
    fetch: null,
    fetched: [],
    writeIds: [],
    acknowledged: [],
  };
  const error = validate(work.state, frame) ?? advanceShareSession(work, request, fetch);
  if (error !== null) {
    // A full session cache is reported late, so that the client does not retry at once.
    const isDelayed = error === 'SHARE_SESSION_LIMIT_REACHED' && fetch !== null;
    request = { ...request, error: shareError(error, null), fetch: isDelayed ? { body: fetch, partitions: [] } : null };
  } else {
    if (fetch === null || carriesAcknowledgments(body)) request = acknowledge(work, request, body);
    if (request.error.errorCode === 0 && fetch !== null && !fetch.isRenewAck && sessionEpoch !== CLOSE_SESSION_EPOCH) {
      // Each request starts with another partition, so that none starves.
      const all = shareSessionOf(work, request)?.partitions ?? [];
      const existing = all.filter((id) => existingTopic(work.state, id) !== null);
      const start = existing[sessionEpoch % Math.max(1, existing.length)];
      const first = start === undefined ? 0 : all.indexOf(start);
      request = tryShareFetch(
        work,
        { ...request, fetch: { body: fetch, partitions: [...all.slice(first), ...all.slice(0, first)] } },
        'mayWait',
      );
    }
  }
  if (request.fetch !== null) setShareTimer(work, ['fetch', requestId], deadlineIn(work, request.fetch.body.maxWaitMs));
  work.share.requests = [...work.share.requests, request];
  updateRequest(work, request, request);
}

function validate(state: BrokerState, { api, body }: Frame): ErrorName | null {
  if (!servesShareGroups(state)) return 'UNSUPPORTED_VERSION';
  const { groupId, memberId } = body;
  if (groupId === null || !isShareMemberId(memberId)) return 'INVALID_REQUEST';
  const fetchesToo =
    api === 'ShareFetch' &&
    [body.maxBytes, body.minBytes, body.maxRecords, body.maxWaitMs].some((value) => value !== 0);
  return body.isRenewAck && fetchesToo ? 'INVALID_REQUEST' : null;
}

function acknowledge(work: ShareWork, request: ShareRequest, body: ShareAcknowledgeRequest): ShareRequest {
  const writeIds: number[] = [];
  const acknowledged: SharePartitionResult[] = [];
  const untouched: SharePartitionResult[] = [];
  let hasValidBatches = false;
  for (const { topicId, partitions } of body.topics)
    for (const { partitionIndex: partition, acknowledgementBatches: batches } of partitions) {
      const id = { groupId: request.groupId, topicId, partition };
      if (topicNameOf(work.state.metadata, topicId) === null)
        acknowledged.push({ ...id, ...shareError('UNKNOWN_TOPIC_ID', null) });
      else if (!areWellFormed(batches, body)) acknowledged.push({ ...id, ...shareError('INVALID_REQUEST', null) });
      else if (existingTopic(work.state, id) === null)
        acknowledged.push({ ...id, ...shareError('UNKNOWN_TOPIC_OR_PARTITION', null) });
      else if (batches.length === 0) untouched.push({ ...id, ...NO_SHARE_ERROR });
      else {
        hasValidBatches = true;
        const part = findSharePartition(work, id);
        const outcome =
          part === null
            ? shareError('UNKNOWN_TOPIC_OR_PARTITION')
            : changeSharePartition(work, part, (draft) =>
                acknowledgeRecords(work, draft, request.holder.memberId, batches),
              );
        if (typeof outcome === 'number') writeIds.push(outcome);
        // Kafka fails the whole request on a batch that spans the start offset while no record is in flight.
        else if (errorName(outcome.errorCode) === 'UNKNOWN_SERVER_ERROR') return { ...request, error: outcome };
        else acknowledged.push({ ...id, ...outcome });
        wakeFetches(work, id);
      }
    }
  return { ...request, writeIds, acknowledged: hasValidBatches ? [...acknowledged, ...untouched] : acknowledged };
}

/** Stores the progress of a waiting request, or responds if it is complete. */
function updateRequest(work: ShareWork, before: ShareRequest, after: ShareRequest): void {
  if (before.fetch !== null && after.fetch === null) setShareTimer(work, ['fetch', before.requestId], Infinity);
  const isComplete = after.fetch === null && after.writeIds.length === 0;
  const { requests } = work.share;
  work.share.requests = isComplete
    ? requests.filter((other) => other !== before)
    : requests.map((other) => (other === before ? after : other));
  if (isComplete) respondToShareRequest(work, after);
}

function fetchesOf({ share }: ShareWork, id: SharePartitionId): readonly ShareRequest[] {
  return share.requests.filter(
    ({ groupId, fetch }) =>
      groupId === id.groupId && fetch?.partitions.some((one) => sameIdPartition(one, id)) === true,
  );
}

/** Retries the fetches that wait for a share partition, oldest first. */
function wakeFetches(work: ShareWork, id: SharePartitionId): void {
  for (const request of fetchesOf(work, id)) updateRequest(work, request, tryShareFetch(work, request, 'mayWait'));
}

export function onShareFetchTimer(work: ShareWork, requestId: number): void {
  const request = work.share.requests.find((one) => one.requestId === requestId);
  if (request !== undefined) updateRequest(work, request, tryShareFetch(work, request, 'expired'));
}

export function onLockTimer(work: ShareWork, key: string): void {
  const part = mapGet(work.share.partitions, key);
  if (part === undefined) return;
  changeSharePartition(work, part, (draft) => expireLocks(work, draft));
  wakeFetches(work, part);
}

/** Reacts to a new high watermark or role of the replica with this `topic-partition` key. */
export function onSharedReplicaChanged(work: ShareWork, key: string): void {
  for (const part of mapValues(work.share.partitions)) {
    if (partitionKey(part.topic, part.partition) !== key) continue;
    if (typeof ledReplica(work.state, part) === 'string') unloadSharePartition(work, part, 'notLeader');
    wakeFetches(work, part);
  }
}

export function onShareStateRead(work: ShareWork, loadId: number, result: StateResult): void {
  const part = findSharePartition(work, result);
  if (part?.loadId !== loadId) return;
  const error = restoreSharePartition(work, part, result);
  if (error === null) return wakeFetches(work, part);
  unloadSharePartition(work, part, 'fenced');
  for (const request of fetchesOf(work, part)) updateRequest(work, request, withFailedPartition(request, part, error));
}

/** Unloads a share partition. The fetches that wait for it get nothing from it, and only a later one loads it again. */
function fenceSharePartition(work: ShareWork, part: SharePartition): void {
  unloadSharePartition(work, part, 'fenced');
  for (const request of fetchesOf(work, part)) {
    const { body, partitions } = required(request.fetch, 'a waiting fetch');
    updateRequest(work, request, {
      ...request,
      fetch: { body, partitions: partitions.filter((one) => !sameIdPartition(one, part)) },
    });
  }
}

export function onShareStateWritten(
  work: ShareWork,
  { loadId, writeId }: Extract<PersisterPurpose, { type: 'write' }>,
  result: StateResult,
): void {
  const { topicId, partition } = result;
  const error = persisterError({
    ...result,
    errorMessage: result.errorCode === 0 ? null : `Error in write state RPC. ${result.errorMessage}`,
  });
  const part = findSharePartition(work, result);
  if (part?.loadId === loadId) {
    const isFenced = ['NOT_LEADER_OR_FOLLOWER', 'UNKNOWN_TOPIC_OR_PARTITION'].includes(errorName(error.errorCode));
    if (isFenced) fenceSharePartition(work, part);
    else changeSharePartition(work, part, (draft) => finishChanges(work, draft, writeId, error));
    // As in Kafka, a release alone wakes no fetch. The record goes to the next one that arrives or expires.
    if (findSharePartition(work, part)?.startOffset !== part.startOffset) wakeFetches(work, part);
  }
  const request = work.share.requests.find(({ writeIds }) => writeIds.includes(writeId));
  if (request !== undefined)
    updateRequest(work, request, {
      ...request,
      writeIds: request.writeIds.filter((id) => id !== writeId),
      acknowledged: [...request.acknowledged, { topicId, partition, ...error }],
    });
}
