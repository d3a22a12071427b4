import { expect, test } from 'vitest';
import type { DeliveryView } from '../../projection/focus/focus-view.ts';
import { messageSteps } from './message-steps.ts';

const APPENDED: DeliveryView = {
  fate: { kind: 'sending', atUs: 100 },
  appends: [],
  resentUs: null,
  acknowledged: null,
  appendedUs: 110,
  replicatedUs: [],
  committedUs: null,
  readUs: null,
};

function stepsOf(delivery: Partial<DeliveryView>, isrSize = 3, acks: -1 | 0 | 1 = -1) {
  const steps = messageSteps({ atUs: 100, delivery: { ...APPENDED, ...delivery } }, { isrSize, acks });
  return Object.fromEntries(steps.map(({ name, afterUs }) => [name, afterUs]));
}

test('a message is replicated only once every follower in the ISR has it', () => {
  expect(stepsOf({ replicatedUs: [120] })).toMatchObject({ sent: 0, appended: 10, replicated: null, committed: null });
  expect(stepsOf({ replicatedUs: [120, 130] })).toMatchObject({ replicated: 30 });
});

test('a follower that fetches the message after the commit does not change its times', () => {
  expect(stepsOf({ replicatedUs: [120, 900], committedUs: 140 })).toMatchObject({ replicated: 20, committed: 40 });
});

test('a leader without followers has no replication step', () => {
  expect(stepsOf({ committedUs: 140 }, 1)).not.toHaveProperty('replicated');
});

test.each([
  [0, 'sent unacknowledged appended replicated committed read'],
  [1, 'sent appended acknowledged replicated committed read'],
  [-1, 'sent appended replicated committed acknowledged read'],
] as const)('with acks=%i, the steps are: %s', (acks, names) => {
  expect(Object.keys(stepsOf({}, 3, acks)).join(' ')).toBe(names);
});

test('a retry takes the place of the first step', () => {
  expect(Object.entries(stepsOf({ resentUs: 500 }))[0]).toEqual(['sentAgain', 400]);
});
