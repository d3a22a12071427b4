import type { Offset } from '../kernel/units.ts';
import type { AbortedTxn } from './txn-index.ts';

/**
 * TxnMetadata: a producer's transaction that began at `firstOffset`. `lastOffset` is its marker's, null while it is
 * open.
 */
export interface TxnMetadata {
  readonly producerId: number;
  readonly firstOffset: Offset;
  readonly lastOffset: Offset | null;
}

/** CompletedTxn: a transaction with data whose marker, at `lastOffset`, was written. */
export interface CompletedTxn {
  readonly producerId: number;
  readonly firstOffset: Offset;
  readonly lastOffset: Offset;
  readonly isAborted: boolean;
}

/**
 * ProducerStateManager's ongoingTxns and unreplicatedTxns, sorted by first offset. A completed transaction stays until
 * the high watermark passes its marker.
 */
export interface Transactions {
  readonly ongoing: readonly TxnMetadata[];
  readonly unreplicated: readonly TxnMetadata[];
}

/** A shared empty value, so that checking for transactions is one comparison. */
export const NO_TRANSACTIONS: Transactions = { ongoing: [], unreplicated: [] };

/**
 * Returns the first offset of the earliest transaction that is open or whose marker is not below the high watermark, or
 * null.
 */
export function firstUnstableOffset(transactions: Transactions): Offset | null {
  const open = transactions.ongoing[0]?.firstOffset ?? null;
  const unreplicated = transactions.unreplicated[0]?.firstOffset ?? null;
  if (open === null || unreplicated === null) return open ?? unreplicated;
  return Math.min(open, unreplicated);
}

export function startTransaction(
  transactions: Transactions,
  started: { readonly producerId: number; readonly firstOffset: Offset },
): Transactions {
  const { producerId, firstOffset } = started;
  return {
    ongoing: insert(transactions.ongoing, { producerId, firstOffset, lastOffset: null }),
    unreplicated: transactions.unreplicated,
  };
}

/** Moves a transaction from ongoing to unreplicated, where it stays until `dropReplicated` passes its marker. */
export function completeTransaction(transactions: Transactions, completed: CompletedTxn): Transactions {
  const { producerId, firstOffset, lastOffset } = completed;
  const ongoing = transactions.ongoing.filter((txn) => txn.firstOffset !== firstOffset);
  return { ongoing, unreplicated: insert(transactions.unreplicated, { producerId, firstOffset, lastOffset }) };
}

/** Removes the completed transactions whose marker is below `offset`. Returns the same value if there are none. */
export function dropReplicated(transactions: Transactions, offset: Offset): Transactions {
  if (transactions.unreplicated.length === 0) return transactions;
  const unreplicated = transactions.unreplicated.filter((txn) => txn.lastOffset === null || txn.lastOffset >= offset);
  if (unreplicated.length === transactions.unreplicated.length) return transactions;
  return unreplicated.length + transactions.ongoing.length === 0
    ? NO_TRANSACTIONS
    : { ongoing: transactions.ongoing, unreplicated };
}

/**
 * Builds the index entry for an aborted transaction that is still listed as ongoing
 * (ProducerStateManager.lastStableOffset).
 */
export function abortedTxn(transactions: Transactions, completed: CompletedTxn): AbortedTxn {
  const { producerId, firstOffset, lastOffset } = completed;
  const other = transactions.ongoing.find((txn) => txn.producerId !== producerId);
  return { producerId, firstOffset, lastOffset, lastStableOffset: other?.firstOffset ?? lastOffset + 1 };
}

function insert(list: readonly TxnMetadata[], txn: TxnMetadata): readonly TxnMetadata[] {
  const without = list.filter((each) => each.firstOffset !== txn.firstOffset);
  const above = without.findIndex((each) => each.firstOffset > txn.firstOffset);
  const at = above < 0 ? without.length : above;
  return [...without.slice(0, at), txn, ...without.slice(at)];
}
