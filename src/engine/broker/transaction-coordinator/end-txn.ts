import { assert } from '../../kernel/assert.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import { endTxnResponse } from '../../protocol/generated/end-txn-response.ts';
import { initProducerIdResponse } from '../../protocol/generated/init-producer-id-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { ownedTransaction, putTransaction, type OwnedTransaction } from './coordinator-state.ts';
import { sendMarkers } from './markers.ts';
import { storeTransaction } from './store-transaction.ts';
import type { EndReply, StoredEnd, TransitWrite } from '../transactions/transaction-writes.ts';
import {
  NO_EPOCH,
  prepareComplete,
  prepareEnd,
  prepareFence,
  type Transaction,
  nextProducer,
  isEpochExhausted,
  NO_ID,
  prepareEndWithBump,
  MAX_EPOCH,
} from '../transactions/transaction.ts';
import { generateProducerId } from '../requests/producer-id-manager.ts';
import { errorEffect } from '../../protocol/error-effects.ts';

/** Older clients expect INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED. */
const FIRST_VERSION_WITH_PRODUCER_FENCED = { EndTxn: 2, InitProducerId: 4 } as const;
const FIRST_VERSION_WITH_EPOCH_BUMP = 5;

/**
 * Handles EndTxn, responding once the decision is committed and before the markers are written
 * (TransactionCoordinator.handleEndTransaction).
 */
export function onEndTxn(
  state: BrokerState,
  requestId: number,
  { version, body, injectedError }: RequestFrameOf<'EndTxn'>,
  scope: BrokerScope,
): BrokerState {
  const { transactionalId, producerId, producerEpoch, committed } = body;
  const reply = { to: 'EndTxn', requestId, version } as const;
  const end: End = { transactionalId, producerId, producerEpoch, result: committed ? 'COMMIT' : 'ABORT', reply };
  if (injectedError !== undefined && errorEffect('EndTxn', injectedError) === 'fences') {
    const owned = ownedTransaction(state, transactionalId);
    const transaction = typeof owned === 'string' ? null : owned.transaction;
    if (transaction !== null && validateEnd(transaction, end) === null)
      return fenceProducer(state, transaction, reply, scope);
  }
  return version >= FIRST_VERSION_WITH_EPOCH_BUMP
    ? endWithEpochBump(state, end, scope)
    : endTransaction(state, end, scope);
}

/** Aborts an open transaction with a new epoch, which fences its producer. */
export function fenceProducer(
  state: BrokerState,
  transaction: Transaction,
  reply: EndReply,
  scope: BrokerScope,
): BrokerState {
  const fence = prepareFence(transaction);
  const { producerId, producerEpoch } = fence.transit;
  const end: End = { transactionalId: transaction.transactionalId, producerId, producerEpoch, result: 'ABORT', reply };
  return endTransaction(putTransaction(state, fence.transaction), end, scope);
}

export interface End {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly result: EndTxnResult;
  readonly reply: EndReply;
}

export function endTransaction(state: BrokerState, end: End, scope: BrokerScope): BrokerState {
  const { transactionalId, result, reply } = end;
  const owned = transactionalId === '' ? 'INVALID_REQUEST' : ownedTransaction(state, transactionalId);
  const error = typeof owned === 'string' ? owned : validateEnd(owned.transaction, end);
  if (error !== null || typeof owned === 'string' || owned.transaction === null) {
    replyTo(reply, error ?? 'INVALID_PRODUCER_ID_MAPPING', scope);
    return state;
  }
  const isEpochFence = owned.transaction.pendingState === 'PrepareEpochFence';
  const { transactionVersion } = state.features;
  // With version 2, the producer may claim the new epoch with InitProducerId, unless it is the last one.
  const mayRecover = transactionVersion === 2 && end.producerEpoch < MAX_EPOCH;
  const fenced: Transaction = {
    ...owned.transaction,
    pendingState: null,
    producerEpoch: end.producerEpoch,
    lastProducerEpoch: mayRecover ? end.producerEpoch - 1 : NO_EPOCH,
    transactionVersion,
  };
  const prepared = prepareEnd(
    // This end keeps the epoch, so its markers must not claim version 2.
    isEpochFence ? fenced : { ...owned.transaction, transactionVersion: 0 },
    result === 'COMMIT' ? 'PrepareCommit' : 'PrepareAbort',
    scope.context.nowMs,
  );
  return storeTransaction(
    state,
    prepared,
    { coordinatorEpoch: owned.coordinatorEpoch, then: { type: 'end', result, isEpochFence, reply } },
    scope,
  );
}

