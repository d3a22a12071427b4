import { expect, test } from 'vitest';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { PAY, Transactions } from './transactions.test-support.ts';
import { errorCode } from '../../protocol/errors.ts';
import { listTransactionsRequest } from '../../protocol/generated/list-transactions-request.ts';

function withOpenTransaction(): Transactions {
  const transactions = new Transactions({}, undefined, KRAFT_FEATURES);
  transactions.produce(transactions.init(), 'a');
  transactions.advance(1000);
  return transactions;
}

test('DescribeTransactions returns the state and partitions of each known id', () => {
  expect(
    withOpenTransaction().call('DescribeTransactions', { transactionalIds: [PAY, 'other'] })?.transactionStates,
  ).toMatchObject([
    { transactionState: 'Ongoing', transactionTimeoutMs: 60_000, topics: [{ topic: 'orders', partitions: [0] }] },
    { errorCode: errorCode('TRANSACTIONAL_ID_NOT_FOUND') },
  ]);
});

test.each([
  [
    { stateFilters: ['Ongoing'], durationFilter: 500, transactionalIdPattern: 'p.*' },
    { transactionStates: [{ transactionalId: PAY }] },
  ],
  [{ stateFilters: ['Empty', 'Open'] }, { transactionStates: [], unknownStateFilters: ['Open'] }],
  [{ producerIdFilters: [7] }, { transactionStates: [] }],
  [{ durationFilter: 2000 }, { transactionStates: [] }],
  [{ transactionalIdPattern: 'p' }, { transactionStates: [] }],
  [{ transactionalIdPattern: '(' }, { errorCode: errorCode('INVALID_REGULAR_EXPRESSION') }],
])('ListTransactions applies the filters %j', (filters, expected) => {
  expect(withOpenTransaction().call('ListTransactions', listTransactionsRequest(filters))).toMatchObject(expected);
});
