import { assignFields } from '../../kernel/mutable.ts';
import type { SystemInput } from '../../kernel/system.ts';
import { msToUs, NO_EPOCH, type Offset, MAX_LONG } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import { buildFetch, renewSession, type SessionPartition } from '../../network-client/fetch-session-handler.ts';
import { isReady, removeNode, onNetworkInput, queueRequest } from '../../network-client/network-client.ts';
import { latestLeaderEpoch } from '../../log/log-state.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { fetchRequest } from '../../protocol/generated/fetch-request.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { copyBroker, getPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { networkScope } from '../contract/network.ts';
import { fetcherOwner } from '../contract/owners.ts';
import { purgeObsoleteSamples, shouldFollowerThrottle } from '../quotas/throttling.ts';
import type { Partition } from '../partition/partition.ts';
import { requestEpochEnds, usesOffsetsForLeaderEpoch, onEpochEnds, truncatingWithEpochs } from './epoch-ends.ts';
import { onFetchResponse } from './fetch-response.ts';
import {
  copyFetcher,
  allFetchers,
  delayPartition,
  dropFetcher,
  fetcherIdOf,
  getFetcher,
  isDelayed,
  isReadyForFetch,
  newFetcher,
  putFetcher,
  updateAndMoveToEnd,
  WORK,
} from './fetcher-state.ts';
import { isAppendFlushing } from '../../log/flush.ts';
import { onListOffsetsFailed, onListOffsetsResponse } from './out-of-range.ts';
import { fetchingFrom, truncateReplica } from './truncation.ts';
import type { FetcherPartition, FetcherRequest, ReplicaFetcher } from '../state/replica-fetcher-state.ts';

const FETCHING: FetcherRequest = { kind: 'fetch' };

type FetcherInput = Extract<SystemInput<WireMessage, never>, { type: 'timer' | 'connected' | 'received' | 'closed' }>;

/**
 * Starts replicating a partition (ReplicaManager.initialFetchOffset). Depending on the log's epochs and the truncation
 * rule, it fetches from the log end or truncates first, falling back to the high watermark.
 */
export function addToFetcher(state: BrokerState, partition: Partition, source: NodeAddress): BrokerState {
  const { log } = partition;
  const lastFetchedEpoch = latestLeaderEpoch(log);
  const { truncation, fencesLeaderEpochs } = state.features;
  const fetchesAtOnce = truncation === 'highWatermark' || (truncation === 'fetch' && lastFetchedEpoch >= 0);
  const added: FetcherPartition = {
    key: partition.key,
    topic: partition.topic,
    partition: partition.partition,
    topicId: log.topicId ?? ZERO_UUID,
    fetchOffset: fetchesAtOnce ? log.logEndOffset : log.highWatermark,
    lastFetchedEpoch,
    currentLeaderEpoch: fencesLeaderEpochs ? partition.leaderEpoch : NO_EPOCH,
    state: fetchesAtOnce ? 'fetching' : 'truncating',
    delayedUntilUs: null,
    lag: null,
  };
  const fetcherId = fetcherIdOf(partition, state.config.numReplicaFetchers);
  const fetcher =
    getFetcher(state, fetcherOwner({ fetcherId, leader: source.nodeId })) ?? newFetcher(source, fetcherId, state);
  const next = putFetcher(state, assignFields(copyFetcher(fetcher), { partitions: [...fetcher.partitions, added] }));
  return assignFields(copyBroker(next), {
    failedPartitions: next.failedPartitions.filter((key) => key !== partition.key),
  });
}

/** Removes partitions from all fetchers (AbstractFetcherManager.removeFetcherForPartitions). */
export function removeFromFetchers(state: BrokerState, keys: readonly string[]): BrokerState {
  const removed = new Set(keys);
  let next = state;
  for (const fetcher of allFetchers(state)) {
    const partitions = fetcher.partitions.filter((partition) => !removed.has(partition.key));
    if (partitions.length < fetcher.partitions.length)
      next = putFetcher(next, assignFields(copyFetcher(fetcher), { partitions }));
  }
  const failedPartitions = next.failedPartitions.filter((key) => !removed.has(key));
  if (failedPartitions.length === next.failedPartitions.length) return next;
  return assignFields(copyBroker(next), { failedPartitions });
}

/** Stops idle fetchers and wakes the others after a leader change (shutdownIdleFetcherThreads, partitionMapCond). */
export function refreshFetchers(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  for (const fetcher of allFetchers(state))
    next = fetcher.partitions.length === 0 ? stopFetcher(next, fetcher, scope) : runFetcher(next, fetcher.owner, scope);
  return next;
}

export function stopFetcher(state: BrokerState, fetcher: ReplicaFetcher, scope: BrokerScope): BrokerState {
  removeNode(fetcher.client, fetcher.source.nodeId, networkScope(scope));
  scope.effects.push({ type: 'cancelTimer', owner: fetcher.owner, name: WORK });
  return dropFetcher(state, fetcher.owner);
}

/**
 * Runs one fetcher iteration unless a request is in flight (AbstractFetcherThread.doWork). It truncates, then fetches
 * the ready partitions, and backs off if there is nothing to send.
 */
function runFetcher(state: BrokerState, owner: string, scope: BrokerScope): BrokerState {
  const idle = getFetcher(state, owner);
  if (idle === null || idle.request !== null) return state;
  const next = purgeObsoleteSamples(truncateToHighWatermarks(state, idle, scope), 'follower', scope);
  const fetcher = getFetcher(next, owner) ?? idle;
  if (usesOffsetsForLeaderEpoch(state.features)) {
    const truncating = truncatingWithEpochs(fetcher, scope.context.nowUs);
    if (truncating.length > 0) return requestEpochEnds(next, fetcher, truncating, scope);
  }
  const fetch = buildFetch(fetcher.session, fetchablePartitions(next, fetcher, scope));
  if (fetch !== null) return sendFetch(next, fetcher, fetch, scope);
  if (fetcher.partitions.length > 0)
    scope.effects.push({ type: 'setTimer', owner, name: WORK, atUs: backOffEndUs(next, scope) });
  return next;
}

function truncateToHighWatermarks(state: BrokerState, fetcher: ReplicaFetcher, scope: BrokerScope): BrokerState {
  let next = state;
  let current = fetcher;
  for (const partition of fetcher.partitions) {
    if (
      partition.state !== 'truncating' ||
      partition.lastFetchedEpoch >= 0 ||
      isDelayed(partition, scope.context.nowUs) ||
      getPartition(next, partition.key) === null
    )
      continue;
    next = truncateReplica(next, partition.key, { to: partition.fetchOffset, reason: 'highWatermark' }, scope);
    current = updateAndMoveToEnd(current, fetchingFrom(next, partition, partition.fetchOffset));
  }
  return current === fetcher ? next : putFetcher(next, current);
}

/** Returns the partitions that are ready to fetch. An unchanged partition reuses its session entry. */
function fetchablePartitions(
  state: BrokerState,
  fetcher: ReplicaFetcher,
  scope: BrokerScope,
): readonly SessionPartition[] {
  const wanted: SessionPartition[] = [];
  for (const partition of fetcher.partitions) {
    if (!isReadyForFetch(partition, scope.context.nowUs)) continue;
    const replica = requirePartition(state, partition.key);
    if (shouldFollowerThrottle(state, replica, partition.lag, scope.context.nowMs)) continue;
    // Kafka's fetcher thread would still be in the append. Only the connection that brought the records waits for it.
    if (isAppendFlushing(replica.log) && (partition.lag === null || !isReady(fetcher.client, fetcher.source.nodeId)))
      continue;
    const { logStartOffset } = replica.log;
    const known = fetcher.session.wanted[wanted.length];
    wanted.push(
      known !== undefined && matchesSessionEntry(known, partition, logStartOffset)
        ? known
        : buildSessionEntry(state, partition, logStartOffset),
    );
  }
  return wanted;
}

function matchesSessionEntry(
  { key, topicId, fetch }: SessionPartition,
  partition: FetcherPartition,
  logStartOffset: Offset,
): boolean {
  return (
    fetch.fetchOffset === partition.fetchOffset &&
    fetch.logStartOffset === logStartOffset &&
    fetch.currentLeaderEpoch === partition.currentLeaderEpoch &&
    fetch.lastFetchedEpoch === partition.lastFetchedEpoch &&
    key === partition.key &&
    topicId === partition.topicId
  );
}

/** Builds a partition's fetch entry. Before 2.7 it did not include the last fetched epoch. */
function buildSessionEntry(
  { features, config }: BrokerState,
  partition: FetcherPartition,
  logStartOffset: Offset,
): SessionPartition {
  const { key, topic, topicId } = partition;
  const fetch = {
    partition: partition.partition,
    currentLeaderEpoch: partition.currentLeaderEpoch,
    fetchOffset: partition.fetchOffset,
    lastFetchedEpoch: features.truncation === 'fetch' ? partition.lastFetchedEpoch : NO_EPOCH,
    logStartOffset,
    partitionMaxBytes: config.replicaFetchMaxBytes,
    replicaDirectoryId: ZERO_UUID,
    highWatermark: MAX_LONG,
  };
  return { key, topic, topicId, fetch };
}

function sendFetch(
  state: BrokerState,
  fetcher: ReplicaFetcher,
  fetch: NonNullable<ReturnType<typeof buildFetch>>,
  scope: BrokerScope,
): BrokerState {
  const { config, identity, brokerEpoch } = state;
  const { sessionId, sessionEpoch, topics, forgottenTopicsData } = fetch.fields;
  const body = fetchRequest({
    replicaState: { replicaId: identity.brokerId, replicaEpoch: brokerEpoch },
    maxWaitMs: config.replicaFetchWaitMaxMs,
    minBytes: config.replicaFetchMinBytes,
    maxBytes: config.replicaFetchResponseMaxBytes,
    sessionId,
    sessionEpoch,
    topics,
    forgottenTopicsData,
  });
  const request = {
    node: fetcher.source,
    api: 'Fetch',
    body,
    tag: '',
    expectsResponse: true,
  } as const;
  const next = copyFetcher(fetcher);
  next.client = queueRequest(fetcher.client, request, networkScope(scope)).client;
  next.session = fetch.handler;
  next.request = FETCHING;
  return putFetcher(state, next);
}

function backOffEndUs(state: BrokerState, scope: BrokerScope): number {
  return scope.context.nowUs + msToUs(state.config.replicaFetchBackoffMs);
}

/** Handles a fetcher's timer or network input. Inputs for a stopped fetcher are dropped. */
export function onFetcherInput(state: BrokerState, input: FetcherInput, scope: BrokerScope): BrokerState {
  const { owner } = input;
  const fetcher = getFetcher(state, owner);
  if (fetcher === null) return state;
  if (input.type === 'timer' && input.name === WORK) return runFetcher(state, owner, scope);
  const { client, events } = onNetworkInput(fetcher.client, input, networkScope(scope));
  const updated = copyFetcher(fetcher);
  updated.client = client;
  let next = putFetcher(state, updated);
  for (const event of events) {
    if (event.type === 'failed' && event.api === 'Fetch') traceFailedFetch(state, fetcher, scope);
    if (event.type === 'failed') next = onFailed(next, owner, scope);
    else if (event.type === 'response' && event.frame.api === 'Fetch')
      next = onFetchResponse(next, owner, event.frame.body, scope);
    else if (event.type === 'response' && event.frame.api === 'OffsetForLeaderEpoch')
      next = onEpochEnds(next, owner, event.frame.body, scope);
    else if (event.type === 'response' && event.frame.api === 'ListOffsets')
      next = onListOffsetsResponse(next, owner, event.frame.body, scope);
  }
  return runFetcher(next, owner, scope);
}

function traceFailedFetch(state: BrokerState, { client, source }: ReplicaFetcher, scope: BrokerScope): void {
  const { brokerId } = state.identity;
  const { nodeId: leader, host: peer, port } = source;
  const wasConnected = isReady(client, leader);
  scope.effects.push({
    type: 'trace',
    event: { type: 'ReplicaFetchFailed', brokerId, leader, peer, port, wasConnected },
  });
}

/** Handles a request that got no response by delaying all partitions and resetting the session. */
function onFailed(state: BrokerState, owner: string, scope: BrokerScope): BrokerState {
  const fetcher = getFetcher(state, owner);
  if (fetcher === null || fetcher.request === null) return state;
  if (fetcher.request.kind === 'listOffsets') return onListOffsetsFailed(state, owner, scope);
  const at = { nowUs: scope.context.nowUs, untilUs: backOffEndUs(state, scope) };
  let next: ReplicaFetcher = assignFields(copyFetcher(fetcher), {
    session: renewSession(fetcher.session),
    request: null,
  });
  for (const partition of fetcher.partitions) next = delayPartition(next, partition.key, at);
  return putFetcher(state, next);
}
