import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { narratedPartitionOf } from '../../projection/story/narration/narrated-partition.ts';
import type { NarrationInput } from '../../projection/story/narration/report.ts';
import type { PartitionView } from '../../projection/view.ts';

export function narratedPartition(state: PlaygroundState): PartitionView | null {
  return narratedPartitionOf(state.view, focusPartition(state), state.uiState.level);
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
    openedUs: openedUsOf(state),
    userKillsUs: own.flatMap(({ type, atUs }) => (type === 'killProcess' ? [atUs] : [])),
    lesson: uiState.lesson === null ? null : lesson,
    language: preferences.language,
  };
}
