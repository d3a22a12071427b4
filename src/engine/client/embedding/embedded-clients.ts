import type { Mutable } from '../../kernel/mutable.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import type { SystemInput } from '../../kernel/system.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { onConsumerInput, runConsumer } from '../consumer/consumer-client.ts';
import {
  copyConsumer,
  type ConsumerScope,
  type ConsumerState,
  type Work as ConsumerWork,
} from '../consumer/state/consumer-state.ts';
import { onProducerInput, runProducer } from '../producer/producer-client.ts';
import { copyProducer, type ProducerState, type Work as ProducerWork } from '../producer/producer-state.ts';

/** A consumer and a producer that share one process. */
export interface EmbeddedClients {
  readonly consumer: ConsumerState;
  readonly producer: ProducerState;
  /** Whether each client takes inputs. A `new` one has not been used yet. */
  readonly clients: Readonly<Record<'consumer' | 'producer', 'new' | 'open' | 'closed'>>;
}

interface Work {
  readonly state: Mutable<EmbeddedClients>;
  readonly scope: ConsumerScope;
}

/** Passes a timer or a network event to the client that owns it. */
export function onClientInput(work: Work, input: SystemInput<WireMessage, never>): void {
  if (!('owner' in input)) return;
  if (input.owner === work.state.consumer.net.config.owner)
    stepConsumer(work, (consumer) => onConsumerInput(consumer, input));
  else if (input.owner === work.state.producer.net.config.owner)
    stepProducer(work, (producer) => onProducerInput(producer, input));
}

/** Makes one step of the consumer, unless that is closed. */
export function stepConsumer(work: Work, step: (consumer: ConsumerWork) => void): void {
  stepClient(work, 'consumer', (scope) => {
    const state = copyConsumer(work.state.consumer);
    step({ state, scope });
    work.state.consumer = state;
  });
}

/** Makes one step of the producer, unless that is closed. */
export function stepProducer(work: Work, step: (producer: ProducerWork) => void): void {
  stepClient(work, 'producer', (scope) => {
    const state = copyProducer(work.state.producer);
    step({ state, scope });
    work.state.producer = state;
  });
}

/** Calls a method of the consumer, which then does the resulting work if it is in use. */
export function callConsumer(work: Work, method: (consumer: ConsumerWork) => unknown): void {
  stepConsumer(work, (consumer) => {
    method(consumer);
    if (work.state.clients.consumer === 'open') runConsumer(consumer);
  });
}

/** Calls a method of the producer, and wakes up its Sender. */
export function callProducer(work: Work, method: (producer: ProducerWork) => unknown): void {
  stepProducer(work, (producer) => {
    method(producer);
    runProducer(producer);
  });
}

/** The exit code with which a client reports that close() has returned. */
export const CLOSED_CODE = 143;

/** Passes on a client's effects. Where it would exit after close(), only its own connections end. */
function stepClient(work: Work, client: 'consumer' | 'producer', step: (scope: ConsumerScope) => void): void {
  if (work.state.clients[client] === 'closed') return;
  const scope: ConsumerScope = { context: work.scope.context, effects: [] };
  step(scope);
  for (const effect of scope.effects) {
    if (effect.type === 'exit' && effect.code === CLOSED_CODE) return markClosed(work, client);
    work.scope.effects.push(effect);
  }
}

export function markClosed({ state, scope }: Work, client: 'consumer' | 'producer'): void {
  state.clients = { ...state.clients, [client]: 'closed' };
  for (const { connection } of mapValues(state[client].net.nodes))
    if (connection !== null) scope.effects.push({ type: 'close', connection });
}
