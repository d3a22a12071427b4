import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import { msToUs, type PartitionId } from '../../kernel/units.ts';
import { buildBatch } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { appendAsCoordinator } from '../coordinators/coordinator-log.ts';
import type { CoordinatorAppendResult } from '../state/inbox.ts';
import { TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { TRANSACTION_COORDINATOR } from '../contract/owners.ts';
import { ownedTransaction, putTransaction, removeTransaction, withTransactions } from './coordinator-state.ts';
import { fenceProducer } from './end-txn.ts';
import { transactionTombstone } from './transaction-records.ts';
import type { TransactionWrite } from '../transactions/transaction-writes.ts';
import { prepareDead, type Transaction } from '../transactions/transaction.ts';

const ABORT_TIMED_OUT = 'transaction-abort';
const REMOVE_EXPIRED = 'transactionalId-expiration';

/** Starts the periodic checks when this broker first becomes a coordinator. */
export function startChecks(state: BrokerState, scope: BrokerScope): BrokerState {
  if (state.transactionCoordinator.checksScheduled) return state;
  schedule(state, ABORT_TIMED_OUT, scope);
  schedule(state, REMOVE_EXPIRED, scope);
  return withTransactions(state, (coordinator) => (coordinator.checksScheduled = true));
}

function schedule(
  { config }: BrokerState,
  name: typeof ABORT_TIMED_OUT | typeof REMOVE_EXPIRED,
  scope: BrokerScope,
): void {
  const waitMs =
    name === ABORT_TIMED_OUT
      ? config.transactions.abortTimedOutIntervalMs
      : config.transactions.removeExpiredIntervalMs;
  scope.effects.push({
    type: 'setTimer',
    owner: TRANSACTION_COORDINATOR,
    name,
    atUs: scope.context.nowUs + msToUs(waitMs),
  });
}

export function onTransactionTimer(state: BrokerState, name: string, scope: BrokerScope): BrokerState {
  if (name !== ABORT_TIMED_OUT && name !== REMOVE_EXPIRED) return state;
  schedule(state, name, scope);
  return name === ABORT_TIMED_OUT ? abortTimedOut(state, scope) : removeExpired(state, scope);
}

/**
 * Aborts timed-out transactions and fences their producers against late writes
 * (TransactionCoordinator.abortTimedOutTransactions).
 */
function abortTimedOut(state: BrokerState, scope: BrokerScope): BrokerState {
  const { nowMs } = scope.context;
  let next = state;
  for (const transaction of mapValues(state.transactionCoordinator.transactions)) {
    const { transactionalId, startMs, timeoutMs } = transaction;
    if (transaction.state !== 'Ongoing' || transaction.pendingState !== null || startMs + timeoutMs >= nowMs) continue;
    const { brokerId } = state.identity;
    scope.effects.push({
      type: 'trace',
      event: { type: 'TransactionTimedOut', brokerId, transactionalId, openMs: nowMs - startMs, timeoutMs },
    });
    next = fenceProducer(next, transaction, { to: 'nobody' }, scope);
  }
  return next;
}

/**
 * Expires the ids that have been unused for `transactional.id.expiration.ms`
 * (TransactionStateManager.removeExpiredTransactionalIds).
 */
function removeExpired(state: BrokerState, scope: BrokerScope): BrokerState {
  const oldestMs = scope.context.nowMs - state.config.transactions.expirationMs;
  const byPartition = new Map<PartitionId, Transaction[]>();
  for (const transaction of mapValues(state.transactionCoordinator.transactions)) {
    const mayExpire =
      transaction.state === 'Empty' || transaction.state === 'CompleteCommit' || transaction.state === 'CompleteAbort';
    const owned = ownedTransaction(state, transaction.transactionalId);
    if (
      !mayExpire ||
      transaction.pendingState !== null ||
      transaction.lastUpdateMs > oldestMs ||
      typeof owned === 'string'
    )
      continue;
    byPartition.set(owned.partition, [...(byPartition.get(owned.partition) ?? []), transaction]);
  }
  let next = state;
  for (const [partition, expired] of byPartition) next = writeTombstones(next, partition, expired, scope);
  return next;
}

function writeTombstones(
  state: BrokerState,
  partition: PartitionId,
  expired: readonly Transaction[],
  scope: BrokerScope,
): BrokerState {
  let next = state;
  for (const transaction of expired) next = putTransaction(next, prepareDead(transaction).transaction);
  const records = expired.map(({ transactionalId }) => transactionTombstone(transactionalId, scope.context.nowMs));
  const batch = buildBatch(records, {}, (sizeBytes) => scope.context.allocate(sizeBytes));
  const ids = expired.map(({ transactionalId, producerEpoch }) => ({ transactionalId, producerEpoch }));
  const owned = ownedTransaction(next, ids[0]?.transactionalId ?? '');
  const write: TransactionWrite = {
    type: 'expired',
    coordinatorEpoch: typeof owned === 'string' ? -1 : owned.coordinatorEpoch,
    ids,
  };
  const entries = [{ topic: TRANSACTION_STATE_TOPIC, partition, batch }];
  return appendAsCoordinator(
    next,
    { entries, timeoutMs: state.config.requestTimeoutMs, write: { coordinator: 'transaction', write } },
    scope,
  );
}

/** Removes the ids once their tombstones are committed. After a failure, the next check expires them again. */
export function onExpiredWritten(
  state: BrokerState,
  write: Extract<TransactionWrite, { type: 'expired' }>,
  { error }: CoordinatorAppendResult,
): BrokerState {
  let next = state;
  for (const { transactionalId, producerEpoch } of write.ids) {
    const transaction = mapGet(next.transactionCoordinator.transactions, transactionalId);
    const owned = ownedTransaction(next, transactionalId);
    if (transaction?.pendingState !== 'Dead' || typeof owned === 'string') continue;
    const isSame = owned.coordinatorEpoch === write.coordinatorEpoch && transaction.producerEpoch === producerEpoch;
    next =
      error === 'NONE' && isSame
        ? removeTransaction(next, transactionalId)
        : putTransaction(next, { ...transaction, pendingState: null });
  }
  return next;
}
