import { partitionName } from '../../kernel/partition-name.ts';
import { assert } from '../../kernel/assert.ts';
import { copyConsumed, NO_PREFERRED_REPLICA, type ConsumedPartition, type Work } from './state/consumer-state.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { mapDelete, mapEntries, mapGet, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import { msToUs } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import {
  buildFetch,
  closingFetch,
  isSameFetch,
  NEW_FETCH_SESSION,
  onSessionResponse,
  renewSession,
  type FetchSessionHandler,
  type SessionFields,
  type SessionPartition,
} from '../../network-client/fetch-session-handler.ts';
import { canConnect, queueRequest, type NetworkResult } from '../../network-client/network-client.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import { FEATURES } from '../../protocol/features.ts';
import { fetchRequest, fetchRequestFetchPartition, type FetchRequest } from '../../protocol/generated/fetch-request.ts';
import type {
  FetchResponse,
  FetchResponseAbortedTransaction,
  FetchResponsePartitionData,
} from '../../protocol/generated/fetch-response.ts';
import { applyLeaderHints } from '../shared/client-network.ts';
import { partitionOf, requestUpdate, topicOf, type LeaderHint } from '../shared/metadata.ts';
import { hasWork } from './application.ts';
import { isWithheld } from './state/group-member.ts';
import { takeRecords, remainingRecords } from './take-records.ts';
import { throwCorruptRecord, throwFromPoll, traceFetchFailure } from './state/poll-exception.ts';
import { maybeRequireValidation, putPartition } from './state/put-partition.ts';
import { switchReadReplica, returnToLeader, selectReadReplica } from './read-replica.ts';

/** The replica id that a consumer sends in a Fetch request. */
const CONSUMER_REPLICA = -1;
const READ_COMMITTED = 1;
const NONE_ABORTED: readonly FetchResponseAbortedTransaction[] = [];

export function sendFetches(work: Work): NetworkResult {
  let net = work.state.net;
  const ready = new Map<number, { node: NodeAddress; parts: ConsumedPartition[] }>();
  const buffered = new Set<number>();
  const { skipsBufferedNodes } = work.state.config.features ?? FEATURES;
  for (const part of mapValues(work.state.partitions)) {
    if (
      part.status !== 'fetching' ||
      part.position === null ||
      isWithheld(work.state, part) ||
      (part.fetched !== null && !skipsBufferedNodes) ||
      part.notBeforeUs > work.scope.context.nowUs
    )
      continue;
    const node = selectReadReplica(work, part);
    if (node === null) work.state.metadata = requestUpdate(work.state.metadata);
    else if (part.fetched !== null) buffered.add(node.nodeId);
    else if (!work.state.fetching.includes(node.nodeId)) {
      const known = ready.get(node.nodeId);
      if (known === undefined) ready.set(node.nodeId, { node, parts: [part] });
      else known.parts.push(part);
    }
  }
  for (const { node, parts } of ready.values()) {
    if (buffered.has(node.nodeId)) continue;
    const body = fetchBody(work, node.nodeId, parts);
    work.state.fetching = [...work.state.fetching, node.nodeId];
    net = queueRequest(net, { node, api: 'Fetch', body, tag: '', expectsResponse: true }, work.scope).client;
  }
  return { client: net, events: [] };
}

/** Builds a Fetch request with only the changes since the session's last fetch (KIP-227). */
function fetchBody(work: Work, nodeId: number, parts: readonly ConsumedPartition[]): FetchRequest {
  const session = sessionWith(work, nodeId);
  const fetch = buildFetch(
    session,
    parts.map((part, i) => sessionPartition(work, part, session.wanted[i])),
  );
  assert(fetch !== null, 'partitions to fetch');
  putSession(work, nodeId, fetch.handler);
  return requestOf(work, fetch.fields);
}

function requestOf(
  { state }: Work,
  { sessionId, sessionEpoch, topics, forgottenTopicsData }: SessionFields,
): FetchRequest {
  const { settings } = state;
  return fetchRequest({
    replicaId: CONSUMER_REPLICA,
    maxWaitMs: settings.maxWaitMs,
    minBytes: settings.minBytes,
    maxBytes: settings.maxBytes,
    isolationLevel: settings.isolation === 'read_committed' ? READ_COMMITTED : 0,
    sessionId,
    sessionEpoch,
    topics,
    forgottenTopicsData,
    rackId: settings.rackId,
  });
}

