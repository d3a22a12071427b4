import type { View } from '../../projection/view.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundState, PlaygroundStore } from './playground-store.ts';

const MIN_LARGE_BROKERS = 7;
const MIN_LARGE_PARTITIONS = 100;

/** The cells of a large cluster show states and no numbers, so about twelve views per second are enough. */
const LARGE_VIEW_INTERVAL_MS = 80;

function isLarge({ brokers, partitions }: View): boolean {
  return brokers.length >= MIN_LARGE_BROKERS && partitions.length >= MIN_LARGE_PARTITIONS;
}

/** Returns whether the Cluster level draws a large cluster. */
export function showsLargeCluster({ uiState, view }: Pick<PlaygroundState, 'uiState' | 'view'>): boolean {
  return uiState.level === 'cluster' && isLarge(view);
}

/** Requests fewer views while the stage draws a large cluster. Returns an unsubscribe function. */
export function throttleLargeCluster(store: PlaygroundStore, session: Pick<Session, 'throttleViews'>): () => void {
  return store.subscribe((state, before) => {
    const isThrottled = showsLargeCluster(state);
    if (isThrottled !== showsLargeCluster(before)) session.throttleViews(isThrottled ? LARGE_VIEW_INTERVAL_MS : 0);
  });
}
