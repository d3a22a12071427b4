import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import {
  narratedPartitionOf,
  narratedRowOf,
  rowsToElect,
} from '../../projection/story/narration/narrated-partition.ts';
import type { NarrationInput } from '../../projection/story/narration/report.ts';
import { offersPreferredElection } from '../../projection/story/narration/situation.ts';
import type { PartitionView } from '../../projection/view.ts';
import { selectedRow, shownRows } from '../../app/store/cluster-rows.ts';

export function narratedPartition(state: PlaygroundState): PartitionView | null {
  const { view, uiState } = state;
  const selected = uiState.level === 'cluster' ? selectedRow(state) : null;
  return selected === null
    ? narratedPartitionOf(view, focusPartition(state), uiState.level)
    : narratedRowOf(view, selected, shownRows(state));
}

/** Returns the partitions for which the narrator offers a preferred leader election: in Cluster, every row that needs one. */
export function partitionsToElect(state: PlaygroundState): readonly PartitionView[] {
  if (state.uiState.commandsRejected !== null) return [];
  if (state.uiState.level === 'cluster') return rowsToElect(state.view, shownRows(state));
  const partition = narratedPartition(state);
  return partition !== null && offersPreferredElection(state.view, partition) ? [partition] : [];
}

/**
 * Returns the time before which no event is reported, so that a run does not open with the start of its cluster. A link
 * to a moment, or a seek to before the arrival, has no such limit.
 */
function openedUsOf({ view, linkVerification, arrivedUs, uiState }: PlaygroundState): number {
  return (linkVerification === null || uiState.lesson !== null) && view.nowUs >= arrivedUs ? arrivedUs : 0;
}

/** Returns the part of the narrator's input that comes from the store. */
export function narrationInputOf(state: PlaygroundState): Omit<NarrationInput, 'strings'> {
  const { view, stageStory, uiState, time, lastEventBeforeCommand, preferences } = state;
  // A user who has issued no command is watching another person's link.
  const own = lastEventBeforeCommand === null ? [] : time.userCommands;
  const lesson = {
    hidesClients: uiState.revealed?.consumers === false,
    awaitsPrediction: uiState.commandsRejected !== null,
  };
  return {
    view,
    story: stageStory,
    stage: uiState.level,
    partition: narratedPartition(state),
    ...(uiState.level === 'cluster' ? { grid: { rows: shownRows(state), selected: selectedRow(state) } } : {}),
    openedUs: openedUsOf(state),
    userKillsUs: own.flatMap(({ type, atUs }) => (type === 'killProcess' ? [atUs] : [])),
    lesson: uiState.lesson === null ? null : lesson,
    subjects: uiState.subjects,
    language: preferences.language,
  };
}
