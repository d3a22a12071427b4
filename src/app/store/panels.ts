import { PANEL_TABS, type MainView, type PanelTab, type ShownClient } from '../../scenario/links/view-state.ts';
import {
  setUiState,
  type Dock,
  type FilesUiState,
  type UiState,
  type PanelName,
  type PlaygroundStore,
} from './playground-store.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';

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

export function openPanels(uiState: UiState): OpenPanels {
  const { files, tab, lower, view } = uiState;
  const filesDock = files === null ? null : dockOf(uiState, 'files');
  if (filesDock === 'below' || filesDock === 'full')
    return { beside: tab, lower: 'files', isFull: filesDock === 'full' };
  const beside = filesDock === 'right' ? 'files' : tab;
  if (view === 'flow') return { beside, lower: 'flow', isFull: true };
  return {
    beside,
    lower,
    isFull: lower !== null && (lower !== 'flow' || uiState.isShortViewport) && dockOf(uiState, lower) === 'full',
  };
}

/** Opens a panel in its dock, replacing only the panel in that dock. */
export function showPanel(store: PlaygroundStore, panel: PanelTab): void {
  setUiState(store, { menu: null, phonePart: panel, ...withPanel(store.getState().uiState, panel) });
}

/** Returns the UI state change that opens a panel in its dock. */
export function withPanel(uiState: UiState, panel: PanelTab): Partial<UiState> {
  const dock = dockOf(uiState, panel);
  const files = (dockOf(uiState, 'files') === 'right') === (dock === 'right') ? null : uiState.files;
  if (dock === 'right') return { tab: panel, panelOpen: true, files };
  if (panel === 'flow' && dock === 'full') return { view: 'flow', lower: null, files };
  return { view: 'stage', lower: panel, files };
}

/** Opens the Files panel at the root of a machine's disk, or at a dropped file. */
export function showFiles(store: PlaygroundStore, host: string, dropped: FilesUiState['dropped'] = null): void {
  const { uiState } = store.getState();
  const isBeside = dockOf(uiState, 'files') === 'right';
  setUiState(store, {
    menu: null,
    phonePart: 'files',
    ...(isBeside ? { panelOpen: true } : { view: 'stage' }),
    files: { host, path: null, from: 0, dropped },
  });
}

/** Switches to the short viewport layout. An open Files panel moves beside the stage and stays visible. */
export function enterShortViewport(store: PlaygroundStore): void {
  const { uiState } = store.getState();
  const isMoved = openPanels(uiState).beside !== openPanels({ ...uiState, isShortViewport: true }).beside;
  setUiState(store, { isShortViewport: true, panelOpen: isMoved ? true : uiState.panelOpen });
}

/** Closes the panel below the stage or replacing it. */
export function closeLower(store: PlaygroundStore): void {
  const { uiState } = store.getState();
  const { lower } = openPanels(uiState);
  setUiState(store, lower === 'files' ? { files: null } : { lower: null, view: 'stage' });
}

/** Moves a panel to another dock and remembers the choice. */
export function dockPanel(store: PlaygroundStore, panel: PanelName, dock: Dock): void {
  const { uiState } = store.getState();
  const docking = { ...uiState.docking, places: { ...uiState.docking.places, [panel]: dock } };
  const left: UiState = {
    ...uiState,
    docking,
    view: panel === 'flow' ? 'stage' : uiState.view,
    lower: uiState.lower === panel ? null : uiState.lower,
  };
  const tab =
    dockOf(left, uiState.tab) === 'right'
      ? uiState.tab
      : (PANEL_TABS.find((name) => dockOf(left, name) === 'right') ?? 'lens');
  const opened =
    panel === 'files' ? { panelOpen: dock === 'right' ? true : uiState.panelOpen } : withPanel({ ...left, tab }, panel);
  setUiState(store, { ...left, tab, ...opened });
}

/** Shows the cluster or the message flow as the main view. */
export function showView(store: PlaygroundStore, view: MainView): void {
  const { uiState } = store.getState();
  const { lower, isFull } = openPanels(uiState);
  const leaves = isFull || (view === 'flow' && lower !== null);
  setUiState(store, {
    view,
    phonePart: view,
    ...(leaves ? { lower: null, files: lower === 'files' ? null : uiState.files } : {}),
  });
}

/** Opens the Znodes panel at a path. */
export function showZnode(store: PlaygroundStore, path: string): void {
  const { host } = store.getState().uiState.znodes;
  showPanel(store, 'znodes');
  setUiState(store, { znodes: { host, path } });
}

/** Opens the Clients panel at a producer, a consumer's group or a standalone consumer. A real client has only details. */
export function showClient(store: PlaygroundStore, host: string): void {
  const { view, uiState } = store.getState();
  if (view.externals.some((row) => row.host === host)) {
    setUiState(store, { selected: { kind: 'machine', host } });
    return showPanel(store, 'details');
  }
  const group = view.consumers.find((row) => row.host === host)?.group ?? null;
  const isProducer = view.producers.some((row) => row.host === host);
  const shown: ShownClient =
    group === null ? { kind: isProducer ? 'producer' : 'consumer', host } : { kind: 'group', group };
  showPanel(store, 'clients');
  setUiState(store, { clients: { shown, record: uiState.clients.record } });
}

/** Closes the side panel and whatever it shows. It also forgets the tab, so that links do not reopen it. */
export function closeSidePanel(store: PlaygroundStore): void {
  const { uiState } = store.getState();
  store.setState({ why: null });
  setUiState(store, {
    panelOpen: false,
    ...(openPanels(uiState).beside === 'files' ? { files: null } : {}),
    tab: 'lens',
  });
}

/** The panels that a mode does not have, each with the panel that replaces it. */
const REPLACED_PANELS: Readonly<Record<ClusterMode, Partial<Record<PanelName, PanelTab>>>> = {
  zookeeper: { metadata: 'znodes' },
  kraft: { znodes: 'metadata', controller: 'metadata' },
};

export function hasPanel(mode: ClusterMode, panel: PanelName): boolean {
  return REPLACED_PANELS[mode][panel] === undefined;
}

/** Replaces any open panel that the run's mode does not have. Returns an unsubscribe function. */
export function keepPanelsInMode(store: PlaygroundStore): () => void {
  return store.subscribe(() => {
    const {
      view,
      uiState: { tab, lower, phonePart },
    } = store.getState();
    // The mode is unknown until the first view arrives.
    if (view.run.scenario === '') return;
    const replaced = REPLACED_PANELS[view.run.mode];
    const [newTab, newLower, newPart] = [tab, lower, phonePart].map((panel) =>
      panel === null || panel === 'stage' ? undefined : replaced[panel],
    );
    if ((newTab ?? newLower ?? newPart) !== undefined)
      setUiState(store, { tab: newTab ?? tab, lower: newLower ?? lower, phonePart: newPart ?? phonePart });
  });
}
