import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { StoryWatch } from '../../../projection/story/story-view.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { selectedRow, shownTopicNames } from './shown-rows.ts';

/** Cluster draws the links of the selected row, and the controller's decisions about all the topics that it shows. */
export function clusterStoryWatch(state: PlaygroundState, focus: PartitionView): Omit<StoryWatch, 'followsSamples'> {
  const { view, uiState } = state;
  const { producers = true, consumers = true } = uiState.revealed ?? {};
  const revealed = [...(producers ? view.producers : []), ...(consumers ? view.consumers : []), ...view.externals];
  return {
    stage: 'cluster',
    focus: (selectedRow(state) ?? focus).key,
    topics: shownTopicNames(state),
    clients: producers && consumers ? null : revealed.map(({ host }) => host),
  };
}
