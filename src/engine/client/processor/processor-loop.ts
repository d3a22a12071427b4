import { required, unreachable } from '../../kernel/assert.ts';
import { utf8Encode } from '../../kernel/bytes.ts';
import { msToUs } from '../../kernel/units.ts';
import { beginCommit, isHandedOver, returnToPoll } from '../consumer/application.ts';
import { beginClose } from '../consumer/close.ts';
import type { PolledRecord } from '../consumer/state/application-state.ts';
import { sendRecord } from '../producer/accumulator.ts';
import type { OutgoingRecord } from '../producer/producer-state.ts';
import { terminate } from '../producer/reconfigure.ts';
import type { ProducerException } from '../producer/transaction-manager.ts';
import {
  abortTransaction,
  beginTransaction,
  commitTransaction,
  sendOffsetsToTransaction,
} from '../producer/transactions.ts';
import type { ProcessorStep } from '../trace.ts';
import { callConsumer, callProducer, markClosed, stepConsumer } from '../embedding/embedded-clients.ts';
import { completedMembership, noteCommitted, offsetsAfter } from '../embedding/input-offsets.ts';
import { rewindToCommitted } from './rewind.ts';
import { isTransactional, NO_BATCH, outputValue, writtenCount, type Work } from './processor-state.ts';

/** Runs the application's thread until it blocks in a call of one of its clients. */
export function runLoop(work: Work): void {
  while (work.state.shutdown !== 'closing' && work.state.step !== 'fenced') {
    const { step, batch } = work.state;
    const exception = work.state.producer.transactionManager?.lastError ?? null;
    if (exception === null) continueStep(work, step);
    else onException(work, exception);
    if (work.state.step === step && work.state.batch === batch) return;
  }
}

function continueStep(work: Work, step: Exclude<ProcessorStep, 'fenced'>): void {
  const { config, consumer, producer } = work.state;
  const isReady = producer.transactionManager?.state === 'READY';
  switch (step) {
    case 'starting':
      // initTransactions() ends the previous instance's transaction before any offset is read.
      if (isReady || !isTransactional(config)) poll(work);
      return;
    case 'reading':
      work.state.groupMetadata = completedMembership(consumer) ?? work.state.groupMetadata;
      if (consumer.application.status === 'processing') beginBatch(work);
      return;
    case 'processing':
      if (isHandedOver(consumer.application)) write(work);
      return;
    case 'writing':
      return awaitAcknowledgements(work);
    case 'committing':
      return continueCommit(work);
    case 'aborting':
      if (isReady) retryBatch(work);
      return;
    default:
      return unreachable(step);
  }
}

export function enterStep({ state, scope }: Work, step: ProcessorStep): void {
  const { config, batch, error } = state;
  state.step = step;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'ProcessorStepChanged',
      client: config.consumer.clientId,
      step,
      isTransactional: isTransactional(config),
      recordCount: batch.records.length,
      error,
    },
  });
}

function poll(work: Work): void {
  work.state.batch = NO_BATCH;
  if (work.state.shutdown === 'finishing') return shutDown(work);
  work.state.clients = { ...work.state.clients, consumer: 'open' };
  enterStep(work, 'reading');
  callConsumer(work, returnToPoll);
}

function beginBatch(work: Work): void {
  const { config, consumer, producer } = work.state;
  const { records } = consumer.application;
  work.state.batch = { ...NO_BATCH, records, acknowledgedBefore: producer.acknowledged, failedBefore: producer.failed };
  work.state.error = null;
  enterStep(work, 'processing');
  if (isTransactional(config)) callProducer(work, beginTransaction);
}

function write(work: Work): void {
  enterStep(work, 'writing');
  callProducer(work, (producer) => {
    for (const record of work.state.batch.records) sendRecord(producer, outputOf(work, record));
  });
}

