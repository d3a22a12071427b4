import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import {
  initProducerIdResponse,
  type InitProducerIdResponse,
} from '../../protocol/generated/init-producer-id-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { generateProducerId } from '../requests/producer-id-manager.ts';
import { ownedTransaction, putTransaction, type OwnedTransaction } from './coordinator-state.ts';
import { endTransaction } from './end-txn.ts';
import { storeTransaction } from './store-transaction.ts';
import type { TransitWrite } from '../transactions/transaction-writes.ts';
import {
  isEpochExhausted,
  NO_EPOCH,
  newTransaction,
  NO_ID,
  prepareFence,
  prepareIdRotation,
  prepareNextEpoch,
  type Prepared,
  type Transaction,
} from '../transactions/transaction.ts';

const FIRST_VERSION_WITH_PRODUCER_FENCED = 4;

/**
 * Handles InitProducerId (KafkaApis.handleInitProducerIdRequest, TransactionCoordinator.handleInitProducerId). Without
 * a transactional id it returns a new id with epoch 0. With one it bumps the epoch to fence the previous producer. An
 * open transaction is aborted first, and the client retries.
 */
export function onInitProducerId(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'InitProducerId'>,
  scope: BrokerScope,
): BrokerState {
  const { version, body } = frame;
  const respond = (response: InitProducerIdResponse): void =>
    void scope.effects.push({ type: 'respond', requestId, api: 'InitProducerId', body: response });
  if ((body.producerId === NO_ID) !== (body.producerEpoch === NO_EPOCH)) {
    respond(errorResponse('INVALID_REQUEST', version));
    return state;
  }
  if (body.transactionalId === null) {
    const generated = generateProducerId(state, scope);
    respond(
      generated.producerId === null
        ? errorResponse('COORDINATOR_LOAD_IN_PROGRESS', version)
        : initProducerIdResponse({ producerId: generated.producerId, producerEpoch: 0 }),
    );
    return generated.state;
  }
  const begun = prepareInit(state, body.transactionalId, body, scope);
  if ('error' in begun) {
    respond(errorResponse(begun.error, version));
    return begun.state;
  }
  const { owned, prepared } = begun;
  const { transactionalId } = prepared.transaction;
  if (prepared.transit.state !== 'PrepareEpochFence')
    return storeTransaction(
      begun.state,
      prepared,
      { coordinatorEpoch: owned.coordinatorEpoch, then: { type: 'initProducerId', requestId, version } },
      scope,
    );
  const { producerId, producerEpoch } = prepared.transit;
  const reply = { to: 'InitProducerId', requestId, version } as const;
  return endTransaction(
    putTransaction(begun.state, prepared.transaction),
    { transactionalId, producerId, producerEpoch, result: 'ABORT', reply },
    scope,
  );
}

type InitOutcome = { readonly state: BrokerState } & (
  | { readonly error: ErrorName }
  | { readonly owned: OwnedTransaction; readonly prepared: Prepared }
);
type InitParams = Pick<
  RequestFrameOf<'InitProducerId'>['body'],
  'producerId' | 'producerEpoch' | 'transactionTimeoutMs'
>;

function prepareInit(state: BrokerState, transactionalId: string, params: InitParams, scope: BrokerScope): InitOutcome {
  const timeoutMs = params.transactionTimeoutMs;
  if (transactionalId === '') return { state, error: 'INVALID_REQUEST' };
  if (timeoutMs <= 0 || timeoutMs > state.config.transactions.maxTimeoutMs)
    return { state, error: 'INVALID_TRANSACTION_TIMEOUT' };
  const owned = ownedTransaction(state, transactionalId);
  if (typeof owned === 'string') return { state, error: owned };
  const { nowMs } = scope.context;
  const expectedEpoch = params.producerId === NO_ID ? null : params.producerEpoch;
  const how = { timeoutMs, expectedEpoch, nowMs };
  if (owned.transaction === null) {
    const generated = generateProducerId(state, scope);
    if (generated.producerId === null) return { state: generated.state, error: 'COORDINATOR_LOAD_IN_PROGRESS' };
    return toInitOutcome(
      generated.state,
      owned,
      prepareNextEpoch(newTransaction(transactionalId, generated.producerId, { timeoutMs, nowMs }), how),
    );
  }
  const { transaction } = owned;
  if (transaction.pendingState !== null) return { state, error: 'CONCURRENT_TRANSACTIONS' };
  if (expectedEpoch !== null && !isKnownProducer(transaction, params)) return { state, error: 'PRODUCER_FENCED' };
  if (transaction.state === 'PrepareCommit' || transaction.state === 'PrepareAbort')
    return { state, error: 'CONCURRENT_TRANSACTIONS' };
  if (transaction.state === 'Ongoing') return toInitOutcome(state, owned, prepareFence(transaction));
  if (
    !isEpochExhausted(transaction.producerEpoch) ||
    (expectedEpoch !== null && expectedEpoch !== transaction.producerEpoch)
  )
    return toInitOutcome(state, owned, prepareNextEpoch(transaction, how));
  const generated = generateProducerId(state, scope);
  if (generated.producerId === null) return { state: generated.state, error: 'COORDINATOR_LOAD_IN_PROGRESS' };
  return toInitOutcome(generated.state, owned, prepareIdRotation(transaction, generated.producerId, how));
}

function toInitOutcome(state: BrokerState, owned: OwnedTransaction, result: Prepared | 'PRODUCER_FENCED'): InitOutcome {
  return result === 'PRODUCER_FENCED' ? { state, error: result } : { state, owned, prepared: result };
}

/** Returns whether a recovering producer has the current id, or the previous id whose epochs were exhausted. */
function isKnownProducer(transaction: Transaction, params: InitParams): boolean {
  return (
    transaction.producerEpoch === NO_EPOCH ||
    params.producerId === transaction.producerId ||
    (params.producerId === transaction.lastProducerId && isEpochExhausted(params.producerEpoch))
  );
}

export function onIdStored(
  write: TransitWrite,
  params: { readonly requestId: number; readonly version: number },
  error: ErrorName,
  scope: BrokerScope,
): void {
  const { producerId, producerEpoch } = write.transit;
  const body =
    error === 'NONE' ? initProducerIdResponse({ producerId, producerEpoch }) : errorResponse(error, params.version);
  scope.effects.push({ type: 'respond', requestId: params.requestId, api: 'InitProducerId', body });
}

function errorResponse(error: ErrorName, version: number): InitProducerIdResponse {
  const clientError =
    error === 'PRODUCER_FENCED' && version < FIRST_VERSION_WITH_PRODUCER_FENCED ? 'INVALID_PRODUCER_EPOCH' : error;
  return initProducerIdResponse({ errorCode: errorCode(clientError), producerId: NO_ID, producerEpoch: NO_EPOCH });
}
