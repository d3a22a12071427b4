import { assignFields } from '../../kernel/mutable.ts';
import { NO_EPOCH, type InstantUs } from '../../kernel/units.ts';
import type { SessionPartition } from '../../network-client/fetch-session-handler.ts';
import { queueRequest } from '../../network-client/network-client.ts';
import { errorName } from '../../protocol/errors.ts';
import type { Features } from '../../protocol/features.ts';
import { fetchRequestFetchPartition } from '../../protocol/generated/fetch-request.ts';
import {
  offsetForLeaderEpochRequest,
  offsetForLeaderEpochRequestOffsetForLeaderPartition,
  offsetForLeaderEpochRequestOffsetForLeaderTopic,
} from '../../protocol/generated/offset-for-leader-epoch-request.ts';
import type {
  OffsetForLeaderEpochResponse,
  OffsetForLeaderEpochResponseEpochEndOffset,
} from '../../protocol/generated/offset-for-leader-epoch-response.ts';
import { getPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { networkScope } from '../contract/network.ts';
import {
  copyFetcher,
  findFetcherPartition,
  getFetcher,
  isDelayed,
  putFetcher,
  updateAndMoveToEnd,
} from './fetcher-state.ts';
import { delayPartitions, onFenced } from './partition-errors.ts';
import { fetchingFrom, truncateReplica, truncationOf } from './truncation.ts';
import type { FetcherPartition, ReplicaFetcher } from '../state/replica-fetcher-state.ts';
import { latestVersion } from '../../protocol/api-versions.ts';

/**
 * Returns whether followers truncate in a separate phase before fetching, as before 2.7
 * (AbstractFetcherThread.truncateToEpochEndOffsets). They send OffsetsForLeaderEpoch for their latest epoch (KIP-101),
 * and again for an earlier one if the leader does not know it (KIP-279). `Simplified:` up to 2.0.0, a broker halted if
 * it had to truncate to the leader's end while unclean elections were disabled.
 */
export function usesOffsetsForLeaderEpoch({ truncation }: Features): boolean {
  return truncation === 'epochEnd' || truncation === 'commonEpoch';
}

/** Returns the truncating partitions that have a leader epoch. The others are truncated to their high watermarks. */
export function truncatingWithEpochs(fetcher: ReplicaFetcher, nowUs: InstantUs): readonly FetcherPartition[] {
  return fetcher.partitions.filter(
    (partition) => partition.state === 'truncating' && partition.lastFetchedEpoch >= 0 && !isDelayed(partition, nowUs),
  );
}

export function requestEpochEnds(
  state: BrokerState,
  fetcher: ReplicaFetcher,
  truncating: readonly FetcherPartition[],
  scope: BrokerScope,
): BrokerState {
  const topics = [...new Set(truncating.map((partition) => partition.topic))].map((topic) =>
    offsetForLeaderEpochRequestOffsetForLeaderTopic({
      topic,
      partitions: truncating
        .filter((partition) => partition.topic === topic)
        .map(({ partition, currentLeaderEpoch, lastFetchedEpoch }) =>
          offsetForLeaderEpochRequestOffsetForLeaderPartition({
            partition,
            currentLeaderEpoch,
            leaderEpoch: lastFetchedEpoch,
          }),
        ),
    }),
  );
  const body = offsetForLeaderEpochRequest({ replicaId: state.identity.brokerId, topics });
  const version = latestVersion(state.features, 'OffsetForLeaderEpoch');
  const { client } = queueRequest(
    fetcher.client,
    { node: fetcher.source, api: 'OffsetForLeaderEpoch', version, body, tag: '', expectsResponse: true },
    networkScope(scope),
  );
  return putFetcher(
    state,
    assignFields(copyFetcher(fetcher), {
      client,
      request: { kind: 'epochEnds', requested: truncating.map(toSessionPartition) },
    }),
  );
}

function toSessionPartition({
  key,
  topic,
  topicId,
  partition,
  currentLeaderEpoch,
  fetchOffset,
  lastFetchedEpoch,
}: FetcherPartition): SessionPartition {
  return {
    key,
    topic,
    topicId,
    fetch: fetchRequestFetchPartition({ partition, currentLeaderEpoch, fetchOffset, lastFetchedEpoch }),
  };
}

/** Truncates each partition to the point of divergence, unless its leader has changed since the request. */
export function onEpochEnds(
  state: BrokerState,
  owner: string,
  body: OffsetForLeaderEpochResponse,
  scope: BrokerScope,
): BrokerState {
  const fetcher = getFetcher(state, owner);
  if (fetcher?.request?.kind !== 'epochEnds') return state;
  const { requested } = fetcher.request;
  const delayed: string[] = [];
  let next = putFetcher(state, assignFields(copyFetcher(fetcher), { request: null }));
  for (const { topic, partitions } of body.topics) {
    for (const response of partitions) {
      const about = requested.find((each) => each.topic === topic && each.fetch.partition === response.partition);
      if (about !== undefined) next = onEpochEnd(next, owner, { about, response, delayed }, scope);
    }
  }
  return delayPartitions(next, owner, delayed, scope);
}

function onEpochEnd(
  state: BrokerState,
  owner: string,
  result: {
    readonly about: SessionPartition;
    readonly response: OffsetForLeaderEpochResponseEpochEndOffset;
    readonly delayed: string[];
  },
  scope: BrokerScope,
): BrokerState {
  const { about, response, delayed } = result;
  const fetcher = getFetcher(state, owner);
  const fetchState = fetcher === null ? null : findFetcherPartition(fetcher, about.key);
  if (
    fetcher === null ||
    fetchState === null ||
    fetchState.currentLeaderEpoch !== about.fetch.currentLeaderEpoch ||
    getPartition(state, about.key) === null
  )
    return state;
  const error = errorName(response.errorCode);
  if (error === 'FENCED_LEADER_EPOCH') return onFenced(state, owner, about, delayed);
  if (error !== 'NONE') {
    delayed.push(about.key);
    return state;
  }
  // The first version of the response had no epoch, so the follower truncated only once.
  const leaderEpoch = state.features.truncation === 'epochEnd' ? NO_EPOCH : response.leaderEpoch;
  const { to, isComplete } = truncationOf(requirePartition(state, about.key), fetchState, {
    leaderEpoch,
    endOffset: response.endOffset,
  });
  const next = truncateReplica(
    state,
    about.key,
    { to, reason: response.endOffset < 0 ? 'highWatermark' : 'divergingEpoch' },
    scope,
  );
  const moved = fetchingFrom(next, fetchState, to);
  return putFetcher(next, updateAndMoveToEnd(fetcher, isComplete ? moved : { ...moved, state: 'truncating' }));
}
