import { required } from '../../kernel/assert.ts';
import { applyTransition } from '../../kernel/transition-table.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import { featuresOf, type Work } from './producer-state.ts';
import {
  copyManager,
  TRANSACTION_MANAGER_TRANSITIONS,
  type ProducerException,
  type TransactionManager,
  type TransactionManagerState,
  type TxnRequest,
} from './transaction-manager.ts';

/** Returns the transaction manager, which must exist. */

export function managerOf(work: Work): TransactionManager {
  return required(work.state.transactionManager, 'a transaction manager');
}

/**
 * Changes the state (TransactionManager.transitionTo). An invalid transition is a bug, because commands are validated
 * first.
 */
export function transitionTo(
  work: Work,
  target: TransactionManagerState,
  error: ProducerException | null = null,
): void {
  const manager = copyManager(managerOf(work));
  manager.state = applyTransition(TRANSACTION_MANAGER_TRANSITIONS, manager.state, target);
  manager.lastError = error;
  // The blocked call now returns or throws.
  manager.awaited = null;
  work.state.transactionManager = manager;
}

export function isCompleting(manager: TransactionManager): boolean {
  return manager.state === 'COMMITTING_TRANSACTION' || manager.state === 'ABORTING_TRANSACTION';
}

export function hasError(manager: TransactionManager): boolean {
  return manager.state === 'ABORTABLE_ERROR' || manager.state === 'FATAL_ERROR';
}

/** Enters ABORTABLE_ERROR, from which the producer recovers by aborting the transaction. */
export function abortableError(work: Work, exception: ProducerException): void {
  const { state } = managerOf(work);
  if (state === 'ABORTING_TRANSACTION' || state === 'FATAL_ERROR') return;
  if (state !== 'ABORTABLE_ERROR') traceError(work, exception, 'abortable');
  transitionTo(work, 'ABORTABLE_ERROR', exception);
}

/** Enters FATAL_ERROR, after fencing or an unexpected response. */
export function fatalError(work: Work, exception: ProducerException): void {
  if (managerOf(work).state !== 'FATAL_ERROR') traceError(work, exception, 'fatal');
  transitionTo(work, 'FATAL_ERROR', exception);
}

/** Blocks the application's call until the coordinator responds. */
export function awaitResult(work: Work, operation: string): void {
  const manager = copyManager(managerOf(work));
  manager.awaited = { operation, untilUs: work.scope.context.nowUs + msToUs(work.state.settings.maxBlockMs) };
  work.state.transactionManager = manager;
}

/** The sentences that Kafka 4.4 adds to the timeout of each operation. */
const TIMEOUT_REASONS: Readonly<Record<string, string>> = {
  InitProducerId:
    'InitTransactions timed out - did not complete coordinator discovery or receive the InitProducerId response within max.block.ms.',
  'EndTxn(true)':
    'CommitTransaction timed out - did not complete EndTxn with the transaction coordinator within max.block.ms',
  'EndTxn(false)':
    'AbortTransaction timed out - did not complete EndTxn(abort) with the transaction coordinator within max.block.ms',
};

/**
 * Times out the blocked call after `max.block.ms`, and the application repeats it (TransactionalRequestResult.await).
 * Returns the next deadline, or Infinity.
 */
export function expireAwaitedCall(work: Work): InstantUs {
  const awaited = work.state.transactionManager?.awaited ?? null;
  if (awaited === null) return Infinity;
  if (awaited.untilUs > work.scope.context.nowUs) return awaited.untilUs;
  const reason = featuresOf(work).release === '4.4' ? `. ${TIMEOUT_REASONS[awaited.operation]}` : '';
  const message = `Timeout expired after ${work.state.settings.maxBlockMs}ms while awaiting ${awaited.operation}${reason}`;
  traceError(work, { error: 'TimeoutException', message }, 'retriable');
  awaitResult(work, awaited.operation);
  return managerOf(work).awaited?.untilUs ?? Infinity;
}

function traceError(work: Work, exception: ProducerException, severity: 'retriable' | 'abortable' | 'fatal'): void {
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'ProducerFailed',
      client: work.state.config.clientId,
      transactionalId: managerOf(work).transactionalId,
      severity,
      error: exception.error,
      message: exception.message,
    },
  });
}

type WithoutRetry<T> = T extends unknown ? Omit<T, 'isRetry' | 'notBeforeUs' | 'backoffMs'> : never;

/** Queues a request by its priority (TransactionManager.Priority). */
export function enqueue(work: Work, request: WithoutRetry<TxnRequest>): void {
  putInQueue(work, { ...request, isRetry: false, notBeforeUs: 0, backoffMs: null });
}

/** Queues a retry after `retry.backoff.ms`, or after `backoffMs` if that is shorter. */
export function reenqueue(work: Work, request: TxnRequest, backoffMs: number | null = null): void {
  putInQueue(work, { ...request, isRetry: true, notBeforeUs: 0, backoffMs });
}

function putInQueue(work: Work, request: TxnRequest): void {
  const manager = copyManager(managerOf(work));
  const behind = manager.pending.findIndex((other) => priorityOf(other) > priorityOf(request));
  const at = behind < 0 ? manager.pending.length : behind;
  manager.pending = [...manager.pending.slice(0, at), request, ...manager.pending.slice(at)];
  work.state.transactionManager = manager;
}

function priorityOf(request: TxnRequest): number {
  switch (request.kind) {
    case 'FindCoordinator':
      return 0;
    case 'InitProducerId':
      return request.isEpochBump ? 4 : 1;
    case 'EndTxn':
      return 3;
    default:
      return 2;
  }
}

/** Queues one AddPartitionsToTxn request for all new partitions. */
export function addPartitions(work: Work): void {
  const manager = copyManager(managerOf(work));
  manager.pendingPartitions = [...manager.pendingPartitions, ...manager.newPartitions];
  manager.newPartitions = [];
  work.state.transactionManager = manager;
  enqueue(work, { kind: 'AddPartitionsToTxn', partitions: manager.pendingPartitions });
}

/** Resets the state after a transaction has ended or was empty (TransactionManager.completeTransaction). */
export function completeTransaction(work: Work): void {
  const { state, epochBumpRequired, transactionVersion } = managerOf(work);
  traceTransaction(work, state === 'COMMITTING_TRANSACTION' ? 'TransactionCommitted' : 'TransactionAborted');
  transitionTo(work, epochBumpRequired && transactionVersion < 2 ? 'INITIALIZING' : 'READY');
  const manager = copyManager(managerOf(work));
  manager.epochBumpRequired = false;
  manager.transactionStarted = false;
  manager.newPartitions = [];
  manager.pendingPartitions = [];
  manager.addedPartitions = [];
  work.state.transactionManager = manager;
}

export function traceTransaction(
  work: Work,
  type: 'TransactionBegun' | 'TransactionCommitted' | 'TransactionAborted',
): void {
  const { transactionalId, producerId, producerEpoch, addedPartitions } = managerOf(work);
  work.scope.effects.push({
    type: 'trace',
    event: {
      type,
      client: work.state.config.clientId,
      transactionalId: transactionalId ?? '',
      producerId,
      producerEpoch,
      partitions: addedPartitions,
    },
  });
}
