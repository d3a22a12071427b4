import type { Playground } from '../../app/playground.ts';
import { offeredLevels, showLevel } from '../../app/store/levels.ts';
import type { PlaygroundStore } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { configRows } from '../../projection/configs/config-rows.ts';
import { EMPTY_VIEW, type View } from '../../projection/view.ts';
import { EVERY_TOPIC } from '../../scenario/links/view-state.ts';
import { sendAddition } from './send-addition.ts';
import { addMember } from './topic-commands.ts';
import {
  newBroker,
  newProducer,
  newTopic,
  pendingTopics,
  topicInNeedOf,
  type BrokerChoice,
} from './addition-commands.ts';

/** Adds a broker, by default in the zone with the fewest, and opens Cluster. */
export function addBroker(playground: Playground, choice: BrokerChoice = {}): void {
  showCluster(playground.store, playground.store.getState().uiState.topicFilter);
  sendAddition(playground, ({ view }) => [newBroker(view, choice)]);
}

/** Creates a topic, and opens Cluster with a filter that includes it. */
export function addTopic(playground: Playground): void {
  const { topicFilter } = playground.store.getState().uiState;
  showCluster(playground.store, topicFilter === EVERY_TOPIC ? topicFilter : null);
  sendAddition(playground, ({ view }) => [newTopic(view)]);
}

/** Adds a producer of sample records, by default for the topic that most needs one. */
export function addProducer(playground: Playground, topic?: string): void {
  addClient(playground, 'producer', topic);
}

/** Adds a group with one consumer, by default for the topic that most needs one. */
export function addGroup(playground: Playground, topic?: string): void {
  addClient(playground, 'group', topic);
}

/** A lesson for beginners may not have introduced Cluster. */
function showCluster(store: PlaygroundStore, topicFilter: string | null): void {
  if (offeredLevels(store.getState()).includes('cluster')) showLevel(store, { level: 'cluster', topicFilter });
}

function addClient(playground: Playground, kind: 'producer' | 'group', chosen: string | undefined): void {
  const { store } = playground;
  const commandFor = (view: View, topic: string): Command =>
    kind === 'producer' ? newProducer(view, topic) : addMember(view, topic, null);
  sendAddition(playground, ({ view }) => (topicInNeedOf(view, kind) === undefined ? [newTopic(view)] : []));
  sendAddition(playground, ({ view, uiState }) => {
    // A client of a topic that the filter hides would be hidden too.
    const filter = uiState.level === 'cluster' ? uiState.topicFilter : null;
    const filtered = view.topics.find((row) => row.topic === filter && !row.internal)?.topic;
    const topic = chosen ?? filtered ?? topicInNeedOf(view, kind);
    if (topic === undefined) return [];
    if (!pendingTopics(view).includes(topic) || !createsTopicsOnDemand(view)) return [commandFor(view, topic)];
    // The client's first Metadata request would create the topic with the broker's defaults, so it has to wait.
    const unsubscribe = store.subscribe((state) => {
      if (pendingTopics(state.view).includes(topic)) return;
      unsubscribe();
      if (
        state.view !== EMPTY_VIEW &&
        state.time.mode === 'live' &&
        state.view.topics.some((row) => row.topic === topic)
      )
        addClient(playground, kind, chosen);
    });
    return [];
  });
}

function createsTopicsOnDemand(view: View): boolean {
  return configRows(view, { kind: 'cluster' }).some(
    ({ name, value }) => name === 'auto.create.topics.enable' && value === 'true',
  );
}
