import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { InspectorTab, MainView, PanelTab, Selected } from '../../scenario/links/view-state.ts';
import { inspected } from './inspected.ts';
import {
  setUiState,
  type FilesUiState,
  type InspectorRequest,
  type PlaygroundState,
  type PlaygroundStore,
  type UiState,
} from './playground-store.ts';

/** Returns what is shown beside the stage, or on a phone over it. */
export function sidePanelOf({ uiState, why }: PlaygroundState): 'files' | 'why' | 'steps' | 'inspector' | null {
  if (uiState.files !== null && uiState.isShortViewport) return 'files';
  if (why !== null) return 'why';
  if (uiState.showsSteps) return 'steps';
  return uiState.inspector === null ? null : 'inspector';
}

/** Returns the UI state change that opens a tab of the Inspector and uncovers it. */
function withTab({ files, isShortViewport, view }: UiState, tab: InspectorTab): Partial<UiState> {
  // The flow is drawn in only one place.
  return {
    inspector: tab,
    showsSteps: false,
    menu: null,
    files: isShortViewport ? null : files,
    view: tab === 'flow' ? 'stage' : view,
  };
}

/** Opens a tab of the Inspector for the thing that it shows. */
export function showTab(store: PlaygroundStore, tab: InspectorTab, change: Partial<UiState> = {}): void {
  store.setState(({ uiState }) => ({ why: null, uiState: { ...uiState, ...withTab(uiState, tab), ...change } }));
}

/** Uncovers the Inspector, or opens it at the tab that was postponed or else at Overview. */
export function openInspector(store: PlaygroundStore): void {
  const { inspector, request } = store.getState().uiState;
  showTab(store, inspector ?? request?.tab ?? 'overview');
}

export function closeInspector(store: PlaygroundStore): void {
  setUiState(store, { inspector: null, request: null });
}

/** Opens the list of the story's steps and uncovers it, or closes it. */
export function toggleSteps(store: PlaygroundStore): void {
  store.setState((state) => {
    const { uiState } = state;
    const files = uiState.isShortViewport ? null : uiState.files;
    return { why: null, uiState: { ...uiState, files, showsSteps: sidePanelOf(state) !== 'steps' } };
  });
}

/** Closes the Inspector, and keeps what it shows until the user opens it. */
export function postponeInspector(store: PlaygroundStore): void {
  const { inspector: tab, request, selected } = store.getState().uiState;
  if (tab !== null) setUiState(store, { inspector: null, request: { selected, ...request, tab } });
}

interface PanelHome extends Omit<InspectorRequest, 'selected'> {
  readonly tab: InspectorTab;
  readonly selects?: Selected;
}

const QUORUM: Selected = { kind: 'quorum' };

/** Where the Inspector shows the contents of each side panel of earlier releases. */
const PANEL_HOMES: Readonly<Record<PanelTab, PanelHome>> = {
  lens: { tab: 'overview', about: 'partition' },
  clients: { tab: 'overview', about: 'client' },
  details: { tab: 'overview', section: 'messages' },
  states: { tab: 'overview', about: 'machine', section: 'states' },
  code: { tab: 'overview', about: 'program', section: 'code' },
  znodes: { tab: 'overview', selects: QUORUM, section: 'metadata' },
  metadata: { tab: 'overview', selects: QUORUM, section: 'metadata' },
  controller: { tab: 'overview', selects: QUORUM, section: 'controller' },
  configs: { tab: 'configs', about: 'cluster' },
  metrics: { tab: 'metrics', about: 'cluster' },
  events: { tab: 'events', about: 'cluster' },
  logs: { tab: 'logs', about: 'cluster' },
  flow: { tab: 'flow', about: 'partition' },
};

/** Returns the UI state change that shows a panel's contents, optionally for a given thing. */
export function withPanel(uiState: UiState, panel: PanelTab, of?: Selected): Partial<UiState> {
  const { tab, selects, about, section } = PANEL_HOMES[panel];
  const selected = of ?? selects ?? uiState.selected;
  const kind = aboutOf(panel, selected, uiState) ?? (of === undefined ? about : undefined);
  return {
    ...withTab(uiState, tab),
    selected,
    request: {
      selected,
      ...(kind === undefined ? {} : { about: kind }),
      ...(section === undefined ? {} : { section }),
    },
  };
}

/** Returns the kind of thing that a panel shows if that depends on the state, and otherwise undefined. */
function aboutOf(panel: PanelTab, selected: Selected | null, { flow }: UiState): InspectorRequest['about'] {
  // A link can name a server that the run's mode does not have.
  if (panel === 'znodes') return 'server';
  if (panel === 'details' && selected === null) return 'cluster';
  return panel === 'flow' && flow.allPartitions ? 'cluster' : undefined;
}

/** Opens the part of the Inspector that has a panel's contents. */
export function showPanel(store: PlaygroundStore, panel: PanelTab, of?: Selected): void {
  showTab(store, PANEL_HOMES[panel].tab, withPanel(store.getState().uiState, panel, of));
}

/** Opens the whole cluster's Overview at its invariants. */
export function showChecks(store: PlaygroundStore): void {
  const { selected } = store.getState().uiState;
  showTab(store, 'overview', { request: { selected, about: 'cluster', section: 'checks' } });
}

/** Opens Files at a file of a machine, or at a dropped file. By default it opens the folder of the partition in focus. */
export function showFiles(store: PlaygroundStore, host: string, at: Partial<FilesUiState> = {}): void {
  const { isShortViewport, view } = store.getState().uiState;
  setUiState(store, {
    menu: null,
    view: isShortViewport ? view : 'stage',
    files: { host, path: null, from: 0, dropped: null, ...at },
  });
}

/** Shows the stage, or the message flow in its place. */
export function showView(store: PlaygroundStore, view: MainView): void {
  const state = store.getState();
  if (view === 'stage') return setUiState(store, { view, flowOf: null });
  if (state.uiState.inspector === 'flow') {
    showFlowOf(store, inspected(state));
    closeInspector(store);
  }
  setUiState(store, { view, files: null });
}

/** Chooses whose messages the expanded flow shows. Null is the whole cluster. */
export function showFlowOf(store: PlaygroundStore, subject: Selected | null): void {
  if (subject?.kind === 'message') return;
  const { flow } = store.getState().uiState;
  setUiState(store, {
    flow: { ...flow, allPartitions: subject === null },
    ...(subject?.kind === 'partition' ? { flowOf: null, chosenPartition: subject.key } : { flowOf: subject }),
  });
}

/** Opens ZooKeeper's tree at a path, on the selected server if there is one. */
export function showZnode(store: PlaygroundStore, path: string): void {
  const { view, uiState } = store.getState();
  const { selected } = uiState;
  const isServer = selected?.kind === 'machine' && view.quorum.servers.some(({ host }) => host === selected.host);
  showPanel(store, 'znodes', isServer ? selected : QUORUM);
  setUiState(store, { znodePath: path });
}

/** Opens the Overview of a client, or of its group if it is a member of one. */
export function showClient(store: PlaygroundStore, host: string): void {
  const group = store.getState().view.consumers.find((row) => row.host === host)?.group ?? null;
  showPanel(store, 'clients', group === null ? { kind: 'machine', host } : { kind: 'group', group });
}

/** Returns whether a mode has a panel's contents. */
export function hasPanel(mode: ClusterMode, panel: PanelTab): boolean {
  return mode === 'zookeeper' ? panel !== 'metadata' : panel !== 'znodes' && panel !== 'controller';
}
