import { describe, expect, test } from 'vitest';
import { lastStableOffset } from '../../log/log-state.ts';
import { errorName } from '../../protocol/errors.ts';
import { tellCoordinatorPartition } from '../coordinators/test-coordinators.ts';
import { thePartition, TOPIC } from '../test-support.ts';
import { PAY, TRANSACTIONS, Transactions } from './test-transactions.ts';

/** The producer of a fresh transactional id, with `orders-0` in its transaction. */
function begun(transactions: Transactions): { readonly producerId: number; readonly producerEpoch: number } {
  const producer = transactions.init();
  expect(transactions.add(producer)).toBe('NONE');
  return producer;
}

describe('InitProducerId', () => {
  test('gives the id that the transactional id keeps, and each time the next epoch', () => {
    const transactions = new Transactions();
    const first = transactions.init();
    const second = transactions.init();
    expect(first).toMatchObject({ errorCode: 0, producerEpoch: 0 });
    expect(second).toMatchObject({ errorCode: 0, producerId: first.producerId, producerEpoch: 1 });
    expect(transactions.add(first)).toBe('PRODUCER_FENCED');
  });

  test('aborts an open transaction first: the producer asks again, and gets an epoch two higher', () => {
    const transactions = new Transactions();
    const old = begun(transactions);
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

  test('of a producer that goes on after an error: its own epoch is raised, a repeated call is answered alike, a stranger is fenced', () => {
    const transactions = new Transactions();
    const { producerId, producerEpoch } = transactions.init();
    expect(transactions.init({ producerId, producerEpoch })).toMatchObject({ errorCode: 0, producerEpoch: 1 });
    expect(transactions.init({ producerId, producerEpoch })).toMatchObject({ errorCode: 0, producerEpoch: 1 });
    expect(errorName(transactions.init({ producerId: producerId + 7, producerEpoch }).errorCode)).toBe(
      'PRODUCER_FENCED',
    );
  });

  test('what makes no sense is refused', () => {
    const transactions = new Transactions({ 'transaction.max.timeout.ms': '60000' });
    expect(errorName(transactions.init({ transactionTimeoutMs: 60_001 }).errorCode)).toBe(
      'INVALID_TRANSACTION_TIMEOUT',
    );
    expect(errorName(transactions.init({ transactionalId: '' }).errorCode)).toBe('INVALID_REQUEST');
    expect(errorName(transactions.init({ producerId: 7 }).errorCode)).toBe('INVALID_REQUEST');
  });
});

describe('a transaction', () => {
  test('is decided in the log, then each partition gets its marker, then it is complete', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    transactions.produce(producer, 'a');
    expect(lastStableOffset(thePartition(transactions.broker).log)).toBe(0);
    expect(transactions.end(producer, true)).toBe('NONE');
    expect(transactions.log()).toEqual(['a', 'COMMIT']);
    expect(lastStableOffset(thePartition(transactions.broker).log)).toBe(2);
    const states = transactions.broker.traces.flatMap((event) =>
      event.type === 'TransactionStateChanged' ? [event.state] : [],
    );
    expect(states).toEqual(['Empty', 'Ongoing', 'PrepareCommit', 'CompleteCommit']);
  });

  test('that was ended is ended once: the same call again is fine, the opposite is not', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    expect(transactions.end(producer, false)).toBe('NONE');
    expect(transactions.end(producer, false)).toBe('NONE');
    expect(transactions.end(producer, true)).toBe('INVALID_TXN_STATE');
    expect(transactions.end({ ...producer, producerId: 7 }, true)).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(transactions.end({ ...producer, producerEpoch: 9 }, true)).toBe('PRODUCER_FENCED');
  });

  test('waits for its markers: until they are written the next one cannot begin', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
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

  test('that is open for too long is aborted, and its producer fenced', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    transactions.produce(producer, 'a');
    transactions.advance(59_000);
    expect(transactions.log()).toEqual(['a']);
    transactions.advance(12_000);
    expect(transactions.log()).toEqual(['a', 'ABORT']);
    expect(transactions.end(producer, true)).toBe('PRODUCER_FENCED');
    expect(transactions.broker.traces.filter((event) => event.type === 'TransactionTimedOut').length).toBe(1);
  });

  test('an id that nobody uses is forgotten, and begins anew', () => {
    const transactions = new Transactions({ 'transactional.id.expiration.ms': '7200000' });
    const producer = begun(transactions);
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
  test('finds every transaction in the log, and completes what was decided', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    transactions.produce(producer, 'a');
    transactions.cut = true;
    transactions.end(producer, false);
    const { broker } = transactions;
    tellCoordinatorPartition(broker, { topic: TRANSACTIONS, leader: 2, leaderEpoch: 1, replicas: [1, 2] });
    expect(errorName(transactions.init().errorCode)).toBe('NOT_COORDINATOR');
    expect(broker.state.transactionCoordinator.transactions.size).toBe(0);
    transactions.cut = false;
    tellCoordinatorPartition(broker, { topic: TRANSACTIONS, leader: 1, leaderEpoch: 2, replicas: [1] });
    transactions.route(broker.effects);
    transactions.advance(200);
    // The old coordinator's marker may still come; a second one says nothing new.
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
  test('brokers name themselves to each other as Kafka has it, and the one that verifies first asks for versions', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    transactions.produce(producer, 'a');
    transactions.end(producer, true);
    expect(transactions.requests.filter((each) => /^(AddPartitions|broker)/.test(each))).toEqual([
      'AddPartitionsManager-client-1: ApiVersions',
      'AddPartitionsManager-client-1: AddPartitionsToTxn',
      'broker-1-txn-marker-sender: WriteTxnMarkers',
    ]);
  });

  test('a partition that is not part of the transaction takes no record of it', () => {
    const transactions = new Transactions();
    const producer = transactions.init();
    expect(transactions.produce(producer, 'a')).toMatchObject({ error: 'TRANSACTION_ABORTABLE' });
    expect(transactions.log()).toEqual([]);
    const careless = new Transactions({ 'transaction.partition.verification.enable': 'false' });
    expect(careless.produce(careless.init(), 'a').error).toBe('NONE');
  });

  test('while the coordinator cannot be reached the producer is to try again', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    transactions.cut = true;
    expect(transactions.produce(producer, 'a')).toEqual({
      error: 'NOT_ENOUGH_REPLICAS',
      message: 'Unable to verify the partition has been added to the transaction. Underlying error: NETWORK_EXCEPTION',
    });
  });

  test('it is asked for once a transaction: what the log knows needs no question', () => {
    const transactions = new Transactions();
    const producer = begun(transactions);
    transactions.produce(producer, 'a');
    transactions.cut = true;
    expect(transactions.produce(producer, 'b', 1).error).toBe('NONE');
    expect(transactions.log()).toEqual(['a', 'b']);
    expect(TOPIC).toBe('orders');
  });
});
