import { describe, expect, test } from 'vitest';
import { errorName } from '../../protocol/errors.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { PAY, Transactions } from './transactions.test-support.ts';
import { putTransaction } from './coordinator-state.ts';
import { storedBatches } from '../coordinators/partition-loading.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { readTransactions } from './transaction-records.ts';
import { NO_CODECS } from '../../kernel/codecs.ts';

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
