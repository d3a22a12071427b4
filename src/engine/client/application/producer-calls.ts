import { unreachable } from '../../kernel/assert.ts';
import { utf8Encode } from '../../kernel/bytes.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import { orderIdOf } from '../../protocol/database-messages.ts';
import { callProducer, stepConsumer } from '../embedding/embedded-clients.ts';
import { noteCommitted, offsetsAfter } from '../embedding/input-offsets.ts';
import { closeAllBatches, hasIncompleteBatches, sendRecord, valuesOf } from '../producer/accumulator.ts';
import type { ProducerState, Work as ProducerWork } from '../producer/producer-state.ts';
import { terminate } from '../producer/reconfigure.ts';
import type { ProducerException } from '../producer/transaction-manager.ts';
import {
  abortTransaction,
  beginTransaction,
  commitTransaction,
  initTransactions,
  sendOffsetsToTransaction,
} from '../producer/transactions.ts';
import type { Calls, Outcome, Work } from './application-state.ts';
import { executionException, illegalState } from './exceptions.ts';
import type { ProducerEffect } from './statements.ts';

type Send = Extract<ProducerEffect, { call: 'send' }>;

/** send() throws these itself. It reports an ApiException only through its Future (KafkaProducer.doSend). */
const THROWN_BY_SEND: readonly string[] = ['IllegalStateException', 'IllegalArgumentException', 'KafkaException'];

/** The methods of KafkaProducer. `Simplified:` a transactional call keeps waiting after `max.block.ms`. */
export const PRODUCER_CALLS: Calls<ProducerEffect> = {
  start(work, effect) {
    if (effect.call === 'new') work.state.clients = { ...work.state.clients, producer: 'open' };
    if (work.state.clients.producer === 'closed' && effect.call !== 'flush' && effect.call !== 'close')
      return illegalState('Cannot perform operation after producer has been closed');
    const thrown: (ProducerException | null)[] = [];
    callProducer(work, (producer) => thrown.push(callMethod(work, producer, effect)));
    return thrown[0] ?? resume(work, effect);
  },
  resume,
};

function callMethod({ state, scope }: Work, producer: ProducerWork, effect: ProducerEffect): ProducerException | null {
  const { spec } = state.config;
  const { order, records } = state.variables;
  switch (effect.call) {
    case 'new':
      return null;
    case 'send': {
      const [key, value] = [utf8Encode(orderIdOf(order)), utf8Encode(order)];
      const record = { timestamp: scope.context.nowMs, key, value, headers: [] };
      sendRecord(producer, { topic: spec[effect.to], partition: null, record, value: order });
      return null;
    }
    case 'flush':
      closeAllBatches(producer);
      return null;
    case 'close':
      terminate(producer);
      return null;
    case 'sendOffsets': {
      // Without offsets, KafkaProducer checks only that it has a TransactionManager, which idempotence also creates.
      if (records.length === 0 && producer.state.transactionManager !== null) return null;
      const group = state.groupMetadata ?? {
        groupId: spec.group,
        generationId: -1,
        memberId: '',
        groupInstanceId: null,
      };
      return sendOffsetsToTransaction(producer, group, offsetsAfter(records));
    }
    case 'initTransactions':
      return initTransactions(producer);
    case 'beginTransaction':
      return beginTransaction(producer);
    case 'commitTransaction':
      return commitTransaction(producer);
    case 'abortTransaction':
      return abortTransaction(producer);
    default:
      return unreachable(effect);
  }
}

function resume(work: Work, effect: ProducerEffect): Outcome {
  const { producer, clients, variables } = work.state;
  const manager = producer.transactionManager;
  switch (effect.call) {
    case 'new':
    case 'beginTransaction':
      return 'next';
    case 'send':
      return resumeSend(work, effect);
    case 'flush':
      return hasIncompleteBatches(producer) ? 'blocked' : 'next';
    case 'close':
      return clients.producer === 'closed' ? 'next' : 'blocked';
    case 'sendOffsets':
      if (variables.records.length === 0 || manager === null) return 'next';
      if (manager.lastError !== null) return manager.lastError;
      if (manager.inFlight !== null || manager.pending.length > 0) return 'blocked';
      work.state.transactionOffsets = offsetsAfter(variables.records);
      return 'next';
    case 'initTransactions':
    case 'commitTransaction':
    case 'abortTransaction': {
      if (manager?.state !== 'READY') return manager?.lastError ?? 'blocked';
      const offsets = effect.call === 'commitTransaction' ? work.state.transactionOffsets : [];
      stepConsumer(work, (consumer) => noteCommitted(consumer, offsets));
      work.state.transactionOffsets = [];
      return 'next';
    }
    default:
      return unreachable(effect);
  }
}

function resumeSend({ state, scope }: Work, { to, waits }: Send): Outcome {
  const topic = state.config.spec[to];
  const { order } = state.variables;
  for (const effect of scope.effects) {
    if (effect.type !== 'trace' || effect.event.type !== 'RecordsFailed') continue;
    const { error, message, partition, values } = effect.event;
    if (effect.event.topic !== topic || !values.includes(order)) continue;
    // A record without a partition has failed before it reached a batch.
    if (partition < 0 && THROWN_BY_SEND.includes(error)) return { error, message };
    if (waits) return executionException({ error, message });
  }
  return state.producer.blocked.length > 0 || (waits && isPending(state.producer, topic, order)) ? 'blocked' : 'next';
}

function isPending({ queues, requests }: ProducerState, topic: string, value: string): boolean {
  const batches = [...mapValues(queues).flat(), ...mapValues(requests).flatMap((request) => request.batches)];
  return batches.some((batch) => batch.topic === topic && valuesOf(batch).includes(value));
}
