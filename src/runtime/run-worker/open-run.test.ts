import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, expect, test, vi } from 'vitest';
import { codecsFor } from '../compression/load-codecs.ts';
import { codecs } from '../compression/loaded-codecs.ts';
import { hashOf, newPlayer, playUntil } from '../in-process/player.ts';
import { StorageError } from '../storage/contract.ts';
import { serveHistory } from '../workers/history.ts';
import { loadPrograms } from '../workers/load-programs.ts';
import { serveMachine } from '../workers/machine-host.ts';
import type { FromHistory, FromMachine, ToHistory, ToMachine } from '../workers/messages.ts';
import { openDevice } from '../workers/open-device.ts';
import { portPair } from '../workers/test-ports.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { SharedCommand, SharedRun } from '../../scenario/links/shared-run.ts';
import { historyPort } from './history-port.ts';
import type { FromRunWorker, RunRequest, RunChoice, ToRunWorker } from '../api/messages.ts';
import { serveRun } from './serve-run.ts';
import { spawnMachine } from './spawn-workers.ts';

vi.mock('./spawn-workers.ts');
vi.mock('./history-port.ts');
vi.stubGlobal('navigator', {
  locks: { request: (_name: string, _options: unknown, held: () => Promise<void>) => held() },
});
beforeEach(() => void vi.stubGlobal('indexedDB', new IDBFactory()));

const MOMENT_US = 40_000_000;
const given: RunRequest = {
  scenario: firstLook,
  seed: 1,
  script: 'replaced',
  commands: [],
  momentUs: MOMENT_US,
  traceHash: null,
  branch: null,
};
const killOf = (machine: string, atUs: number): SharedCommand => ({ atUs, command: { type: 'killProcess', machine } });
const linkWith = (...commands: SharedCommand[]): RunChoice => ({ kind: 'given', ...given, commands });
const RELOAD: RunChoice = { kind: 'resume', otherwise: given };

/**
 * Opens a run with all Workers in this thread. Machines selected by `slow` boot only when released, optionally with
 * `full` storage.
 */
async function opened(choice: RunChoice, slow: (host: string) => boolean = () => true) {
  let letBoot: (storage?: 'full') => void = () => undefined;
  const booting = new Promise<'full' | undefined>((resolve) => (letBoot = resolve));
  const booted: string[] = [];
  vi.mocked(spawnMachine).mockImplementation((host) => {
    const [port, end] = portPair<ToMachine, FromMachine>();
    serveMachine(end, {
      openDevice: async (boot) => {
        if (slow(host) && (await booting) === 'full' && boot.storage.kind !== 'memory')
          throw new StorageError({ kind: 'quota', message: 'no room' });
        return openDevice(boot).finally(() => booted.push(host));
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
    codecs,
  );
  vi.mocked(historyPort).mockReturnValue({ over: () => history, died: () => undefined });
  const [page, worker] = portPair<ToRunWorker, FromRunWorker>();
  const told: FromRunWorker[] = [];
  page.onMessage((message) => told.push(message));
  serveRun(worker);
  const unused = new MessageChannel().port1;
  page.post({ type: 'open', choice, historyPort: unused, inMemory: false }, [unused]);
  const heard = (is: (message: FromRunWorker) => boolean): Promise<FromRunWorker> =>
    vi.waitUntil(() => told.findLast(is), 20_000);
  await heard(({ type }) => type === 'opened');
  let [wallMs, request] = [-100, 0];
  return {
    page,
    told,
    heard,
    booted,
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

test('resumes at the opening time if reloaded before any disk is written', async () => {
  await opened(linkWith());
  const again = await opened(RELOAD, () => false);
  expect(await again.workersReady()).toMatchObject({ status: { storage: 'indexeddb', storageReason: null } });
  expect(await again.shared()).toMatchObject({ momentUs: MOMENT_US });
});

test('keeps the state of a machine whose disk was not written before a reload', async () => {
  const first = await opened(linkWith(), (host) => host !== 'b1');
  await vi.waitUntil(() => first.booted.includes('b1'), 20_000);
  const again = await opened(RELOAD, () => false);
  expect(await again.workersReady()).toMatchObject({ status: { storage: 'indexeddb', storageReason: null } });
  const untilUs = MOMENT_US + 5_000_000;
  again.page.post({ type: 'runTo', atUs: untilUs });
  while (((await again.shared())?.momentUs ?? untilUs) < untilUs) await again.frames(1);
  const player = newPlayer(
    { ...firstLook, commands: [{ atMs: MOMENT_US / 1000, command: { type: 'siteReload', flushSequences: {} } }] },
    { seed: 1 },
  );
  playUntil(player, untilUs / 1000);
  expect(await again.shared()).toMatchObject({ momentUs: untilUs, traceHash: hashOf(player) });
});

test('resumes at the paused time if the run was paused before its machines booted', async () => {
  const first = await opened(linkWith());
  await first.frames(11);
  first.page.post({ type: 'pause' });
  first.letBoot();
  await first.workersReady();
  expect(await (await opened(RELOAD, () => false)).shared()).toMatchObject({ momentUs: MOMENT_US });
});

test('issues queued commands in memory if storage fails during boot', async () => {
  const run = await opened(linkWith());
  await run.frames(3);
  const own = killOf('b2', MOMENT_US);
  run.page.post({ type: 'command', request: 1, command: own.command, pastUs: null });
  await run.frames(1);
  run.letBoot('full');
  expect(await run.workersReady()).toMatchObject({ status: { storage: 'memory', storageReason: 'full' } });
  expect(await run.shared()).toMatchObject({ commands: [own] });
});

test('includes a queued scripted command in a link made during boot', async () => {
  const scripted = killOf('b1', MOMENT_US + 1);
  const run = await opened(linkWith(scripted));
  await run.frames(3);
  expect(await run.shared({ atUs: 5_000_000, hash: '' })).toMatchObject({ commands: [scripted] });
});

test('undoes the queued command, not the previous one', async () => {
  const earlier = killOf('b1', 5_000_000);
  const run = await opened(linkWith(earlier));
  await run.frames(3);
  run.page.post({ type: 'command', request: 1, command: { type: 'killProcess', machine: 'b2' }, pastUs: null });
  run.page.post({ type: 'undo' });
  await run.frames(1);
  run.letBoot();
  await run.heard(({ type }) => type === 'travelled');
  expect(await run.shared()).toMatchObject({ momentUs: MOMENT_US, commands: [earlier] });
});

test('does not report reduced speed while machines boot', async () => {
  const run = await opened(linkWith(killOf('b1', MOMENT_US + 150_000)));
  await run.frames(20);
  expect(run.told.filter((message) => message.type === 'status' && message.status.reachedSpeed !== null)).toEqual([]);
});
