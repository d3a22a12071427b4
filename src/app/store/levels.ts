import type { Revealed } from '../../lessons/revealed.ts';
import { memoize } from '../../projection/memoize.ts';
import type { PartitionView, View } from '../../projection/view.ts';
import { LEVELS, type Level } from '../../scenario/links/view-state.ts';
import { selectedRow } from './cluster-rows.ts';
import { focusPartition, isTaught, showsPlainLogs } from './selectors.ts';
import { sendersOf } from './shown-producer.ts';
import { setUiState, type PlaygroundState, type PlaygroundStore, type UiState } from './playground-store.ts';

/** A level, with what it shows. */
export type LevelChoice = Pick<UiState, 'level'> &
  Partial<
    Pick<
      UiState,
      | 'chosenPartition'
      | 'chosenBroker'
      | 'chosenProducer'
      | 'comparedSample'
      | 'comparesFailovers'
      | 'chosenGroup'
      | 'topicFilter'
      | 'showsDetails'
    >
  >;

const NO_LEVELS: readonly Level[] = [];
const LEVELS_OF_NETWORK: readonly Level[] = ['cluster', 'replicas'];

const levelsOfLesson = memoize((revealed: Revealed): readonly Level[] =>
  !revealed.hasLanes && revealed.closeUps.length === 0
    ? NO_LEVELS
    : [...(revealed.hasLanes ? (['partitions'] as const) : []), 'replicas', ...revealed.closeUps],
);

/** Returns the levels that the user can choose. A lesson for beginners offers those that it has introduced. */
export function offeredLevels(state: PlaygroundState): readonly Level[] {
  if (state.view.network !== null) return LEVELS_OF_NETWORK;
  if (showsPlainLogs(state) || !isTaught(state, 'replica')) return NO_LEVELS;
  if (isTaught(state, 'menus')) return LEVELS;
  return state.uiState.revealed === null ? NO_LEVELS : levelsOfLesson(state.uiState.revealed);
}

/** Returns the close-up of a client's producer, if it has one and the user can choose that level. */
export function producerLevelOf(state: PlaygroundState, host: string): LevelChoice | undefined {
  const isOffered = offeredLevels(state).includes('producer') && sendersOf(state.view).some((one) => one.host === host);
  return isOffered ? { level: 'producer', chosenProducer: host } : undefined;
}

/** Returns the close-up of the control plane, if the user can choose it and it is not open. */
export function controllersLevelOf(state: PlaygroundState): LevelChoice | undefined {
  const isOffered = offeredLevels(state).includes('controllers') && state.uiState.level !== 'controllers';
  return isOffered ? { level: 'controllers' } : undefined;
}

/** Returns whether the open level has the Details switch. */
export function hasDetails({ uiState: { level, comparesFailovers }, view }: PlaygroundState): boolean {
  const hasLogs = level === 'controllers' && view.run.mode === 'kraft' && !comparesFailovers;
  return view.network === null && (level === 'replicas' || hasLogs);
}

/** Shows a level that the user asked for. The selection stays, unless the user opened one partition's replicas. */
export function showLevel(store: PlaygroundStore, choice: LevelChoice): void {
  const state = store.getState();
  // The row that the story has selected in Cluster becomes the subject of the next level.
  const row = state.uiState.level === 'cluster' && choice.level !== 'cluster' ? selectedRow(state) : null;
  store.setState(({ uiState, preferences }) => ({
    preferences: preferences.level === 'detailed' ? { ...preferences, level: 'simple' } : preferences,
    uiState: {
      ...uiState,
      ...(row === null ? {} : { chosenPartition: row.key }),
      ...(choice.level === 'disk' ? diskSubjectOf(state, row ?? focusPartition(state)) : {}),
      ...(choice.level === 'producer' ? producerSubjectOf(state) : {}),
      comparesFailovers: false,
      ...choice,
      isLevelChosen: true,
      menu: null,
      view: 'stage',
      flowOf: null,
      ...(typeof choice.chosenPartition === 'string' && choice.level === 'replicas'
        ? { selected: { kind: 'partition', key: choice.chosenPartition } }
        : {}),
      exercise: uiState.exercise && { ...uiState.exercise, showsStage: true },
    },
  }));
}

/** Disk opens on the selected broker, on the one that it showed before, or else on the leader. */
function diskSubjectOf({ view, uiState }: PlaygroundState, partition: PartitionView | null): Partial<UiState> {
  const { selected, chosenBroker } = uiState;
  const selectedId = view.brokers.find(({ host }) => selected?.kind === 'machine' && host === selected.host)?.brokerId;
  const ids = [uiState.level === 'disk' ? null : selectedId, chosenBroker, partition?.leader];
  return {
    chosenBroker: ids.find((id) => partition?.replicas.includes(id ?? -1)) ?? null,
    chosenSegment: null,
    openBatch: null,
  };
}

/** Producer opens on the selected client, or else on the one that it showed before. */
function producerSubjectOf({ view, uiState }: PlaygroundState): Partial<UiState> {
  const { selected, chosenProducer, level } = uiState;
  const host = selected?.kind === 'machine' && level !== 'producer' ? selected.host : null;
  const isProducer = sendersOf(view).some((sender) => sender.host === host);
  return { chosenProducer: isProducer ? host : chosenProducer, comparedSample: null };
}

/** Returns the level that shows most of a run. It replaces the Detailed view of earlier releases. */
function fullestLevelOf({
  run,
  topics,
}: Pick<View, 'run' | 'topics'>): Required<Pick<LevelChoice, 'level' | 'showsDetails'>> {
  // A run can open before its topics have been created.
  const count = topics.reduce((sum, { internal, partitionCount }) => sum + (internal ? 0 : partitionCount), 0);
  const fitsReplicas = Math.max(count, run.initialPartitionCount) === 1 && run.hardware === undefined;
  return { level: fitsReplicas ? 'replicas' : 'cluster', showsDetails: fitsReplicas };
}

/** Opens a run at its fullest level if it has hardware, or if the settings ask for Detailed. Returns an unsubscribe function. */
export function followDetailedSetting(store: PlaygroundStore): () => void {
  return store.subscribe((state, before) => {
    const isOpening = state.phase === 'loading' || before.view.run.scenario === '';
    if (state.view !== before.view && isOpening && asksForDetailed(state))
      setUiState(store, fullestLevelOf(state.view));
  });
}

/** A lesson, a draft and a link that names a level all keep their own. */
function asksForDetailed({ preferences, uiState, view }: PlaygroundState): boolean {
  const isGuided = uiState.lesson !== null || uiState.draftStartUs !== null;
  const wantsMost = preferences.level === 'detailed' || view.run.hardware !== undefined;
  return wantsMost && view.run.scenario !== '' && !uiState.isLevelChosen && !isGuided;
}
