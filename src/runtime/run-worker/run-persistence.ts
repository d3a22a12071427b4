import type { RunJournal } from '../workers/conductor.ts';
import type { MachineStorage } from '../workers/messages.ts';
import { StorageError, type StorageFailure } from '../storage/contract.ts';
import { destroyMachineDatabases } from '../storage/open-runs.ts';
import { machineDatabaseName, type BranchOfRun, type RunId, type RunsStore } from '../storage/runs-contract.ts';
import type { BranchState } from './branches.ts';
import type { RunStatus } from '../api/messages.ts';
import type { Plan } from './plan-run.ts';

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
  /** True while the disks are those of an earlier page, until a branch gets its own. */
  private usesResumedDisks = true;
  /** Continues the run in memory from its current time. */
  private readonly moveToMemory: () => void;

  constructor(retained: PersistedRun, moveToMemory: () => void) {
    this.kept = retained;
    this.moveToMemory = moveToMemory;
    this.storage = retained.store === null ? 'memory' : 'indexeddb';
    this.reason = retained.problem !== null ? reasonOf(retained.problem) : storageNoticeOf(retained.plan);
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
    const { runId, plan } = this.kept;
    if (this.storage === 'memory' || runId === null) return { kind: 'memory' };
    const database = machineDatabaseName(runId, host, this.disks);
    const flushSequence =
      !this.usesResumedDisks || plan.evicted.includes(host) ? undefined : plan.flushSequences?.[host];
    return flushSequence === undefined
      ? { kind: 'indexeddb', database, fresh: true }
      : { kind: 'indexeddb', database, fresh: false, flushSequence };
  }

  /** Switches the journal to another branch and gives the machines new disks. */
  async switchToBranch(line: BranchState, isNew: boolean): Promise<void> {
    this.usesResumedDisks = false;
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

  /**
   * Records that all machines have their disks, so that a reload resumes this branch. `hosts` lists the machines whose
   * disks survive the later cleanup.
   */
  async arrived(hosts: () => readonly string[]): Promise<void> {
    const { disks, branch } = this;
    await this.write((store, run) => store.openBranch(run, { branch, disks }));
    const { runId } = this.kept;
    if (runId === null || this.storage === 'memory') return;
    setTimeout(() => {
      if (this.disks === disks)
        void destroyMachineDatabases(
          runId,
          hosts().map((host) => machineDatabaseName(runId, host, disks)),
        );
    }, DISK_CLEANUP_DELAY_MS);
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
    if (store === null || runId === null || this.storage === 'memory') return;
    try {
      await work(store, runId);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.toMemory(error.problem.kind);
    }
  }
}

/** Returns the storage notice for a persisted run, if any. */
function storageNoticeOf({ afterOtherEngine, evicted }: Plan): RunStatus['storageReason'] {
  if (afterOtherEngine === true) return 'other-engine';
  return evicted.length > 0 ? 'evicted' : null;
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
