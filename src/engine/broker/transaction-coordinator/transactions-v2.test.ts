import { describe, expect, test } from 'vitest';
import { errorName } from '../../protocol/errors.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { PAY, Transactions } from './transactions.test-support.ts';
import { putTransaction } from './coordinator-state.ts';
import { storedBatches } from '../coordinators/partition-loading.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { readTransactions } from './transaction-records.ts';
import { NO_CODECS } from '../../kernel/codecs.ts';
import { BILLING, GROUPS } from '../group-coordinator/groups.test-support.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { txnOffsetCommitRequest } from '../../protocol/generated/txn-offset-commit-request.ts';

interface Producer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

const newBroker = (): Transactions => new Transactions({}, undefined, KRAFT_FEATURES);

function commit(transactions: Transactions, { producerId, producerEpoch }: Producer): Producer {
  const response = transactions.call('EndTxn', { transactionalId: PAY, producerId, producerEpoch, committed: true });
  expect(errorName(response?.errorCode ?? -1)).toBe('NONE');
  return { producerId: response?.producerId ?? -1, producerEpoch: response?.producerEpoch ?? -1 };
}

describe('transactions version 2', () => {
  test('the broker adds a partition when it receives its first batch', () => {
    const transactions = newBroker();
    expect(transactions.produce(transactions.init(), 'a').error).toBe('NONE');
    expect(transactions.transaction()).toMatchObject({
      state: 'Ongoing',
      partitions: [{ topic: 'orders', partition: 0 }],
    });
  });

  test('each transaction gets a new epoch, which fences the late records of the previous one', () => {
    const transactions = newBroker();
    const first = transactions.init();
    transactions.produce(first, 'a');
    const second = commit(transactions, first);
    expect(second).toEqual({ producerId: first.producerId, producerEpoch: 1 });
    expect(transactions.produce(second, 'b').error).toBe('NONE');
    expect(transactions.produce(first, 'late', 1).error).toBe('INVALID_PRODUCER_EPOCH');
    expect(transactions.log()).toEqual(['a', 'COMMIT', 'b']);
  });

  test('a retried commit gets the same epoch, and cannot become an abort', () => {
    const transactions = newBroker();
    const producer = transactions.init();
    transactions.produce(producer, 'a');
    expect(commit(transactions, producer)).toEqual(commit(transactions, producer));
    expect(transactions.end(producer, false)).toBe('INVALID_TXN_STATE');
  });

  test('a transaction without partitions can be aborted but not committed', () => {
    const transactions = newBroker();
    const producer = transactions.init();
    expect(transactions.end(producer, true)).toBe('INVALID_TXN_STATE');
    expect(transactions.end(producer, false)).toBe('NONE');
    expect(transactions.transaction()).toMatchObject({ state: 'CompleteAbort', producerEpoch: 1 });
  });

  test("an unknown producer's batch must start at sequence 0", () => {
    const transactions = newBroker();
    expect(transactions.produce(transactions.init(), 'b', 1).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  test('the producer gets a new id when its epochs are exhausted', () => {
    const transactions = newBroker();
    const last = { producerId: transactions.init().producerId, producerEpoch: 32_766 };
    transactions.broker.state = putTransaction(transactions.broker.state, { ...transactions.transaction(), ...last });
    transactions.produce(last, 'a');
    const next = commit(transactions, last);
    expect(next).toEqual({ producerId: last.producerId + 1, producerEpoch: 0 });
    expect(commit(transactions, last)).toEqual(next);
    expect(transactions.produce(next, 'b').error).toBe('NONE');
  });

  test('a new coordinator reads the transaction version from the log', () => {
    const transactions = newBroker();
    transactions.produce(transactions.init(), 'a');
    const batches = storedBatches(transactions.broker.state, '__transaction_state-0');
    expect(mapGet(readTransactions(batches, NO_CODECS), PAY)).toMatchObject({
      state: 'Ongoing',
      transactionVersion: 2,
    });
  });
});

test.each([
  [3, 'INVALID_TXN_STATE'],
  [4, 'TRANSACTION_ABORTABLE'],
])('TxnOffsetCommit %i outside a transaction gets %s', (version, expected) => {
  const transactions = new Transactions({ 'offsets.topic.num.partitions': '1' }, undefined, KRAFT_FEATURES);
  assignAndLoadPartition(transactions.broker, { topic: GROUPS, leader: 1, leaderEpoch: 0, replicas: [1] });
  const ids = { ...transactions.init(), transactionalId: PAY, groupId: BILLING };
  const partitions = [{ partitionIndex: 0, committedOffset: 7, committedLeaderEpoch: -1, committedMetadata: null }];
  const body = txnOffsetCommitRequest({ ...ids, topics: [{ name: 'orders', topicId: ZERO_UUID, partitions }] });
  const send = (): string =>
    errorName(transactions.call('TxnOffsetCommit', body, version)?.topics[0]?.partitions[0]?.errorCode ?? -1);
  transactions.call('AddOffsetsToTxn', ids);
  expect(send()).toBe('NONE');
  transactions.call('EndTxn', { ...ids, committed: false }, 3);
  expect(send()).toBe(expected);
});

test('a producer whose transaction timed out gets the next epoch, until another producer replaces it', () => {
  const transactions = newBroker();
  const { producerId, producerEpoch } = transactions.init();
  transactions.produce({ producerId, producerEpoch }, 'a');
  transactions.advance(71_000);
  expect(transactions.init({ producerId, producerEpoch })).toMatchObject({ errorCode: 0, producerEpoch: 1 });
  transactions.init();
  expect(errorName(transactions.init({ producerId, producerEpoch: 1 }).errorCode)).toBe('PRODUCER_FENCED');
});

test('before version 2, a batch cannot overtake one whose verification failed', () => {
  const transactions = new Transactions();
  const producer = transactions.init();
  transactions.produce(producer, 'a');
  transactions.add(producer);
  expect(transactions.produce(producer, 'b', 1).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  transactions.produce(producer, 'a');
  transactions.produce(producer, 'b', 1);
  expect(transactions.log()).toEqual(['a', 'b']);
});
