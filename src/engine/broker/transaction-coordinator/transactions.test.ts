import { describe, expect, test } from 'vitest';
import { lastStableOffset } from '../../log/log-state.ts';
import { errorName } from '../../protocol/errors.ts';
import { addPartitionsToTxnRequest } from '../../protocol/generated/add-partitions-to-txn-request.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { testPartition, TOPIC } from '../broker.test-support.ts';
import { PAY, TRANSACTIONS, Transactions } from './transactions.test-support.ts';

/** Initializes a producer and adds `orders-0` to its transaction. */
function beginTransaction(transactions: Transactions): { readonly producerId: number; readonly producerEpoch: number } {
  const producer = transactions.init();
  expect(transactions.add(producer)).toBe('NONE');
  return producer;
}

describe('InitProducerId', () => {
  test('returns the same producer id with the next epoch each time', () => {
    const transactions = new Transactions();
    const first = transactions.init();
    const second = transactions.init();
    expect(first).toMatchObject({ errorCode: 0, producerEpoch: 0 });
    expect(second).toMatchObject({ errorCode: 0, producerId: first.producerId, producerEpoch: 1 });
    expect(transactions.add(first)).toBe('PRODUCER_FENCED');
  });

  test('aborts an open transaction first and returns an epoch two higher on the retry', () => {
    const transactions = new Transactions();
    const old = beginTransaction(transactions);
    transactions.produce(old, 'a');
    expect(errorName(transactions.init().errorCode)).toBe('CONCURRENT_TRANSACTIONS');
    expect(transactions.log()).toEqual(['a', 'ABORT']);
    expect(transactions.init()).toMatchObject({
      errorCode: 0,
      producerId: old.producerId,
      producerEpoch: old.producerEpoch + 2,
    });
    expect(transactions.produce(old, 'late', 1).error).toBe('INVALID_PRODUCER_EPOCH');
    expect(transactions.end(old, true)).toBe('PRODUCER_FENCED');
  });

  test("bumps a recovering producer's epoch once despite retries and fences other producers", () => {
    const transactions = new Transactions();
    const { producerId, producerEpoch } = transactions.init();
    expect(transactions.init({ producerId, producerEpoch })).toMatchObject({ errorCode: 0, producerEpoch: 1 });
    expect(transactions.init({ producerId, producerEpoch })).toMatchObject({ errorCode: 0, producerEpoch: 1 });
    expect(errorName(transactions.init({ producerId: producerId + 7, producerEpoch }).errorCode)).toBe(
      'PRODUCER_FENCED',
    );
  });

  test('rejects invalid requests', () => {
    const transactions = new Transactions({ 'transaction.max.timeout.ms': '60000' });
    expect(errorName(transactions.init({ transactionTimeoutMs: 60_001 }).errorCode)).toBe(
      'INVALID_TRANSACTION_TIMEOUT',
    );
    expect(errorName(transactions.init({ transactionalId: '' }).errorCode)).toBe('INVALID_REQUEST');
    expect(errorName(transactions.init({ producerId: 7 }).errorCode)).toBe('INVALID_REQUEST');
  });
});

describe('a transaction', () => {
  test('logs the decision, writes the markers and then completes', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.produce(producer, 'a');
    expect(lastStableOffset(testPartition(transactions.broker).log)).toBe(0);
    expect(transactions.end(producer, true)).toBe('NONE');
    expect(transactions.log()).toEqual(['a', 'COMMIT']);
    expect(lastStableOffset(testPartition(transactions.broker).log)).toBe(2);
    const states = transactions.broker.traces.flatMap((event) =>
      event.type === 'TransactionStateChanged' ? [event.state] : [],
    );
    expect(states).toEqual(['Empty', 'Ongoing', 'PrepareCommit', 'CompleteCommit']);
  });

  test('accepts a repeated EndTxn but rejects the opposite result', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    expect(transactions.end(producer, false)).toBe('NONE');
    expect(transactions.end(producer, false)).toBe('NONE');
    expect(transactions.end(producer, true)).toBe('INVALID_TXN_STATE');
    expect(transactions.end({ ...producer, producerId: 7 }, true)).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(transactions.end({ ...producer, producerEpoch: 9 }, true)).toBe('PRODUCER_FENCED');
  });

  test('blocks the next transaction until its markers are written', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.produce(producer, 'a');
    transactions.cut = true;
    expect(transactions.end(producer, true)).toBe('NONE');
    expect(transactions.add(producer)).toBe('CONCURRENT_TRANSACTIONS');
    expect(transactions.transaction()).toMatchObject({ state: 'PrepareCommit', pendingState: 'CompleteCommit' });
    transactions.cut = false;
    transactions.advance(200);
    expect(transactions.log()).toEqual(['a', 'COMMIT']);
    expect(transactions.add(producer)).toBe('NONE');
  });

  test('is aborted on timeout and its producer is fenced', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.produce(producer, 'a');
    transactions.advance(59_000);
    expect(transactions.log()).toEqual(['a']);
    transactions.advance(12_000);
    expect(transactions.log()).toEqual(['a', 'ABORT']);
    expect(transactions.end(producer, true)).toBe('PRODUCER_FENCED');
    expect(transactions.broker.traces.filter((event) => event.type === 'TransactionTimedOut').length).toBe(1);
  });

  test('gets a new producer id after its transactional id expires', () => {
    const transactions = new Transactions({ 'transactional.id.expiration.ms': '7200000' });
    const producer = beginTransaction(transactions);
    transactions.end(producer, true);
    transactions.advance(3_600_001);
    expect(transactions.transaction().state).toBe('CompleteCommit');
    transactions.advance(7_200_001);
    expect(transactions.broker.state.transactionCoordinator.transactions.size).toBe(0);
    expect(transactions.end(producer, true)).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(transactions.init().producerId).not.toBe(producer.producerId);
  });
});