/** The tag of a request that closes a fetch session. */
const CLOSES_SESSION = 'close';

/** Closes the fetch session with every reachable node (Fetcher.maybeCloseFetchSessions). */
export function closeFetchSessions(work: Work): NetworkResult {
  let net = work.state.net;
  for (const [id, session] of mapEntries(work.state.sessions)) {
    const nodeId = Number(id);
    const node = work.state.metadata.brokers.find((broker) => broker.nodeId === nodeId);
    if (node === undefined || !canConnect(net, nodeId, work.scope.context.nowUs)) {
      endSession(work, nodeId);
      continue;
    }
    const body = requestOf(work, closingFetch(session));
    net = queueRequest(
      net,
      { node, api: 'Fetch', body, tag: CLOSES_SESSION, expectsResponse: true },
      work.scope,
    ).client;
  }
  return { client: net, events: [] };
}

function endSession(work: Work, nodeId: number): void {
  work.state.sessions = mapDelete(work.state.sessions, String(nodeId));
}

/** Handles a fetch result during close. Records are ignored, and only closed sessions are tracked. */
export function onFetchWhileClosing(
  work: Work,
  { nodeId, tag }: { readonly nodeId: number; readonly tag: string },
): void {
  if (tag === CLOSES_SESSION) endSession(work, nodeId);
}

function sessionWith(work: Work, nodeId: number): FetchSessionHandler {
  return mapGet(work.state.sessions, String(nodeId)) ?? NEW_FETCH_SESSION;
}

function putSession(work: Work, nodeId: number, session: FetchSessionHandler): void {
  work.state.sessions = mapSet(work.state.sessions, String(nodeId), session);
}

/** Builds a partition's session entry, reusing the previous object if nothing has changed. */
function sessionPartition(work: Work, part: ConsumedPartition, last: SessionPartition | undefined): SessionPartition {
  const { topic, partition } = part;
  const known = topicOf(work.state.metadata, topic);
  const fetch = fetchRequestFetchPartition({
    partition,
    currentLeaderEpoch: known?.partitions[partition]?.leaderEpoch ?? -1,
    fetchOffset: part.position ?? 0,
    partitionMaxBytes: work.state.settings.maxPartitionBytes,
  });
  const topicId = known?.topicId ?? ZERO_UUID;
  const isSame =
    last !== undefined &&
    last.topicId === topicId &&
    last.fetch.partition === partition &&
    isSameFetch(last.fetch, fetch);
  return isSame ? last : { key: partitionName(topic, partition), topic, topicId, fetch };
}

function fetchEnded(work: Work, nodeId: number): void {
  work.state.fetching = work.state.fetching.filter((other) => other !== nodeId);
}

/** Backs off the partitions and resets the session after a fetch that got no response. */
export function onFetchFailed(work: Work, nodeId: number): void {
  fetchEnded(work, nodeId);
  const session = sessionWith(work, nodeId);
  putSession(work, nodeId, renewSession(session));
  for (const { key } of session.partitions) {
    backOff(work, key);
    returnToLeader(work, key, 'disconnected');
  }
}

export function onFetchResponse(work: Work, nodeId: number, response: FetchResponse): void {
  fetchEnded(work, nodeId);
  const { handler, usable } = onSessionResponse(sessionWith(work, nodeId), response);
  putSession(work, nodeId, handler);
  if (!usable) {
    if (errorName(response.errorCode) === 'FETCH_SESSION_TOPIC_ID_ERROR')
      work.state.metadata = requestUpdate(work.state.metadata);
    return;
  }
  const hints: LeaderHint[] = [];
  for (const topic of response.responses) {
    for (const data of topic.partitions) {
      const requested = handler.partitions.find(
        (each) => each.fetch.partition === data.partitionIndex && each.topicId === topic.topicId,
      );
      const part = requested === undefined ? undefined : mapGet(work.state.partitions, requested.key);
      // The response is stale if a reset or validation has moved the position.
      if (part === undefined || part.status !== 'fetching' || part.position !== requested?.fetch.fetchOffset) continue;
      onPartitionData(work, part, data);
      const error = data.errorCode === 0 ? 'NONE' : errorName(data.errorCode);
      if (error === 'NOT_LEADER_OR_FOLLOWER' || error === 'FENCED_LEADER_EPOCH')
        hints.push({ topic: part.topic, partition: part.partition, ...data.currentLeader });
    }
  }
  if (hints.length > 0) onNewLeaders(work, hints, response);
}

