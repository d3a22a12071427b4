import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { StoryWatch } from '../../../projection/story/story-view.ts';
import type { PartitionView } from '../../../projection/view.ts';

/** Cluster draws the links of the selected row, for every client. */
export function clusterStoryWatch(
  _state: PlaygroundState,
  { key, topic }: PartitionView,
): Omit<StoryWatch, 'followsSamples'> {
  return { stage: 'replicas', focus: key, topics: [topic], clients: null };
}
