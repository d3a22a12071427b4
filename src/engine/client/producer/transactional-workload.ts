import { hasIncompleteBatches } from './accumulator.ts';
import type { Work } from './producer-state.ts';
import { abortTransaction, beginTransaction, commitTransaction } from './transactions.ts';

/**
 * A workload with `transaction` runs its own transactions. One without it generates records only while a command has
 * opened one.
 */

/** This returns whether the application may send a record now, and begins a transaction if one is due. */
export function mayGenerateRecords(work: Work): boolean {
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

export function countTransactionRecord(work: Work): void {
  if (work.state.config.workload.transaction === undefined) return;
  const { count, recordCount } = work.state.inTransaction;
  work.state.inTransaction = { count, recordCount: recordCount + 1 };
  endTransactionWhenDue(work);
}

/**
 * Commits after the last record. A planned abort waits until all records are acknowledged, so that the log has
 * something to abort. An abortable error aborts immediately.
 */
export function endTransactionWhenDue(work: Work): void {
  const { transaction } = work.state.config.workload;
  const state = work.state.transactionManager?.state;
  if (transaction === undefined || state === undefined) return;
  if (state === 'ABORTABLE_ERROR') abortTransaction(work);
  const { count, recordCount } = work.state.inTransaction;
  if (state !== 'IN_TRANSACTION' || recordCount < transaction.recordCount || work.state.blocked.length > 0) return;
  if (transaction.abortEvery === undefined || count % transaction.abortEvery > 0) commitTransaction(work);
  else if (!hasIncompleteBatches(work.state)) abortTransaction(work);
}
