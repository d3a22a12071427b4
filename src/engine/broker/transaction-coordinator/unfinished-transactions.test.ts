import { describe, expect, test } from 'vitest';
import { errorName } from '../../protocol/errors.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { listTransactionsRequest } from '../../protocol/generated/list-transactions-request.ts';
import { assignAndLoadPartition, assignCoordinatorPartition } from '../coordinators/coordinators.test-support.ts';
import { putTransaction } from './coordinator-state.ts';
import { Transactions, TRANSACTIONS } from './transactions.test-support.ts';

const FAST_EXPIRY = {
  'transactional.id.expiration.ms': '1000',
  'transaction.remove.expired.transaction.cleanup.interval.ms': '1000',
};

describe.each([
  ['commit', true],
  ['abort', false],
])('while the markers of a transaction’s %s are unwritten', (_, committed) => {
  test.each([
    [1, {}],
    [2, KRAFT_FEATURES],
  ])('version %i makes every request wait, and keeps the transaction', (version, features) => {
    const transactions = new Transactions(FAST_EXPIRY, undefined, features);
    const producer = transactions.init();
    transactions.add(producer);
    transactions.cut = true;
    expect(transactions.end(producer, committed)).toBe('NONE');
    const next = { ...producer, producerEpoch: version - 1 };
    expect(transactions.end(producer, committed)).toBe('CONCURRENT_TRANSACTIONS');
    expect(transactions.add(next)).toBe('CONCURRENT_TRANSACTIONS');
    expect(errorName(transactions.init().errorCode)).toBe('CONCURRENT_TRANSACTIONS');
    transactions.advance(3000);
    expect(transactions.transaction().state).toBe(committed ? 'PrepareCommit' : 'PrepareAbort');
  });
});

test('the id of an open transaction does not expire', () => {
  const transactions = new Transactions(FAST_EXPIRY);
  const producer = transactions.init();
  transactions.add(producer);
  transactions.advance(3000);
  expect(transactions.end(producer, true)).toBe('NONE');
});

test('another producer id cannot end a transaction', () => {
  const transactions = new Transactions({}, undefined, KRAFT_FEATURES);
  const producer = transactions.init();
  transactions.add(producer);
  expect(transactions.end({ ...producer, producerId: 7 }, true)).toBe('INVALID_PRODUCER_ID_MAPPING');
});

test('a zombie is fenced, and gets no new producer id, when the epochs are exhausted', () => {
  const transactions = new Transactions();
  const { producerId } = transactions.init();
  const { broker } = transactions;
  broker.state = putTransaction(broker.state, { ...transactions.transaction(), producerEpoch: 32_766 });
  expect(errorName(transactions.init({ producerId, producerEpoch: 5 }).errorCode)).toBe('PRODUCER_FENCED');
});

test('a transaction completes without the marker of a deleted partition', () => {
  const transactions = new Transactions();
  const producer = transactions.init();
  transactions.add(producer);
  const { broker } = transactions;
  broker.state = putTransaction(broker.state, {
    ...transactions.transaction(),
    partitions: [{ topic: 'deleted', partition: 0 }],
  });
  transactions.end(producer, true);
  expect(transactions.transaction().state).toBe('CompleteCommit');
});

test('a coordinator that is loading lists no transactions', () => {
  const transactions = new Transactions();
  assignCoordinatorPartition(transactions.broker, {
    topic: TRANSACTIONS,
    partition: 1,
    leader: 1,
    leaderEpoch: 0,
    replicas: [1],
  });
  expect(errorName(transactions.call('ListTransactions', listTransactionsRequest())?.errorCode ?? 0)).toBe(
    'COORDINATOR_LOAD_IN_PROGRESS',
  );
});

describe.each([
  [1, {}],
  [2, KRAFT_FEATURES],
])('while a commit of version %i waits for a follower of the transaction log', (_, features) => {
  function committing() {
    const transactions = new Transactions({}, undefined, features);
    const producer = transactions.init({ transactionTimeoutMs: 9000 });
    transactions.add(producer);
    assignAndLoadPartition(transactions.broker, { topic: TRANSACTIONS, leader: 1, leaderEpoch: 1, replicas: [1, 2] });
    transactions.advance(8000);
    const requestId = transactions.broker.nextRequestId;
    transactions.end(producer, true);
    return { transactions, producer, requestId };
  }

  test('no request and no timeout can change the outcome', () => {
    const { transactions, producer } = committing();
    expect(transactions.end(producer, false)).toBe('CONCURRENT_TRANSACTIONS');
    expect(transactions.add(producer)).toBe('CONCURRENT_TRANSACTIONS');
    expect(errorName(transactions.init().errorCode)).toBe('CONCURRENT_TRANSACTIONS');
    transactions.advance(3000);
    expect(transactions.transaction().pendingState).toBe('PrepareCommit');
  });

  test('a failed write fails the commit, and no marker is written', () => {
    const { transactions, requestId } = committing();
    transactions.advance(9500);
    expect(errorName(transactions.responseFor<'EndTxn'>(requestId)?.errorCode ?? 0)).toBe('COORDINATOR_NOT_AVAILABLE');
    expect(transactions.log()).toEqual([]);
  });
});

test('a transaction needs a positive timeout, and partitions that exist', () => {
  const transactions = new Transactions();
  expect(errorName(transactions.init({ transactionTimeoutMs: 0 }).errorCode)).toBe('INVALID_TRANSACTION_TIMEOUT');
  expect(transactions.add(transactions.init(), 9)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
});
