import { expect, test } from 'vitest';
import { fixtureSession } from '../testing/fixtures/fixture-session.ts';
import { startPlayground } from './playground.ts';
import { WRITE_BUDGET_BYTES } from './memory-budget.ts';

test('pauses at the memory budget, and again only after the run has grown by half', () => {
  const pauses: number[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  let share = 0;
  const { store } = startPlayground({ ...session, pause: () => pauses.push(share) }, { language: 'en', theme: 'dark' });
  for (share of [0.9, 1.1, 1.5, 1.7]) {
    store.setState(({ view }) => {
      const dirtyBytes = (share * WRITE_BUDGET_BYTES) / view.brokers.length;
      const brokers = view.brokers.map((broker) => ({ ...broker, disk: { ...broker.disk, dirtyBytes } }));
      return { phase: 'playing', view: { ...view, brokers } };
    });
  }
  expect(pauses).toEqual([1.1, 1.7]);
});
