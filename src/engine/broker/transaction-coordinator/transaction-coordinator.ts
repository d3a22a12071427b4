import { unreachable } from '../../kernel/assert.ts';
import { mapFrom, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { PartitionId } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { translateAppendError } from '../coordinators/append-error.ts';
import type { CoordinatorAppendResult, CoordinatorPartition } from '../state/inbox.ts';
import { partitionFor, TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { storedBatches } from '../coordinators/partition-loading.ts';
import { onPartitionsAdded } from './add-partitions.ts';
import { ownedTransaction, putTransaction, traceTransaction, withTransactions } from './coordinator-state.ts';
import { onEndStored } from './end-txn.ts';
import { onExpiredWritten, startChecks } from './expiry.ts';
import { onIdStored } from './init-producer-id.ts';
import { onCompletionStored, removeMarkers, sendMarkers } from './markers.ts';
import { readTransactions } from './transaction-records.ts';
import type { TransactionWrite, TransitWrite } from '../transactions/transaction-writes.ts';
import { completeTransit, prepareComplete } from '../transactions/transaction.ts';
import { onMarkersAppended } from './write-markers.ts';

/** Handles the success or failure of one of the coordinator's writes. */
export function onTransactionWritten(
  state: BrokerState,
  write: TransactionWrite,
  results: readonly CoordinatorAppendResult[],
  scope: BrokerScope,
): BrokerState {
  if (write.type === 'markers') return onMarkersAppended(state, write, results, scope);
  const result = results[0];
  if (result === undefined) return state;
  switch (write.type) {
    case 'transit':
      return onTransitWritten(state, write, result, scope);
    case 'expired':
      return onExpiredWritten(state, write, result);
    default:
      return unreachable(write);
  }
}

/** Applies a committed transition to the cache, unless the coordinator epoch has changed. */
function onTransitWritten(
  state: BrokerState,
  write: TransitWrite,
  result: CoordinatorAppendResult,
  scope: BrokerScope,
): BrokerState {
  const error = storedError(result.error);
  const owned = ownedTransaction(state, write.transactionalId);
  if (typeof owned === 'string') return runContinuation(state, write, error === 'NONE' ? owned : error, scope);
  const { transaction } = owned;
  if (transaction === null || owned.coordinatorEpoch !== write.coordinatorEpoch)
    return runContinuation(state, write, error === 'NONE' ? 'NOT_COORDINATOR' : error, scope);
  if (error === 'NONE') {
    // Until it reloads the partition, Kafka 3.9 keeps the last transaction's start time after InitProducerId.
    const { startMs } =
      state.features.release === '3.9' && write.transit.state === 'Empty' ? transaction : write.transit;
    const completed = completeTransit(transaction, { ...write.transit, startMs });
    traceTransaction(state, completed, scope);
    return runContinuation(putTransaction(state, completed), write, error, scope);
  }
  // A completion is retried until it succeeds, so the pending state must keep blocking other operations.
  const isRetried = write.then.type === 'complete' && error === 'COORDINATOR_NOT_AVAILABLE';
  return runContinuation(
    isRetried ? state : putTransaction(state, { ...transaction, pendingState: null }),
    write,
    error,
    scope,
  );
}

function storedError(error: ErrorName): ErrorName {
  return translateAppendError(error, TRANSACTION_ERRORS) ?? error;
}

/** The error translations of TransactionStateManager.appendTransactionToLog. */
const TRANSACTION_ERRORS = {
  REQUEST_TIMED_OUT: 'COORDINATOR_NOT_AVAILABLE',
  MESSAGE_TOO_LARGE: 'UNKNOWN_SERVER_ERROR',
  RECORD_LIST_TOO_LARGE: 'UNKNOWN_SERVER_ERROR',
} as const;

function runContinuation(state: BrokerState, write: TransitWrite, error: ErrorName, scope: BrokerScope): BrokerState {
  switch (write.then.type) {
    case 'initProducerId':
      onIdStored(write, write.then, error, scope);
      return state;
    case 'addPartitions':
      onPartitionsAdded(write.then, error, scope);
      return state;
    case 'end':
      return onEndStored(state, write, write.then, error, scope);
    case 'complete':
      return onCompletionStored(state, write, error, scope);
    default:
      return unreachable(write.then);
  }
}

/**
 * Loads a partition's transactions and resumes those that were decided but not completed
 * (TransactionStateManager.loadTransactionsForTxnTopicPartition).
 */
export function loadTransactions(
  state: BrokerState,
  { key, partition, coordinatorEpoch }: CoordinatorPartition,
  scope: BrokerScope,
): BrokerState {
  const loaded = mapValues(readTransactions(storedBatches(state, key), scope.context.codecs));
  let next = startChecks(removeMarkers(state, partition), scope);
  next = withTransactions(next, (coordinator) => {
    for (const transaction of loaded)
      coordinator.transactions = mapSet(coordinator.transactions, transaction.transactionalId, transaction);
  });
  for (const transaction of loaded) {
    if (transaction.state !== 'PrepareCommit' && transaction.state !== 'PrepareAbort') continue;
    const completing = prepareComplete(transaction, scope.context.nowMs);
    const result = transaction.state === 'PrepareCommit' ? 'COMMIT' : 'ABORT';
    next = sendMarkers(
      putTransaction(next, completing.transaction),
      { ...completing, result, coordinatorEpoch },
      scope,
    );
  }
  return next;
}

/** Unloads a partition's transactions and markers (TransactionCoordinator.onResignation). */
export function unloadTransactions(state: BrokerState, partition: PartitionId): BrokerState {
  const left = mapValues(state.transactionCoordinator.transactions).filter(
    ({ transactionalId }) => partitionFor(transactionalId, TRANSACTION_STATE_TOPIC, state) !== partition,
  );
  return withTransactions(removeMarkers(state, partition), (coordinator) => {
    coordinator.transactions = mapFrom(left.map((transaction) => [transaction.transactionalId, transaction]));
  });
}
