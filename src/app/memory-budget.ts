import type { Session } from '../runtime/api/session.ts';
import type { View } from '../projection/view.ts';
import type { PlaygroundStore } from './store/playground-store.ts';

/**
 * The bytes that the brokers may write before the run pauses. A tab needs several times as much, because the machines
 * and the history each hold the logs, including segments that were deleted since.
 */
export const WRITE_BUDGET_BYTES = 512 * 1024 * 1024;
/** If the user plays on, the run pauses again each time it has grown by this factor. */
const GROWTH = 1.5;

/** Pauses a run that nears what a tab can hold, and records that in the store. Returns an unsubscribe function. */
export function watchMemoryBudget(store: PlaygroundStore, session: Pick<Session, 'pause'>): () => void {
  return store.subscribe(({ view, phase, status, pausedAtBytes }, before) => {
    if (phase !== 'playing' || status?.host === 'served' || view.brokers === before.view.brokers) return;
    const bytes = writtenBytes(view);
    if (bytes < (pausedAtBytes === null ? WRITE_BUDGET_BYTES : pausedAtBytes * GROWTH)) return;
    store.setState({ pausedAtBytes: bytes });
    session.pause();
  });
}

/** Returns the bytes that the brokers have written, which depend only on the run and not on the browser. */
export function writtenBytes({ brokers }: View): number {
  return brokers.reduce(
    (sum, { disk: { counters, dirtyBytes, flushedBytes } }) =>
      sum + dirtyBytes + Math.max(flushedBytes, counters.flushedBytes + counters.writtenBackBytes),
    0,
  );
}
