import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import type { MainView, PanelTab, Selected, ShownClient } from './view-state.ts';

/** Everything a link carries: a run, the moment in it to look at, and where on the page to look. */
export interface SharedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  /** `played`: the scenario's own commands are given at their times too; `replaced`: only `commands` are. */
  readonly script: 'played' | 'replaced';
  /** In the order given; times never go back. */
  readonly commands: readonly SharedCommand[];
  readonly momentUs: InstantUs;
  /** The engine that made the link; null when nobody said. */
  readonly engineVersion: number | null;
  /** The run's trace hash at the moment, 16 hex digits; null when nobody said. */
  readonly traceHash: string | null;
  /** The line of commands is that of a branch; null: it is the run as it was opened. */
  readonly branch: SharedBranch | null;
  readonly look: SharedLook;
  /** Nothing moves before the reader says so; else that is so only at a moment with a hash. */
  readonly standsStill?: boolean;
}

/** A branch of a run: what somebody called it, and where it left the line it came from. */
export interface SharedBranch {
  readonly name: string;
  readonly forkUs: InstantUs;
}

/** Where the reader looked; what is absent is left to whoever opens the link. */
export interface SharedLook {
  readonly language?: 'en' | 'ko';
  /** The partition in focus, as `orders-0`. */
  readonly partition?: string;
  readonly selected?: Selected;
  readonly panel?: PanelTab;
  /** What stands in the middle of the page; the stage when absent. */
  readonly view?: MainView;
  /** What the Clients panel shows. */
  readonly client?: ShownClient;
  /** What the Znodes panel shows: a path, on the server of that host or the first there is. */
  readonly znode?: { readonly host: string | null; readonly path: string | null };
  /** What was asked, with the answer standing beside the stage. */
  readonly why?: WhyQuestion;
  /** What the Files panel shows of a machine's disk, from that byte on. */
  readonly file?: { readonly host: string; readonly path: string | null; readonly from: number };
}

export interface SharedCommand {
  readonly atUs: InstantUs;
  readonly command: Command;
}

/** A link, or why there is none: the run is too large for one, and is better saved as a file. */
export type EncodedLink =
  { readonly ok: true; readonly link: string } | { readonly ok: false; readonly reason: string };

export type DecodedLink =
  | { readonly ok: true; readonly run: SharedRun }
  /** `position` is the index in the link of the first character that cannot be read. */
  | { readonly ok: false; readonly position: number; readonly reason: string };

export const LINK_LIMITS = {
  /** Readable as long as it is no longer than this; compressed beyond. */
  readableChars: 500,
  chars: 65_536,
  /** Of the JSON in a compressed link. */
  jsonBytes: 1_000_000,
  /** A day of virtual time. */
  instantUs: 86_400_000_000,
  /** Two hours. All that comes before the moment is played before anything is shown. */
  momentUs: 7_200_000_000,
  branchNameChars: 60,
} as const;

/** Why the text at a position cannot be read. Thrown inside this folder only, and caught where a link is decoded. */
export class LinkProblem extends Error {
  readonly position: number;

  constructor(position: number, reason: string) {
    super(reason);
    this.name = 'LinkProblem';
    this.position = position;
  }
}

/** Commands must come in the order in which they were given. */
export function indexOutOfOrder(commands: readonly SharedCommand[]): number {
  return commands.findIndex((one, i) => i > 0 && one.atUs < (commands[i - 1]?.atUs ?? 0));
}

/** Why no link leads to that moment; null when one does. */
export function momentProblem(momentUs: InstantUs): string | null {
  return momentUs > LINK_LIMITS.momentUs
    ? 'the moment is past the first two hours of the run, and all before it would have to be played first'
    : null;
}

/** A branch has left its line before the moment that is looked at. */
export function forkProblem(branch: SharedBranch | null, momentUs: InstantUs): string | null {
  return branch !== null && branch.forkUs > momentUs ? 'the branch begins after the moment' : null;
}
