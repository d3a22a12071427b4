import { unreachable } from '../../kernel/assert.ts';
import type { Machine } from '../../kernel/machine-contract.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import { onNetworkInput } from '../../network-client/network-client.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { applyNetworkResult } from '../shared/client-network.ts';
import type { ClientTrace } from '../trace.ts';
import { call, mayResumeCalls } from './calls.ts';
import { newProducer } from './new-producer.ts';
import {
  copyProducer,
  type ProducerCommand,
  type ProducerConfig,
  type ProducerState,
  type Work,
} from './producer-state.ts';
import { onRequest, runSender } from './sender.ts';
import { abortOpenTransaction, alter, hasSentAll, replaceProducer, terminate } from './reconfigure.ts';
import { initTransactions } from './transactions.ts';

export type { ProducerCommand, ProducerConfig, ProducerState };

type Input = SystemInput<WireMessage, ProducerCommand>;
type Effect = SystemEffect<WireMessage, ClientTrace>;

/** KafkaProducer and its Sender thread as one pure state machine. */
export const producerClient: Machine<ProcessStart<ProducerConfig>, ProducerState, Input, Effect> = {
  init(start, context) {
    const work: Work = { state: newProducer(start, context.nowUs), scope: { context, effects: [] } };
    runProducer(work);
    return { state: work.state, effects: work.scope.effects };
  },

  step(state, input, context) {
    const work: Work = { state: copyProducer(state), scope: { context, effects: [] } };
    onProducerInput(work, input);
    return { state: work.state, effects: work.scope.effects };
  },
};

export function onProducerInput(work: Work, input: Input): void {
  switch (input.type) {
    case 'signal':
      terminate(work);
      return runProducer(work);
    case 'command':
      if (input.command.type === 'alterProducer') alter(work, input.command);
      else call(work, input.command);
      return runProducer(work);
    case 'timer':
      if (input.name !== 'sender')
        applyNetworkResult(work, onNetworkInput(work.state.net, input, work.scope), onRequest);
      return runProducer(work);
    case 'connected':
    case 'received':
    case 'written':
    case 'closed':
      applyNetworkResult(work, onNetworkInput(work.state.net, input, work.scope), onRequest);
      return runProducer(work);
    case 'accepted':
    case 'diskDone':
      return;
    default:
      return unreachable(input);
  }
}

/** Runs one Sender iteration. If that finishes closing the producer, it exits or starts the replacement. */
export function runProducer(work: Work): void {
  const manager = work.state.transactionManager;
  const needsInit = manager?.transactionalId !== null && manager?.state === 'UNINITIALIZED';
  if (needsInit && work.state.config.isDriven !== true) initTransactions(work);
  runSender(work);
  if (mayResumeCalls(work)) return runProducer(work);
  if (work.state.successor === null || !hasSentAll(work)) return;
  if (abortOpenTransaction(work)) return runProducer(work);
  if (work.state.successor === 'exit') {
    work.scope.effects.push({ type: 'exit', code: 143, reason: 'SIGTERM' });
    return;
  }
  replaceProducer(work, work.state.successor);
  runProducer(work);
}
