import type { SenderView } from '../../projection/producer/sender-view.ts';
import type { View } from '../../projection/view.ts';
import type { PlaygroundState } from './playground-store.ts';
import { focusPartition } from './selectors.ts';

/** A client that has a producer inside. */
export interface Sender {
  readonly host: string;
  readonly name: string;
  readonly topic: string;
}

/** Returns the clients that Producer can show: producers, processors, and the real clients that have sent a record. */
export function sendersOf({
  producers,
  consumers,
  externals,
}: Pick<View, 'producers' | 'consumers' | 'externals'>): readonly Sender[] {
  return [
    ...producers,
    ...consumers.flatMap(({ host, name, processor }) =>
      processor === undefined ? [] : [{ host, name, topic: processor.outputTopic }],
    ),
    ...externals.flatMap(({ host, name, produced }) =>
      produced === null ? [] : [{ host, name: name === '' ? host : name, topic: produced.topic }],
    ),
  ];
}

/** Returns the client that Producer draws. The default is the first that writes to the topic in focus. */
export function shownSender(state: PlaygroundState): Sender | null {
  const [senders, topic] = [sendersOf(state.view), focusPartition(state)?.topic];
  const chosen = senders.find(({ host }) => host === state.uiState.chosenProducer);
  return chosen ?? senders.find((sender) => sender.topic === topic) ?? senders[0] ?? null;
}

/** Returns the inside of that client, or null until it has arrived. */
export function drawnSender(state: PlaygroundState): SenderView | null {
  const sender = state.stageStory?.producer;
  return sender !== undefined && sender.host === shownSender(state)?.host ? sender : null;
}
