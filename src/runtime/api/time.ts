import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { EventsOf } from '../../engine/world/markers.ts';
import type { EventView, ViewDelta } from '../../projection/view.ts';

export { ANY_EVENT } from '../../engine/world/markers.ts';

/**
 * Where the reader stands in a run, and what futures it has. `live`: at the edge that the machines have reached. `history`: at an earlier
 * moment, which stands still. `replaying`: what was is watched again, up to the edge. `branching`: another future is being begun.
 */
export type Standing = 'live' | 'history' | 'replaying' | 'branching';

export type BranchId = number;

/** A line of commands that parts from another at a moment. The run as it was opened is branch 0, without a parent. */
export interface Branch {
  readonly id: BranchId;
  readonly parent: BranchId | null;
  readonly forkUs: InstantUs;
  /** How far it was played. */
  readonly edgeUs: InstantUs;
  /** As the reader named it; empty when nobody has. */
  readonly name: string;
  /** What the reader did there first; null while he has done nothing. */
  readonly firstCommand: Command | null;
}

/** What is at hand of the past; the rest is computed again from the commands when somebody looks at it. */
export interface KeptHistory {
  /** Moments of which the whole world is kept. */
  readonly momentCount: number;
  /** About how much memory they take. */
  readonly bytes: number;
  /** The longest stretch that is computed again for a look at any moment. */
  readonly longestGapUs: number;
}

export interface TimeStatus {
  readonly standing: Standing;
  /** The edge of the open branch when it was last told; while the reader is live it moves with the view. */
  readonly edgeUs: InstantUs;
  readonly openBranch: BranchId;
  /** In the order in which they were begun. */
  readonly branches: readonly Branch[];
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** Another branch that is shown beside the open one at the same virtual time; null when none is. */
  readonly comparedWith: BranchId | null;
  readonly kept: KeptHistory;
}

export const AT_THE_BEGINNING: TimeStatus = {
  standing: 'live',
  edgeUs: 0,
  openBranch: 0,
  branches: [{ id: 0, parent: null, forkUs: 0, edgeUs: 0, name: '', firstCommand: null }],
  canUndo: false,
  canRedo: false,
  comparedWith: null,
  kept: { momentCount: 0, bytes: 0, longestGapUs: 0 },
};

/** The part of a session that moves the reader in time. All calls may be made at any time after `open`. */
export interface TimeTravel {
  /**
   * Shows the run as it was at that moment, exactly; the machines wait at the edge. Of several wishes at once the newest wins. A moment at or
   * after the edge is the present.
   */
  seekTo(atUs: InstantUs): void;
  /** The same, but the run hurries on to a moment beyond its edge, and stands there. Play, pause or another moment call that off. */
  reach(atUs: InstantUs): void;
  /** To just after the event before the moment that is shown; to the beginning when there is none. */
  stepToPreviousEvent(of: EventsOf): void;
  /** To just after the next event. In the past that is one that happened; at the edge the run goes on to it, and pauses there. */
  stepToNextEvent(of: EventsOf): void;
  /** Back to the present; a run that played when the reader left it plays on. */
  returnToLive(): void;
  /** Plays what was from the moment that is shown up to the edge, at the reader's speed. */
  watchAgain(): void;
  /** Goes on with another branch, at its edge. */
  openBranch(id: BranchId): void;
  renameBranch(id: BranchId, name: string): void;
  /** With all that part from it. The open branch and its ancestors stay. */
  deleteBranch(id: BranchId): void;
  /** To the moment before the last command, on a branch without it. */
  undo(): void;
  /** Back to where the last `undo` was called. */
  redo(): void;
  /** Shows another branch beside the open one at the same virtual time; null ends that. */
  compareWith(id: BranchId | null): void;
}

/** What a session tells of time. */
export interface TimeListener {
  time(status: TimeStatus): void;
  /** Every event of the open branch up to its edge, told when the reader leaves the present. */
  course(events: readonly EventView[]): void;
  /** The branch that is compared with, at the moment that is shown; null when nothing is any more. */
  compared(compared: ComparedDelta | null): void;
}

export interface ComparedDelta {
  readonly delta: ViewDelta;
}

/** For a session that keeps no past, as a prepared picture. */
export const NO_PAST: Omit<TimeTravel, 'stepToNextEvent'> = {
  seekTo: () => undefined,
  reach: () => undefined,
  stepToPreviousEvent: () => undefined,
  returnToLive: () => undefined,
  watchAgain: () => undefined,
  openBranch: () => undefined,
  renameBranch: () => undefined,
  deleteBranch: () => undefined,
  undo: () => undefined,
  redo: () => undefined,
  compareWith: () => undefined,
};
