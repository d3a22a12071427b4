import { readControlRecord } from '../../protocol/control-batch.ts';
import { isTransactional, lastOffset, producerId, recordCount } from '../../protocol/record-batch.ts';
import type { AbortedTxn } from '../txn-index.ts';

/**
 * The mutable transaction state of one compaction pass (CleanedTransactionMetadata). Aborted batches are removed
 * immediately, and a marker once its transaction has no records left.
 */
export interface CleanedTransactions {
  /** The aborted transactions not reached yet, ordered by first offset. */
  waiting: readonly AbortedTxn[];
  readonly aborted: Map<number, { readonly txn: AbortedTxn; observed: boolean }>;
  readonly committed: Set<number>;
  /** The aborted transactions for the cleaned segment's transaction index. */
  readonly kept: AbortedTxn[];
}

/** The transaction state carried from one segment group to the next, as plain data. */
export interface OngoingTransactions {
  readonly waiting: readonly AbortedTxn[];
  readonly aborted: readonly { readonly txn: AbortedTxn; readonly observed: boolean }[];
  /** The producers of committed transactions whose marker has not been reached. */
  readonly committed: readonly number[];
}

export const NO_ONGOING_TRANSACTIONS: OngoingTransactions = { waiting: [], aborted: [], committed: [] };

export function newCleanedTransactions({ waiting, aborted, committed }: OngoingTransactions): CleanedTransactions {
  return {
    waiting,
    aborted: new Map(aborted.map(({ txn, observed }) => [txn.producerId, { txn, observed }])),
    committed: new Set(committed),
    kept: [],
  };
}

export function toOngoingTransactions({ waiting, aborted, committed }: CleanedTransactions): OngoingTransactions {
  return { waiting, aborted: [...aborted.values()], committed: [...committed] };
}

/** Adds the aborted transactions of the next segment. Duplicates are harmless. */
export function addAborted(transactions: CleanedTransactions, more: readonly AbortedTxn[]): void {
  transactions.waiting = [...transactions.waiting, ...more].sort((a, b) => a.firstOffset - b.firstOffset);
}

/**
 * Records a batch and returns whether it can be discarded, because it was aborted or is a marker whose transaction has
 * no records left.
 */
export function isDiscardable(transactions: CleanedTransactions, batch: Uint8Array, isControl: boolean): boolean {
  beginUpTo(transactions, lastOffset(batch));
  if (isControl) return onMarker(transactions, batch);
  if (!isTransactional(batch)) return false;
  const ongoing = transactions.aborted.get(producerId(batch));
  if (ongoing === undefined) {
    transactions.committed.add(producerId(batch));
    return false;
  }
  ongoing.observed = true;
  return true;
}

function beginUpTo(transactions: CleanedTransactions, offset: number): void {
  for (
    let first = transactions.waiting[0];
    first !== undefined && first.firstOffset <= offset;
    first = transactions.waiting[0]
  ) {
    if (!transactions.aborted.has(first.producerId))
      transactions.aborted.set(first.producerId, { txn: first, observed: false });
    transactions.waiting = transactions.waiting.slice(1);
  }
}

function onMarker(transactions: CleanedTransactions, batch: Uint8Array): boolean {
  // An earlier pass already emptied this marker.
  if (recordCount(batch) === 0) return true;
  const control = readControlRecord(batch);
  if (!control.ok) return false;
  const producer = producerId(batch);
  switch (control.type) {
    case 'ABORT': {
      const ended = transactions.aborted.get(producer);
      transactions.aborted.delete(producer);
      if (ended?.observed !== true) return true;
      transactions.kept.push(ended.txn);
      return false;
    }
    case 'COMMIT':
      return !transactions.committed.delete(producer);
    default:
      return false;
  }
}
