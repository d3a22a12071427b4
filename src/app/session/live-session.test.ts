import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import type { FromRunWorker, FromViewPort, ToRunWorker, ToViewPort } from '../../runtime/api/messages.ts';
import type { RunWorkers } from './page-workers.ts';
import type { SessionListener } from '../../runtime/api/session.ts';
import { liveSession } from './live-session.ts';
import type { WatchRunsLock } from './storage-wait.ts';
import { INITIAL_TIME_STATUS } from '../../runtime/api/time.ts';

const STATUS = {
  playing: false,
  needsFrames: false,
  speed: 1,
  reachedSpeed: null,
  host: 'workers',
  storage: 'memory',
  storageReason: null,
} as const;

/** The page opened at an address, with a run Worker that only listens. */
function openedAt(hash: string, runId: number | null = null, hasCrashed = false) {
  const notifications: (readonly [string, unknown])[] = [];
  const asked: ToRunWorker[] = [];
  const workers: Worker[] = [];
  const views: MessagePort[] = [];
  const frames: ((wallMs: number) => void)[] = [];
  const remembered: (number | null)[] = [];
  const lockWatchers = new Set<Parameters<WatchRunsLock>[0]>();
  const takeWorkers = (): RunWorkers => {
    const worker = {
      onmessage: null,
      onerror: null,
      postMessage: (message: ToRunWorker) => asked.push(message),
      terminate: () => undefined,
    };
    workers.push(worker as unknown as Worker);
    const view = new MessageChannel();
    views.push(view.port2);
    return { run: worker, conductor: new MessageChannel().port1, view: view.port1 };
  };
  const session = liveSession({
    persistsRuns: true,
    hasCrashed,
    link: hash === '' ? null : decodeLink(hash),
    loadScenarios: () => Promise.resolve(builtInScenarios),
    clearLink: () => notifications.push(['forgotLink', null]),
    runId,
    pushAddress: () => undefined,
    fillAddress: () => undefined,
    rememberRun: (id) => remembered.push(id),
    watchRunsLock: (onFree) => {
      lockWatchers.add(onFree);
      return () => lockWatchers.delete(onFree);
    },
    takeWorkers,
    frames: { request: (callback) => frames.push(callback), cancel: () => undefined },
  });
  const listener = new Proxy(
    {},
    {
      get:
        (_, name: string) =>
        (...args: unknown[]) =>
          notifications.push([name, args.at(-1)]),
    },
  ) as SessionListener;
  session.open(listener);
  const say = (message: FromRunWorker): void => void workers.at(-1)?.onmessage?.({ data: message } as MessageEvent);
  const open = (): void =>
    say({
      type: 'opened',
      status: STATUS,
      traceHash: '1111111111111111',
      runId: 7,
      origin: { scenario: firstLook, seed: 1 },
      viewedUs: null,
      skipped: [],
    });
  return { session, notifications, asked, workers, views, frames, say, open, remembered, lockWatchers };
}

