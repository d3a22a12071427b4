import type { Session } from '../../runtime/api/session.ts';
import { showsLargeCluster } from './large-cluster.ts';
import type { PlaygroundState, PlaygroundStore } from './playground-store.ts';
import { showsLoad } from './under-load.ts';

/** The cells of a large cluster show states, and a cluster under load shows rates, so twelve views per second are enough. */
const THROTTLED_INTERVAL_MS = 80;

/** Requests fewer views while the stage does not need one in each frame. Returns an unsubscribe function. */
export function followViewRate(store: PlaygroundStore, session: Pick<Session, 'throttleViews'>): () => void {
  return store.subscribe((state, before) => {
    const intervalMs = viewIntervalMs(state);
    if (intervalMs !== viewIntervalMs(before)) session.throttleViews(intervalMs);
  });
}

function viewIntervalMs(state: PlaygroundState): number {
  return showsLargeCluster(state) || showsLoad(state) ? THROTTLED_INTERVAL_MS : 0;
}
