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
import { serveRecentRuns } from './recent-runs.ts';

export interface PersistedRun {
  /** Null if the run is stored in memory. */
  readonly store: RunsStore | null;
  readonly plan: Plan;
  readonly runId: RunId | null;
  /** Why the run is stored in memory, or null if it is persisted or memory was requested. */
  readonly problem: StorageFailure['kind'] | null;
}

/** The delay before obsolete disks are deleted, which lets their Workers close them. */
const DISK_CLEANUP_DELAY_MS = 3000;

/** Persists a run in IndexedDB, and falls back to memory if IndexedDB is unavailable or fails. */
export class RunPersistence {
  storage: 'indexeddb' | 'memory';
  reason: RunStatus['storageReason'];
  readonly journal: RunJournal;
  private readonly kept: PersistedRun;
  private branch: number;
  private disks: number;
  private isClosed = false;
  private borrowing: Promise<readonly RecentRun[] | null> = Promise.resolve(null);
  /** Continues the run in memory from its current time. */
  private readonly moveToMemory: () => void;

  constructor(retained: PersistedRun, moveToMemory: () => void) {
    this.kept = retained;
    this.moveToMemory = moveToMemory;
    this.storage = retained.store === null ? 'memory' : 'indexeddb';
    this.reason = retained.problem !== null ? reasonOf(retained.problem) : retained.plan.warning;
    ({ branch: this.branch, disks: this.disks } = retained.plan.open);
    this.journal = {
      appendCommands: (issued) =>
        this.write((store, run) => store.appendCommands({ run, branch: this.branch }, issued)),
      mark: (mark) => this.write((store, run) => store.putSyncPoint({ run, branch: this.branch }, mark)),
    };
  }

  toMemory(kind: StorageFailure['kind']): void {
    if (this.storage === 'memory') return;
    this.storage = 'memory';
    this.reason = reasonOf(kind);
    this.moveToMemory();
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
      await this.write(
        async (store, run) =>
          void (await store.fork({ run, branch: parent ?? 0 }, sharedCount, { forkUs, name, scriptFromUs })),
      );
    }
    this.branch = line.id;
  }

  /** Records the open branch, so that a reload resumes it, and schedules the deletion of all other disks. */
  async arrived(): Promise<void> {
    const { disks, branch, runId } = this;
    await this.write((store, run) => store.openBranch(run, { branch, disks }));
    if (runId === null || this.storage === 'memory') return;
    setTimeout(() => {
      if (this.disks === disks) void destroyOtherDisks(runId, disks);
    }, DISK_CLEANUP_DELAY_MS);
  }

  /** Records the exact time and whether playback is paused, so that a reload restores both. */
  savePosition(
    atUs: InstantUs,
    { isPaused, viewedUs }: { readonly isPaused: boolean; readonly viewedUs: InstantUs | null },
  ): Promise<void> {
    return this.write((store, run) =>
      store.putSyncPoint(
        { run, branch: this.branch },
        { atUs, flushSequences: {}, isPaused, ...(viewedUs === null ? {} : { viewedUs }) },
      ),
    );
  }

  /** Returns null if the runs are not stored, as in a second tab. */
  async recentRuns(action: RecentRunsAction): Promise<readonly RecentRun[] | null> {
    const { store, problem } = this.kept;
    if (store !== null) return this.serveFrom(store, action);
    if (problem !== null) return null;
    // A draft, an exercise or a case is in memory by choice, so it opens the store for one request at a time.
    this.borrowing = this.borrowing.then(async () => {
      const opened = await openRuns({ locks: navigator.locks });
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
    this.isClosed = true;
    await this.borrowing;
    await this.kept.store?.close();
  }

  get runId(): RunId | null {
    return this.kept.runId;
  }

  rename(branch: number, name: string): Promise<void> {
    return this.write((store, run) => store.renameBranch({ run, branch }, name));
  }

  async forget(branches: readonly number[]): Promise<void> {
    // Delete children before their parents.
    for (const branch of branches.slice().reverse())
      await this.write((store, run) => store.deleteBranch({ run, branch }));
  }

  /** Performs a write, and falls back to memory on a storage error. */
  private async write(work: (store: RunsStore, run: BranchOfRun['run']) => Promise<void>): Promise<void> {
    const { store, runId } = this.kept;
    if (store === null || runId === null || this.storage === 'memory' || this.isClosed) return;
    try {
      await work(store, runId);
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
