import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { CommandOutcome } from '../../runtime/api/session.ts';
import { commandQueue } from './command-queue.ts';
import { createPlaygroundStore, setUiState } from './playground-store.ts';

/** Queues three commands, which get these outcomes, and lets the first be answered. */
async function queueThree(outcomeOf: (commandId: number) => CommandOutcome = (commandId) => ({ ok: true, commandId })) {
  const store = createPlaygroundStore({ language: 'en', theme: 'light' });
  let count = 0;
  const queue = commandQueue(store, () => Promise.resolve(outcomeOf(count++)));
  for (let i = 0; i < 3; i++)
    queue.enqueue(() => {
      setUiState(store, { chosenGroup: `group-${i}` });
      void queue.send({ type: 'listTopics' });
    });
  await setImmediate();
  const show = (lastId: number) =>
    store.setState(({ view }) => ({
      view: { ...view, commands: { lastId, action: null, growth: null, creations: [] } },
    }));
  return { store, queue, show, sentCount: () => count };
}

test('each queued command waits until the view shows the one before it', async () => {
  const { show, sentCount } = await queueThree();
  expect(sentCount()).toBe(1);
  show(0);
  await setImmediate();
  expect(sentCount()).toBe(2);
  show(1);
  expect(sentCount()).toBe(3);
});

test('a rejected command holds up nothing', async () => {
  expect((await queueThree(() => ({ ok: false, reason: 'no' }))).sentCount()).toBe(3);
});

test('a rewind ends the wait for a command that the view will not show', async () => {
  const { store, sentCount } = await queueThree();
  store.setState(({ time }) => ({ time: { ...time, mode: 'history' } }));
  expect(sentCount()).toBe(2);
});

test('a queued command does not reach the next run', async () => {
  const { queue, show, sentCount } = await queueThree();
  queue.clear();
  show(5);
  expect(sentCount()).toBe(1);
});
