import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';

const KEY = 'highwater.stage-view';

/** Keeps the view of Simple for this tab, and restores it if the page reopens a run. */
export function persistStageView(store: PlaygroundStore, isReopened: boolean): void {
  try {
    if (isReopened && sessionStorage.getItem(KEY) === 'partitions') setUiState(store, { stageView: 'partitions' });
    sessionStorage.setItem(KEY, store.getState().uiState.stageView);
  } catch {
    // Without sessionStorage, a reload opens Replicas.
    return;
  }
  store.subscribe(({ uiState: { stageView } }, before) => {
    if (stageView !== before.uiState.stageView) sessionStorage.setItem(KEY, stageView);
  });
}
