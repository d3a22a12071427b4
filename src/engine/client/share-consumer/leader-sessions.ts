import { required } from '../../kernel/assert.ts';
import { mapSet, mapValues, mapHas, mapGet } from '../../kernel/persistent-map.ts';
import type { QueuedRequest } from '../../network-client/contract.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import {
  type ShareFetchRequest,
  shareFetchRequestFetchPartition,
} from '../../protocol/generated/share-fetch-request.ts';
import { joinRanges } from '../../protocol/offset-ranges.ts';
import {
  RECORD_LIMIT_MODE,
  nestByTopicId,
  CLOSE_SESSION_EPOCH,
  type TopicIdPartition,
  sameIdPartition,
  OPEN_SESSION_EPOCH,
  ACKNOWLEDGE_TYPES,
} from '../../protocol/share-protocol.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { leaderOf, topicNameOf, requestUpdate } from '../shared/metadata.ts';
import { acknowledgementStyle } from './acknowledgement-mode.ts';
import { isApplicationStopped, receiveAcquired } from './share-application.ts';
import {
  type ShareConsumerWork,
  type LeaderSession,
  type Acknowledgment,
  retryTimeUs,
  deliveryTraceFields,
} from './share-consumer-state.ts';
import { shareFetchResponsePartitionData } from '../../protocol/generated/share-fetch-response.ts';

function putSession({ state }: ShareConsumerWork, session: LeaderSession): void {
  state.sessions = mapSet(state.sessions, String(session.node.nodeId), session);
}

/**
 * Returns the requests that are due for the leaders (ShareConsumeRequestManager). The consumer fetches only when it has no
 * records left, because their locks are running. In `record_limit` mode, it fetches from one broker at a time. After
 * commitAsync(), it fetches from none until all acknowledgments are complete.
 */
export function nextLeaderRequests(work: ShareConsumerWork): readonly QueuedRequest[] {
  const { state, scope } = work;
  const led = partitionsByLeader(work);
  const isStrict = state.config.configs['share.acquire.mode']?.trim().toLowerCase() === 'record_limit';
  const isCommitting =
    acknowledgementStyle(state.config) === 'commitAsync' &&
    (state.acknowledgments.length > 0 ||
      mapValues(state.sessions).some(({ inFlight }) => inFlight?.api === 'ShareAcknowledge'));
  const queuedCount = state.acknowledgments.length;
  const requests: QueuedRequest[] = [];
  for (const session of [...mapValues(state.sessions)].sort((a, b) => a.lastFetchUs - b.lastFetchUs)) {
    if (session.inFlight !== null || session.notBeforeUs > scope.context.nowUs) continue;
    const { node, epoch } = session;
    const acknowledgments = takeAcknowledgments(work, session);
    const partitions = led.get(node.nodeId) ?? [];
    const isRenewAck = acknowledgments.some(({ type }) => type === 'renew');
    const envelope = { node, tag: 'session', expectsResponse: true };
    const fields = { groupId: state.config.group, memberId: state.memberId, shareSessionEpoch: epoch, isRenewAck };
    const wantsRecords =
      state.records.length === 0 &&
      !isCommitting &&
      !isApplicationStopped(state) &&
      !(isStrict && mapValues(state.sessions).some(({ inFlight }) => inFlight?.api === 'ShareFetch'));
    if (wantsRecords && partitions.length > 0 && !isRenewAck && without(acknowledgments, partitions).length === 0) {
      const { maxWaitMs, minBytes, maxBytes, maxPollRecords } = state.settings;
      putSession(work, {
        ...session,
        partitions,
        lastFetchUs: scope.context.nowUs,
        inFlight: { api: 'ShareFetch', acknowledgments },
      });
      requests.push({
        ...envelope,
        api: 'ShareFetch',
        body: {
          ...fields,
          maxWaitMs,
          minBytes,
          maxBytes,
          maxRecords: maxPollRecords,
          batchSize: maxPollRecords,
          shareAcquireMode: isStrict ? RECORD_LIMIT_MODE : 0,
          topics: requestTopics(without(partitions, session.partitions), acknowledgments),
          forgottenTopicsData: nestByTopicId(without(session.partitions, partitions), ({ partition }) => partition),
        },
      });
    } else if (epoch > 0 && (acknowledgments.length > 0 || state.closeByUs !== null)) {
      const shareSessionEpoch = state.closeByUs === null ? epoch : CLOSE_SESSION_EPOCH;
      putSession(work, {
        ...session,
        epoch: shareSessionEpoch,
        inFlight: { api: 'ShareAcknowledge', acknowledgments },
      });
      requests.push({
        ...envelope,
        api: 'ShareAcknowledge',
        body: { ...fields, shareSessionEpoch, topics: requestTopics([], acknowledgments) },
      });
    }
  }
  // Acknowledgments of a lost session fail without a request, and then no longer delay the fetches.
  return requests.length === 0 && state.acknowledgments.length < queuedCount ? nextLeaderRequests(work) : requests;
}

