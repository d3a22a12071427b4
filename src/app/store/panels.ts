import { PANEL_TABS, type MainView, type PanelTab, type ShownClient } from '../../scenario/links/view-state.ts';
import {
  setUiState,
  type Dock,
  type FilesUiState,
  type UiState,
  type PanelName,
  type PlaygroundStore,
} from './playground-store.ts';

/** The wide panels and their positions in a short viewport. The flow leaves the side free for message details. */
const SHORT_VIEWPORT_DOCKS: Readonly<Partial<Record<PanelName, Dock>>> = { flow: 'full', files: 'right' };

export function dockOf(
  { docking, isShortViewport }: Pick<UiState, 'docking' | 'isShortViewport'>,
  panel: PanelName,
): Dock {
  const shortDock = SHORT_VIEWPORT_DOCKS[panel];
  return docking.places[panel] ?? (shortDock === undefined ? 'right' : isShortViewport ? shortDock : 'below');
}

/** The panel beside the stage, and the one below it or replacing it. */
export interface OpenPanels {
  readonly beside: PanelName;
  readonly lower: PanelName | null;
  /** True if the lower panel replaces the stage. */
  readonly isFull: boolean;
}

export function openPanels(look: UiState): OpenPanels {
  const { files, tab, lower, view } = look;
  const filesDock = files === null ? null : dockOf(look, 'files');
  if (filesDock === 'below' || filesDock === 'full')
    return { beside: tab, lower: 'files', isFull: filesDock === 'full' };
  const beside = filesDock === 'right' ? 'files' : tab;
  if (view === 'flow') return { beside, lower: 'flow', isFull: true };
  return {
    beside,
    lower,
    isFull: lower !== null && (lower !== 'flow' || look.isShortViewport) && dockOf(look, lower) === 'full',
  };
}

/** Opens a panel in its dock, replacing only the panel in that dock. */
export function showPanel(store: PlaygroundStore, panel: PanelTab): void {
  setUiState(store, { menu: null, phonePart: panel, ...withPanel(store.getState().look, panel) });
}

/** Returns the UI state change that opens a panel in its dock. */
export function withPanel(look: UiState, panel: PanelTab): Partial<UiState> {
  const dock = dockOf(look, panel);
  const files = (dockOf(look, 'files') === 'right') === (dock === 'right') ? null : look.files;
  if (dock === 'right') return { tab: panel, panelOpen: true, files };
  if (panel === 'flow' && dock === 'full') return { view: 'flow', lower: null, files };
  return { view: 'stage', lower: panel, files };
}

/** Opens the Files panel at the root of a machine's disk, or at a dropped file. */
export function showFiles(store: PlaygroundStore, host: string, dropped: FilesUiState['dropped'] = null): void {
  const { look } = store.getState();
  const isBeside = dockOf(look, 'files') === 'right';
  setUiState(store, {
    menu: null,
    phonePart: 'files',
    ...(isBeside ? { panelOpen: true } : { view: 'stage' }),
    files: { host, path: null, from: 0, dropped },
  });
}

/** Switches to the short viewport layout. An open Files panel moves beside the stage and stays visible. */
export function enterShortViewport(store: PlaygroundStore): void {
  const { look } = store.getState();
  const isMoved = openPanels(look).beside !== openPanels({ ...look, isShortViewport: true }).beside;
  setUiState(store, { isShortViewport: true, panelOpen: isMoved ? true : look.panelOpen });
}

/** Closes the panel below the stage or replacing it. */
export function closeLower(store: PlaygroundStore): void {
  const { look } = store.getState();
  const { lower } = openPanels(look);
  setUiState(store, lower === 'files' ? { files: null } : { lower: null, view: 'stage' });
}

/** Moves a panel to another dock and remembers the choice. */
export function dockPanel(store: PlaygroundStore, panel: PanelName, dock: Dock): void {
  const { look } = store.getState();
  const docking = { ...look.docking, places: { ...look.docking.places, [panel]: dock } };
  const left: UiState = {
    ...look,
    docking,
    view: panel === 'flow' ? 'stage' : look.view,
    lower: look.lower === panel ? null : look.lower,
  };
  const tab =
    dockOf(left, look.tab) === 'right'
      ? look.tab
      : (PANEL_TABS.find((name) => dockOf(left, name) === 'right') ?? 'lens');
  const opened =
    panel === 'files' ? { panelOpen: dock === 'right' ? true : look.panelOpen } : withPanel({ ...left, tab }, panel);
  setUiState(store, { ...left, tab, ...opened });
}

/** Shows the cluster or the message flow as the main view. */
export function showView(store: PlaygroundStore, view: MainView): void {
  const { look } = store.getState();
  const { lower, isFull } = openPanels(look);
  const leaves = isFull || (view === 'flow' && lower !== null);
  setUiState(store, {
    view,
    phonePart: view,
    ...(leaves ? { lower: null, files: lower === 'files' ? null : look.files } : {}),
  });
}

/** Opens the Znodes panel at a path. */
export function showZnode(store: PlaygroundStore, path: string): void {
  const { host } = store.getState().look.znodes;
  showPanel(store, 'znodes');
  setUiState(store, { znodes: { host, path } });
}

/** Opens the Clients panel at a producer, a consumer's group or a standalone consumer. */
export function showClient(store: PlaygroundStore, host: string): void {
  const { view, look } = store.getState();
  const group = view.consumers.find((row) => row.host === host)?.group ?? null;
  const isProducer = view.producers.some((row) => row.host === host);
  const shown: ShownClient =
    group === null ? { kind: isProducer ? 'producer' : 'consumer', host } : { kind: 'group', group };
  showPanel(store, 'clients');
  setUiState(store, { clients: { shown, record: look.clients.record } });
}
