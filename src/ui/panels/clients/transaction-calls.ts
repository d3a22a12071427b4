import type { TransactionManagerState } from '../../../engine/client/producer/transaction-manager.ts';

export const TRANSACTION_CALLS = ['begin', 'commit', 'abort'] as const;
export type TransactionCall = (typeof TRANSACTION_CALLS)[number];

const VALID_STATES: Readonly<Record<TransactionCall, readonly TransactionManagerState[]>> = {
  begin: ['READY'],
  commit: ['IN_TRANSACTION'],
  abort: ['IN_TRANSACTION', 'ABORTABLE_ERROR'],
};

/** Returns whether a producer in this state accepts the call. */
export function mayCall(state: TransactionManagerState, call: TransactionCall): boolean {
  return VALID_STATES[call].includes(state);
}
