import { openPanels, withPanel } from '../store/panels.ts';
import {
  setUiState,
  changePreferences,
  DEFAULT_FLOW,
  type UiState,
  type PlaygroundState,
  type PlaygroundStore,
} from '../store/playground-store.ts';
import type { TimeStatus } from '../../runtime/api/time.ts';
import { LINK_LIMITS, type SharedBranch, type SharedUiState } from '../../scenario/links/shared-run.ts';
import { showsPartitions } from '../store/selectors.ts';

/** Returns the UI state that a link carries. Dropped files are excluded. */
export function toSharedUiState(state: PlaygroundState): SharedUiState {
  const { uiState, preferences, why } = state;
  const { chosenPartition, selected, files, znodes, clients } = uiState;
  const { lower, isFull } = openPanels(uiState);
  // In a short viewport, the Flow panel takes the place of the stage.
  const view = lower === 'flow' && isFull ? 'flow' : uiState.view;
  // A link holds one panel. The lower one is preferred, because the side panel is always open.
  const panel = uiState.lower ?? uiState.tab;
  return {
    language: preferences.language,
    ...(chosenPartition === null ? {} : { partition: chosenPartition }),
    stage: uiState.level,
    ...(uiState.showsDetails ? { details: true } : {}),
    ...(uiState.level === 'cluster' && uiState.topicFilter !== null ? { topics: uiState.topicFilter } : {}),
    ...(showsPartitions(state) && uiState.chosenGroup !== null ? { group: uiState.chosenGroup } : {}),
    ...(uiState.showsQuorum === true ? { quorum: true } : {}),
    ...(lower === 'flow' && JSON.stringify(uiState.flow) !== JSON.stringify(DEFAULT_FLOW)
      ? { flow: uiState.flow }
      : {}),
    ...(selected === null ? {} : { selected }),
    // The Partition panel is the default.
    ...(panel === 'lens' ? {} : { panel }),
    // A phone shows the panel unless the link names a view.
    ...(view === 'stage' && (panel === 'lens' || uiState.phonePart !== 'stage') ? {} : { view }),
    ...(panel === 'clients' && clients.shown !== null ? { client: clients.shown } : {}),
    ...(panel === 'znodes' && (znodes.host !== null || znodes.path !== null) ? { znode: znodes } : {}),
    // The Files panel may be covering the explanation.
    ...(why === null || openPanels(uiState).beside === 'files' ? {} : { why: why.question }),
    ...(files === null || files.dropped !== null
      ? {}
      : { file: { host: files.host, path: files.path, from: files.from } }),
  };
}

/** Applies a link's UI state and leaves other settings unchanged. A question is sent later, once the run is open. */
export function applySharedUiState(store: PlaygroundStore, shared: SharedUiState): void {
  const { language, partition, selected, panel, view, stage, group, quorum, flow, client, znode, why, file } = shared;
  if (language !== undefined) changePreferences(store, { language });
  if (why !== undefined) store.setState({ why: { question: why, isAnswered: false, answer: null } });
  const { uiState } = store.getState();
  const change: Partial<UiState> = {
    ...(panel === undefined ? {} : { ...withPanel(uiState, panel), phonePart: panel }),
    ...(partition === undefined ? {} : { chosenPartition: partition }),
    ...(selected === undefined ? {} : { selected }),
    ...(view === undefined ? {} : { view, phonePart: view }),
    ...(stage === undefined ? {} : { level: stage, isLevelChosen: true, showsDetails: false }),
    ...(shared.details === undefined ? {} : { showsDetails: shared.details }),
    ...(shared.topics === undefined ? {} : { topicFilter: shared.topics }),
    ...(group === undefined ? {} : { chosenGroup: group }),
    ...(quorum === undefined ? {} : { showsQuorum: quorum }),
    ...(flow === undefined ? {} : { flow }),
    ...(client === undefined ? {} : { clients: { shown: client, record: null } }),
    ...(znode === undefined ? {} : { znodes: znode }),
    ...(file === undefined ? {} : { phonePart: 'files', files: { ...file, dropped: null } }),
  };
  setUiState(store, change);
}

/** Returns the open branch for a link, or null for the root. An unnamed branch uses its number. */
export function branchOf({ branches, openBranch }: TimeStatus): SharedBranch | null {
  const open = branches.find((branch) => branch.id === openBranch);
  return open === undefined || open.parent === null
    ? null
    : {
        name: open.name === '' ? String(open.id) : open.name.slice(0, LINK_LIMITS.branchNameChars),
        forkUs: open.forkUs,
      };
}
