import { assert } from '../../kernel/assert.ts';
import type { LeaderEpoch } from '../../kernel/units.ts';
import { buildBatch } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { appendAsCoordinator } from '../coordinators/coordinator-log.ts';
import { TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { ownedTransaction, putTransaction } from './coordinator-state.ts';
import { transactionRecord } from './transaction-records.ts';
import type { TransitWrite } from '../transactions/transaction-writes.ts';
import type { Prepared } from '../transactions/transaction.ts';

/**
 * Appends a prepared transition (TransactionStateManager.appendTransactionToLog). Until it is committed, the
 * transaction has a pending state and rejects other operations. `then` specifies the continuation.
 */
export function storeTransaction(
  state: BrokerState,
  { transaction, transit }: Prepared,
  how: { readonly coordinatorEpoch: LeaderEpoch; readonly then: TransitWrite['then'] },
  scope: BrokerScope,
): BrokerState {
  const { transactionalId } = transaction;
  const owned = ownedTransaction(state, transactionalId);
  assert(typeof owned !== 'string', 'a coordinator that stores what is its own');
  const batch = buildBatch(
    [transactionRecord(transactionalId, transit, scope.context.nowMs, state.features)],
    {},
    (sizeBytes) => scope.context.allocate(sizeBytes),
  );
  const entries = [{ topic: TRANSACTION_STATE_TOPIC, partition: owned.partition, batch }];
  const write: TransitWrite = {
    type: 'transit',
    transactionalId,
    coordinatorEpoch: how.coordinatorEpoch,
    transit,
    then: how.then,
  };
  return appendAsCoordinator(
    putTransaction(state, transaction),
    { entries, timeoutMs: transit.timeoutMs, write: { coordinator: 'transaction', write } },
    scope,
  );
}
