import type { View } from '../../projection/view.ts';
import { setUiState, type PlaygroundState, type PlaygroundStore, type UiState } from './playground-store.ts';

/** A level, with what it shows. */
export type LevelChoice = Pick<UiState, 'level'> &
  Partial<Pick<UiState, 'chosenPartition' | 'chosenGroup' | 'topicFilter' | 'showsDetails'>>;

/** Shows a level that the user asked for. The selection stays, unless the user opened one partition's replicas. */
export function showLevel(store: PlaygroundStore, choice: LevelChoice): void {
  store.setState(({ uiState, preferences }) => ({
    preferences: preferences.level === 'detailed' ? { ...preferences, level: 'simple' } : preferences,
    uiState: {
      ...uiState,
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

/** Returns the level that shows most of a run. It replaces the Detailed view of earlier releases. */
function fullestLevelOf({
  run,
  topics,
}: Pick<View, 'run' | 'topics'>): Required<Pick<LevelChoice, 'level' | 'showsDetails'>> {
  // A run can open before its topics have been created.
  const count = topics.reduce((sum, { internal, partitionCount }) => sum + (internal ? 0 : partitionCount), 0);
  const hasOnePartition = Math.max(count, run.initialPartitionCount) === 1;
  return { level: hasOnePartition ? 'replicas' : 'cluster', showsDetails: hasOnePartition };
}

/** Opens each run at its fullest level while the settings ask for Detailed. Returns an unsubscribe function. */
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
  return preferences.level === 'detailed' && view.run.scenario !== '' && !uiState.isLevelChosen && !isGuided;
}
