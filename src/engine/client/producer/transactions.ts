import type { Work } from './producer-state.ts';
import {
  addPartitions,
  awaitResult,
  enqueue,
  hasError,
  managerOf,
  traceTransaction,
  transitionTo,
} from './txn-state.ts';
import {
  copyManager,
  type GroupMetadata,
  type OffsetToCommit,
  type ProducerException,
  type TransactionManager,
} from './transaction-manager.ts';
import { assignFields } from '../../kernel/mutable.ts';

/** The transactional calls in this module return the exception that KafkaProducer would throw, or null. */

/** Returns the exception of a transactional call on a producer without a transactional id. */
function notTransactional(manager: TransactionManager | null): ProducerException {
  const message =
    manager === null
      ? 'Cannot use transactional methods without enabling transactions by setting the transactional.id configuration property'
      : 'Transactional method invoked on a non-transactional producer.';
  return { error: 'IllegalStateException', message };
}

export function initTransactions(work: Work): ProducerException | null {
  const manager = work.state.transactionManager;
  if (manager === null || manager.transactionalId === null) return notTransactional(manager);
  if (manager.state !== 'UNINITIALIZED') return wrongState(manager, 'INITIALIZING');
  transitionTo(work, 'INITIALIZING');
  enqueue(work, { kind: 'InitProducerId', isEpochBump: false });
  awaitResult(work, 'InitProducerId');
  return null;
}

export function beginTransaction(work: Work): ProducerException | null {
  const exception = validateTransition(work, 'READY', 'IN_TRANSACTION');
  if (exception !== null) return exception;
  transitionTo(work, 'IN_TRANSACTION');
  traceTransaction(work, 'TransactionBegun');
  return null;
}

export function sendOffsetsToTransaction(
  work: Work,
  group: GroupMetadata,
  offsets: readonly OffsetToCommit[],
): ProducerException | null {
  const manager = work.state.transactionManager;
  if (manager === null || manager.transactionalId === null) return notTransactional(manager);
  if (hasError(manager)) return errorState(manager);
  if (manager.state !== 'IN_TRANSACTION')
    return {
      error: 'IllegalStateException',
      message: `Cannot send offsets if a transaction is not in progress (currentState= ${manager.state})`,
    };
  if (manager.transactionVersion < 2) enqueue(work, { kind: 'AddOffsetsToTxn', group, offsets });
  else {
    work.state.transactionManager = assignFields(copyManager(manager), { transactionStarted: true });
    enqueue(work, { kind: 'TxnOffsetCommit', group, offsets });
  }
  return null;
}

export function commitTransaction(work: Work): ProducerException | null {
  const exception = validateTransition(work, 'IN_TRANSACTION', 'COMMITTING_TRANSACTION');
  if (exception !== null) return exception;
  transitionTo(work, 'COMMITTING_TRANSACTION');
  endTransaction(work, true);
  return null;
}

/** Aborts the transaction, which is also how to recover from an abortable error. */
export function abortTransaction(work: Work): ProducerException | null {
  const before = work.state.transactionManager;
  const exception =
    before?.state === 'ABORTABLE_ERROR' ? null : validateTransition(work, 'IN_TRANSACTION', 'ABORTING_TRANSACTION');
  if (exception !== null) return exception;
  transitionTo(work, 'ABORTING_TRANSACTION');
  const manager = copyManager(managerOf(work));
  manager.newPartitions = [];
  // The Sender failed the pending requests when the error occurred, including any abandoned commit.
  if (before?.state === 'ABORTABLE_ERROR')
    manager.pending = manager.pending.filter((request) => request.kind === 'FindCoordinator');
  work.state.transactionManager = manager;
  endTransaction(work, false);
  return null;
}

/**
 * Queues EndTxn and, after an error, an epoch bump that fences late writes
 * (TransactionManager.beginCompletingTransaction).
 */
function endTransaction(work: Work, committed: boolean): void {
  awaitResult(work, `EndTxn(${committed})`);
  const { newPartitions, epochBumpRequired, transactionVersion } = managerOf(work);
  if (newPartitions.length > 0) addPartitions(work);
  enqueue(work, { kind: 'EndTxn', committed });
  if (epochBumpRequired && transactionVersion < 2) enqueue(work, { kind: 'InitProducerId', isEpochBump: true });
}

function validateTransition(
  work: Work,
  from: TransactionManager['state'],
  to: TransactionManager['state'],
): ProducerException | null {
  const manager = work.state.transactionManager;
  if (manager === null || manager.transactionalId === null) return notTransactional(manager);
  if (hasError(manager)) return errorState(manager);
  return manager.state === from ? null : wrongState(manager, to);
}

function wrongState(manager: TransactionManager, to: TransactionManager['state']): ProducerException {
  const message = `TransactionalId ${manager.transactionalId}: Invalid transition attempted from state ${manager.state} to state ${to}`;
  return { error: 'IllegalStateException', message };
}

/** Returns the exception for a call in an error state (TransactionManager.maybeFailWithError). */
function errorState(manager: TransactionManager): ProducerException {
  const who = `Producer with transactionalId '${manager.transactionalId}' and ProducerIdAndEpoch(producerId=${manager.producerId}, epoch=${manager.producerEpoch})`;
  if (manager.lastError?.error === 'PRODUCER_FENCED')
    return {
      error: 'PRODUCER_FENCED',
      message: `${who} has been fenced by another producer with the same transactionalId`,
    };
  if (manager.lastError?.error === 'INVALID_PRODUCER_EPOCH')
    return { error: 'INVALID_PRODUCER_EPOCH', message: `${who} attempted to produce with an old epoch` };
  return { error: 'KafkaException', message: 'Cannot execute transactional method because we are in an error state' };
}

/** Adds a partition to the transaction on its first record (TransactionManager.maybeAddPartition). */
export function maybeAddPartition(work: Work, key: string): ProducerException | null {
  const before = work.state.transactionManager;
  if (before === null) return null;
  if (hasError(before)) return errorState(before);
  if (before.transactionalId === null) return null;
  if (before.state === 'UNINITIALIZED')
    return {
      error: 'IllegalStateException',
      message: `Cannot add partition ${key} to transaction before completing a call to initTransactions`,
    };
  if (before.state !== 'IN_TRANSACTION')
    return {
      error: 'IllegalStateException',
      message: `Cannot add partition ${key} to transaction while in state  ${before.state}`,
    };
  if (
    before.addedPartitions.includes(key) ||
    before.newPartitions.includes(key) ||
    before.pendingPartitions.includes(key)
  )
    return null;
  const manager = copyManager(before);
  if (manager.transactionVersion < 2) manager.newPartitions = [...manager.newPartitions, key];
  else {
    manager.addedPartitions = [...manager.addedPartitions, key];
    manager.transactionStarted = true;
  }
  work.state.transactionManager = manager;
  return null;
}
