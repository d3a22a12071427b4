import type { Machine } from '../../kernel/machine-contract.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { handOver } from '../consumer/application.ts';
import { applyCommand, type ConsumerCommand } from '../consumer/commands.ts';
import { newConsumer } from '../consumer/consumer-client.ts';
import { newProducer } from '../producer/new-producer.ts';
import { runProducer } from '../producer/producer-client.ts';
import type { ClientTrace } from '../trace.ts';
import { callConsumer, CLOSED_CODE, onClientInput, stepProducer } from '../embedding/embedded-clients.ts';
import { enterStep, runLoop, shutDown } from './processor-loop.ts';
import { copyProcessor, NO_BATCH, type ProcessorConfig, type ProcessorState, type Work } from './processor-state.ts';

type Input = SystemInput<WireMessage, ConsumerCommand>;
type Effect = SystemEffect<WireMessage, ClientTrace>;

/** A read-process-write application with one consumer and one producer (Kafka's ExactlyOnceMessageProcessor example). */
export const processorClient: Machine<ProcessStart<ProcessorConfig>, ProcessorState, Input, Effect> = {
  init({ config, incarnation }, context) {
    const state: ProcessorState = {
      config,
      consumer: newConsumer(config.consumer),
      producer: newProducer({ config: config.producer, incarnation }, context.nowUs),
      clients: { consumer: 'new', producer: 'open' },
      step: 'starting',
      batch: NO_BATCH,
      groupMetadata: null,
      error: null,
      shutdown: 'none',
    };
    const work: Work = { state, scope: { context, effects: [] } };
    enterStep(work, 'starting');
    stepProducer(work, runProducer);
    runLoop(work);
    return { state: work.state, effects: work.scope.effects };
  },

  step(state, input, context) {
    const work: Work = { state: copyProcessor(state), scope: { context, effects: [] } };
    onInput(work, input);
    runLoop(work);
    const { shutdown, clients } = work.state;
    if (shutdown !== 'none' && clients.consumer === 'closed' && clients.producer === 'closed')
      work.scope.effects.push({ type: 'exit', code: CLOSED_CODE, reason: 'SIGTERM' });
    return { state: work.state, effects: work.scope.effects };
  },
};

function onInput(work: Work, input: Input): void {
  if (input.type === 'signal') return onTerminate(work);
  if (input.type === 'command') return onCommand(work, input.command);
  onClientInput(work, input);
}

function onCommand(work: Work, command: ConsumerCommand): void {
  const { clients, config } = work.state;
  if (clients.consumer !== 'closed') return callConsumer(work, (consumer) => applyCommand(consumer, command));
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'CommandRefused',
      client: config.consumer.clientId,
      commandId: command.commandId,
      error: 'IllegalStateException',
      message: 'This consumer has already been closed.',
    },
  });
}

/** Shortens the batch to the records that are already processed, and closes at once if there are none. */
function onTerminate(work: Work): void {
  const { shutdown, step, batch, consumer } = work.state;
  if (shutdown !== 'none') return;
  work.state.shutdown = 'finishing';
  if (step === 'processing') {
    work.state.batch = { ...batch, records: batch.records.slice(0, consumer.application.next) };
    callConsumer(work, handOver);
  }
  if (work.state.batch.records.length === 0) shutDown(work);
}
