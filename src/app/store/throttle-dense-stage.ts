import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundStore } from './playground-store.ts';

/** The dense layout has no animation, so about twelve views per second are enough. */
const DENSE_VIEW_INTERVAL_MS = 80;

/**
 * While the stage uses the dense layout, requests fewer views and omits the messages that it does not draw. Returns a
 * subscribe function for panels that list those messages.
 */
export function throttleDenseStage(
  store: PlaygroundStore,
  session: Pick<Session, 'throttleViews' | 'watchMessages'>,
): () => () => void {
  let listCount = 0;
  const updateWatch = (): void =>
    session.watchMessages(store.getState().uiState.isDense && listCount === 0 ? 'ofAdmins' : 'all');
  store.subscribe(({ uiState }, before) => {
    if (uiState.isDense === before.uiState.isDense) return;
    session.throttleViews(uiState.isDense ? DENSE_VIEW_INTERVAL_MS : 0);
    updateWatch();
  });
  const list = (by: 1 | -1): void => {
    listCount += by;
    updateWatch();
  };
  return () => {
    list(1);
    return () => list(-1);
  };
}
