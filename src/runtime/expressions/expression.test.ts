import { describe, expect, test } from 'vitest';
import { highWatermark } from '../../lessons/course/first-steps/high-watermark.ts';
import { playToOpening } from '../../lessons/play-lesson.test-support.ts';
import { parseExpression } from './expression.ts';
import { renderTemplate, validateTemplate } from './template.ts';

const player = playToOpening(highWatermark, 1);
player.give({ type: 'killProcess', machine: 'b1' });
player.runTo(player.openedUs + 20_000_000);

function read(source: string): unknown {
  return player.read([source])[source];
}

test.each([
  ['leader("orders-0") != opening(leader("orders-0"))', true],
  ['opening(leader("orders-0"))', 1],
  ['process("b1")', 'killed'],
  ['isr("orders-0") == [2, 3] || isr("orders-0") == [3, 2]', true],
  ['latest("LeaderElected topic=orders partition=0", "leader") == leader("orders-0")', true],
  ['count("ProcessKilled host=b1") + count("ProcessKilled host=b2")', 1],
  ['seconds("ProcessKilled", "LeaderElected topic=orders partition=0") > 5', true],
  ['milliseconds("ProcessKilled", "LeaderElected topic=orders partition=0") > 5000', true],
  ['milliseconds("LeaderElected topic=orders partition=0", "ProcessKilled")', null],
  ['now()', 20],
  ['opening(now())', 0],
  ['value("orders-0", 0) == value("orders-0", 0, 2)', true],
  ['key("orders-0", 0) == key("orders-0", 0, 3)', true],
  ['work("consumer-1")', 0],
  ['setting("consumer-1", "session.timeout.ms")', 10_000],
  ['setting("consumer-1", "max.poll.records")', 500],
  ['highWatermark("orders-0") > opening(highWatermark("orders-0"))', true],
  ['size(brokers()) + 1 == 3 && !has(brokers(), 1)', true],
  ['inQuorum()', 3],
  ['failoverMs(0)', null],
  ['peakLag("nobody")', null],
  ['lost()', 0],
  ['checkpoint("orders-0", 1, "replication-offset-checkpoint") == highWatermark("orders-0", 1)', true],
  ['missing("producer-1")', 0],
  ['unavailable()', 0],
  ['partitions() == partitions("orders")', true],
  ['isDiskFull("b2")', false],
])('%s evaluates to %j', (source, value) => {
  expect(read(source)).toEqual(value);
});

test.each([
  'shrunkTo("producer-1") > 0',
  'leader("payments-0") == 1',
  'leader("payments-0") != 1',
  'since("TopicDeleted") > 0',
  '!(leader("payments-0") == 1)',
  '1 / 0 > 5',
])('%s evaluates to null', (source) => {
  expect(read(source)).toBeNull();
});

describe('invalid expressions are rejected with a reason', () => {
  test.each([
    ['leader("orders-0"', /Expected \)/],
    ['constructor("x")', /there is no function constructor/],
    ['leader.constructor("x")', /only functions/],
    ['this', /only values/],
    ['a ? 1 : 2', /only values|no value|unexpected/i],
    ['leader()', /takes 1/],
    ['count("NoSuchEvent")', /no event named/],
    ['count("IsrShrunk topik=orders")', /topik/],
    ['1 === 1', /is not supported/],
    ['x'.repeat(501), /501 characters/],
  ])('%s', (source, reason) => {
    const parsed = parseExpression(source);
    expect(parsed.ok ? 'accepted' : parsed.reason).toMatch(reason);
  });

  test('rejects an unmatched brace', () => {
    expect(validateTemplate('Broker {leader("orders-0") leads')).toMatch(/brace/);
    expect(validateTemplate('Broker {leader("orders-0")} leads')).toBeNull();
  });
});

test('formats lists and Korean particles for each language', () => {
  const value = (source: string): number | readonly number[] => (source === 'isr' ? [1, 2, 3] : 3);
  expect(renderTemplate('{isr} are in sync', 'en', value)).toBe('1, 2 and 3 are in sync');
  expect(renderTemplate('브로커 {leader}(이)가 이끌고 {isr}(은)는 동기화되었습니다', 'ko', value)).toBe(
    '브로커 3이 이끌고 1, 2, 3은 동기화되었습니다',
  );
});