/** Applies the leader hints in error responses and validates the positions with the new leaders (KIP-951). */
function onNewLeaders(work: Work, hints: readonly LeaderHint[], response: FetchResponse): void {
  const before = work.state.metadata;
  applyLeaderHints(work, hints, response.nodeEndpoints);
  if (work.state.metadata === before) return;
  for (const { topic, partition } of hints) {
    const part = mapGet(work.state.partitions, partitionName(topic, partition));
    if (
      part !== undefined &&
      partitionOf(work.state.metadata, topic, partition) !== partitionOf(before, topic, partition)
    )
      maybeRequireValidation(work, assignFields(copyConsumed(part), { notBeforeUs: 0 }));
  }
}

function backOff(work: Work, key: string): void {
  const part = mapGet(work.state.partitions, key);
  if (part !== undefined)
    putPartition(
      work,
      assignFields(copyConsumed(part), {
        notBeforeUs: work.scope.context.nowUs + msToUs(work.state.settings.retryBackoffMs),
      }),
    );
}

function onPartitionData(work: Work, part: ConsumedPartition, data: FetchResponsePartitionData): void {
  const error = errorName(data.errorCode);
  if (error !== 'NONE') return onPartitionError(work, part, error);
  if (data.preferredReadReplica >= 0) return switchReadReplica(work, part, data);
  const { highWatermark, lastStableOffset, logStartOffset } = data;
  const batches = data.records ?? [];
  const isSame =
    highWatermark === part.highWatermark &&
    lastStableOffset === part.lastStableOffset &&
    logStartOffset === part.logStartOffset;
  if (batches.length === 0 && isSame) return;
  const updated = copyConsumed(part);
  updated.highWatermark = highWatermark;
  updated.lastStableOffset = lastStableOffset;
  updated.logStartOffset = logStartOffset;
  if (batches.length === 0) return putPartition(work, updated);
  const fetched = {
    order: work.state.nextTag,
    nextOffset: part.position ?? 0,
    batches,
    highWatermark,
    aborted: data.abortedTransactions ?? NONE_ABORTED,
  };
  const isTaken = !isWithheld(work.state, part) && work.state.application.exception === null;
  if (isTaken && !hasWork(work) && remainingRecords(work) === Infinity) {
    takeRecords(work, updated, fetched, Infinity);
    return;
  }
  updated.fetched = fetched;
  work.state.nextTag += 1;
  putPartition(work, updated);
}

/** Handles a partition error in a fetch response (FetchCollector.handleInitializeErrors). */
function onPartitionError(work: Work, part: ConsumedPartition, error: ErrorName): void {
  const key = partitionName(part.topic, part.partition);
  // A follower's log may end earlier or start later than the leader's, so retry on the leader.
  if (error === 'OFFSET_OUT_OF_RANGE' && part.preferredReadReplica !== NO_PREFERRED_REPLICA)
    return returnToLeader(work, key, error);
  if (error === 'CORRUPT_MESSAGE') return throwCorruptRecord(work, part);
  traceFetchFailure(work, part, error);
  if (error === 'OFFSET_OUT_OF_RANGE') return onOutOfRange(work, part);
  backOff(work, key);
  if (error === 'UNKNOWN_LEADER_EPOCH') return;
  work.state.metadata = requestUpdate(work.state.metadata);
  returnToLeader(work, key, error);
}

function onOutOfRange(work: Work, part: ConsumedPartition): void {
  if (work.state.settings.reset !== 'none')
    return putPartition(work, assignFields(copyConsumed(part), { status: 'needsOffset' }));
  throwFromPoll(work, {
    error: 'OffsetOutOfRangeException',
    message: `Fetch position ${part.position} is out of range for partition ${partitionName(part.topic, part.partition)}`,
  });
}
