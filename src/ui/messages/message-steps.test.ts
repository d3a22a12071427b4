import { expect, test } from 'vitest';
import type { JourneyStep } from '../../projection/clients/panel-view.ts';
import { messageSteps } from './message-steps.ts';

const APPENDED: JourneyStep = { type: 'appended', broker: 'b1', role: 'leader', atUs: 110 };
const fetched = (broker: string, atUs: number): JourneyStep => ({ type: 'appended', broker, role: 'follower', atUs });
const COMMITTED: JourneyStep = { type: 'committed', broker: 'b1', highWatermark: 1, atUs: 140 };

function stepsOf(steps: readonly JourneyStep[], isrSize: number) {
  const journey = { key: 'orders-0', offset: 0, steps, isForgotten: false, transaction: null };
  return Object.fromEntries(
    messageSteps(
      { topic: 'orders', key: null, partition: 0, client: 'p', value: 'v', atUs: 100, timestampMs: 0, journey },
      isrSize,
    ).map(({ name, afterUs }) => [name, afterUs]),
  );
}

test('a message is replicated only once every follower in the ISR has it', () => {
  expect(stepsOf([APPENDED, fetched('b2', 120)], 3)).toEqual({
    sent: 0,
    appended: 10,
    replicated: null,
    committed: null,
    read: null,
  });
  expect(stepsOf([APPENDED, fetched('b2', 120), fetched('b3', 130)], 3)).toMatchObject({ replicated: 30 });
});

test('a follower that fetches the message after the commit does not change its times', () => {
  expect(stepsOf([APPENDED, fetched('b2', 120), COMMITTED, fetched('b3', 900)], 3)).toMatchObject({
    replicated: 20,
    committed: 40,
  });
});

test('a leader without followers has no replication step', () => {
  expect(stepsOf([APPENDED, COMMITTED], 1)).not.toHaveProperty('replicated');
});