describe('a link in the URL', () => {
  test("opens at the link's time and reports its UI state and verification result", () => {
    const page = openedAt('#/1/first-look?do=8s:killProcess(b9)&select=b1&lang=ko&t=9s&v=1&hash=00ff00ff12345678');
    expect(page.asked[0]).toMatchObject({
      type: 'open',
      choice: { kind: 'given', momentUs: 9_000_000, commands: [{ atUs: 8_000_000 }] },
    });
    expect(page.notifications).toEqual([
      ['linkUiState', { language: 'ko', selected: { kind: 'machine', host: 'b1' } }],
    ]);
    const skipped = [{ atUs: 8_000_000, command: { type: 'killProcess', machine: 'b9' } as const }];
    page.say({
      type: 'opened',
      status: STATUS,
      traceHash: '1111111111111111',
      runId: 7,
      origin: { scenario: firstLook, seed: 1 },
      viewedUs: null,
      skipped,
    });
    expect(page.notifications.at(-1)).toEqual([
      'opened',
      {
        content: expect.objectContaining({ seed: 1 }),
        expectedHash: '00ff00ff12345678',
        actualHash: '1111111111111111',
        otherEngine: true,
        branch: null,
        skipped,
      },
    ]);
  });

  test('blames another engine version for a failure while opening, but not for a later one', () => {
    const failure = {
      kind: 'assertion',
      where: 'history',
      message: 'expected an epoch',
      atUs: 0,
      replayLink: null,
    } as const;
    const other = openedAt(`#/1/first-look?t=9s&v=${ENGINE_VERSION + 1}`);
    other.say({ type: 'failed', failure });
    expect(other.notifications.at(-1)).toEqual(['failed', { ...failure, kind: 'otherEngine' }]);
    for (const version of [ENGINE_VERSION, ENGINE_VERSION + 1]) {
      const page = openedAt(`#/1/first-look?t=9s&v=${version}`);
      if (version !== ENGINE_VERSION) page.open();
      page.say({ type: 'failed', failure });
      expect(page.notifications.at(-1)).toEqual(['failed', failure]);
    }
  });

  test('resumes the stored run of the history entry instead of opening the link again', () => {
    const page = openedAt('#/1/kill-the-leader?t=9s', 7);
    expect(page.asked[0]).toMatchObject({
      choice: { kind: 'resume', runId: 7, otherwise: { scenario: { name: 'kill-the-leader' } } },
    });
    expect(page.notifications).toEqual([]);
  });

  test('records no run for a rejected link until it is dismissed, so that a reload reads the link again', () => {
    const page = openedAt('#/2/from-the-future');
    page.open();
    expect(page.remembered).toEqual([]);
    page.session.clearLink();
    expect(page.remembered).toEqual([7]);
  });

  test.each([7, null])('resumes stored run %s paused only after a crash', (runId) => {
    expect(openedAt('', runId, true).asked[0]).toMatchObject({ choice: { kind: 'resume', startsPaused: true } });
    expect(openedAt('', runId).asked[0]).not.toHaveProperty('choice.startsPaused');
  });

  test('reports an invalid link with its position and opens the fallback run', () => {
    const page = openedAt('#/1/first-look?panel=tarot');
    expect(page.asked[0]).toMatchObject({ type: 'open', choice: { kind: 'resume' } });
    expect(page.notifications).toEqual([['linkRejected', { position: 21, reason: expect.stringMatching(/panel/) }]]);
  });
});

/** Waits for pending promises. */
const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 0));

test('restarts a custom scenario with different timing', async () => {
  const page = openedAt('#/1/first-look?t=9s');
  page.open();
  page.session.openScenario({ name: 'my-own', timing: 'kafka' });
  await settled();
  const own = { ...firstLook, name: 'my-own' };
  const run = {
    scenario: own,
    seed: 1,
    script: 'played',
    commands: [],
    momentUs: 5,
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  } as const;
  const asked = page.asked.find((message) => message.type === 'share');
  page.say({ type: 'shared', request: asked?.request ?? -1, run });
  await settled();
  expect(page.asked.at(-1)).toMatchObject({
    type: 'open',
    choice: { scenario: { name: 'my-own', cluster: { timing: 'kafka' } } },
  });
});

test('ignores a seek before the run is open', () => {
  const page = openedAt('#/1/first-look?t=9s');
  page.session.seekTo(5);
  page.open();
  expect(page.asked.map((message) => message.type)).toEqual(['open']);
  page.session.seekTo(5);
  expect(page.asked.at(-1)).toEqual({ type: 'hold' });
});

test('ends the comparison when switching to the compared branch', () => {
  const page = openedAt('#/1/first-look?t=9s');
  page.open();
  const [first] = INITIAL_TIME_STATUS.branches;
  if (first === undefined) throw new Error('a run has a branch');
  const branches = [first, { ...first, id: 1, parent: 0 }];
  page.say({ type: 'branches', status: { openBranch: 1, branches, userCommands: [], canUndo: false, canRedo: false } });
  page.session.compareWith(0);
  page.say({ type: 'branches', status: { openBranch: 0, branches, userCommands: [], canUndo: false, canRedo: false } });
  expect(page.asked.slice(-2)).toEqual([
    { type: 'compare', id: 0 },
    { type: 'compare', id: null },
  ]);
});

