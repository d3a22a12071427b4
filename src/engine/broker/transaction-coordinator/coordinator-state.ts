import type { Mutable } from '../../kernel/mutable.ts';
import { emptyMap, mapDelete, mapGet, mapSet } from '../../kernel/persistent-map.ts';
import type { LeaderEpoch, PartitionId } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { copyBroker, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { partitionFor, TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { coordinatorError, coordinatorPartition } from '../coordinators/partition-loading.ts';
import type { Transaction } from '../transactions/transaction.ts';
import type { TransactionCoordinator } from '../state/transaction-coordinator-state.ts';

export const NEW_TRANSACTION_COORDINATOR: TransactionCoordinator = {
  transactions: emptyMap(),
  checksScheduled: false,
  markers: { pending: emptyMap(), queues: emptyMap(), network: null },
  markerRequests: emptyMap(),
  verifications: [],
  verificationNetwork: null,
};

export function withTransactions(
  state: BrokerState,
  change: (coordinator: Mutable<TransactionCoordinator>) => void,
): BrokerState {
  const coordinator = { ...state.transactionCoordinator };
  change(coordinator);
  const next = copyBroker(state);
  next.transactionCoordinator = coordinator;
  return next;
}

export function putTransaction(state: BrokerState, transaction: Transaction): BrokerState {
  return withTransactions(
    state,
    (coordinator) =>
      (coordinator.transactions = mapSet(coordinator.transactions, transaction.transactionalId, transaction)),
  );
}

export function removeTransaction(state: BrokerState, transactionalId: string): BrokerState {
  return withTransactions(
    state,
    (coordinator) => (coordinator.transactions = mapDelete(coordinator.transactions, transactionalId)),
  );
}

/** The partition that stores a transactional id, and this broker's coordinator epoch for it. */
export interface OwnedTransaction {
  readonly partition: PartitionId;
  readonly coordinatorEpoch: LeaderEpoch;
  /** This is null if the id is unused. */
  readonly transaction: Transaction | null;
}

/**
 * Looks up a transactional id, or returns an error if this broker is not its coordinator
 * (TransactionStateManager.getTransactionState).
 */
export function ownedTransaction(state: BrokerState, transactionalId: string): OwnedTransaction | ErrorName {
  const partition = partitionFor(transactionalId, TRANSACTION_STATE_TOPIC, state);
  const error = coordinatorError(state, TRANSACTION_STATE_TOPIC, partition);
  if (error !== null) return error;
  const coordinatorEpoch =
    coordinatorPartition(state, partitionKey(TRANSACTION_STATE_TOPIC, partition))?.coordinatorEpoch ?? -1;
  return {
    partition,
    coordinatorEpoch,
    transaction: mapGet(state.transactionCoordinator.transactions, transactionalId) ?? null,
  };
}

/** Traces a transaction state that was committed or whose markers are being sent. */
export function traceTransaction(state: BrokerState, transaction: Transaction, scope: BrokerScope): void {
  const { transactionalId, producerId, producerEpoch, partitions } = transaction;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'TransactionStateChanged',
      brokerId: state.identity.brokerId,
      transactionalId,
      producerId,
      producerEpoch,
      state: transaction.state,
      partitions: partitions.map((each) => partitionKey(each.topic, each.partition)),
    },
  });
}
