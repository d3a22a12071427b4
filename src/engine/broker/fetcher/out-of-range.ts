import { assignFields } from '../../kernel/mutable.ts';
import type { Offset } from '../../kernel/units.ts';
import type { SessionPartition } from '../../network-client/fetch-session-handler.ts';
import { queueRequest } from '../../network-client/network-client.ts';
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '../../log/list-offsets.ts';
import { errorName } from '../../protocol/errors.ts';
import {
  listOffsetsRequest,
  listOffsetsRequestListOffsetsPartition,
} from '../../protocol/generated/list-offsets-request.ts';
import type {
  ListOffsetsResponse,
  ListOffsetsResponseListOffsetsPartitionResponse,
} from '../../protocol/generated/list-offsets-response.ts';
import { getPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { networkScope } from '../contract/network.ts';
import { copyFetcher, findFetcherPartition, getFetcher, putFetcher, updateAndMoveToEnd } from './fetcher-state.ts';
import { delayPartitions, onFenced } from './partition-errors.ts';
import { fetchingFrom, restartReplica, truncateReplica } from './truncation.ts';
import type { FetcherPartition, FetcherRequest } from '../state/replica-fetcher-state.ts';

type OffsetRequest = Extract<FetcherRequest, { kind: 'listOffsets' }>;
const UNKNOWN_OFFSET = -1;

/**
 * Requests the leader's log end offset after OFFSET_OUT_OF_RANGE. Partitions are handled one at a time, and fetching
 * pauses meanwhile.
 */
export function requestLatestOffset(
  state: BrokerState,
  owner: string,
  outOfRange: readonly SessionPartition[],
  scope: BrokerScope,
): BrokerState {
  const [requested, ...waiting] = outOfRange;
  if (requested === undefined) return state;
  return sendListOffsets(
    state,
    owner,
    { kind: 'listOffsets', requested, bound: 'latest', leaderEndOffset: UNKNOWN_OFFSET, waiting },
    scope,
  );
}

function sendListOffsets(state: BrokerState, owner: string, question: OffsetRequest, scope: BrokerScope): BrokerState {
  const fetcher = getFetcher(state, owner);
  if (fetcher === null) return state;
  const { requested, bound } = question;
  const timestamp = bound === 'latest' ? LATEST_TIMESTAMP : EARLIEST_TIMESTAMP;
  const partition = listOffsetsRequestListOffsetsPartition({
    partitionIndex: requested.fetch.partition,
    currentLeaderEpoch: requested.fetch.currentLeaderEpoch,
    timestamp,
  });
  const body = listOffsetsRequest({
    replicaId: state.identity.brokerId,
    topics: [{ name: requested.topic, partitions: [partition] }],
  });
  const request = {
    node: fetcher.source,
    api: 'ListOffsets',
    body,
    tag: '',
    expectsResponse: true,
  } as const;
  const { client } = queueRequest(fetcher.client, request, networkScope(scope));
  return putFetcher(state, assignFields(copyFetcher(fetcher), { client, request: question }));
}

/**
 * Recovers from an out-of-range offset (AbstractFetcherThread.fetchOffsetAndTruncate). If the leader's log ends before
 * the follower's, the follower truncates to it. If it starts after the follower's end, the follower discards its log.
 * Otherwise the leader has caught up and the log is kept.
 */
export function onListOffsetsResponse(
  state: BrokerState,
  owner: string,
  body: ListOffsetsResponse,
  scope: BrokerScope,
): BrokerState {
  const question = pendingOffsetRequest(state, owner);
  if (question === null) return state;
  const response = body.topics[0]?.partitions[0];
  const cleared = withoutRequest(state, owner);
  const fetchState = fetchStateIfCurrent(cleared, owner, question.requested);
  if (fetchState === null) return requestLatestOffset(cleared, owner, question.waiting, scope);
  if (response === undefined || response.errorCode !== 0)
    return requestLatestOffset(onError(cleared, owner, { question, response }, scope), owner, question.waiting, scope);
  const { logEndOffset } = requirePartition(cleared, question.requested.key).log;
  if (question.bound === 'latest' && response.offset >= logEndOffset) {
    return sendListOffsets(cleared, owner, { ...question, bound: 'earliest', leaderEndOffset: response.offset }, scope);
  }
  const moved =
    question.bound === 'latest'
      ? truncateToLeaderEnd(cleared, owner, { fetchState, to: response.offset }, scope)
      : resumeAt(cleared, owner, { fetchState, leaderStart: response.offset, question }, scope);
  return requestLatestOffset(moved, owner, question.waiting, scope);
}

function pendingOffsetRequest(state: BrokerState, owner: string): OffsetRequest | null {
  const request = getFetcher(state, owner)?.request ?? null;
  return request !== null && request.kind === 'listOffsets' ? request : null;
}

function withoutRequest(state: BrokerState, owner: string): BrokerState {
  const fetcher = getFetcher(state, owner);
  return fetcher === null ? state : putFetcher(state, assignFields(copyFetcher(fetcher), { request: null }));
}

/** Returns the partition's fetch state if its leader epoch has not changed since the request. */
function fetchStateIfCurrent(state: BrokerState, owner: string, requested: SessionPartition): FetcherPartition | null {
  const fetcher = getFetcher(state, owner);
  const fetchState = fetcher === null ? null : findFetcherPartition(fetcher, requested.key);
  if (
    fetchState === null ||
    fetchState.currentLeaderEpoch !== requested.fetch.currentLeaderEpoch ||
    getPartition(state, requested.key) === null
  )
    return null;
  return fetchState;
}

function truncateToLeaderEnd(
  state: BrokerState,
  owner: string,
  cut: { readonly fetchState: FetcherPartition; readonly to: Offset },
  scope: BrokerScope,
): BrokerState {
  const next = truncateReplica(state, cut.fetchState.key, { to: cut.to, reason: 'outOfRange' }, scope);
  return fetchFrom(next, owner, { ...fetchingFrom(next, cut.fetchState, cut.to), lag: 0 });
}

function resumeAt(
  state: BrokerState,
  owner: string,
  where: { readonly fetchState: FetcherPartition; readonly leaderStart: Offset; readonly question: OffsetRequest },
  scope: BrokerScope,
): BrokerState {
  const { fetchState, leaderStart, question } = where;
  const { logEndOffset } = requirePartition(state, fetchState.key).log;
  const next = leaderStart > logEndOffset ? restartReplica(state, fetchState.key, leaderStart, scope) : state;
  const fetchOffset = Math.max(leaderStart, logEndOffset);
  return fetchFrom(next, owner, {
    ...fetchingFrom(next, fetchState, fetchOffset),
    lag: question.leaderEndOffset - fetchOffset,
  });
}

function fetchFrom(state: BrokerState, owner: string, fetchState: FetcherPartition): BrokerState {
  const fetcher = getFetcher(state, owner);
  return fetcher === null ? state : putFetcher(state, updateAndMoveToEnd(fetcher, fetchState));
}

function onError(
  state: BrokerState,
  owner: string,
  failure: {
    readonly question: OffsetRequest;
    readonly response: ListOffsetsResponseListOffsetsPartitionResponse | undefined;
  },
  scope: BrokerScope,
): BrokerState {
  const { requested } = failure.question;
  const delayed: string[] = [];
  const fenced = errorName(failure.response?.errorCode ?? -1) === 'FENCED_LEADER_EPOCH';
  const next = fenced ? onFenced(state, owner, requested, delayed) : state;
  if (!fenced) delayed.push(requested.key);
  return delayPartitions(next, owner, delayed, scope);
}

/** Handles a ListOffsets request that got no response: it delays this partition and moves on to the next. */
export function onListOffsetsFailed(state: BrokerState, owner: string, scope: BrokerScope): BrokerState {
  const question = pendingOffsetRequest(state, owner);
  if (question === null) return state;
  const delayed = delayPartitions(withoutRequest(state, owner), owner, [question.requested.key], scope);
  return requestLatestOffset(delayed, owner, question.waiting, scope);
}
