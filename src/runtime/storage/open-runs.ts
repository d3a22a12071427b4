import { openIndexedDbRuns } from './indexed-db-runs.ts';
import { destroyDatabase } from './indexed-db-disk.ts';
import type { OpenResult, StorageFailure } from './contract.ts';
import {
  type RunId,
  type RunsStore,
  machineDatabaseName,
  MACHINE_DATABASE_PREFIX,
  RUNS_DATABASE,
} from './runs-contract.ts';
import { toStorageFailure } from './storage-failure.ts';

/** The part of the Web Locks API that is used. */
export interface Locks {
  request(name: string, options: { readonly signal: AbortSignal }, held: () => Promise<void>): Promise<unknown>;
}

export interface OpenRunsOptions {
  /** `navigator.locks`, which is undefined outside a secure context. */
  readonly locks: Locks | undefined;
  /** How long to wait for the previous page to release the lock, in wall time. */
  readonly graceMs?: number | undefined;
  /** Ends the wait for the lock early. */
  readonly signal?: AbortSignal;
  readonly database?: string;
}

const DEFAULT_GRACE_MS = 500;
const OTHER_TAB: StorageFailure = { kind: 'otherTab', message: 'Another Highwater tab is using the stored runs.' };
const NO_LOCKS: StorageFailure = {
  kind: 'refused',
  message: 'This page is not in a secure context, so it cannot lock its storage against other tabs.',
};

/**
 * Opens the runs store exclusively, holding a Web Lock until the store or page closes. Fails with `otherTab` if another
 * tab holds the lock.
 */
export async function openRuns(options: OpenRunsOptions): Promise<OpenResult<RunsStore>> {
  const database = options.database ?? RUNS_DATABASE;
  if (options.locks === undefined) return { ok: false, problem: NO_LOCKS };
  const lock = await takeLock(options.locks, database, options);
  if (typeof lock !== 'function') return { ok: false, problem: lock };
  const opened = await openIndexedDbRuns(database);
  if (!opened.ok) {
    lock();
    return opened;
  }
  return { ok: true, store: releasingOnClose(opened.store, lock) };
}

/** Acquires the lock and returns its release function, or why it is not available. */
function takeLock(
  locks: Locks,
  name: string,
  { graceMs = DEFAULT_GRACE_MS, signal }: OpenRunsOptions,
): Promise<(() => void) | StorageFailure> {
  return new Promise((resolve) => {
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), graceMs);
    signal?.addEventListener('abort', () => controller.abort());
    const held = (): Promise<void> => {
      clearTimeout(timer);
      return new Promise((release) => resolve(release));
    };
    locks.request(name, { signal: controller.signal }, held).catch((error: unknown) => {
      clearTimeout(timer);
      resolve(controller.signal.aborted ? OTHER_TAB : toStorageFailure(error));
    });
  });
}

function releasingOnClose(store: RunsStore, release: () => void): RunsStore {
  return {
    createRun: (run) => store.createRun(run),
    copyRun: (stored) => store.copyRun(stored),
    updateRun: (id, change) => store.updateRun(id, change),
    listRuns: () => store.listRuns(),
    loadRun: (id) => store.loadRun(id),
    appendCommands: (at, issued) => store.appendCommands(at, issued),
    putSyncPoint: (at, mark) => store.putSyncPoint(at, mark),
    fork: (from, commandCount, facts) => store.fork(from, commandCount, facts),
    renameBranch: (at, name) => store.renameBranch(at, name),
    deleteBranch: (at) => store.deleteBranch(at),
    openBranch: (run, open) => store.openBranch(run, open),
    deleteRun: (id) => store.deleteRun(id),
    async close() {
      await store.close();
      release();
    },
  };
}

/**
 * Deletes every disk database except those of one generation of one run. Disks are recomputed when a run opens, so nothing is lost. A database that is still open remains until the next cleanup.
 */
export async function destroyOtherDisks(run: RunId, disks: number): Promise<void> {
  if (typeof indexedDB === 'undefined' || typeof indexedDB.databases !== 'function') return;
  const inUse = machineDatabaseName(run, '', disks);
  const names = (await indexedDB.databases()).flatMap(({ name }) =>
    name?.startsWith(MACHINE_DATABASE_PREFIX) === true && !name.startsWith(inUse) ? [name] : [],
  );
  await Promise.allSettled(names.map(destroyDatabase));
}
