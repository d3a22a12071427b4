import { expect, test } from 'vitest';
import type { Rule } from '../format/code-exercise.ts';
import { findViolation } from './guarantee.ts';

const orders = (ids: string): string[] =>
  ids.split('').map((id) => (id === 'x' ? 'order #9 (no address)' : `order #${id}`));
const IN_ORDER: Rule = { topic: 'out', orders: 'all', times: 'exactlyOnce', inOrder: true };
const AT_LEAST_ONCE: Rule = { topic: 'out', orders: 'all', times: 'atLeastOnce' };

test.each<[string, Rule, string, string, string | null]>([
  ['every order once', IN_ORDER, '123', '123', null],
  ['no output', AT_LEAST_ONCE, '123', '', 'missing order #1'],
  ['a gap', AT_LEAST_ONCE, '123', '13', 'missing order #2'],
  ['a permitted repetition', AT_LEAST_ONCE, '123', '12321', null],
  ['a repetition', IN_ORDER, '123', '1223', 'duplicate order #2'],
  ['a repeated batch', IN_ORDER, '123', '12323', 'duplicate order #2'],
  ['a swap', IN_ORDER, '123', '132', 'reordered order #2'],
  ['an unknown order', AT_LEAST_ONCE, '12', '124', 'unexpected order #4'],
  [
    'an invalid order among the valid',
    { ...AT_LEAST_ONCE, orders: 'valid' },
    '1x',
    '1x',
    'unexpected order #9 (no address)',
  ],
  ['a missing dead letter', { ...AT_LEAST_ONCE, orders: 'invalid' }, '1x', '', 'missing order #9 (no address)'],
])('judges %s', (_, rule, input, output, expected) => {
  const found = findViolation([rule], { input: orders(input), ordersIn: () => orders(output), lostRequests: 0 });
  expect(found === null ? null : `${found.kind} ${found.order}`).toBe(expected);
});

test('a crash excuses one request that never reached the table orders, and nothing else', () => {
  const rules: Rule[] = [
    { table: 'orders', orders: 'all', times: 'exactlyOnce' },
    { ...AT_LEAST_ONCE, orders: 'stored' },
  ];
  const judge = (table: string, topic: string) =>
    findViolation(rules, {
      input: orders('123'),
      ordersIn: (place) => orders('table' in place ? table : topic),
      lostRequests: 1,
    })?.kind;
  expect([judge('13', '13'), judge('1', '1'), judge('123', '13'), judge('13', '123')]).toEqual([
    undefined,
    'missing',
    'missing',
    'unexpected',
  ]);
});
