import { hasIncompleteBatches } from './accumulator.ts';
import type { Work } from './producer-state.ts';
import { abortTransaction, beginTransaction, commitTransaction } from './transactions.ts';

/**
 * An application that puts its records into transactions by itself: so many records each, and every so many of them aborted. One without `transaction` in its
 * workload leaves that to commands, and makes records while a transaction is open.
 */

/** Whether the application may send a record now; a transaction is begun if it is time to. */
export function mayMakeRecords(work: Work): boolean {
  const manager = work.state.transactionManager;
  if (manager === null || manager.transactionalId === null) return true;
  const { transaction } = work.state.config.workload;
  if (manager.state === 'IN_TRANSACTION')
    return transaction === undefined || work.state.inTransaction.recordCount < transaction.recordCount;
  if (manager.state !== 'READY' || transaction === undefined) return false;
  beginTransaction(work);
  work.state.inTransaction = { count: work.state.inTransaction.count + 1, recordCount: 0 };
  return true;
}

export function noteRecord(work: Work): void {
  if (work.state.config.workload.transaction === undefined) return;
  const { count, recordCount } = work.state.inTransaction;
  work.state.inTransaction = { count, recordCount: recordCount + 1 };
  endTransactionWhenDue(work);
}

/**
 * Commits after the last record; aborts once all are acknowledged, so that there is something in the log to be aborted. After an exception that leaves no other
 * way every application aborts.
 */
export function endTransactionWhenDue(work: Work): void {
  const { transaction } = work.state.config.workload;
  const state = work.state.transactionManager?.state;
  if (transaction === undefined || state === undefined) return;
  if (state === 'ABORTABLE_ERROR') abortTransaction(work);
  const { count, recordCount } = work.state.inTransaction;
  if (state !== 'IN_TRANSACTION' || recordCount < transaction.recordCount || work.state.blocked.length > 0) return;
  if (transaction.abortEvery === undefined || count % transaction.abortEvery > 0) commitTransaction(work);
  else if (!hasIncompleteBatches(work)) abortTransaction(work);
}
