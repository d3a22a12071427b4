import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import type { RunIntro } from '../../scenario/links/shared-run.ts';

/** A run id. Ids increase in creation order and are never reused. */
export type RunId = number;

/** The definition of a run. Together with its commands, it is enough to replay the run. */
export interface RunRecord {
  readonly id: RunId;
  readonly engineVersion: number;
  readonly seed: number;
  readonly scenario: Scenario;
  /** The automatic commands in time order. Defaults to the scenario's commands. */
  readonly script?: readonly Pick<IssuedCommand, 'atUs' | 'command'>[];
  /** The name that the user gave the run. */
  readonly name?: string;
  /** The wall-clock time at which the run was last opened. */
  readonly openedAtMs?: number;
  /** Whether the user created or imported the cluster. */
  readonly isUserMade?: boolean;
  readonly intro?: RunIntro;
}

/** A time at which all machines matched the history, with the flush that each device had reached. */
export interface SyncPoint {
  readonly atUs: InstantUs;
  /** Keyed by host. */
  readonly flushSequences: Readonly<Record<string, number>>;
  /** Each machine's trace hash as 16 hex digits, keyed by host. */
  readonly hashes?: Readonly<Record<string, string>>;
  /** Whether playback was paused at this time. */
  readonly isPaused?: boolean;
  /** The earlier time that the page displayed, if any. */
  readonly viewedUs?: InstantUs;
}

/** A run with all its branches. */
export interface StoredRun {
  readonly run: RunRecord;
  /** The branch that was last open, and the generation of its disks. */
  readonly open: OpenBranch;
  /** In ascending order of branch number. */
  readonly branches: readonly StoredBranch[];
}

/** A persisted branch. Branch 0 is the original run. */
export interface StoredBranch extends BranchInfo {
  readonly branch: number;
  readonly parent: number | null;
  /** The number of leading commands inherited from the parent. */
  readonly commandCount: number;
  /** All commands in order, including inherited ones. */
  readonly commands: readonly IssuedCommand[];
  /** The latest sync point of this branch. */
  readonly mark: SyncPoint | null;
}

/** The metadata of a branch. */
export interface BranchInfo {
  readonly forkUs: InstantUs;
  /** The name chosen by the user. */
  readonly name: string;
  /** Scripted commands up to this time belong to the history of another branch. */
  readonly scriptFromUs: InstantUs;
}

export interface OpenBranch {
  readonly branch: number;
  /** The generation number of the machine databases, which increases on every branch switch. */
  readonly disks: number;
}

/**
 * The storage interface for runs. Calls take effect in order and resolve when durable, or reject with a `StorageError`.
 */
export interface RunsStore {
  createRun(run: Omit<RunRecord, 'id'>): Promise<RunRecord>;
  /** Stores a run of another store under a new id, with all its branches, in one transaction. */
  copyRun(stored: StoredRun): Promise<RunId>;
  updateRun(id: RunId, change: RunChange): Promise<void>;
  /** Lists the runs, newest first. */
  listRuns(): Promise<readonly RunRecord[]>;
  loadRun(id: RunId): Promise<StoredRun | null>;
  /**
   * Appends commands atomically. Their ids must continue the sequence, and machines may see them only after this
   * resolves.
   */
  appendCommands(at: BranchOfRun, issued: readonly IssuedCommand[]): Promise<void>;
  /** Replaces the branch's sync point. */
  putSyncPoint(at: BranchOfRun, mark: SyncPoint): Promise<void>;
  /**
   * Creates a branch that shares its parent's first `commandCount` commands. Its number is one more than the highest in
   * use.
   */
  fork(from: BranchOfRun, commandCount: number, facts: BranchInfo): Promise<BranchOfRun>;
  renameBranch(at: BranchOfRun, name: string): Promise<void>;
  /** Deletes a branch, which must have no children. */
  deleteBranch(at: BranchOfRun): Promise<void>;
  /** Records the branch and disks that a reload resumes. */
  openBranch(run: RunId, open: OpenBranch): Promise<void>;
  deleteRun(id: RunId): Promise<void>;
  close(): Promise<void>;
}

export type RunChange = Partial<Pick<RunRecord, 'name' | 'openedAtMs' | 'engineVersion'>>;

export interface BranchOfRun {
  readonly run: RunId;
  readonly branch: number;
}

/** The stored row of a branch. The first `commandCount` commands belong to its parent. */
export interface BranchRow extends BranchInfo {
  readonly run: RunId;
  readonly branch: number;
  readonly parent: number | null;
  readonly commandCount: number;
}

/** The part of the store that a live run writes to. */
export interface RunJournal {
  appendCommands(issued: readonly IssuedCommand[]): Promise<void>;
  mark(mark: SyncPoint): Promise<void>;
}

/** Asserts that the command ids are consecutive from `next`. */
export function assertConsecutiveIds(issued: readonly IssuedCommand[], next: number): void {
  issued.forEach(({ id }, i) => assert(id === next + i, `command ${next + i} to come next, got ${id}`));
}

export function journalOf(store: RunsStore, at: BranchOfRun): RunJournal {
  return { appendCommands: (issued) => store.appendCommands(at, issued), mark: (mark) => store.putSyncPoint(at, mark) };
}

export const FIRST_BRANCH: BranchInfo = { forkUs: 0, name: '', scriptFromUs: 0 };
export const INITIAL_OPEN_BRANCH: OpenBranch = { branch: 0, disks: 0 };

/** Returns the name of the database that holds a machine's device in a run. */
export function machineDatabaseName(run: RunId, host: string, disks = 0): string {
  return `${MACHINE_DATABASE_PREFIX}${run}-${disks === 0 ? '' : `${disks}/`}${host}`;
}

/** The name of the runs database, and of the Web Lock that gives it to one tab. */
export const RUNS_DATABASE = 'highwater-runs';
export const MACHINE_DATABASE_PREFIX = 'highwater-run-';