describe('opening another run', () => {
  /** Returns the names of the opened scenarios in order. */
  const begun = (asked: readonly ToRunWorker[]): readonly unknown[] =>
    asked.flatMap((message) =>
      message.type === 'open' && message.choice.kind === 'given' ? [message.choice.scenario.name] : [],
    );

  test('opens the latest request even if an earlier one loads more slowly', async () => {
    const page = openedAt('#/1/first-look?t=9s');
    page.open();
    page.session.openScenario({ name: 'kill-the-leader' });
    page.session.openScenario({ name: 'first-look' });
    await settled();
    expect(begun(page.asked)).toEqual(['first-look', 'first-look']);
  });

  test('ignores messages and crashes from the previous run', async () => {
    const page = openedAt('#/1/first-look?t=9s');
    page.open();
    const say = async (): Promise<void> => {
      page.views[0]?.postMessage({ type: 'delta', delta: { nowUs: 1 } });
      await new Promise((resolve) => setTimeout(resolve, 20));
    };
    const onActivity = (name: string): number =>
      page.notifications.filter(([notifications]) => notifications === name).length;
    await say();
    await vi.waitFor(() => expect(onActivity('view')).toBe(1), { timeout: 30_000 });
    page.session.openScenario({ name: 'my-own' });
    await say();
    expect(onActivity('view')).toBe(1);
    page.session.openScenario({ name: 'first-look' });
    page.workers[0]?.onerror?.({ message: 'too late' } as ErrorEvent);
    expect(onActivity('failed')).toBe(0);
  });

  test('resolves all pending commands', async () => {
    const page = openedAt('#/1/first-look?t=9s');
    page.open();
    const outcome = page.session.send({ type: 'killProcess', machine: 'b1' });
    page.session.openScenario({ name: 'first-look' });
    expect(await outcome).toMatchObject({ ok: false });
  });
});

test('defers a share request until the run is open', async () => {
  const page = openedAt('#/1/first-look?t=9s');
  void page.session.requestRun();
  await settled();
  expect(page.asked.map(({ type }) => type)).toEqual(['open']);
  page.open();
  await settled();
  expect(page.asked.at(-1)?.type).toBe('share');
});

describe('requestRun rejects with a reason', () => {
  test.each(['starts', 'stands'])('when another run is opened while it %s', async (state) => {
    const page = openedAt('#/1/first-look?t=9s');
    if (state === 'stands') page.open();
    const run = page.session.requestRun();
    page.session.openScenario({ name: 'first-look' });
    await expect(run).rejects.toMatchObject({ reason: 'replaced' });
  });

  test('when the run fails to start', async () => {
    const page = openedAt('#/1/first-look?t=9s');
    const run = page.session.requestRun();
    page.say({
      type: 'failed',
      failure: { kind: 'assertion', where: 'start', message: 'no', atUs: 0, replayLink: null },
    });
    await expect(run).rejects.toMatchObject({ reason: 'notStarted' });
    await expect(page.session.requestRun()).rejects.toMatchObject({ reason: 'notStarted' });
  });

  test('when the Worker crashes, after which another run can still be opened', async () => {
    const page = openedAt('#/1/first-look?t=9s');
    page.open();
    const run = page.session.requestRun();
    page.workers[0]?.onerror?.(Object.assign(new Event('error'), { message: 'out of memory' }) as ErrorEvent);
    await expect(run).rejects.toMatchObject({ reason: 'died' });
    page.session.openScenario({ name: 'my-own' });
    await settled();
    expect(page.workers).toHaveLength(2);
  });
});

/** Creates a page whose history responds to seeks immediately, and records its requests over 20 ms frames. */
function pacedPage() {
  const page = openedAt('#/1/first-look?t=9s');
  const posted = vi.spyOn(MessagePort.prototype, 'postMessage').mockImplementation(function (
    this: MessagePort,
    message: ToViewPort,
  ) {
    const data: FromViewPort = {
      type: 'looked',
      atUs: 0,
      atHead: false,
      lastActionUs: null,
      headUs: 9_000_000,
      hash: '',
      kept: INITIAL_TIME_STATUS.kept,
    };
    if (message.type === 'look') this.onmessage?.({ data } as MessageEvent);
  });
  onTestFinished(() => {
    posted.mockRestore();
    page.views[0]?.close();
  });
  const pass = (fromMs: number, frameCount: number) => {
    posted.mockClear();
    page.asked.length = 0;
    for (let i = 0; i < frameCount; i++) page.frames.at(-1)?.(fromMs + i * 20);
    return { ofHistory: posted.mock.calls.map(([message]) => message as ToViewPort), ofRun: [...page.asked] };
  };
  page.open();
  return { ...page, pass };
}

