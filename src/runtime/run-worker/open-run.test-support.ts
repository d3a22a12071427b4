import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, vi } from 'vitest';
import { codecsFor } from '../compression/load-codecs.ts';
import { codecs } from '../compression/loaded-codecs.ts';
import { StorageError } from '../storage/contract.ts';
import { serveHistory } from '../workers/history.ts';
import { loadPrograms } from '../workers/load-programs.ts';
import { serveMachine } from '../workers/machine-host.ts';
import type { FromHistory, FromMachine, ToHistory, ToMachine } from '../workers/messages.ts';
import { openDevice } from '../workers/open-device.ts';
import { portPair } from '../workers/ports.test-support.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { SharedCommand, SharedRun } from '../../scenario/links/shared-run.ts';
import { historyPort } from './history-port.ts';
import type { FromRunWorker, RunRequest, RunChoice, ToRunWorker } from '../api/messages.ts';
import { serveRun } from './serve-run.ts';
import { spawnMachine } from './spawn-workers.ts';
import type { RecentRunsAction, RecentRun } from '../api/recent-runs.ts';
import { programsOf } from '../../engine/world/new-world.ts';

/** Gives each test an empty IndexedDB, and a lock that is always granted, as it is after a reload. */
export function stubBrowserStorage(): void {
  vi.stubGlobal('navigator', {
    locks: { request: (_name: string, _options: unknown, held: () => Promise<void>) => held() },
  });
  // A run deletes the disks of other runs on a timer. Here that timer outlives its test, and must not find the next
  // test's disks, so the databases are not listed.
  const databases = (): Promise<IDBDatabaseInfo[]> => Promise.resolve([]);
  beforeEach(() => void vi.stubGlobal('indexedDB', Object.assign(new IDBFactory(), { databases })));
}

export const MOMENT_US = 40_000_000;

export const given: RunRequest = {
  scenario: firstLook,
  seed: 1,
  script: 'replaced',
  commands: [],
  momentUs: MOMENT_US,
  traceHash: null,
  branch: null,
};

export const killOf = (machine: string, atUs: number): SharedCommand => ({
  atUs,
  command: { type: 'killProcess', machine },
});

export const linkWith = (...commands: SharedCommand[]): RunChoice => ({ kind: 'given', ...given, commands });

export const RELOAD: RunChoice = { kind: 'resume', otherwise: given };

/**
 * Opens a run with all Workers in this thread. Machines selected by `slow` boot only when released, optionally with
 * `full` storage.
 * The test file must mock `spawn-workers.ts` and `history-port.ts`.
 */
export async function opened(choice: RunChoice, slow: (host: string) => boolean = () => true, inMemory = false) {
  let letBoot: (storage?: 'full') => void = () => undefined;
  const booting = new Promise<'full' | undefined>((resolve) => (letBoot = resolve));
  const booted: string[] = [];
  const bootedFromDisk: string[] = [];
  vi.mocked(spawnMachine).mockImplementation((host) => {
    const [port, end] = portPair<ToMachine, FromMachine>();
    serveMachine(end, {
      openDevice: async (boot) => {
        if (slow(host) && (await booting) === 'full' && boot.storage.kind !== 'memory')
          throw new StorageError({ kind: 'quota', message: 'no room' });
        const device = await openDevice(boot);
        (boot.storage.kind === 'left' ? bootedFromDisk : booted).push(host);
        return device;
      },
      codecsFor,
      programsOf: loadPrograms,
    });
    return port;
  });
  const [history, historyEnd] = portPair<ToHistory, FromHistory>();
  serveHistory(
    historyEnd,
    { opened: () => undefined, traced: () => undefined, advanced: () => undefined, failed: () => undefined },
    { codecs, programsOf },
  );
  vi.mocked(historyPort).mockReturnValue({ over: () => history, died: () => undefined });
  const [page, worker] = portPair<ToRunWorker, FromRunWorker>();
  const notifications: FromRunWorker[] = [];
  page.onMessage((message) => notifications.push(message));
  serveRun(worker);
  const unused = new MessageChannel().port1;
  page.post({ type: 'open', choice, historyPort: unused, inMemory, lockGraceMs: 0 }, [unused]);
  const heard = (is: (message: FromRunWorker) => boolean): Promise<FromRunWorker> =>
    vi.waitUntil(() => notifications.findLast(is), 20_000);
  await heard(({ type }) => type === 'opened');
  let [wallMs, request] = [-100, 0];
  return {
    recentRuns: async (action: RecentRunsAction = { type: 'list' }): Promise<readonly RecentRun[]> => {
      page.post({ type: 'recentRuns', request: ++request, action });
      const answer = await heard((message) => message.type === 'recentRuns' && message.request === request);
      return answer.type === 'recentRuns' ? (answer.runs ?? []) : [];
    },
    page,
    notifications,
    heard,
    booted,
    bootedFromDisk,
    letBoot,
    /** Sends frames 100 ms apart. The first advances no time. */
    frames: async (count: number): Promise<void> => {
      for (let frame = 0; frame < count; frame++) {
        page.post({ type: 'frame', wallMs: (wallMs += 100) });
        await new Promise((resolve) => setTimeout(resolve));
      }
    },
    workersReady: () =>
      heard((message) => message.type === 'failed' || (message.type === 'status' && message.status.host === 'workers')),
    shared: async (past: { atUs: number; hash: string } | null = null): Promise<SharedRun | null> => {
      page.post({ type: 'share', request: ++request, past });
      const answer = await heard((message) => message.type === 'shared' && message.request === request);
      return answer.type === 'shared' ? answer.run : null;
    },
  };
}
