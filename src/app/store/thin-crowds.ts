import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundStore } from './playground-store.ts';

/** Where no packet travels and no water glides, twelve views a second show all there is. */
const CROWD_PAUSE_MS = 80;

/**
 * While the stage is a crowd, asks for fewer views, and for none of the messages that it does not draw. Answers with what a panel calls that lists them all the same;
 * that answers with what it calls to end.
 */
export function thinCrowds(
  store: PlaygroundStore,
  session: Pick<Session, 'throttleViews' | 'watchMessages'>,
): () => () => void {
  let listCount = 0;
  const ask = (): void =>
    session.watchMessages(store.getState().uiState.isDense && listCount === 0 ? 'ofAdmins' : 'all');
  store.subscribe(({ uiState }, before) => {
    if (uiState.isDense === before.uiState.isDense) return;
    session.throttleViews(uiState.isDense ? CROWD_PAUSE_MS : 0);
    ask();
  });
  const list = (by: 1 | -1): void => {
    listCount += by;
    ask();
  };
  return () => {
    list(1);
    return () => list(-1);
  };
}