describe('a new coordinator', () => {
  test('loads the transactions from the log and completes the decided ones', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.produce(producer, 'a');
    transactions.cut = true;
    transactions.end(producer, false);
    const { broker } = transactions;
    assignAndLoadPartition(broker, { topic: TRANSACTIONS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    expect(errorName(transactions.init().errorCode)).toBe('NOT_COORDINATOR');
    expect(broker.state.transactionCoordinator.transactions.size).toBe(0);
    transactions.cut = false;
    assignAndLoadPartition(broker, { topic: TRANSACTIONS, leader: 1, leaderEpoch: 2, replicas: [1] });
    transactions.route(broker.effects);
    transactions.advance(200);
    // The old coordinator's marker may still arrive, and a duplicate is harmless.
    expect([...new Set(transactions.log())]).toEqual(['a', 'ABORT']);
    expect(transactions.transaction()).toMatchObject({
      transactionalId: PAY,
      state: 'CompleteAbort',
      producerId: producer.producerId,
      pendingState: null,
    });
  });
});

describe('verification', () => {
  test("uses Kafka's client ids and sends ApiVersions before the first verification", () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.produce(producer, 'a');
    transactions.end(producer, true);
    expect(transactions.requests.filter((each) => /^(AddPartitions|broker)/.test(each))).toEqual([
      'AddPartitionsManager-client-1: ApiVersions',
      'AddPartitionsManager-client-1: AddPartitionsToTxn',
      'broker-1-txn-marker-sender: WriteTxnMarkers',
    ]);
  });

  test('rejects records for a partition that was not added to the transaction', () => {
    const transactions = new Transactions();
    const producer = transactions.init();
    expect(transactions.produce(producer, 'a')).toMatchObject({ error: 'TRANSACTION_ABORTABLE' });
    expect(transactions.log()).toEqual([]);
    const careless = new Transactions({ 'transaction.partition.verification.enable': 'false' });
    expect(careless.produce(careless.init(), 'a').error).toBe('NONE');
  });

  test('returns a retriable error while the coordinator is unreachable', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.cut = true;
    expect(transactions.produce(producer, 'a')).toEqual({
      error: 'NOT_ENOUGH_REPLICAS',
      message: 'Unable to verify the partition has been added to the transaction. Underlying error: NETWORK_EXCEPTION',
    });
  });

  test('verifies a partition only once per transaction', () => {
    const transactions = new Transactions();
    const producer = beginTransaction(transactions);
    transactions.produce(producer, 'a');
    transactions.cut = true;
    expect(transactions.produce(producer, 'b', 1).error).toBe('NONE');
    expect(transactions.log()).toEqual(['a', 'b']);
    expect(TOPIC).toBe('orders');
  });
});

test('AddPartitionsToTxn 5 adds partitions in Kafka 3.9 unless it only verifies them', () => {
  const transactions = new Transactions();
  const { producerId, producerEpoch } = transactions.init();
  const errorOf = (verifyOnly: boolean): string => {
    const topics = [{ name: TOPIC, partitions: [0] }];
    const body = addPartitionsToTxnRequest({
      transactions: [{ transactionalId: PAY, producerId, producerEpoch, verifyOnly, topics }],
    });
    const result = transactions.call('AddPartitionsToTxn', body, 5)?.resultsByTransaction[0]?.topicResults[0];
    return errorName(result?.resultsByPartition[0]?.partitionErrorCode ?? -1);
  };
  expect([errorOf(true), errorOf(false), errorOf(true)]).toEqual(['TRANSACTION_ABORTABLE', 'NONE', 'NONE']);
});