function without(all: readonly TopicIdPartition[], excluded: readonly TopicIdPartition[]): readonly TopicIdPartition[] {
  return all.filter((one) => !excluded.some((other) => sameIdPartition(one, other)));
}

/** Groups the assigned partitions by leader, and gives each leader a session. */
function partitionsByLeader(work: ShareConsumerWork): ReadonlyMap<number, readonly TopicIdPartition[]> {
  const { state } = work;
  const led = new Map<number, readonly TopicIdPartition[]>();
  for (const id of state.assignment) {
    const node = leaderOf(state.metadata, topicNameOf(state.metadata, id.topicId) ?? '', id.partition);
    if (node === null) state.metadata = requestUpdate(state.metadata);
    else {
      led.set(node.nodeId, [...(led.get(node.nodeId) ?? []), id]);
      if (!mapHas(state.sessions, String(node.nodeId)))
        putSession(work, {
          node,
          epoch: OPEN_SESSION_EPOCH,
          partitions: [],
          inFlight: null,
          notBeforeUs: 0,
          lastFetchUs: 0,
        });
    }
  }
  return led;
}

/** Removes a broker's acknowledgments from the queue. They fail if its session was lost. */
function takeAcknowledgments(work: ShareConsumerWork, { node, epoch }: LeaderSession): readonly Acknowledgment[] {
  const { state } = work;
  const own = state.acknowledgments
    .filter(({ nodeId }) => nodeId === node.nodeId)
    .sort((a, b) => a.partition - b.partition || a.firstOffset - b.firstOffset);
  state.acknowledgments = state.acknowledgments.filter(({ nodeId }) => nodeId !== node.nodeId);
  const joined = joinRanges(own, (a, b) => a.type === b.type && sameIdPartition(a, b));
  if (epoch !== OPEN_SESSION_EPOCH) return joined;
  for (const one of joined) traceOutcome(work, one, 'INVALID_SHARE_SESSION_EPOCH');
  return [];
}

function requestTopics(
  added: readonly TopicIdPartition[],
  acknowledgments: readonly Acknowledgment[],
): ShareFetchRequest['topics'] {
  const named = [...added, ...acknowledgments].filter(
    (one, index, all) => all.findIndex((other) => sameIdPartition(one, other)) === index,
  );
  return nestByTopicId(named, (id) =>
    shareFetchRequestFetchPartition({
      partitionIndex: id.partition,
      acknowledgementBatches: acknowledgments
        .filter((one) => sameIdPartition(one, id))
        .map(({ firstOffset, lastOffset, type }) => ({
          firstOffset,
          lastOffset,
          acknowledgeTypes: [ACKNOWLEDGE_TYPES.indexOf(type)],
        })),
    }),
  );
}

/** Handles a leader's response, or null if the request failed. A failed acknowledgment is not sent again. */
export function onLeaderResponse(work: ShareConsumerWork, nodeId: number, frame: ResponseFrame | null): void {
  const { state } = work;
  const session = required(mapGet(state.sessions, String(nodeId)), 'a session');
  const sent = session.inFlight?.acknowledgments ?? [];
  const body = frame?.api === 'ShareFetch' || frame?.api === 'ShareAcknowledge' ? frame.body : null;
  if (body?.errorCode !== 0) {
    for (const one of sent) traceOutcome(work, one, body === null ? 'NETWORK_EXCEPTION' : errorName(body.errorCode));
    return putSession(work, {
      ...session,
      epoch: OPEN_SESSION_EPOCH,
      partitions: [],
      inFlight: null,
      notBeforeUs: retryTimeUs(work),
    });
  }
  let notBeforeUs = 0;
  for (const { topicId, partitions } of body.responses)
    for (const entry of partitions) {
      const data = shareFetchResponsePartitionData(entry);
      const from = { nodeId, topicId, partition: data.partitionIndex };
      const isFetch = frame?.api === 'ShareFetch';
      for (const one of sent)
        if (sameIdPartition(one, from))
          traceOutcome(work, one, errorName(isFetch ? data.acknowledgeErrorCode : data.errorCode));
      if (!isFetch) continue;
      if (data.acquiredRecords.length > 0) receiveAcquired(work, from, data, body.acquisitionLockTimeoutMs);
      if (data.errorCode === 0) continue;
      state.metadata = requestUpdate(state.metadata);
      notBeforeUs = retryTimeUs(work);
    }
  putSession(work, { ...session, epoch: session.epoch + 1, inFlight: null, notBeforeUs });
}

function traceOutcome({ state, scope }: ShareConsumerWork, sent: Acknowledgment, error: ErrorName): void {
  const { firstOffset, lastOffset, type: acknowledgeType } = sent;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'ShareAcknowledgeCompleted',
      ...deliveryTraceFields(state, sent),
      firstOffset,
      lastOffset,
      acknowledgeType,
      error: error === 'NONE' ? null : error,
    },
  });
}
