import { setUiState, type PlaygroundStore } from '../../../app/store/playground-store.ts';

/** Earlier releases also stored each panel's position here, which is ignored. */
const KEY = 'highwater.panels';

/** Restores the saved panel sizes and persists changes to them. Returns an unsubscribe function. */
export function persistPanelSizes(store: PlaygroundStore): () => void {
  const saved = readSaved();
  setUiState(store, { panelSizes: { width: pixels(saved['width']), height: pixels(saved['height']) } });
  return store.subscribe((state, before) => {
    if (state.uiState.panelSizes === before.uiState.panelSizes) return;
    try {
      localStorage.setItem(KEY, JSON.stringify(state.uiState.panelSizes));
    } catch {
      // Without localStorage, the sizes last only for this page.
    }
  });
}

function readSaved(): Readonly<Record<string, unknown>> {
  try {
    return recordOf(JSON.parse(localStorage.getItem(KEY) ?? '{}'));
  } catch {
    return {};
  }
}

function recordOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

function pixels(value: unknown): number | null {
  return typeof value === 'number' && value > 0 ? value : null;
}
