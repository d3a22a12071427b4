import { expect, test } from 'vitest';
import { startPlayground } from '../playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { changeLook } from '../store/playground-store.ts';

test('views are paced for as long as the page’s own stage is a crowd', () => {
  const pauses: number[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const { store } = startPlayground(
    { ...session, paceViews: (pauseMs) => pauses.push(pauseMs) },
    { language: 'en', theme: 'dark' },
  );
  for (const look of [{ isCrowd: true }, { timelineZoom: 2 }, { isCrowd: false }]) changeLook(store, look);
  expect(pauses).toEqual([80, 0]);
});

test('beside a crowd the messages under way are asked for only while a panel lists them', () => {
  const asked: string[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(
    { ...session, watchMessages: (which) => asked.push(which) },
    { language: 'en', theme: 'dark' },
  );
  changeLook(playground.store, { isCrowd: true });
  const closePanel = playground.watchMessages();
  closePanel();
  changeLook(playground.store, { isCrowd: false });
  expect(asked).toEqual(['ofAdmins', 'all', 'ofAdmins', 'all']);
});
