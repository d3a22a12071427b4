import type { BrokerScope } from '../contract/contract.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { EpochMs } from '../../kernel/units.ts';
import type { ListTransactionsRequest } from '../../protocol/generated/list-transactions-request.ts';
import {
  type ListTransactionsResponse,
  listTransactionsResponse,
} from '../../protocol/generated/list-transactions-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { STATE_IDS } from '../transactions/transitions.ts';
import { TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { byTopic } from './transaction-records.ts';
import { compileTopicRegex } from '../group-coordinator/topic-regex.ts';
import { describeTransactionsResponseTransactionState } from '../../protocol/generated/describe-transactions-response.ts';
import { errorCode } from '../../protocol/errors.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import { ownedTransaction } from './coordinator-state.ts';

/** Handles DescribeTransactions (TransactionCoordinator.handleDescribeTransactions). */
export function onDescribeTransactions(
  state: BrokerState,
  requestId: number,
  { body }: RequestFrameOf<'DescribeTransactions'>,
  scope: BrokerScope,
): BrokerState {
  const transactionStates = body.transactionalIds.map((transactionalId) => {
    const owned = transactionalId === '' ? 'INVALID_REQUEST' : ownedTransaction(state, transactionalId);
    const found = typeof owned === 'string' ? owned : (owned.transaction ?? 'TRANSACTIONAL_ID_NOT_FOUND');
    if (typeof found === 'string')
      return describeTransactionsResponseTransactionState({ transactionalId, errorCode: errorCode(found) });
    return describeTransactionsResponseTransactionState({
      transactionalId,
      transactionState: found.state,
      transactionTimeoutMs: found.timeoutMs,
      transactionStartTimeMs: found.startMs,
      producerId: found.producerId,
      producerEpoch: found.producerEpoch,
      topics: byTopic(found.partitions).map(({ topic, partitionIds }) => ({ topic, partitions: partitionIds })),
    });
  });
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'DescribeTransactions',
    body: { throttleTimeMs: 0, transactionStates },
  });
  return state;
}

/** Handles ListTransactions for the ids that this broker coordinates (TransactionStateManager.listTransactionStates). */
export function onListTransactions(
  state: BrokerState,
  requestId: number,
  { body }: RequestFrameOf<'ListTransactions'>,
  scope: BrokerScope,
): BrokerState {
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ListTransactions',
    body: listTransactions(state, body, scope.context.nowMs),
  });
  return state;
}

function listTransactions(
  state: BrokerState,
  request: ListTransactionsRequest,
  nowMs: EpochMs,
): ListTransactionsResponse {
  const { stateFilters, producerIdFilters, durationFilter } = request;
  if (
    mapValues(state.coordinatorPartitions).some(
      (one) => one.topic === TRANSACTION_STATE_TOPIC && one.state === 'Loading',
    )
  )
    return listTransactionsResponse({ errorCode: errorCode('COORDINATOR_LOAD_IN_PROGRESS') });
  const pattern = request.transactionalIdPattern ?? '';
  const matches = pattern === '' ? (): boolean => true : compileTopicRegex(pattern);
  if (matches === null) return listTransactionsResponse({ errorCode: errorCode('INVALID_REGULAR_EXPRESSION') });
  const listed = mapValues(state.transactionCoordinator.transactions).filter(
    (one) =>
      (stateFilters.length === 0 || stateFilters.includes(one.state)) &&
      (producerIdFilters.length === 0 || producerIdFilters.includes(one.producerId)) &&
      (durationFilter < 0 || nowMs - one.startMs > durationFilter) &&
      matches(one.transactionalId),
  );
  return listTransactionsResponse({
    unknownStateFilters: [...new Set(stateFilters)].filter((name) => !STATE_IDS.some((known) => known === name)),
    transactionStates: listed.map(({ transactionalId, producerId, state: transactionState }) => ({
      transactionalId,
      producerId,
      transactionState,
    })),
  });
}
