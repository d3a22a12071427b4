import { unreachable } from '../../kernel/assert.ts';
import { utf8Encode } from '../../kernel/bytes.ts';
import { failRecord, sendRecord } from './accumulator.ts';
import type { OutgoingRecord, ProduceCommand, ProducerCall, Work } from './producer-state.ts';
import type { ProducerException } from './transaction-manager.ts';
import { abortTransaction, beginTransaction, commitTransaction, sendOffsetsToTransaction } from './transactions.ts';
import { isCompleting } from './txn-state.ts';

/**
 * Makes a producer call for a user command. The application is single-threaded, so later calls wait while
 * send() or a transactional call blocks.
 */

export function call(work: Work, command: ProducerCall): void {
  const { blocked, deferredCalls, settings } = work.state;
  // A record needs no deferral, because blocked records stay in order.
  const wouldOvertake = command.type !== 'produce' && settings.transactionalId !== null && blocked.length > 0;
  if (wouldOvertake || deferredCalls.length > 0 || isInTransactionalCall(work))
    work.state.deferredCalls = [...deferredCalls, command];
  else makeCall(work, command);
}

/** Runs the deferred calls in order, each after the previous one has returned. */
export function resumeCalls(work: Work): void {
  while (mayResumeCalls(work)) {
    const [first, ...rest] = work.state.deferredCalls;
    work.state.deferredCalls = rest;
    if (first !== undefined) makeCall(work, first);
  }
}

export function mayResumeCalls(work: Work): boolean {
  return work.state.deferredCalls.length > 0 && work.state.blocked.length === 0 && !isInTransactionalCall(work);
}

/** Returns whether initTransactions(), commitTransaction() or abortTransaction() has not returned yet. */
function isInTransactionalCall({ state }: Work): boolean {
  const manager = state.transactionManager;
  if (manager === null || manager.transactionalId === null) return false;
  const awaitsEpoch = manager.state === 'INITIALIZING' && (manager.inFlight !== null || manager.pending.length > 0);
  return isCompleting(manager) || awaitsEpoch;
}

const CLOSED: ProducerException = {
  error: 'IllegalStateException',
  message: 'Cannot perform operation after producer has been closed',
};

/**
 * Rejects the deferred calls on close, so that no commit follows the records that the close failed
 * (KafkaProducer.throwIfProducerClosed).
 */
export function rejectDeferredCalls(work: Work): void {
  for (const command of work.state.deferredCalls) {
    if (command.type === 'produce') failRecord(work, recordOf(work, command), CLOSED);
    else reportException(work, command, CLOSED);
  }
  work.state.deferredCalls = [];
}

function makeCall(work: Work, command: ProducerCall): void {
  switch (command.type) {
    case 'produce':
      return sendRecord(work, recordOf(work, command));
    case 'beginTransaction':
      return reportException(work, command, beginTransaction(work));
    case 'sendOffsetsToTransaction':
      return reportException(work, command, sendOffsetsToTransaction(work, command.group, command.offsets));
    case 'commitTransaction':
      return reportException(work, command, commitTransaction(work));
    case 'abortTransaction':
      return reportException(work, command, abortTransaction(work));
    default:
      return unreachable(command);
  }
}

function reportException(work: Work, { commandId }: ProducerCall, exception: ProducerException | null): void {
  if (exception === null) return;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'CommandRefused', client: work.state.config.clientId, commandId, ...exception },
  });
}

function recordOf(work: Work, command: ProduceCommand): OutgoingRecord {
  const { topic, partition, key, value } = command;
  const record = {
    timestamp: command.timestampMs ?? work.scope.context.nowMs,
    key: key === null ? null : utf8Encode(key),
    value: value === null ? null : utf8Encode(value),
    headers: (command.headers ?? []).map((header) => ({ key: header.key, value: utf8Encode(header.value) })),
  };
  return { topic, partition, record, value: value ?? '' };
}