/** Returns the output for a record, with the same key. A tombstone stays a tombstone. */
function outputOf({ state: { config }, scope }: Work, { complete }: PolledRecord): OutgoingRecord {
  const input = required(complete, 'a complete record');
  const value = input.value === null ? null : outputValue(config.spec, input.value);
  const bytesOf = (text: string | null): Uint8Array | null => (text === null ? null : utf8Encode(text));
  return {
    topic: config.spec.outputTopic,
    partition: null,
    record: { timestamp: scope.context.nowMs, key: bytesOf(input.key), value: bytesOf(value), headers: [] },
    value: value ?? '',
  };
}

function awaitAcknowledgements(work: Work): void {
  const { config, batch, producer } = work.state;
  const failedCount = producer.failed - batch.failedBefore;
  if (writtenCount(work.state) + failedCount < batch.records.length) return;
  if (failedCount > 0) {
    // This is what Future.get() throws for a failed send().
    work.state.error = 'ExecutionException';
    return isTransactional(config) ? abort(work) : retryBatch(work);
  }
  const atUs = work.scope.context.nowUs + msToUs(config.commitDelayMs);
  work.state.batch = { ...batch, commitUs: atUs };
  if (config.commitDelayMs > 0) work.scope.effects.push({ type: 'setTimer', owner: 'processor', name: 'commit', atUs });
  enterStep(work, 'committing');
}

function continueCommit(work: Work): void {
  const { batch, consumer, producer } = work.state;
  const manager = producer.transactionManager;
  switch (batch.call) {
    case 'none':
      if (batch.commitUs <= work.scope.context.nowUs) sendOffsets(work);
      return;
    case 'commitSync':
      // A failed commit is not repeated: the next one covers it, or the partition's next owner repeats the batch.
      if (isHandedOver(consumer.application)) poll(work);
      return;
    case 'sendOffsetsToTransaction':
      if (manager?.inFlight !== null || manager.pending.length > 0) return;
      work.state.batch = { ...batch, call: 'commitTransaction' };
      return callProducer(work, commitTransaction);
    case 'commitTransaction':
      if (manager?.state !== 'READY') return;
      stepConsumer(work, (own) => noteCommitted(own, offsetsAfter(batch.records)));
      return poll(work);
    default:
      return unreachable(batch.call);
  }
}

function sendOffsets(work: Work): void {
  const { config, batch, groupMetadata } = work.state;
  const offsets = offsetsAfter(batch.records);
  if (isTransactional(config)) {
    const group = required(groupMetadata, 'the membership under which the records were read');
    work.state.batch = { ...batch, call: 'sendOffsetsToTransaction' };
    callProducer(work, (producer) => sendOffsetsToTransaction(producer, group, offsets));
  } else {
    const positions = offsets.map((offset) => ({ ...offset, leaderEpoch: -1 }));
    work.state.batch = { ...batch, call: 'commitSync' };
    callConsumer(work, (consumer) => beginCommit(consumer, positions));
  }
}

function onException(work: Work, { error, message }: ProducerException): void {
  const { producer, step } = work.state;
  work.state.error = error;
  if (producer.transactionManager?.state === 'ABORTABLE_ERROR' && step !== 'starting') {
    if (producer.blocked.length === 0) abort(work);
  } else if (error === 'PRODUCER_FENCED') {
    // The process stays up, because its supervisor would restart it, and it would then fence its successor.
    enterStep(work, 'fenced');
    closeClients(work);
  } else work.scope.effects.push({ type: 'exit', code: 1, reason: `${error}: ${message}` });
}

function abort(work: Work): void {
  enterStep(work, 'aborting');
  callProducer(work, abortTransaction);
}

function retryBatch(work: Work): void {
  stepConsumer(work, (consumer) => rewindToCommitted(consumer, work.state.batch));
  poll(work);
}

export function shutDown(work: Work): void {
  work.state.shutdown = 'closing';
  closeClients(work);
}

function closeClients(work: Work): void {
  callProducer(work, terminate);
  callConsumer(work, beginClose);
  if (work.state.clients.consumer === 'new') markClosed(work, 'consumer');
}
