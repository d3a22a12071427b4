import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundStore } from './playground-store.ts';

/** The dense layout has no animation, so about twelve views per second are enough. */
const DENSE_VIEW_INTERVAL_MS = 80;

/**
 * Requests fewer views while the stage uses the dense layout. Omits the list of messages then, and in Simple, which draws
 * those of its story. Returns a subscribe function for panels that list the messages.
 */
export function throttleDenseStage(
  store: PlaygroundStore,
  session: Pick<Session, 'throttleViews' | 'watchMessages'>,
): () => () => void {
  let listCount = 0;
  const updateWatch = (): void => {
    const { isDense, level } = store.getState().uiState;
    session.watchMessages((isDense || level === 'simple') && listCount === 0 ? 'ofAdmins' : 'all');
  };
  updateWatch();
  store.subscribe(({ uiState: { isDense, level } }, { uiState: before }) => {
    if (isDense !== before.isDense) session.throttleViews(isDense ? DENSE_VIEW_INTERVAL_MS : 0);
    if (isDense !== before.isDense || level !== before.level) updateWatch();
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
