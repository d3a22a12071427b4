import { expect, test } from 'vitest';
import { compileTopicRegex } from './topic-regex.ts';

const TOPICS = ['', 'orders', 'Orders', 'orders.eu', 'orders-12', 'orders-1234', 'my-orders', 'audit', 'aaa'];

test.each([
  'orders',
  '^orders.*',
  '(^orders$)|(^a.+)',
  '.*orders',
  'orders\\.(?:eu|us)',
  'orders-\\d{2}',
  'orders-[0-9]{1,3}',
  'orders-\\d{3,}',
  '(?<prefix>my-)?orders',
  '[^o]\\w+?',
  '(a*)*',
  'a^a|audit$t|',
])('%s matches the same whole names as a JavaScript expression', (pattern) => {
  const expected = TOPICS.filter((topic) => new RegExp(`^(?:${pattern})$`).test(topic));
  expect(TOPICS.filter((topic) => compileTopicRegex(pattern)?.(topic))).toEqual(expected);
  expect(expected).not.toEqual([]);
});

test('a leading (?i) ignores case', () => {
  expect(TOPICS.filter((topic) => compileTopicRegex('(?i)ORDERS')?.(topic))).toEqual(['orders', 'Orders']);
});

test('a pattern that would make a backtracking matcher hang is evaluated', () => {
  expect(compileTopicRegex('(a+)+b')?.('a'.repeat(249))).toBe(false);
});

test.each(['(a', 'a)', '*a', '[a', '[z-a]', 'a{3,2}', '(?=a)', '(a)\\1', '\\', '((a{999}){999}){999}'])(
  '%s is rejected',
  (pattern) => {
    expect(compileTopicRegex(pattern)).toBeNull();
  },
);

test.each(['\\Qorders.\\E.*', '\\Qorders.eu'])('the quoted part of %s matches literally', (pattern) => {
  expect(TOPICS.filter((topic) => compileTopicRegex(pattern)?.(topic))).toEqual(['orders.eu']);
});

test('rejects a long pattern even if it needs few states', () => {
  expect(compileTopicRegex(`[${'a'.repeat(2000)}]`)).toBeNull();
});

test('\\A and \\z match at the start and the end', () => {
  expect(TOPICS.filter((topic) => compileTopicRegex('.*\\Aorders\\z.*')?.(topic))).toEqual(['orders']);
});
