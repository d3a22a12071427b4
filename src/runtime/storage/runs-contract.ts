import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';

/** Rises with each run of this browser and is never used again, so it is the order of creation too. */
export type RunId = number;

/** What a run is, with its commands: all that is needed to play it again. */
export interface RunRecord {
  readonly id: RunId;
  readonly engineVersion: number;
  readonly seed: number;
  readonly scenario: Scenario;
  /** What the run does by itself, in order of time; the scenario's commands when absent. */
  readonly script?: readonly Pick<IssuedCommand, 'atUs' | 'command'>[];
}

/** A moment at which every machine agreed with the history, and which device flush each had reached. */
export interface RunMark {
  readonly atUs: InstantUs;
  /** By host. */
  readonly flushSequences: Readonly<Record<string, number>>;
  /** Trace lanes of each machine by host, 16 hex digits. */
  readonly hashes?: Readonly<Record<string, string>>;
}

/** A run with all its branches. */
export interface StoredRun {
  readonly run: RunRecord;
  /** The branch that was gone on with last, and which of its machines' disks are its own. */
  readonly open: OpenBranch;
  /** Ascending by number. */
  readonly branches: readonly StoredBranch[];
}

/** Branch 0 is the run as it was lived first. */
export interface StoredBranch extends BranchFacts {
  readonly branch: number;
  readonly parent: number | null;
  /** The first ones are its parent's. */
  readonly commandCount: number;
  /** In order, those of earlier branches it grew from included. */
  readonly commands: readonly IssuedCommand[];
  /** The latest mark of this branch. */
  readonly mark: RunMark | null;
}

/** What a run knows of a branch besides its commands. */
export interface BranchFacts {
  readonly forkUs: InstantUs;
  /** As the reader named it. */
  readonly name: string;
  /** What the scenario does up to then belongs to the past of another branch. */
  readonly scriptFromUs: InstantUs;
}

export interface OpenBranch {
  readonly branch: number;
  /** Each time a branch is gone on with, its machines get new databases, of this number. */
  readonly disks: number;
}

/**
 * The port behind which runs are kept. Calls take effect in the order they are made and resolve when they are durable; all
 * reject with a `StorageError` when the storage fails.
 */
export interface RunsStore {
  /** Begins a run. Past `GREATEST_RUN_COUNT` the oldest are forgotten; their ids come back, so that their disks can go too. */
  createRun(run: Omit<RunRecord, 'id'>): Promise<{ readonly run: RunRecord; readonly forgotten: readonly RunId[] }>;
  /** Newest first. */
  listRuns(): Promise<readonly RunRecord[]>;
  loadRun(id: RunId): Promise<StoredRun | null>;
  /** Adds commands, all or none; their numbers (`id`) must be the next ones. A machine may see them only after this resolves. */
  appendCommands(at: BranchOfRun, issued: readonly IssuedCommand[]): Promise<void>;
  /** Only the latest mark of a branch is kept. */
  putMark(at: BranchOfRun, mark: RunMark): Promise<void>;
  /** A new branch that shares the first `commandCount` commands with the branch it grows from. Its number is the greatest there is, and one more. */
  fork(from: BranchOfRun, commandCount: number, facts: BranchFacts): Promise<BranchOfRun>;
  renameBranch(at: BranchOfRun, name: string): Promise<void>;
  /** Nothing may have grown from it. */
  deleteBranch(at: BranchOfRun): Promise<void>;
  /** A reload goes on with this branch, on those disks. */
  openBranch(run: RunId, open: OpenBranch): Promise<void>;
  deleteRun(id: RunId): Promise<void>;
  close(): Promise<void>;
}

export interface BranchOfRun {
  readonly run: RunId;
  readonly branch: number;
}

export const GREATEST_RUN_COUNT = 20;

/** How one branch grew: the commands before `commandCount` are its parent's. */
export interface BranchRow extends BranchFacts {
  readonly run: RunId;
  readonly branch: number;
  readonly parent: number | null;
  readonly commandCount: number;
}

/** The part of a store that a running run writes to. */
export interface RunJournal {
  appendCommands(issued: readonly IssuedCommand[]): Promise<void>;
  mark(mark: RunMark): Promise<void>;
}

/** Commands are numbered without a gap. */
export function demandNext(issued: readonly IssuedCommand[], next: number): void {
  issued.forEach(({ id }, i) => assert(id === next + i, `command ${next + i} to come next, got ${id}`));
}

export function journalOf(store: RunsStore, at: BranchOfRun): RunJournal {
  return { appendCommands: (issued) => store.appendCommands(at, issued), mark: (mark) => store.putMark(at, mark) };
}

export const FIRST_BRANCH: BranchFacts = { forkUs: 0, name: '', scriptFromUs: 0 };
export const OPENED_AS_IT_WAS: OpenBranch = { branch: 0, disks: 0 };

/** The database in which a machine's device is kept for a run. */
export function machineDatabaseName(run: RunId, host: string, disks = 0): string {
  return `${machineDatabasePrefix(run)}${disks === 0 ? '' : `${disks}/`}${host}`;
}

export function machineDatabasePrefix(run: RunId): string {
  return `highwater-run-${run}-`;
}
