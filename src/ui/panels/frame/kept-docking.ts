import {
  changeLook,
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
export function keepDocking(store: PlaygroundStore): () => void {
  changeLook(store, { docking: keptDocking() });
  return store.subscribe((state, before) => {
    if (state.look.docking === before.look.docking) return;
    try {
      localStorage.setItem(KEY, JSON.stringify(state.look.docking));
    } catch {
      // Without localStorage, the arrangement lasts only for this page.
    }
  });
}

function keptDocking(): Docking {
  const kept = readKept();
  const places = recordOf(kept['places']);
  const known = NAMES.flatMap((name): readonly (readonly [PanelName, Dock])[] => {
    const dock = DOCKS.find((one) => one === places[name]);
    return dock === undefined ? [] : [[name, dock]];
  });
  return { places: Object.fromEntries(known), width: pixels(kept['width']), height: pixels(kept['height']) };
}

function readKept(): Readonly<Record<string, unknown>> {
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
