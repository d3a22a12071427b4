import type { RunId } from '../storage/runs-contract.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';

/** A run in the browser's storage, as the list of recent runs shows it. */
export interface RecentRun {
  readonly id: RunId;
  /** The name that the user gave it, or an empty string. */
  readonly name: string;
  /** The wall-clock time at which it was last opened, or null if an older release stored it. */
  readonly openedAtMs: number | null;
  /** The number of commands that the user issued on the open branch. */
  readonly commandCount: number;
  readonly branchCount: number;
  readonly isOpen: boolean;
  /** The open branch, up to its latest time. */
  readonly run: SharedRun;
}

export type RecentRunsAction =
  | { readonly type: 'list' }
  | { readonly type: 'rename'; readonly id: RunId; readonly name: string }
  | { readonly type: 'delete'; readonly id: RunId };
