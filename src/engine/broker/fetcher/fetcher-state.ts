import { assignFields, type Mutable } from '../../kernel/mutable.ts';
import { mapDelete, mapGet, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { InstantUs, PartitionId } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import { NEW_FETCH_SESSION } from '../../network-client/fetch-session-handler.ts';
import { newNetworkClient } from '../../network-client/network-client.ts';
import { javaHashCode, kafkaAbs } from '../../protocol/murmur2.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import { fetcherOwner } from '../contract/owners.ts';
import type { ReplicaFetcher, FetcherPartition } from '../state/replica-fetcher-state.ts';

export const WORK = 'work';
const CONNECTION_SETUP_TIMEOUT_MS = 10_000;

/**
 * Returns which of a source broker's fetcher threads replicates the partition (AbstractFetcherManager.getFetcherId).
 */
export function fetcherIdOf(
  partition: { readonly topic: string; readonly partition: PartitionId },
  numReplicaFetchers: number,
): number {
  return kafkaAbs((Math.imul(31, javaHashCode(partition.topic)) + partition.partition) | 0) % numReplicaFetchers;
}

export function newFetcher(source: NodeAddress, fetcherId: number, state: BrokerState): ReplicaFetcher {
  const owner = fetcherOwner({ fetcherId, leader: source.nodeId });
  const client = newNetworkClient({
    owner,
    clientId: `broker-${state.identity.brokerId}-fetcher-${fetcherId}`,
    requestTimeoutMs: state.config.replicaSocketTimeoutMs,
    reconnectBackoffMs: 0,
    reconnectBackoffMaxMs: 0,
    connectionSetupTimeoutMs: CONNECTION_SETUP_TIMEOUT_MS,
    maxInFlightPerConnection: 1,
    discoverApiVersions: false,
    release: state.features.release,
  });
  return { owner, source, client, session: NEW_FETCH_SESSION, partitions: [], request: null };
}

export function copyFetcher(fetcher: ReplicaFetcher): Mutable<ReplicaFetcher> {
  const { owner, source, client, session, partitions, request } = fetcher;
  return { owner, source, client, session, partitions, request };
}

function copyFetcherPartition(from: FetcherPartition): Mutable<FetcherPartition> {
  const {
    key,
    topic,
    partition,
    topicId,
    fetchOffset,
    lastFetchedEpoch,
    currentLeaderEpoch,
    state,
    delayedUntilUs,
    lag,
  } = from;
  return {
    key,
    topic,
    partition,
    topicId,
    fetchOffset,
    lastFetchedEpoch,
    currentLeaderEpoch,
    state,
    delayedUntilUs,
    lag,
  };
}

export function getFetcher(state: BrokerState, owner: string): ReplicaFetcher | null {
  return mapGet(state.fetchers, owner) ?? null;
}

export function putFetcher(state: BrokerState, fetcher: ReplicaFetcher): BrokerState {
  const next = copyBroker(state);
  next.fetchers = mapSet(state.fetchers, fetcher.owner, fetcher);
  return next;
}

export function dropFetcher(state: BrokerState, owner: string): BrokerState {
  return assignFields(copyBroker(state), { fetchers: mapDelete(state.fetchers, owner) });
}

export function allFetchers(state: BrokerState): readonly ReplicaFetcher[] {
  return mapValues(state.fetchers);
}

export function isDelayed(partition: FetcherPartition, nowUs: InstantUs): boolean {
  return partition.delayedUntilUs !== null && partition.delayedUntilUs > nowUs;
}

export function isReadyForFetch(partition: FetcherPartition, nowUs: InstantUs): boolean {
  return partition.state === 'fetching' && !isDelayed(partition, nowUs);
}

export function findFetcherPartition(fetcher: ReplicaFetcher, key: string): FetcherPartition | null {
  for (const partition of fetcher.partitions) if (partition.key === key) return partition;
  return null;
}

/**
 * Updates a partition's state and moves it to the end of the order. It does nothing if the partition was removed from
 * the fetcher.
 */
export function updateAndMoveToEnd(fetcher: ReplicaFetcher, partition: FetcherPartition): ReplicaFetcher {
  const partitions = fetcher.partitions.filter((other) => other.key !== partition.key);
  if (partitions.length === fetcher.partitions.length) return fetcher;
  partitions.push(partition);
  const next = copyFetcher(fetcher);
  next.partitions = partitions;
  return next;
}

/** Starts a backoff after an error. An existing backoff is not extended. */
export function delayPartition(
  fetcher: ReplicaFetcher,
  key: string,
  at: { readonly nowUs: InstantUs; readonly untilUs: InstantUs },
): ReplicaFetcher {
  const partition = findFetcherPartition(fetcher, key);
  if (partition === null || isDelayed(partition, at.nowUs)) return fetcher;
  return updateAndMoveToEnd(fetcher, assignFields(copyFetcherPartition(partition), { delayedUntilUs: at.untilUs }));
}
