import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import type { Selected } from '../../scenario/links/view-state.ts';

/** Focuses a partition, or one of a topic. The stage, the menus and the dialogs act on the focused partition. */
export function focusOn(store: PlaygroundStore, subject: Selected | null): void {
  if (subject?.kind === 'partition') setUiState(store, { chosenPartition: subject.key });
  if (subject?.kind === 'topic' && focusPartition(store.getState())?.topic !== subject.topic)
    setUiState(store, { chosenPartition: `${subject.topic}-0` });
}
