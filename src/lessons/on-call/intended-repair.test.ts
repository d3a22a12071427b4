import { expect, test } from 'vitest';
import { avoidableDamage } from './intended-repair.ts';

const intended = {
  impactBefore: { lost: 90, failed: 0, repeated: 0, delayed: 0 },
  impact: { lost: 100, failed: 0, repeated: 0, delayed: 0 },
  margin: { lost: 20, failed: 3, repeated: 10 },
};

test.each([
  ['damage within the margins', { lost: 120, failed: 3, repeated: 10 }, []],
  ['damage beyond the margins', { lost: 121, failed: 4, repeated: 11 }, ['lost', 'failed', 'repeated']],
  ['failed orders in place of missing ones', { lost: 40, failed: 60, repeated: 0 }, []],
  ['repeated bills in place of missing orders', { lost: 0, failed: 0, repeated: 110 }, []],
  ['spared orders that are spent twice', { lost: 0, failed: 100, repeated: 100 }, ['repeated']],
])('with %s, %j, the avoidable kinds are %j', (_, impact, kinds) => {
  expect(
    avoidableDamage({ ...intended, impact: { ...impact, delayed: 999 } }, intended).map(({ damage }) => damage),
  ).toEqual(kinds);
});

test('a milder kind of damage cannot be traded for a worse one', () => {
  const repeating = { ...intended, impact: { lost: 0, failed: 0, repeated: 500, delayed: 0 } };
  expect(
    avoidableDamage({ ...intended, impact: { lost: 21, failed: 0, repeated: 0, delayed: 0 } }, repeating),
  ).toHaveLength(1);
});

test.each([
  [99, 0],
  [90, 1],
])('with %i missing orders before the repair, 129 in the end give %i findings', (before, count) => {
  const missing = (lost: number) => ({ lost, failed: 0, repeated: 0, delayed: 0 });
  expect(avoidableDamage({ impactBefore: missing(before), impact: missing(129) }, intended)).toHaveLength(count);
});
