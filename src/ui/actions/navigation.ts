import { flushSync } from 'react-dom';
import type { Playground } from '../../app/playground.ts';
import { offeredLevels, showLevel } from '../../app/store/levels.ts';
import { closeInspector, openInspector, showView } from '../../app/store/panels.ts';
import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { select } from '../../app/store/selection.ts';
import { showsExerciseResults } from '../../app/store/selectors.ts';
import { isCloseUp, LEVELS, type Level } from '../../scenario/links/view-state.ts';
import { openLevel } from '../stage/shared/open-level.ts';

/** Shows a level. If the focus was in the drawing that disappears, or on a level's tab, the new level's tab takes it. */
export function goToLevel(store: PlaygroundStore, level: Level): void {
  const from = document.activeElement?.closest<HTMLElement>('[data-drawing], .level-tabs');
  if (from === null || from === undefined) showLevel(store, { level });
  else openLevel(store, { level }, from);
}

/** Opens or closes the Inspector. If closing removes the focused element, the Inspector's button takes the focus. */
export function toggleInspector({ store }: Playground): void {
  if (store.getState().uiState.inspector === null) return openInspector(store);
  const focused = document.activeElement;
  flushSync(() => closeInspector(store));
  if (focused?.isConnected === false) document.querySelector<HTMLElement>('.inspector-button')?.focus();
}

/** Closes whatever is topmost. With nothing open, it goes up a level, and at the top it clears the selection. */
export function leave(playground: Playground, isFullPage: boolean): void {
  const { store } = playground;
  const state = store.getState();
  const { menu, inspector, files, view, level } = state.uiState;
  const levelAbove = offeredLevels(state).findLast(
    (one) => !isCloseUp(one) && LEVELS.indexOf(one) < LEVELS.indexOf(level),
  );
  if (menu !== null) setUiState(store, { menu: null });
  else if (state.why !== null) playground.requestExplanation(null);
  else if (state.uiState.showsSteps) setUiState(store, { showsSteps: false });
  else if (inspector !== null) toggleInspector(playground);
  else if (files !== null) setUiState(store, { files: null });
  else if (state.uiState.openBatch !== null && level === 'disk') setUiState(store, { openBatch: null });
  else if (state.uiState.comparedSample !== null && level === 'producer') goToLevel(store, 'producer');
  else if (state.uiState.comparesFailovers && level === 'controllers') goToLevel(store, level);
  else if (isFullPage && view === 'flow') showView(store, 'stage');
  else if (isFullPage && levelAbove !== undefined && !showsExerciseResults(state)) goToLevel(store, levelAbove);
  else select(store, null);
}
