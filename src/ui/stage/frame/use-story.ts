import { useEffect } from 'react';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusPartition, showsNetwork } from '../../../app/store/selectors.ts';
import { showsLoad } from '../../../app/store/under-load.ts';
import type { StoryWatch } from '../../../projection/story/story-view.ts';
import { isCloseUp } from '../../../scenario/links/view-state.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { LEVEL_DECLARATIONS } from './levels.ts';

/** Keeps the story of what the stage draws in the store while the component is mounted. */
export function useStorySubscription(): void {
  const { playground } = usePage();
  // A selector must return equal values for an unchanged state, which text does.
  const json = usePlayground((state) => JSON.stringify(storyWatchOf(state)));
  useEffect(() => playground.watchStory(JSON.parse(json) as StoryWatch | null), [playground, json]);
  useEffect(() => () => playground.watchStory(null), [playground]);
}

function storyWatchOf(state: PlaygroundState): StoryWatch | null {
  const focus = focusPartition(state);
  if (showsNetwork(state))
    return focus && { stage: 'network', focus: focus.key, topics: [focus.topic], clients: null, followsSamples: false };
  const watch = LEVEL_DECLARATIONS[state.uiState.level].storyWatch(state);
  return watch && { ...watch, followsSamples: followsSamples(state) };
}

/** A lesson says whether records are its subject. Otherwise they are, until the user or a caption names another. */
function followsSamples(state: PlaygroundState): boolean {
  const { uiState, time, view, story } = state;
  // A close-up draws every batch without slowing down, and Cluster under load draws none.
  if (isCloseUp(uiState.level) || showsLoad(state)) return false;
  if (uiState.revealed !== null) return uiState.revealed.samples;
  return (story?.captions.length ?? 0) === 0 && !time.userCommands.some(({ atUs }) => atUs <= view.nowUs);
}
