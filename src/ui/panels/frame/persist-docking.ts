import {
  setUiState,
  DOCKS,
  type Dock,
  type Docking,
  type PanelName,
  type PlaygroundStore,
} from '../../../app/store/playground-store.ts';
import { PANEL_TABS } from '../../../scenario/links/view-state.ts';

const KEY = 'highwater.panels';
const NAMES: readonly PanelName[] = [...PANEL_TABS, 'files'];

/** Restores the saved panel arrangement and persists changes to it. Returns an unsubscribe function. */
export function persistDocking(store: PlaygroundStore): () => void {
  setUiState(store, { docking: loadDocking() });
  return store.subscribe((state, before) => {
    if (state.uiState.docking === before.uiState.docking) return;
    try {
      localStorage.setItem(KEY, JSON.stringify(state.uiState.docking));
    } catch {
      // Without localStorage, the arrangement lasts only for this page.
    }
  });
}

function loadDocking(): Docking {
  const saved = readSaved();
  const places = recordOf(saved['places']);
  const known = NAMES.flatMap((name): readonly (readonly [PanelName, Dock])[] => {
    const dock = DOCKS.find((one) => one === places[name]);
    return dock === undefined ? [] : [[name, dock]];
  });
  return { places: Object.fromEntries(known), width: pixels(saved['width']), height: pixels(saved['height']) };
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
