import { expect, test, vi } from 'vitest';
import { portPair } from '../workers/ports.test-support.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { Branches } from './branches.ts';
import type { FromRunWorker, RunRequest, ToRunWorker } from '../api/messages.ts';
import { planOf } from './plan-run.ts';
import { serveRun } from './serve-run.ts';

const given: RunRequest = {
  scenario: firstLook,
  seed: 1,
  script: 'played',
  commands: [],
  momentUs: 9_000_000,
  traceHash: null,
  branch: null,
};

vi.mock('../../scenario/links/link.ts', { spy: true });
vi.mock('./open-run.ts', () => ({
  openRun: async () => {
    const { branches, script, atUs } = await planOf({ kind: 'given', ...given }, null);
    const conductor = { nowUs: atUs, settled: () => Promise.resolve(), goTo: () => Promise.resolve({ ok: true }) };
    const persistence = {
      storage: 'memory',
      reason: null,
      savePosition: () => Promise.resolve(),
      arrived: () => Promise.reject(new Error('no such branch is kept')),
    };
    return {
      live: { conductor, persistence, request: given, branches: new Branches(branches, 0, script), openingUs: null },
      hash: '',
      startsPaused: true,
      viewedUs: null,
      skipped: [],
      workersReady: Promise.resolve(),
    };
  },
}));

/** Serves a run paused at 9 s and collects its messages to the page. `early` is sent before the run is open. */
async function served(early: readonly ToRunWorker[] = []) {
  const [page, worker] = portPair<ToRunWorker, FromRunWorker>();
  const notifications: FromRunWorker[] = [];
  page.onMessage((message) => notifications.push(message));
  serveRun(worker);
  for (const message of early) page.post(message);
  const historyPort = new MessageChannel().port1;
  page.post({ type: 'open', choice: { kind: 'given', ...given, startsPaused: true }, historyPort, inMemory: true }, [
    historyPort,
  ]);
  await vi.waitUntil(() => notifications.some(({ type }) => type === 'opened'));
  return { page, notifications };
}

test('reports an exception during a branch switch with a replay link and ends the switch', async () => {
  const { page, notifications } = await served();
  page.post({ type: 'branch', atUs: 5_000_000 });
  await vi.waitUntil(() => notifications.some(({ type }) => type === 'travelled'));
  expect(notifications).toContainEqual({ type: 'travelled', arrived: false });
  expect(await vi.waitUntil(() => notifications.find(({ type }) => type === 'failed'), 20_000)).toMatchObject({
    failure: {
      where: 'branch',
      message: 'no such branch is kept',
      replayLink: expect.stringMatching(/^#\/1\/first-look/),
    },
  });
});

test('applies a play request that arrives before the machines start', async () => {
  const opened = async (early: readonly ToRunWorker[]): Promise<unknown> =>
    (await served(early)).notifications.find(({ type }) => type === 'opened');
  expect(await opened([])).toMatchObject({ status: { playing: false } });
  expect(await opened([{ type: 'play' }])).toMatchObject({ status: { playing: true } });
  expect(await opened([{ type: 'play' }, { type: 'pause' }])).toMatchObject({ status: { playing: false } });
});

test('reports a failure without a link if the link cannot be encoded', async () => {
  vi.mocked(encodeLink).mockImplementationOnce(() => {
    throw new Error('no room');
  });
  const { page, notifications } = await served();
  page.post({ type: 'branch', atUs: 5_000_000 });
  expect(await vi.waitUntil(() => notifications.find(({ type }) => type === 'failed'), 20_000)).toMatchObject({
    failure: { where: 'branch', replayLink: null },
  });
});
