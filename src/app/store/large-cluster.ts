import type { View } from '../../projection/view.ts';
import type { PlaygroundState } from './playground-store.ts';

const MIN_LARGE_BROKERS = 7;
const MIN_LARGE_PARTITIONS = 100;

function isLarge({ brokers, partitions }: View): boolean {
  return brokers.length >= MIN_LARGE_BROKERS && partitions.length >= MIN_LARGE_PARTITIONS;
}

/** Returns whether the Cluster level draws a large cluster. */
export function showsLargeCluster({ uiState, view }: Pick<PlaygroundState, 'uiState' | 'view'>): boolean {
  return uiState.level === 'cluster' && isLarge(view);
}
