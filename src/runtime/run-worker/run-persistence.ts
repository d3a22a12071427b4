import { required } from '../../engine/kernel/assert.ts';
import type { RunJournal } from '../workers/conductor.ts';
import type { MachineStorage } from '../workers/messages.ts';
import { StorageError, type StorageFailure } from '../storage/contract.ts';
import { destroyOtherDisks, openRuns } from '../storage/open-runs.ts';
import { machineDatabaseName, type BranchOfRun, type RunId, type RunsStore } from '../storage/runs-contract.ts';
import type { BranchState } from './branches.ts';
import type { RunStatus } from '../api/messages.ts';
import type { Plan } from './plan-run.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { RecentRunsAction, RecentRun } from '../api/recent-runs.ts';
import { evictUnchangedRuns, serveRecentRuns } from './recent-runs.ts';

export interface PersistedRun {
  /** A store in memory while another tab has the stored runs. Null if the run is in memory for another reason. */
  readonly store: RunsStore | null;
  readonly plan: Plan;
  readonly runId: RunId | null;
  /** Why the run is stored in memory, or null if it is persisted or memory was requested. */
  readonly problem: StorageFailure['kind'] | null;
}

/** The delay before obsolete disks are deleted, which lets their Workers close them. */
const DISK_CLEANUP_DELAY_MS = 3000;

/**
 * Persists a run in IndexedDB, and falls back to memory if IndexedDB is unavailable or fails. A run that another tab
 * kept out of IndexedDB can move there later.
 */
export class RunPersistence {
  storage: 'indexeddb' | 'memory';
  reason: RunStatus['storageReason'];
  readonly journal: RunJournal;
  private kept: PersistedRun;
  private branch: number;
  private disks: number;
  private readonly closing = new AbortController();
  private takingOver: Promise<void> | null = null;
  /** Writes wait for this while the run is copied to IndexedDB. */
  private copying: Promise<void> | null = null;
  private borrowing: Promise<readonly RecentRun[] | null> = Promise.resolve(null);
  /** Boots the machines again at the current time, with their disks where `storageOf` now says. */
  private readonly moveDisks: () => void;

  constructor(retained: PersistedRun, moveDisks: () => void) {
    this.kept = retained;
    this.moveDisks = moveDisks;
    this.storage = retained.store === null || retained.problem !== null ? 'memory' : 'indexeddb';
    this.reason = retained.problem !== null ? reasonOf(retained.problem) : retained.plan.warning;
    ({ branch: this.branch, disks: this.disks } = retained.plan.open);
    this.journal = {
      appendCommands: (issued) => this.write((store, at) => store.appendCommands(at, issued)),
      mark: (mark) => this.write((store, at) => store.putSyncPoint(at, mark)),
    };
  }

  toMemory(kind: StorageFailure['kind']): void {
    if (this.storage === 'memory') return;
    this.storage = 'memory';
    this.reason = reasonOf(kind);
    this.moveDisks();
  }

  /**
   * Moves a run that waits for another tab to IndexedDB. It keeps waiting if the lock is taken, and stays in memory for
   * good after a storage error.
   */
  takeOver(): Promise<void> {
    if (!this.isWaiting || this.closing.signal.aborted) return Promise.resolve();
    this.takingOver ??= openRuns({ locks: navigator.locks, signal: this.closing.signal })
      .then((opened) => (opened.ok ? (this.copying = this.copyTo(opened.store)) : this.stayInMemory(opened.problem)))
      .finally(() => (this.takingOver = this.copying = null));
    return this.takingOver;
  }

  private async copyTo(store: RunsStore): Promise<void> {
    try {
      const { store: memory, runId, plan } = this.kept;
      const stored = required(runId === null ? null : await memory?.loadRun(runId), 'the run in memory');
      const copyId = await store.copyRun({ ...stored, run: { ...stored.run, openedAtMs: Date.now() } });
      await evictUnchangedRuns(store);
      this.kept = { store, plan, runId: copyId, problem: null };
      this.storage = 'indexeddb';
      this.reason = null;
      if (!this.closing.signal.aborted) this.moveDisks();
      this.scheduleDiskCleanup();
    } catch (error) {
      await store.close();
      if (!(error instanceof StorageError)) throw error;
      this.stayInMemory(error.problem);
    }
  }

  private stayInMemory({ kind }: StorageFailure): void {
    if (kind === 'otherTab') return;
    this.kept = { ...this.kept, store: null, runId: null, problem: kind };
    this.reason = reasonOf(kind);
  }

