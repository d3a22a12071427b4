import { required } from '../../kernel/assert.ts';
import { stepChart } from '../../kernel/chart.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import type { Work } from './producer-state.ts';
import {
  copyManager,
  TRANSACTION_MANAGER_CHART,
  type ProducerException,
  type TransactionManager,
  type TransactionManagerState,
  type TxnRequest,
} from './transaction-manager.ts';

/** Steps of the transaction manager's chart, and its queue of requests. */

export function managerOf(work: Work): TransactionManager {
  return required(work.state.transactionManager, 'a transaction manager');
}

/** TransactionManager.transitionTo. A step that the chart does not have is our own bug: commands are checked before. */
export function transitionTo(
  work: Work,
  target: TransactionManagerState,
  error: ProducerException | null = null,
): void {
  const manager = copyManager(managerOf(work));
  manager.state = stepChart(TRANSACTION_MANAGER_CHART, manager.state, target);
  manager.lastError = error;
  // Whoever waited has its answer, or an exception.
  manager.awaited = null;
  work.state.transactionManager = manager;
}

export function isCompleting(manager: TransactionManager): boolean {
  return manager.state === 'COMMITTING_TRANSACTION' || manager.state === 'ABORTING_TRANSACTION';
}

export function hasError(manager: TransactionManager): boolean {
  return manager.state === 'ABORTABLE_ERROR' || manager.state === 'FATAL_ERROR';
}

/** The transaction has to be aborted; then the producer can go on. */
export function abortableError(work: Work, exception: ProducerException): void {
  const { state } = managerOf(work);
  if (state === 'ABORTING_TRANSACTION' || state === 'FATAL_ERROR') return;
  if (state !== 'ABORTABLE_ERROR') traceError(work, exception, 'abortable');
  transitionTo(work, 'ABORTABLE_ERROR', exception);
}

/** This producer can do nothing more: it has been fenced, or the broker's answer makes no sense. */
export function fatalError(work: Work, exception: ProducerException): void {
  if (managerOf(work).state !== 'FATAL_ERROR') traceError(work, exception, 'fatal');
  transitionTo(work, 'FATAL_ERROR', exception);
}

/** A call of the application that returns when the coordinator has answered. */
export function awaitResult(work: Work, operation: string): void {
  const manager = copyManager(managerOf(work));
  manager.awaited = { operation, untilUs: work.scope.context.nowUs + msToUs(work.state.settings.maxBlockMs) };
  work.state.transactionManager = manager;
}

/** TransactionalRequestResult.await: the call throws when `max.block.ms` are over, and the application makes it again. Returns when that is, Infinity without a call. */
export function giveUpWaiting(work: Work): InstantUs {
  const awaited = work.state.transactionManager?.awaited ?? null;
  if (awaited === null) return Infinity;
  if (awaited.untilUs > work.scope.context.nowUs) return awaited.untilUs;
  const message = `Timeout expired after ${work.state.settings.maxBlockMs}ms while awaiting ${awaited.operation}`;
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

/** Puts a request in the queue; it goes out in the order of its kind (TransactionManager.Priority). */
export function enqueue(work: Work, request: WithoutRetry<TxnRequest>): void {
  putInQueue(work, { ...request, isRetry: false, notBeforeUs: 0, backoffMs: null });
}

/** Once more, after `retry.backoff.ms`, or after `backoffMs` if that is less. */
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

/** New partitions are told together, in one request. */
export function addPartitions(work: Work): void {
  const manager = copyManager(managerOf(work));
  manager.pendingPartitions = [...manager.pendingPartitions, ...manager.newPartitions];
  manager.newPartitions = [];
  work.state.transactionManager = manager;
  enqueue(work, { kind: 'AddPartitionsToTxn', partitions: manager.pendingPartitions });
}

/** The coordinator has ended it, or there was nothing to end (TransactionManager.completeTransaction). */
export function completeTransaction(work: Work): void {
  const { state, epochBumpRequired } = managerOf(work);
  traceTransaction(work, state === 'COMMITTING_TRANSACTION' ? 'TransactionCommitted' : 'TransactionAborted');
  transitionTo(work, epochBumpRequired ? 'INITIALIZING' : 'READY');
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
