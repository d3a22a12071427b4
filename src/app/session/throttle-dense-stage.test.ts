import { expect, test } from 'vitest';
import { startPlayground } from '../playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { setUiState } from '../store/playground-store.ts';

test('throttles views while the stage uses the dense layout', () => {
  const pauses: number[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const { store } = startPlayground(
    { ...session, throttleViews: (pauseMs) => pauses.push(pauseMs) },
    { language: 'en', theme: 'dark' },
  );
  for (const look of [{ isDense: true }, { timelineZoom: 2 }, { isDense: false }]) setUiState(store, look);
  expect(pauses).toEqual([80, 0]);
});

test('requests in-flight messages in Simple and in the dense layout only while a panel lists them', () => {
  const asked: string[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(
    { ...session, watchMessages: (which) => asked.push(which) },
    { language: 'en', theme: 'dark' },
  );
  expect(asked.splice(0)).toEqual(['ofAdmins']);
  setUiState(playground.store, { level: 'detailed' });
  expect(asked.splice(0)).toEqual(['all']);
  setUiState(playground.store, { isDense: true });
  const closePanel = playground.watchMessages();
  closePanel();
  setUiState(playground.store, { isDense: false });
  expect(asked).toEqual(['ofAdmins', 'all', 'ofAdmins', 'all']);
});
