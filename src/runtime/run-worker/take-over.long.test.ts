import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { FromRunWorker, RunStatus } from '../api/messages.ts';
import { openRuns } from '../storage/open-runs.ts';
import type { RunsStore } from '../storage/runs-contract.ts';
import { sharedLocks } from '../storage/shared-locks.test-support.ts';
import { killOf, linkWith, MOMENT_US, opened, RELOAD, stubBrowserStorage } from './open-run.test-support.ts';

vi.mock('./spawn-workers.ts');
vi.mock('./history-port.ts');
stubBrowserStorage();

type Tab = Awaited<ReturnType<typeof opened>>;

let locks = sharedLocks();
beforeEach(() => {
  locks = sharedLocks();
  vi.stubGlobal('navigator', { locks });
});
afterEach(() => void vi.restoreAllMocks());

async function otherTab(): Promise<RunsStore> {
  const result = await openRuns({ locks });
  if (!result.ok) throw new Error(result.problem.message);
  return result.store;
}

async function waitingTab(): Promise<Tab> {
  const tab = await opened(linkWith(killOf('b1', 30_000_000)), () => false);
  expect(await tab.workersReady()).toMatchObject({ status: { storage: 'memory', storageReason: 'second-tab' } });
  expect(tab.notifications[0]).toMatchObject({ type: 'opened', runId: null });
  return tab;
}

/** Sends a message, and returns the next message of the given type. */
function ask(tab: Tab, message: Parameters<Tab['page']['post']>[0], type: FromRunWorker['type']) {
  tab.notifications.length = 0;
  tab.page.post(message);
  return tab.heard((answer) => answer.type === type);
}

async function takeOver(tab: Tab): Promise<RunStatus | null> {
  const answer = await ask(tab, { type: 'takeOver' }, 'status');
  return answer.type === 'status' ? answer.status : null;
}

const kill = (tab: Tab, machine: string, pastUs: number | null = null) =>
  ask(tab, { type: 'command', request: 1, command: { type: 'killProcess', machine }, pastUs }, 'commandDone');

async function reload(tab: Tab): Promise<Tab> {
  await ask(tab, { type: 'close' }, 'closed');
  return opened(RELOAD, () => false);
}

test('stores the commands, branches and position from before and after the takeover', async () => {
  const other = await otherTab();
  const tab = await waitingTab();
  await kill(tab, 'b2', MOMENT_US - 1_000_000);
  await ask(tab, { type: 'renameBranch', id: 1, name: 'Mine' }, 'branches');
  await other.close();
  expect(await takeOver(tab)).toMatchObject({ storage: 'indexeddb', storageReason: null });
  expect(tab.notifications).toContainEqual({ type: 'stored', runId: 1 });
  await kill(tab, 'b3');
  await tab.frames(3);
  tab.page.post({ type: 'pause' });
  const before = await tab.shared();
  expect(await tab.recentRuns()).toMatchObject([{ id: 1, isOpen: true, commandCount: 3, branchCount: 2 }]);
  const again = await reload(tab);
  expect(await again.shared()).toEqual(before);
  expect(again.notifications[0]).toMatchObject({ runId: 1, status: { playing: false } });
  expect(again.notifications[1]).toMatchObject({ status: { openBranch: 1, branches: [{}, { name: 'Mine' }] } });
});

test('stores a command that is issued while the run is being copied', async () => {
  const other = await otherTab();
  const tab = await waitingTab();
  await other.close();
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(function (this: IDBObjectStore, row) {
    tab.page.post({ type: 'command', request: 1, command: { type: 'killProcess', machine: 'b2' }, pastUs: null });
    return this.add(row);
  });
  await ask(tab, { type: 'takeOver' }, 'commandDone');
  expect(await tab.recentRuns()).toMatchObject([{ commandCount: 2 }]);
});

test('boots the machines from stored disks after a power cut that follows the takeover', async () => {
  const other = await otherTab();
  const tab = await waitingTab();
  await other.close();
  await takeOver(tab);
  const command = { type: 'siteReload', flushSequences: {} } as const;
  await ask(tab, { type: 'command', request: 1, command, pastUs: null }, 'commandDone');
  await vi.waitUntil(() => tab.frames(1).then(() => tab.bootedFromDisk.includes('b2')), 20_000);
  expect(tab.notifications.filter(({ type }) => type === 'failed')).toEqual([]);
});

test('lets one of two waiting tabs take over, and the other after it', async () => {
  const other = await otherTab();
  const [second, third] = [await waitingTab(), await waitingTab()];
  await other.close();
  expect(await takeOver(second)).toMatchObject({ storage: 'indexeddb' });
  expect(await takeOver(third)).toMatchObject({ storageReason: 'second-tab' });
  await ask(second, { type: 'close' }, 'closed');
  expect(await takeOver(third)).toMatchObject({ storage: 'indexeddb' });
  expect(await third.recentRuns()).toHaveLength(2);
});

test('continues in memory and releases the lock if storage fails during the takeover', async () => {
  const other = await otherTab();
  const tab = await waitingTab();
  await other.close();
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(() => {
    throw new DOMException('no room', 'QuotaExceededError');
  });
  expect(await takeOver(tab)).toMatchObject({ storage: 'memory', storageReason: 'full' });
  expect(await kill(tab, 'b2')).toMatchObject({ outcome: { ok: true } });
  expect(await (await otherTab()).listRuns()).toEqual([]);
});

test('releases the lock if storage fails while the run opens', async () => {
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(() => {
    throw new DOMException('no room', 'QuotaExceededError');
  });
  expect((await opened(linkWith())).notifications[0]).toMatchObject({ status: { storageReason: 'full' } });
  expect(locks.count()).toBe(0);
});

test('withdraws its request for the lock when it closes', async () => {
  const other = await otherTab();
  const tab = await waitingTab();
  tab.page.post({ type: 'takeOver' });
  tab.page.post({ type: 'close' });
  await tab.shared({ atUs: 0, hash: '' });
  await other.close();
  expect(await (await otherTab()).listRuns()).toEqual([]);
});

test('never stores a run that is in memory by choice', async () => {
  const tab = await opened(linkWith(), () => false, true);
  await tab.workersReady();
  const request = vi.spyOn(locks, 'request');
  expect(await takeOver(tab)).toMatchObject({ storage: 'memory', storageReason: null });
  expect(request).not.toHaveBeenCalled();
});

test('releases the lock for the tab’s next run without waiting for machines that are still starting', async () => {
  const left = await opened(linkWith());
  left.page.post({ type: 'close' });
  await vi.waitUntil(() => locks.count() === 0, 20_000);
  expect((await opened(linkWith())).notifications[0]).toMatchObject({ status: { storage: 'indexeddb' } });
});
