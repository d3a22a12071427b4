import { expect, test, vi } from 'vitest';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import type { Session } from '../../runtime/api/session.ts';
import { followPace } from './auto-pace.ts';
import { createPlaygroundStore, resetView, setUiState, type PlaygroundState } from './playground-store.ts';

function followed() {
  const store = createPlaygroundStore({ language: 'en', theme: 'light' });
  const session = {
    setPace: vi.fn<Session['setPace']>(),
    watchPace: vi.fn<Session['watchPace']>(),
    setSpeed: vi.fn<Session['setSpeed']>(),
  };
  followPace(store, session as unknown as Session);
  store.setState({
    phase: 'playing',
    status: { speed: 1, host: 'workers' } as PlaygroundState['status'],
    stageStory: { cause: null, record: null, steps: [], messages: [], busyLinks: [], settleUs: 1 },
    pacePlan: { lastCommandId: 0, segments: [] },
  });
  return { store, session, maxSpeed: () => session.setPace.mock.lastCall?.[0]?.maxSpeed ?? null };
}

test.each<[string, Partial<PlaygroundState>]>([
  ['the user has chosen a speed', { chosenSpeed: 1 }],
  ['an embed does not ask for it', { offersAutoPace: false }],
  ['the cluster is served', { status: { speed: 1, host: 'served' } as PlaygroundState['status'] }],
])('Auto is off when %s', (_, change) => {
  const { store, session, maxSpeed } = followed();
  expect(maxSpeed()).toBeGreaterThan(1);
  store.setState(change);
  expect([maxSpeed(), session.watchPace.mock.lastCall]).toEqual([null, [false]]);
});

test('Auto does not hurry while a task needs the learner, or a caption is new', () => {
  const { store, maxSpeed } = followed();
  setUiState(store, { awaitsLearner: true });
  expect(maxSpeed()).toBe(1);
  setUiState(store, { awaitsLearner: false });
  store.setState({ story: { intro: null, captions: [{ atMs: 0, text: inOneLanguage('Watch broker 1.') }] } });
  expect(maxSpeed()).toBe(1);
  store.setState(({ view }) => ({ view: { ...view, nowUs: 7_000_000 } }));
  expect(maxSpeed()).toBeGreaterThan(1);
});

test("the user's speed outlasts a lesson's speed and a new run", () => {
  const { store, session } = followed();
  store.setState({ chosenSpeed: 2 });
  store.setState({ baseSpeed: 0.25 });
  resetView(store);
  store.setState({ phase: 'loading' });
  store.setState({ phase: 'paused' });
  expect(session.setSpeed.mock.calls).toEqual([[2], [2]]);
});

test('under load, Auto plays Cluster in real time without a plan, and still follows one in Replicas', () => {
  const { store, session, maxSpeed } = followed();
  store.setState(({ view }) => ({ view: { ...view, run: { ...view.run, hardware: {} } } }));
  setUiState(store, { level: 'cluster' });
  expect([maxSpeed(), session.watchPace.mock.lastCall]).toEqual([null, [false]]);
  setUiState(store, { level: 'replicas' });
  expect([maxSpeed(), session.watchPace.mock.lastCall]).toEqual([30, [true]]);
});
