import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { diskBrokerOf } from '../../../app/store/shown-disk.ts';
import { shownSender } from '../../../app/store/shown-producer.ts';
import type { StoryWatch } from '../../../projection/story/story-view.ts';
import { takeoversIn } from '../../../projection/quorum/takeovers.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { readerOf, writerOf } from '../simple/partition-clients.ts';

export type LevelWatch = Omit<StoryWatch, 'followsSamples'>;
type Client = { readonly host: string } | undefined;

/** Passes the partition in focus to a level that has no story without one. */
export function ofFocus(
  watchOf: (state: PlaygroundState, focus: PartitionView) => LevelWatch,
): (state: PlaygroundState) => LevelWatch | null {
  return (state) => {
    const focus = focusPartition(state);
    return focus === null ? null : watchOf(state, focus);
  };
}

/** Controllers draws no client. With ZooKeeper, it draws the state of the partition in focus. */
export function controllersStoryWatch(state: PlaygroundState): LevelWatch {
  const failoversUs = state.uiState.comparesFailovers
    ? takeoversIn(state.view.events, state.status?.served?.historyStartUs)
    : [];
  return { stage: 'controllers', focus: focusPartition(state)?.key ?? '', topics: [], clients: [], failoversUs };
}

/** Replicas draws one partition, with one producer and one consumer. */
export function replicasStoryWatch(state: PlaygroundState, { key, topic }: PartitionView): LevelWatch {
  const clients = revealedHosts(state, topic, [readerOf(state.view, key)]);
  return { stage: 'replicas', focus: key, topics: [topic], clients };
}

/** Disk draws one replica, which any client may read. */
export function diskStoryWatch(state: PlaygroundState, partition: PartitionView): LevelWatch {
  const { diskColumnCount: columnCount, chosenSegment: around, openBatch: opened } = state.uiState;
  const disk = { brokerId: diskBrokerOf(state, partition), columnCount, around, opened };
  return { stage: 'disk', focus: partition.key, topics: [partition.topic], clients: null, disk };
}

/** Producer draws one client, with the partitions of the topic that it writes to. */
export function producerStoryWatch(state: PlaygroundState, { key }: PartitionView): LevelWatch {
  const sender = shownSender(state);
  if (sender === null) return { stage: 'producer', focus: key, topics: [], clients: [] };
  const { host, topic } = sender;
  const partitionCount = state.view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0;
  return { stage: 'producer', focus: key, topics: [topic], clients: [host], producer: { host, topic, partitionCount } };
}

/** Partitions draws a topic with all its clients, and the topic that a processor connects it to. */
export function partitionsStoryWatch(state: PlaygroundState, { key, topic }: PartitionView): LevelWatch {
  const { view, uiState } = state;
  const pipe = view.consumers.find(
    (one) => [one.topic, one.processor?.outputTopic].includes(topic) && one.processor !== undefined,
  );
  const hidesNone = uiState.revealed?.producers !== false && uiState.revealed?.consumers !== false;
  return {
    stage: 'partitions',
    focus: key,
    topics: pipe?.processor === undefined ? [topic] : [pipe.topic, pipe.processor.outputTopic],
    clients: hidesNone ? null : revealedHosts(state, topic, view.consumers),
  };
}

function revealedHosts(
  { view, uiState }: PlaygroundState,
  topic: string,
  readers: readonly Client[],
): readonly string[] {
  return [
    ...(uiState.revealed?.producers === false ? [] : [writerOf(view, topic)]),
    ...(uiState.revealed?.consumers === false ? [] : readers),
    ...view.externals,
  ].flatMap((client) => client?.host ?? []);
}