/** Returns null if the transaction can end now, NONE if it already ended with this result, or an error. */
function validateEnd(transaction: Transaction | null, end: End): ErrorName | null {
  if (transaction === null || transaction.producerId !== end.producerId) return 'INVALID_PRODUCER_ID_MAPPING';
  const isStale = end.producerEpoch < transaction.producerEpoch;
  const isEpochFence = transaction.pendingState === 'PrepareEpochFence';
  if (isStale || (!isEpochFence && end.producerEpoch !== transaction.producerEpoch)) return 'PRODUCER_FENCED';
  if (transaction.pendingState !== null && !isEpochFence) return 'CONCURRENT_TRANSACTIONS';
  switch (transaction.state) {
    case 'Ongoing':
      return null;
    case 'CompleteCommit':
      return end.result === 'COMMIT' ? 'NONE' : 'INVALID_TXN_STATE';
    case 'CompleteAbort':
      return end.result === 'ABORT' ? 'NONE' : 'INVALID_TXN_STATE';
    case 'PrepareCommit':
      return end.result === 'COMMIT' ? 'CONCURRENT_TRANSACTIONS' : 'INVALID_TXN_STATE';
    case 'PrepareAbort':
      return end.result === 'ABORT' ? 'CONCURRENT_TRANSACTIONS' : 'INVALID_TXN_STATE';
    default:
      return 'INVALID_TXN_STATE';
  }
}

/** Ends a version 2 transaction and bumps the epoch, so that the epoch identifies one transaction (KIP-890). */
function endWithEpochBump(state: BrokerState, end: End, scope: BrokerScope): BrokerState {
  const { transactionalId, result, reply } = end;
  const owned = transactionalId === '' ? 'INVALID_REQUEST' : ownedTransaction(state, transactionalId);
  if (typeof owned === 'string' || owned.transaction === null) {
    replyTo(reply, typeof owned === 'string' ? owned : 'INVALID_PRODUCER_ID_MAPPING', scope);
    return state;
  }
  const { transaction, coordinatorEpoch } = owned;
  const error = validateEndWithBump(transaction, end);
  if (error !== null) {
    replyTo(reply, error, scope, error === 'NONE' ? nextProducer(transaction) : undefined);
    return state;
  }
  const next = isEpochExhausted(transaction.producerEpoch)
    ? generateProducerId(state, scope)
    : { state, producerId: NO_ID };
  if (next.producerId === null) {
    replyTo(reply, 'COORDINATOR_LOAD_IN_PROGRESS', scope);
    return next.state;
  }
  const prepared = prepareEndWithBump(transaction, result === 'COMMIT' ? 'PrepareCommit' : 'PrepareAbort', {
    nowMs: scope.context.nowMs,
    nextProducerId: next.producerId,
  });
  const then = { type: 'end', result, isEpochFence: false, reply } as const;
  return storeTransaction(next.state, prepared, { coordinatorEpoch, then }, scope);
}

/**
 * Returns null if a version 2 transaction can end now, NONE if it already ended with this result, or an error. A
 * request with the previous epoch is a retry. One with the current epoch refers to a new transaction, which may be
 * aborted even if it has no partitions.
 */
