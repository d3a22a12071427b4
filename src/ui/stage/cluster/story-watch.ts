import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { StoryWatch } from '../../../projection/story/story-view.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { selectedRow, shownTopicNames } from '../../../app/store/cluster-rows.ts';

/** Cluster draws the links of the selected row to its topic's clients, and the controller's decisions about all rows. */
export function clusterStoryWatch(state: PlaygroundState, focus: PartitionView): Omit<StoryWatch, 'followsSamples'> {
  const { view, uiState } = state;
  const { key, topic } = selectedRow(state) ?? focus;
  const { producers = true, consumers = true } = uiState.revealed ?? {};
  const clients = [
    ...view.producers.filter((one) => producers && one.topic === topic),
    ...view.consumers.filter(
      (one) => consumers && [one.topic, one.processor?.outputTopic, ...(one.moreTopics ?? [])].includes(topic),
    ),
    ...view.externals,
  ];
  return { stage: 'cluster', focus: key, topics: shownTopicNames(state), clients: clients.map(({ host }) => host) };
}
