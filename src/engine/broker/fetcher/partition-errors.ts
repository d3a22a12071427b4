import { compareStrings } from '../../kernel/order.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import { msToUs } from '../../kernel/units.ts';
import type { SessionPartition } from '../../network-client/fetch-session-handler.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { copyFetcher, delayPartition, findFetcherPartition, getFetcher, putFetcher } from './fetcher-state.ts';
import type { ReplicaFetcher } from '../state/replica-fetcher-state.ts';

/**
 * Handles FENCED_LEADER_EPOCH. If the replica still has the epoch that it sent, it must wait for LeaderAndIsr.
 * Otherwise it retries.
 */
export function onFenced(
  state: BrokerState,
  owner: string,
  requested: SessionPartition,
  delayed: string[],
): BrokerState {
  const fetcher = getFetcher(state, owner);
  const fetchState = fetcher === null ? null : findFetcherPartition(fetcher, requested.key);
  if (fetchState === null) return state;
  if (fetchState.currentLeaderEpoch === requested.fetch.currentLeaderEpoch)
    return markPartitionFailed(state, owner, requested.key);
  delayed.push(requested.key);
  return state;
}

/** Delays the partitions by `replica.fetch.backoff.ms`. */
export function delayPartitions(
  state: BrokerState,
  owner: string,
  keys: readonly string[],
  scope: BrokerScope,
): BrokerState {
  let fetcher: ReplicaFetcher | null = getFetcher(state, owner);
  if (fetcher === null || keys.length === 0) return state;
  const { nowUs } = scope.context;
  const at = { nowUs, untilUs: nowUs + msToUs(state.config.replicaFetchBackoffMs) };
  for (const key of keys) fetcher = delayPartition(fetcher, key, at);
  return putFetcher(state, fetcher);
}

/** Stops fetching the partition until the next LeaderAndIsr request (AbstractFetcherThread.markPartitionFailed). */
export function markPartitionFailed(state: BrokerState, owner: string, key: string): BrokerState {
  const fetcher = getFetcher(state, owner);
  if (fetcher === null) return state;
  const next = putFetcher(
    state,
    assignFields(copyFetcher(fetcher), { partitions: fetcher.partitions.filter((partition) => partition.key !== key) }),
  );
  const failed = [...state.failedPartitions.filter((other) => other !== key), key].sort(compareStrings);
  return assignFields(copyBroker(next), { failedPartitions: failed });
}
