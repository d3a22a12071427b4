import { assert } from '../../engine/kernel/assert.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { StorageError } from './contract.ts';
import {
  FIRST_BRANCH,
  INITIAL_OPEN_BRANCH,
  assertConsecutiveIds,
  type BranchInfo,
  type BranchOfRun,
  type OpenBranch,
  type RunId,
  type SyncPoint,
  type RunRecord,
  type RunsStore,
  type StoredRun,
  type RunChange,
} from './runs-contract.ts';

interface MemoryBranch {
  readonly branch: number;
  readonly parent: number | null;
  readonly commandCount: number;
  facts: BranchInfo;
  readonly commands: IssuedCommand[];
  mark: SyncPoint | null;
}

interface MemoryRun {
  run: RunRecord;
  branches: MemoryBranch[];
  open: OpenBranch;
}

/** The content of a memory store, which survives closing and reopening. */
export interface MemoryRunsContent {
  runs: MemoryRun[];
  nextId: RunId;
}

export function newMemoryRunsContent(): MemoryRunsContent {
  return { runs: [], nextId: 1 };
}

/** An in-memory runs store for tests, and for a tab that waits for the stored runs. */
export class MemoryRuns implements RunsStore {
  private readonly content: MemoryRunsContent;
  private open = true;

  constructor(content: MemoryRunsContent = newMemoryRunsContent()) {
    this.content = content;
  }

  async createRun(run: Omit<RunRecord, 'id'>): Promise<RunRecord> {
    this.assertOpen();
    const created: RunRecord = structuredClone({ ...run, id: this.content.nextId++ });
    this.content.runs.push({
      run: created,
      branches: [newBranch({ branch: 0, parent: null }, [], FIRST_BRANCH)],
      open: INITIAL_OPEN_BRANCH,
    });
    return created;
  }

  async copyRun(stored: StoredRun): Promise<RunId> {
    this.assertOpen();
    const { run, open, branches } = structuredClone(stored);
    const id = this.content.nextId++;
    this.content.runs.push({
      run: { ...run, id },
      open,
      branches: branches.map(({ forkUs, name, scriptFromUs, commands, ...branch }) => ({
        ...branch,
        facts: { forkUs, name, scriptFromUs },
        commands: commands.slice(),
      })),
    });
    return id;
  }

  async updateRun(id: RunId, change: RunChange): Promise<void> {
    const stored = this.runOf(id);
    stored.run = { ...stored.run, ...change };
  }

  async listRuns(): Promise<readonly RunRecord[]> {
    this.assertOpen();
    return this.content.runs.map((stored) => stored.run).reverse();
  }

  async loadRun(id: RunId): Promise<StoredRun | null> {
    this.assertOpen();
    const stored = this.content.runs.find((one) => one.run.id === id);
    if (stored === undefined) return null;
    return structuredClone({
      run: stored.run,
      open: stored.open,
      branches: stored.branches.map(({ facts, ...branch }) => ({ ...branch, ...facts })),
    });
  }

  async appendCommands(at: BranchOfRun, issued: readonly IssuedCommand[]): Promise<void> {
    const { commands } = this.branchAt(at);
    assertConsecutiveIds(issued, commands.length);
    commands.push(...structuredClone(issued));
  }

  async putSyncPoint(at: BranchOfRun, mark: SyncPoint): Promise<void> {
    this.branchAt(at).mark = structuredClone(mark);
  }

  async fork(from: BranchOfRun, commandCount: number, facts: BranchInfo): Promise<BranchOfRun> {
    const parent = this.branchAt(from);
    assert(
      commandCount >= 0 && commandCount <= parent.commands.length,
      `a branch of at most ${parent.commands.length} commands, got ${commandCount}`,
    );
    const { branches } = this.runOf(from.run);
    const branch = Math.max(...branches.map((one) => one.branch)) + 1;
    branches.push(newBranch({ branch, parent: from.branch }, parent.commands.slice(0, commandCount), facts));
    return { run: from.run, branch };
  }

  async renameBranch(at: BranchOfRun, name: string): Promise<void> {
    const branch = this.branchAt(at);
    branch.facts = { ...branch.facts, name };
  }

  async deleteBranch(at: BranchOfRun): Promise<void> {
    this.branchAt(at);
    const run = this.runOf(at.run);
    assert(!run.branches.some((one) => one.parent === at.branch), 'a branch from which nothing has grown');
    run.branches = run.branches.filter((one) => one.branch !== at.branch);
  }

  async openBranch(run: RunId, open: OpenBranch): Promise<void> {
    this.branchAt({ run, branch: open.branch });
    this.runOf(run).open = open;
  }

  async deleteRun(id: RunId): Promise<void> {
    this.assertOpen();
    this.content.runs = this.content.runs.filter((one) => one.run.id !== id);
  }

  async close(): Promise<void> {
    this.open = false;
  }

  private runOf(id: RunId): MemoryRun {
    const run = this.content.runs.find((one) => one.run.id === id);
    if (run === undefined) throw new StorageError({ kind: 'lost', message: `Run ${id} has been deleted.` });
    return run;
  }

  private branchAt(at: BranchOfRun): MemoryBranch {
    this.assertOpen();
    const branch = this.runOf(at.run).branches.find((one) => one.branch === at.branch);
    if (branch === undefined) throw new StorageError({ kind: 'lost', message: `Run ${at.run} has been deleted.` });
    return branch;
  }

  private assertOpen(): void {
    if (!this.open) throw new StorageError({ kind: 'lost', message: 'The list of runs has been closed.' });
  }
}

function newBranch(
  place: Pick<MemoryBranch, 'branch' | 'parent'>,
  commands: IssuedCommand[],
  facts: BranchInfo,
): MemoryBranch {
  return { ...place, commandCount: commands.length, facts, commands, mark: null };
}
