import { setUiState, type PlaygroundStore } from '../../../app/store/playground-store.ts';
import { shownDisk } from '../../../app/store/shown-disk.ts';

/**
 * Forgets the open batch and the chosen segment once they would select something else, or hide the effect of the
 * user's next action. A lesson manages its own. Returns a function that stops this.
 */
export function forgetOutdatedChoices(store: PlaygroundStore): () => void {
  return store.subscribe((state, previous) => {
    const [now, before] = [state.uiState, previous.uiState];
    if (now.lesson !== null || now.openBatch !== before.openBatch) return;
    const isOtherPartition = now.chosenPartition !== before.chosenPartition;
    const hasLeft = shownDisk(state)?.opened === null && (shownDisk(previous)?.opened ?? null) !== null;
    const hasActed = state.view.commands.action?.atUs !== previous.view.commands.action?.atUs;
    if (now.openBatch !== null && (isOtherPartition || hasLeft)) setUiState(store, { openBatch: null });
    if (now.chosenSegment !== null && (isOtherPartition || hasActed)) setUiState(store, { chosenSegment: null });
  });
}
