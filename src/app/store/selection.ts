import type { Selected } from '../../scenario/links/view-state.ts';
import { showPanel } from './panels.ts';
import { setUiState, type PlaygroundStore } from './playground-store.ts';

/** Selects a thing on the stage, or with null the whole cluster. A selected partition also gets the focus. */
export function select(store: PlaygroundStore, selected: Selected | null): void {
  setUiState(store, { selected, ...(selected?.kind === 'partition' ? { chosenPartition: selected.key } : {}) });
}

/** Selects a thing, and opens the Inspector at its overview or its configs. */
export function inspect(
  store: PlaygroundStore,
  selected: Selected | null,
  tab: 'overview' | 'configs' = 'overview',
): void {
  select(store, selected);
  showPanel(store, tab === 'configs' ? 'configs' : selected?.kind === 'partition' ? 'lens' : 'details');
}