function validateEndWithBump(transaction: Transaction, end: End): ErrorName | null {
  const { state, producerId, producerEpoch } = transaction;
  if (transaction.pendingState !== null) return 'CONCURRENT_TRANSACTIONS';
  const isRetryOnOverflow =
    end.producerId === transaction.lastProducerId && isEpochExhausted(end.producerEpoch) && producerEpoch === 0;
  if (end.producerId !== producerId && !isRetryOnOverflow) return 'INVALID_PRODUCER_ID_MAPPING';
  const isRetry = isRetryOnOverflow || producerEpoch === end.producerEpoch + 1;
  const isPrepared = state === 'PrepareCommit' || state === 'PrepareAbort';
  if (isRetry && (isPrepared || state === 'CompleteCommit' || state === 'CompleteAbort')) {
    const decided = state === 'PrepareCommit' || state === 'CompleteCommit' ? 'COMMIT' : 'ABORT';
    if (decided !== end.result) return 'INVALID_TXN_STATE';
    if (isPrepared) return 'CONCURRENT_TRANSACTIONS';
    // The last epoch is reserved for fencing, and no producer receives it.
    return producerEpoch === MAX_EPOCH ? 'PRODUCER_FENCED' : 'NONE';
  }
  if (isPrepared || end.producerEpoch !== producerEpoch || producerEpoch === MAX_EPOCH) return 'PRODUCER_FENCED';
  return state === 'Ongoing' || end.result === 'ABORT' ? null : 'INVALID_TXN_STATE';
}

/** Responds once the decision is stored, and sends a marker to each partition if the write succeeded. */
export function onEndStored(
  state: BrokerState,
  write: TransitWrite,
  end: StoredEnd,
  error: ErrorName,
  scope: BrokerScope,
): BrokerState {
  const owned = ownedTransaction(state, write.transactionalId);
  if (error !== 'NONE') {
    replyTo(end.reply, error, scope);
    return end.isEpochFence && typeof owned !== 'string' ? recordFailedFence(state, owned, write) : state;
  }
  assert(typeof owned !== 'string' && owned.transaction !== null, 'a transaction that was just stored');
  replyTo(end.reply, 'NONE', scope, nextProducer(owned.transaction));
  const { transaction, transit } = prepareComplete(owned.transaction, scope.context.nowMs);
  return sendMarkers(
    putTransaction(state, transaction),
    { transaction, transit, result: end.result, coordinatorEpoch: owned.coordinatorEpoch },
    scope,
  );
}

function recordFailedFence(
  state: BrokerState,
  { transaction, coordinatorEpoch }: OwnedTransaction,
  write: TransitWrite,
): BrokerState {
  return transaction === null || coordinatorEpoch !== write.coordinatorEpoch
    ? state
    : putTransaction(state, { ...transaction, hasFailedEpochFence: true });
}

function replyTo(
  reply: EndReply,
  error: ErrorName,
  scope: BrokerScope,
  producer?: ReturnType<typeof nextProducer>,
): void {
  if (reply.to === 'nobody') return;
  const { requestId, version } = reply;
  const isOld = version < FIRST_VERSION_WITH_PRODUCER_FENCED[reply.to];
  const clientError = error === 'PRODUCER_FENCED' && isOld ? 'INVALID_PRODUCER_EPOCH' : error;
  if (reply.to === 'EndTxn') {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'EndTxn',
      body: endTxnResponse({
        errorCode: errorCode(clientError),
        ...(version >= FIRST_VERSION_WITH_EPOCH_BUMP ? producer : {}),
      }),
    });
    return;
  }
  // The open transaction is being aborted, so the new producer must retry.
  const body = initProducerIdResponse({
    errorCode: errorCode(clientError === 'NONE' ? 'CONCURRENT_TRANSACTIONS' : clientError),
    producerId: -1,
    producerEpoch: -1,
  });
  scope.effects.push({ type: 'respond', requestId, api: 'InitProducerId', body });
}
