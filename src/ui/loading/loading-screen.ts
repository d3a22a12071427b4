import type { PlaygroundState, PlaygroundStore } from '../../app/store/playground-store.ts';
import { isAwaitingFirstView } from '../../app/store/selectors.ts';

/** Removes the loading screen of `index.html`, which reveals the page. */
export function removeLoadingScreen(): void {
  document.getElementById('loading-screen')?.remove();
}

/**
 * Removes the loading screen of a mounted page. A still stays until the cluster can take its place. A mere message goes at
 * once, so that the header can be used while a long link replays.
 */
export function revealPage(store: PlaygroundStore): void {
  const showsStill = document.getElementById('loading-screen')?.dataset['shows'] === 'still';
  if (!showsStill || hasSomethingToShow(store.getState())) return removeLoadingScreen();
  const unsubscribe = store.subscribe((state) => {
    if (!hasSomethingToShow(state)) return;
    unsubscribe();
    removeLoadingScreen();
  });
}

function hasSomethingToShow(state: PlaygroundState): boolean {
  return state.failure !== null || !isAwaitingFirstView(state);
}
