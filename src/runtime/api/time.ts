import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { EventFilter } from '../../projection/event-filter.ts';
import type { EventView, ViewDelta } from '../../projection/view.ts';
import type { Scenario } from '../../engine/world/scenario.ts';

export { ANY_EVENT } from '../../projection/event-filter.ts';

/**
 * The time mode of the view. `live`: at the head. `history`: paused at an earlier time. `replaying`: playing recorded
 * history up to the head. `branching`: a new branch is being created.
 */
export type TimeMode = 'live' | 'history' | 'replaying' | 'branching';

export type BranchId = number;

/** A command history that forks from its parent at some time. The original run is branch 0 and has no parent. */
export interface Branch {
  readonly id: BranchId;
  readonly parent: BranchId | null;
  readonly forkUs: InstantUs;
  /** The latest simulated time of the branch. */
  readonly headUs: InstantUs;
  /** The name chosen by the user, or an empty string. */
  readonly name: string;
  /** The first command that the user issued on this branch, if any. */
  readonly firstCommand: Command | null;
}

/** Statistics about the retained checkpoints. Other times are recomputed from the commands on demand. */
export interface CheckpointStats {
  /** The number of checkpoints. */
  readonly checkpointCount: number;
  /** Their approximate memory use. */
  readonly bytes: number;
  /** The longest interval that a seek may have to replay. */
  readonly longestGapUs: number;
}

export interface UserCommand {
  readonly type: Command['type'];
  readonly atUs: InstantUs;
}

export interface TimeStatus {
  readonly mode: TimeMode;
  /** The last reported head of the open branch. In live mode the head advances with the view. */
  readonly headUs: InstantUs;
  /** The time of the open branch's last action as of the last seek, or null if it has none. */
  readonly lastActionUs: InstantUs | null;
  readonly openBranch: BranchId;
  /** The branches in creation order. */
  readonly branches: readonly Branch[];
  /** The commands of the open branch that the user issued, as opposed to the scenario's script. */
  readonly userCommands: readonly UserCommand[];
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** The branch shown beside the open one at the same virtual time, if any. */
  readonly comparedWith: BranchId | null;
  readonly kept: CheckpointStats;
}

export const INITIAL_TIME_STATUS: TimeStatus = {
  mode: 'live',
  headUs: 0,
  lastActionUs: null,
  openBranch: 0,
  branches: [{ id: 0, parent: null, forkUs: 0, headUs: 0, name: '', firstCommand: null }],
  userCommands: [],
  canUndo: false,
  canRedo: false,
  comparedWith: null,
  kept: { checkpointCount: 0, bytes: 0, longestGapUs: 0 },
};

/** The time travel methods of a session. Any method may be called at any time after `open`. */
export interface TimeTravel {
  /**
   * Shows the exact state at the given time while the machines wait at the head. The latest of several concurrent seeks
   * wins. A time at or after the head returns to live mode.
   */
  seekTo(atUs: InstantUs): void;
  /**
   * Like `seekTo`, but fast-forwards to a time beyond the head and pauses there. Play, pause or another seek cancels
   * it.
   */
  reach(atUs: InstantUs): void;
  /** Seeks to just after the previous event, or to the start if there is none. */
  stepToPreviousEvent(of: EventFilter): void;
  /** Seeks to just after the story's previous arrival, decision or action, or else the previous event. */
  seekToPreviousStep(): void;
  /** Seeks to just after the next event. At the head, the run plays until the next event and pauses. */
  stepToNextEvent(of: EventFilter): void;
  /** Plays from the head until an application reaches its next line with work to do, and pauses. */
  stepToNextLine(): void;
  /** Returns to the head, and resumes playback if the run was playing before the seek. */
  returnToLive(): void;
  /** Replays history from the displayed time at the selected speed, to the head or to a pause at `untilUs`. */
  replayHistory(untilUs?: InstantUs): void;
  /**
   * Returns the time at which a command would fork, or null at the head. After a seek this is its target, which
   * the view may not show yet.
   */
  forkUs(): InstantUs | null;
  /** Switches to the head of another branch. */
  openBranch(id: BranchId): void;
  renameBranch(id: BranchId, name: string): void;
  /** Deletes a branch and its descendants. The open branch and its ancestors cannot be deleted. */
  deleteBranch(id: BranchId): void;
  /** Goes back to just before the last command, on a branch without that command. */
  undo(): void;
  /** Returns to where the last `undo` was called. */
  redo(): void;
  /** Replays a draft's run with this scenario's commands and captions, up to `atUs` or else the displayed time. */
  replaceScript(scenario: Scenario, atUs: InstantUs | null): void;
  /** Shows another branch beside the open one at the same virtual time. Null ends the comparison. */
  compareWith(id: BranchId | null): void;
}

/** Receives a session's time travel notifications. */
export interface TimeListener {
  time(status: TimeStatus): void;
  /** Delivers all events of the open branch up to its head when the user leaves live mode. */
  course(events: readonly EventView[]): void;
  /** Delivers the compared branch at the displayed time, or null when the comparison ends. */
  compared(compared: ComparedDelta | null): void;
}

export interface ComparedDelta {
  readonly delta: ViewDelta;
}

/** No-op time travel methods for sessions without history, such as fixtures. */
export const NO_TIME_TRAVEL: Omit<TimeTravel, 'stepToNextEvent'> = {
  seekTo: () => undefined,
  reach: () => undefined,
  stepToPreviousEvent: () => undefined,
  seekToPreviousStep: () => undefined,
  stepToNextLine: () => undefined,
  returnToLive: () => undefined,
  replayHistory: () => undefined,
  forkUs: () => null,
  openBranch: () => undefined,
  renameBranch: () => undefined,
  deleteBranch: () => undefined,
  undo: () => undefined,
  redo: () => undefined,
  replaceScript: () => undefined,
  compareWith: () => undefined,
};
