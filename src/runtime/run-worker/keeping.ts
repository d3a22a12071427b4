import type { RunJournal } from '../workers/conductor.ts';
import type { MachineStorage } from '../workers/messages.ts';
import { StorageError, type StorageProblem } from '../storage/contract.ts';
import { destroyMachineDatabases } from '../storage/open-runs.ts';
import { machineDatabaseName, type BranchOfRun, type RunId, type RunsStore } from '../storage/runs-contract.ts';
import type { BranchLine } from './branches.ts';
import type { RunStatus } from '../api/messages.ts';
import type { Plan } from './plan-run.ts';

export interface KeptRun {
  /** Null: the run is kept in memory. */
  readonly store: RunsStore | null;
  readonly plan: Plan;
  readonly runId: RunId | null;
  /** Why it is kept in memory; null when it is not, or when that was asked for. */
  readonly problem: StorageProblem['kind'] | null;
}

/** Disks that nobody needs any more are deleted when their Workers have surely let go of them. */
const LET_GO_MS = 3000;

/** Where a run is kept: in IndexedDB, or, when that cannot be had or has failed, in memory from then on. */
export class Keeping {
  storage: 'indexeddb' | 'memory';
  reason: RunStatus['storageReason'];
  readonly journal: RunJournal;
  private readonly kept: KeptRun;
  private branch: number;
  private disks: number;
  /** Disks are as an earlier page left them, until a branch gets its own. */
  private asLeft = true;
  /** Goes on in memory, from where the run stood. */
  private readonly moveToMemory: () => void;

  constructor(kept: KeptRun, moveToMemory: () => void) {
    this.kept = kept;
    this.moveToMemory = moveToMemory;
    this.storage = kept.store === null ? 'memory' : 'indexeddb';
    this.reason = kept.problem !== null ? reasonOf(kept.problem) : newsOf(kept.plan);
    ({ branch: this.branch, disks: this.disks } = kept.plan.open);
    this.journal = {
      appendCommands: (issued) =>
        this.write((store, run) => store.appendCommands({ run, branch: this.branch }, issued)),
      mark: (mark) => this.write((store, run) => store.putMark({ run, branch: this.branch }, mark)),
    };
  }

  toMemory(kind: StorageProblem['kind']): void {
    if (this.storage === 'memory') return;
    this.storage = 'memory';
    this.reason = reasonOf(kind);
    this.moveToMemory();
  }

  storageOf(host: string): MachineStorage {
    const { runId, plan } = this.kept;
    if (this.storage === 'memory' || runId === null) return { kind: 'memory' };
    const database = machineDatabaseName(runId, host, this.disks);
    const flushSequence = !this.asLeft || plan.evicted.includes(host) ? undefined : plan.flushSequences?.[host];
    return flushSequence === undefined
      ? { kind: 'indexeddb', database, fresh: true }
      : { kind: 'indexeddb', database, fresh: false, flushSequence };
  }

  /** From here on machines get new disks, and what is written down is of that branch. */
  async leaveFor(line: BranchLine, isNew: boolean): Promise<void> {
    this.asLeft = false;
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

  /** All machines have their disks: a reload goes on here. `hosts` says who has one by the time the old ones are deleted. */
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
    }, LET_GO_MS);
  }

  rename(branch: number, name: string): Promise<void> {
    return this.write((store, run) => store.renameBranch({ run, branch }, name));
  }

  async forget(branches: readonly number[]): Promise<void> {
    // Those that grew from others first.
    for (const branch of branches.slice().reverse())
      await this.write((store, run) => store.deleteBranch({ run, branch }));
  }

  /** A run whose storage fails goes on in memory. */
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

/** What there is to say of a run that is kept. */
function newsOf({ afterOtherEngine, evicted }: Plan): RunStatus['storageReason'] {
  if (afterOtherEngine === true) return 'other-engine';
  return evicted.length > 0 ? 'evicted' : null;
}

function reasonOf(problem: StorageProblem['kind']): RunStatus['storageReason'] {
  switch (problem) {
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
