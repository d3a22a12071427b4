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
import { NO_EPOCH, prepareComplete, prepareEnd, type Transaction } from '../transactions/transaction.ts';

/** Older clients expect INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED. */
const FIRST_VERSION_WITH_PRODUCER_FENCED = { EndTxn: 2, InitProducerId: 4 } as const;

/**
 * Handles EndTxn, responding once the decision is committed and before the markers are written
 * (TransactionCoordinator.handleEndTransaction).
 */
export function onEndTxn(
  state: BrokerState,
  requestId: number,
  { version, body }: RequestFrameOf<'EndTxn'>,
  scope: BrokerScope,
): BrokerState {
  const { transactionalId, producerId, producerEpoch, committed } = body;
  const reply = { to: 'EndTxn', requestId, version } as const;
  return endTransaction(
    state,
    { transactionalId, producerId, producerEpoch, result: committed ? 'COMMIT' : 'ABORT', reply },
    scope,
  );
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
  const fenced: Transaction = {
    ...owned.transaction,
    pendingState: null,
    producerEpoch: end.producerEpoch,
    lastProducerEpoch: NO_EPOCH,
  };
  const prepared = prepareEnd(
    isEpochFence ? fenced : owned.transaction,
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
  if (isStale || (end.reply.to === 'EndTxn' && end.producerEpoch !== transaction.producerEpoch))
    return 'PRODUCER_FENCED';
  if (transaction.pendingState !== null && transaction.pendingState !== 'PrepareEpochFence')
    return 'CONCURRENT_TRANSACTIONS';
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
  replyTo(end.reply, 'NONE', scope);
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

function replyTo(reply: EndReply, error: ErrorName, scope: BrokerScope): void {
  if (reply.to === 'nobody') return;
  const { requestId, version } = reply;
  const isOld = version < FIRST_VERSION_WITH_PRODUCER_FENCED[reply.to];
  const clientError = error === 'PRODUCER_FENCED' && isOld ? 'INVALID_PRODUCER_EPOCH' : error;
  if (reply.to === 'EndTxn') {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'EndTxn',
      body: endTxnResponse({ errorCode: errorCode(clientError) }),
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
