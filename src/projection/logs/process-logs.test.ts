import { expect, test } from 'vitest';
import { namePattern } from './process-logs.ts';

test.each([
  ['orders-1', '[Partition orders-1 broker=2] Log loaded', true],
  ['orders-1', 'Set(orders-10, orders-1)', true],
  ['orders-1', 'renamed to /data/orders-1.77aa-delete', true],
  ['orders-1', '[Partition orders-10 broker=2]', false],
  ['orders-1', 'back-orders-1', false],
  ['orders', 'Created log for partition orders-12.', true],
  ['orders', 'Deleted topic orders.', true],
  ['orders', 'orders-dlq-0, orders.old-0 and ordersorders', false],
  ['orders-1', 'orders-1-0', false],
  ['orders', 'orders-2024.eu-0', false],
  ['orders.v1', 'orders.v1.dlq-0', false],
  ['consumer', 'clientId=consumer-1', false],
  ['주문', 'group 주문처리', false],
  ['a+b', 'Stabilized group a+b generation 1', true],
])('the name %s in "%s": %s', (name, text, expected) => {
  expect(namePattern({ name, isTopic: ['orders', 'orders.v1'].includes(name) }).test(text)).toBe(expected);
});