  private get isWaiting(): boolean {
    return this.kept.problem === 'otherTab';
  }

  storageOf(host: string): MachineStorage {
    const { runId } = this.kept;
    if (this.storage === 'memory' || runId === null) return { kind: 'memory' };
    return { kind: 'indexeddb', database: machineDatabaseName(runId, host, this.disks) };
  }

  /** Switches the journal to another branch and gives the machines new disks. */
  async switchToBranch(line: BranchState, isNew: boolean): Promise<void> {
    this.disks += 1;
    if (isNew) {
      const { forkUs, name, scriptFromUs, parent, sharedCount } = line;
      await this.write(async (store, { run }) => {
        await store.fork({ run, branch: parent ?? 0 }, sharedCount, { forkUs, name, scriptFromUs });
      });
    }
    this.branch = line.id;
  }

  /** Records the open branch, so that a reload resumes it, and schedules the deletion of all other disks. */
  async arrived(): Promise<void> {
    const { disks } = this;
    await this.write((store, { run, branch }) => store.openBranch(run, { branch, disks }));
    this.scheduleDiskCleanup();
  }

  private scheduleDiskCleanup(): void {
    const { disks, runId } = this;
    if (runId === null || this.storage === 'memory') return;
    setTimeout(() => {
      if (this.disks === disks && !this.closing.signal.aborted) void destroyOtherDisks(runId, disks);
    }, DISK_CLEANUP_DELAY_MS);
  }

  /** Records the exact time and whether playback is paused, so that a reload restores both. */
  savePosition(
    atUs: InstantUs,
    { isPaused, viewedUs }: { readonly isPaused: boolean; readonly viewedUs: InstantUs | null },
  ): Promise<void> {
    return this.write((store, at) =>
      store.putSyncPoint(at, { atUs, flushSequences: {}, isPaused, ...(viewedUs === null ? {} : { viewedUs }) }),
    );
  }

  /** Returns null if the runs are not stored, as in a second tab. */
  async recentRuns(action: RecentRunsAction): Promise<readonly RecentRun[] | null> {
    const { store, problem } = this.kept;
    if (problem !== null) return null;
    if (store !== null) return this.serveFrom(store, action);
    // A draft, an exercise or a case is in memory by choice, so it opens the store for one request at a time.
    this.borrowing = this.borrowing.then(async () => {
      const opened = await openRuns({ locks: navigator.locks, signal: this.closing.signal });
      if (!opened.ok) return null;
      try {
        return await this.serveFrom(opened.store, action);
      } finally {
        await opened.store.close();
      }
    });
    return this.borrowing;
  }

  private async serveFrom(store: RunsStore, action: RecentRunsAction): Promise<readonly RecentRun[] | null> {
    try {
      return await serveRecentRuns(store, this.runId, action);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.toMemory(error.problem.kind);
      return null;
    }
  }

  /** Finishes the pending writes and releases the store for the next run. Later writes are ignored. */
  async close(): Promise<void> {
    this.closing.abort();
    await Promise.all([this.borrowing, this.takingOver]);
    await this.kept.store?.close();
  }

  get runId(): RunId | null {
    return this.isWaiting ? null : this.kept.runId;
  }

  rename(branch: number, name: string): Promise<void> {
    return this.write((store, { run }) => store.renameBranch({ run, branch }, name));
  }

  async forget(branches: readonly number[]): Promise<void> {
    // Delete children before their parents.
    for (const branch of branches.slice().reverse())
      await this.write((store, { run }) => store.deleteBranch({ run, branch }));
  }

  /** Performs a write, and falls back to memory on a storage error. */
  private async write(work: (store: RunsStore, open: BranchOfRun) => Promise<void>): Promise<void> {
    const { branch } = this;
    if (this.closing.signal.aborted) return;
    if (this.copying !== null) await this.copying;
    const { store, runId } = this.kept;
    if (store === null || runId === null || (this.storage === 'memory' && !this.isWaiting)) return;
    try {
      await work(store, { run: runId, branch });
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.toMemory(error.problem.kind);
    }
  }
}

function reasonOf(error: StorageFailure['kind']): RunStatus['storageReason'] {
  switch (error) {
    case 'otherTab':
      return 'second-tab';
    case 'quota':
      return 'full';
    case 'refused':
    case 'blocked':
      return 'refused';
    default:
      return 'failed';
  }
}
