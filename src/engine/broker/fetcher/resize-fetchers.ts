import { getPartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { allFetchers } from './fetcher-state.ts';
import { addToFetcher, removeFromFetchers, refreshFetchers } from './replica-fetcher.ts';

/**
 * Redistributes partitions over the fetchers after `num.replica.fetchers` changes
 * (AbstractFetcherManager.resizeThreadPool).
 */
export function resizeFetchers(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  for (const { source, partitions } of allFetchers(state)) {
    for (const { key } of partitions) {
      const partition = getPartition(next, key);
      if (partition !== null) next = addToFetcher(removeFromFetchers(next, [key]), partition, source);
    }
  }
  return refreshFetchers(next, scope);
}
