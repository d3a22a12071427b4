import {
  setUiState,
  type PlaygroundState,
  type PlaygroundStore,
  type UiState,
} from '../../app/store/playground-store.ts';
import { LEVELS } from '../../scenario/links/view-state.ts';

type ShownLevel = Pick<UiState, 'level' | 'showsDetails' | 'topicFilter' | 'isLevelChosen'>;

function shownLevelOf({ uiState: { level, showsDetails, topicFilter, isLevelChosen } }: PlaygroundState): ShownLevel {
  return { level, showsDetails, topicFilter, isLevelChosen };
}

/** Returns the level that a history entry holds. An entry of another release may hold one that is unknown here. */
function levelInEntry(entry: unknown): ShownLevel | null {
  const { shown } = (entry ?? {}) as { readonly shown?: ShownLevel };
  return shown !== undefined && LEVELS.includes(shown.level) ? shown : null;
}

/**
 * Keeps the level in the browser's history entry, so that a reload keeps it. Each level that the user chooses outside a
 * lesson gets an entry of its own, so that Back returns to the one before.
 */
export function keepLevelInHistory(store: PlaygroundStore, window: Pick<Window, 'history' | 'addEventListener'>): void {
  const { history } = window;
  const restore = (): void => {
    const shown = levelInEntry(history.state);
    if (shown !== null) setUiState(store, shown);
  };
  restore();
  window.addEventListener('popstate', restore);
  store.subscribe((state, before) => {
    // An entry gets its level once its run is open, and until then it may still be that of the previous run.
    if (state.phase === 'loading' || (state.uiState === before.uiState && before.phase !== 'loading')) return;
    const [shown, stored] = [shownLevelOf(state), levelInEntry(history.state)];
    if (JSON.stringify(shown) === JSON.stringify(stored)) return;
    const isGuided = state.uiState.lesson !== null || state.uiState.draftStartUs !== null;
    const isNavigation = stored !== null && stored.level !== shown.level && before.phase !== 'loading' && !isGuided;
    history[isNavigation ? 'pushState' : 'replaceState']({ ...(history.state as object | null), shown }, '');
  });
}
