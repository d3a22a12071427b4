import type { ProducerView } from '../../projection/machines-view.ts';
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
    ...externals.flatMap(({ host, produced }) =>
      produced === null ? [] : [{ host, name: host, topic: produced.topic }],
    ),
  ];
}

/** Returns the client that Producer draws. The default is the first that writes to the topic in focus. */
export function shownSender(state: PlaygroundState): Sender | null {
  const [senders, topic] = [sendersOf(state.view), focusPartition(state)?.topic];
  const chosen = senders.find(({ host }) => host === state.uiState.chosenProducer);
  return chosen ?? senders.find((sender) => sender.topic === topic) ?? senders[0] ?? null;
}

/** Returns the drawn client's row, if it is a producer that takes the user's records and configs. */
export function shownProducerRow(state: PlaygroundState): ProducerView | null {
  const host = shownSender(state)?.host;
  return state.view.producers.find((row) => row.host === host) ?? null;
}
