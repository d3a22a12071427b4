import type { PlaygroundState } from './playground-store.ts';
import { storyRowOf } from '../../projection/grid/story-row.ts';
import { partitionsByKey } from '../../projection/lookup.ts';
import { memoize } from '../../projection/memoize.ts';
import type { PartitionView, View } from '../../projection/view.ts';
import { EVERY_TOPIC } from '../../scenario/links/view-state.ts';

const namesOf = memoize((topics: View['topics'], filter: string | null, chosen: string | null): readonly string[] => {
  const only = topics.find(({ topic }) => topic === filter);
  const isShown = ({ topic, internal }: View['topics'][number]): boolean =>
    !internal || filter === EVERY_TOPIC || topic === chosen;
  return (only === undefined ? topics.filter(isShown) : [only]).map(({ topic }) => topic);
});

function chosenPartitionOf({ view, uiState }: PlaygroundState): PartitionView | undefined {
  return partitionsByKey(view.partitions).get(uiState.chosenPartition ?? '');
}

/** Returns the names of the topics that Cluster shows. An internal topic is among them while it has the focus. */
export function shownTopicNames(state: PlaygroundState): readonly string[] {
  return namesOf(state.view.topics, state.uiState.topicFilter, chosenPartitionOf(state)?.topic ?? null);
}

const partitionsOf = memoize((partitions: View['partitions'], topics: readonly string[]) =>
  partitions.filter(({ topic }) => topics.includes(topic)),
);

export function shownRows(state: PlaygroundState): readonly PartitionView[] {
  return partitionsOf(state.view.partitions, shownTopicNames(state));
}

/** Returns the partition of the selected row. The story selects it until the user does. */
export function selectedRow(state: PlaygroundState): PartitionView | null {
  const { view, time } = state;
  const chosen = chosenPartitionOf(state);
  if (chosen !== undefined && shownTopicNames(state).includes(chosen.topic)) return chosen;
  return storyRowOf(view.events, shownRows(state), view.run.servers, time.userCommands[0]?.atUs ?? Infinity);
}
