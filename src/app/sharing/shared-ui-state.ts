import { openedLevelOf, type Selected } from '../../scenario/links/view-state.ts';
import { inspected } from '../store/inspected.ts';
import { sidePanelOf, withPanel } from '../store/panels.ts';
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
  const { chosenPartition, inspector, view, flowOf, files, znodePath } = uiState;
  const selected = inspector === null ? uiState.selected : inspected(state);
  const hasFlow = view === 'flow' || inspector === 'flow';
  return {
    language: preferences.language,
    ...(chosenPartition === null ? {} : { partition: chosenPartition }),
    stage: uiState.level,
    ...(uiState.showsDetails ? { details: true } : {}),
    ...(uiState.level === 'disk' && uiState.chosenBroker !== null ? { broker: uiState.chosenBroker } : {}),
    ...(uiState.level === 'disk' && uiState.openBatch !== null ? { batch: uiState.openBatch } : {}),
    ...(uiState.level === 'producer' && uiState.chosenProducer !== null ? { producer: uiState.chosenProducer } : {}),
    ...(uiState.level === 'producer' && uiState.comparedSample !== null ? { codecs: uiState.comparedSample } : {}),
    ...(uiState.level === 'cluster' && uiState.topicFilter !== null ? { topics: uiState.topicFilter } : {}),
    ...(showsPartitions(state) && uiState.chosenGroup !== null ? { group: uiState.chosenGroup } : {}),
    ...(uiState.level === 'controllers' && uiState.comparesFailovers ? { failovers: true } : {}),
    ...(hasFlow && JSON.stringify(uiState.flow) !== JSON.stringify(DEFAULT_FLOW) ? { flow: uiState.flow } : {}),
    ...(selected === null ? {} : { selected }),
    ...(inspector === null ? {} : { inspector }),
    ...(view === 'stage' ? {} : { view }),
    ...(view === 'stage' || flowOf === null ? {} : { flowOf }),
    ...(inspector === 'overview' && znodePath !== null ? { znode: { host: null, path: znodePath } } : {}),
    ...(why !== null && sidePanelOf(state) === 'why' ? { why: why.question } : {}),
    ...(files === null || files.dropped !== null
      ? {}
      : { file: { host: files.host, path: files.path, from: files.from } }),
  };
}

/** Applies a link's UI state and leaves other settings unchanged. A question is sent later, once the run is open. */
export function applySharedUiState(store: PlaygroundStore, shared: SharedUiState): void {
  const { language, selected, group, flow, flowOf, znode, why, file } = shared;
  const stage = openedLevelOf(shared);
  const partition = shared.partition ?? (selected?.kind === 'partition' ? selected.key : undefined);
  if (language !== undefined) changePreferences(store, { language });
  if (why !== undefined) store.setState({ why: { question: why, isAnswered: false, answer: null } });
  setUiState(store, {
    ...(partition === undefined ? {} : { chosenPartition: partition }),
    ...(selected === undefined ? {} : { selected }),
    ...(stage === undefined ? {} : { level: stage, isLevelChosen: true, showsDetails: false }),
    ...(shared.details === undefined ? {} : { showsDetails: shared.details }),
    ...(shared.broker === undefined ? {} : { chosenBroker: shared.broker }),
    ...(shared.batch === undefined ? {} : { openBatch: shared.batch }),
    ...(shared.producer === undefined ? {} : { chosenProducer: shared.producer }),
    ...(stage === undefined
      ? {}
      : { comparedSample: shared.codecs ?? null, comparesFailovers: shared.failovers === true }),
    ...(shared.topics === undefined ? {} : { topicFilter: shared.topics }),
    ...(group === undefined ? {} : { chosenGroup: group }),
    ...(flow === undefined ? {} : { flow }),
    ...(flowOf === undefined ? {} : { flowOf }),
    ...(znode === undefined ? {} : { znodePath: znode.path }),
  });
  setUiState(store, {
    ...withInspector(store.getState().uiState, shared),
    view: shared.view ?? 'stage',
    ...(file === undefined ? {} : { files: { ...file, dropped: null } }),
  });
}

/** Returns the UI state change that opens or closes the Inspector as a link says. */
function withInspector(uiState: UiState, shared: SharedUiState): Partial<UiState> {
  const { inspector, panel, view, selected = null } = shared;
  // The flow is drawn in only one place.
  if (view === 'flow' && (inspector ?? panel) === 'flow') return { inspector: null };
  if (inspector !== undefined)
    return { inspector, selected, request: selected === null ? { selected, about: 'cluster' } : null };
  return panel === undefined ? { inspector: null } : withPanel(uiState, panel, subjectOfPanel(shared));
}

/** Returns the client or the server that a link chose inside its panel. */
function subjectOfPanel({ panel, client, znode }: SharedUiState): Selected | undefined {
  if (panel === 'clients' && client !== undefined)
    return client.kind === 'group' ? client : { kind: 'machine', host: client.host };
  const host = panel === 'znodes' ? (znode?.host ?? null) : null;
  return host === null ? undefined : { kind: 'machine', host };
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