test('throttles frames while time advances, and sends one more frame when it stops', () => {
  const { session, say, pass } = pacedPage();
  say({ type: 'status', status: { ...STATUS, playing: true, needsFrames: true } });
  expect(pass(0, 10).ofHistory).toHaveLength(10);
  session.throttleViews(100);
  expect(pass(1000, 10)).toEqual({
    ofHistory: [{ type: 'want' }, { type: 'want' }],
    ofRun: [
      { type: 'frame', wallMs: 1000 },
      { type: 'frame', wallMs: 1100 },
    ],
  });
  say({ type: 'status', status: STATUS });
  expect(pass(1200, 1).ofHistory).toEqual([{ type: 'want' }]);
});

test('throttles history replay without losing time', () => {
  const { session, pass } = pacedPage();
  session.seekTo(0);
  session.replayHistory();
  session.throttleViews(110);
  const looks = pass(0, 13).ofHistory.flatMap((message) => (message.type === 'look' ? message.at : []));
  expect(looks).toEqual([0, 120_000, 240_000].map((atUs) => ({ kind: 'moment', atUs })));
});

describe('a run that another tab keeps in memory', () => {
  const WAITING = { ...STATUS, storageReason: 'second-tab' } as const;
  const STORED = { ...STATUS, storage: 'indexeddb' } as const;

  function waitingAt(hash: string, runId: number | null = null) {
    const page = openedAt(hash, runId);
    page.say({ type: 'status', status: WAITING });
    const free = (use: 'used' | 'untouched'): void => [...page.lockWatchers].forEach((onFree) => onFree(use));
    return { ...page, free };
  }

  test.each([
    ['an untouched link', '#/1/first-look', null, 'untouched'],
    ['the used substitute of the latest run', '', null, 'used'],
    ['the used substitute of its own run', '#/1/first-look', 7, 'used'],
  ] as const)('is stored in place if it is %s', (_, hash, runId, use) => {
    const page = waitingAt(hash, runId);
    page.free(use);
    expect(page.asked.map(({ type }) => type)).toEqual(['open', 'takeOver']);
    page.say({ type: 'stored', runId: 8 });
    page.say({ type: 'status', status: STORED });
    expect(page.remembered).toEqual([8]);
    expect(page.lockWatchers.size).toBe(0);
  });

  test.each([7, null])('gives way to stored run %s if the user has not touched it', (runId) => {
    const page = waitingAt('', runId);
    page.free('untouched');
    expect(page.notifications.at(-1)?.[0]).toBe('restoring');
    expect(page.asked.at(-1)).toMatchObject({
      type: 'open',
      choice: { kind: 'resume', ...(runId === null ? {} : { runId }) },
    });
    expect(page.lockWatchers.size).toBe(0);
  });

  test('keeps waiting if a third tab was quicker', () => {
    const page = waitingAt('#/1/first-look');
    page.free('used');
    page.say({ type: 'status', status: WAITING });
    expect(page.lockWatchers.size).toBe(1);
  });

  test('is not stored before its machines run', () => {
    const page = waitingAt('#/1/first-look');
    page.say({ type: 'status', status: { ...WAITING, host: 'in-process' } });
    page.free('used');
    expect(page.asked.map(({ type }) => type)).toEqual(['open']);
  });

  test('stops waiting when it closes, fails or is left for another run', () => {
    const pages = [waitingAt(''), waitingAt(''), waitingAt('')] as const;
    expect(pages.map(({ lockWatchers }) => lockWatchers.size)).toEqual([1, 1, 1]);
    pages[0].session.close();
    pages[1].say({ type: 'failed', failure: { kind: 'assertion', where: '', message: '', atUs: 0, replayLink: null } });
    pages[2].session.continueInMemory();
    expect(pages.map(({ lockWatchers }) => lockWatchers.size)).toEqual([0, 0, 0]);
  });

  test('waits longer for the lock if this tab had it before', () => {
    const patient = { type: 'open', lockGraceMs: expect.any(Number) };
    expect(openedAt('', 7).asked[0]).toMatchObject(patient);
    const page = openedAt('');
    expect(page.asked[0]).not.toMatchObject(patient);
    page.say({ type: 'status', status: STORED });
    page.session.continueInMemory();
    expect(page.asked.at(-1)).toMatchObject(patient);
  });
});
