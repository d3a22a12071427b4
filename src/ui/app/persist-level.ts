import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { LEVELS } from '../../scenario/links/view-state.ts';

const KEY = 'highwater.stage-view';

/** Keeps the level for this tab, and restores it if the page reopens a run. */
export function persistLevel(store: PlaygroundStore, isReopened: boolean): void {
  try {
    const level = LEVELS.find((name) => name === sessionStorage.getItem(KEY));
    if (isReopened && level !== undefined && level !== 'replicas') setUiState(store, { level, isLevelChosen: true });
    sessionStorage.setItem(KEY, store.getState().uiState.level);
  } catch {
    // Without sessionStorage, a reload opens Replicas.
    return;
  }
  store.subscribe(({ uiState: { level } }, before) => {
    if (level !== before.uiState.level) sessionStorage.setItem(KEY, level);
  });
}
