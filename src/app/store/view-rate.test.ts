import { expect, test } from 'vitest';
import type { View } from '../../projection/view.ts';
import { startPlayground } from '../playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { setUiState } from './playground-store.ts';

const repeated = <T>(list: readonly T[], length: number) => Array.from({ length }, () => list[0] as T);

test.each<[string, (view: View) => Partial<View>]>([
  ['a large cluster', (view) => ({ brokers: repeated(view.brokers, 12), partitions: repeated(view.partitions, 200) })],
  ['a run with hardware', ({ run }) => ({ run: { ...run, hardware: {} } })],
])('throttles views only while Cluster draws %s', (_, change) => {
  const pauses: number[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const { store } = startPlayground(
    { ...session, throttleViews: (pauseMs) => pauses.push(pauseMs) },
    { language: 'en', theme: 'dark' },
  );
  setUiState(store, { level: 'cluster' });
  expect(pauses).toEqual([]);
  store.setState(({ view }) => ({ view: { ...view, ...change(view) } }));
  setUiState(store, { level: 'replicas' });
  expect(pauses).toEqual([80, 0]);
});

test('requests in-flight messages only while a panel lists them', async () => {
  const asked: string[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(
    { ...session, watchMessages: (which) => asked.push(which) },
    { language: 'en', theme: 'dark' },
  );
  const closePanel = playground.watchMessages();
  await Promise.resolve();
  closePanel();
  await Promise.resolve();
  expect(asked).toEqual(['ofAdmins', 'all', 'ofAdmins']);
});
