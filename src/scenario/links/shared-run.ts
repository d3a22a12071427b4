import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import type {
  CodecSample,
  FlowUiState,
  MainView,
  Level,
  InspectorTab,
  PanelTab,
  Selected,
  ShownClient,
} from './view-state.ts';
import type { Language } from '../../engine/kernel/language.ts';

/** The content of a link: a run, a time in it and the UI state. */
export interface SharedRun {
  /** This is set if the run was read from the recording of a served cluster. */
  readonly isRecording?: true;
  /** This is set for the run of the Script panel or a code exercise. It is not stored, because its draft or code is. */
  readonly isDraft?: true;
  readonly scenario: Scenario;
  readonly seed: number;
  /** With `played`, the scenario's own commands also run. With `replaced`, only `commands` do. */
  readonly script: 'played' | 'replaced';
  /** The commands in issue order, with non-decreasing times. */
  readonly commands: readonly SharedCommand[];
  readonly momentUs: InstantUs;
  /** The engine version that made the link, if it is stated. */
  readonly engineVersion: number | null;
  /** The trace hash at the link's time as 16 hex digits, if it is stated. */
  readonly traceHash: string | null;
  /** The branch that the commands belong to, or null for the root branch. */
  readonly branch: SharedBranch | null;
  readonly look: SharedUiState;
  /** Opens the run paused. By default only a link with a hash opens paused. */
  readonly startsPaused?: boolean;
  readonly intro?: RunIntro;
}

/** The title and note that the sender wrote for a run. Either may be empty. */
export interface RunIntro {
  readonly title: string;
  readonly note: string;
}

/** The name of a branch and the time of its fork. */
export interface SharedBranch {
  readonly name: string;
  readonly forkUs: InstantUs;
}

/** The sender's UI state. Absent fields keep the recipient's settings. */
export interface SharedUiState {
  readonly language?: Language;
  /** The focused partition, such as `orders-0`. */
  readonly partition?: string;
  readonly selected?: Selected;
  /** The open tab of the Inspector, which shows `selected`, or else the whole cluster. */
  readonly inspector?: InspectorTab;
  /** A side panel of an earlier release. Without this and `inspector`, the Inspector is closed. */
  readonly panel?: PanelTab;
  /** The main view. Defaults to the stage. */
  readonly view?: MainView;
  readonly stage?: Level;
  /** Whether Replicas or Controllers shows Details. A link that names a level and omits this shows none. */
  readonly details?: boolean;
  /** The broker whose replica Disk shows. Without this, it is the preferred leader. */
  readonly broker?: number;
  /** An offset whose batch is open in Disk. */
  readonly batch?: number;
  /** The client that Producer shows. Without this, it is the first that writes to the topic in focus. */
  readonly producer?: string;
  /** Set while Producer compares the codecs. The user's own text is not in the link. */
  readonly codecs?: CodecSample;
  /** Whether Controllers compares the run's failovers. */
  readonly failovers?: boolean;
  /** The one topic that Cluster shows, or `EVERY_TOPIC`. Without this, it shows all but the internal topics. */
  readonly topics?: string;
  /** The open group in the Partitions level. */
  readonly group?: string;
  /** Earlier releases wrote this for the controllers' cards. If it is true, it opens Controllers, whatever `stage` is. */
  readonly quorum?: boolean;
  readonly flow?: FlowUiState;
  /** The machine, link, group, topic or quorum whose messages the expanded flow shows. */
  readonly flowOf?: Selected;
  /** The selection in the Clients panel of an earlier release. */
  readonly client?: ShownClient;
  /** The selected znode. A null host means the selected server, or else the first. */
  readonly znode?: { readonly host: string | null; readonly path: string | null };
  /** The question whose explanation is shown beside the stage. */
  readonly why?: WhyQuestion;
  /** The machine, file and byte offset in the Files panel. */
  readonly file?: { readonly host: string; readonly path: string | null; readonly from: number };
}

export interface SharedCommand {
  readonly atUs: InstantUs;
  readonly command: Command;
}

/** A link, or the reason why the run does not fit in one and should be saved as a file. */
export type EncodedLink =
  | { readonly ok: true; readonly link: string }
  | { readonly ok: false; readonly reason: string };

export type DecodedLink =
  | { readonly ok: true; readonly run: SharedRun }
  /** `position` is the index of the first invalid character in the link, or 0 if no one place is at fault. */
  | { readonly ok: false; readonly position: number; readonly reason: string };

export const LINK_LIMITS = {
  /** Longer links are compressed. */
  readableChars: 500,
  chars: 65_536,
  /** The size limit of the JSON in a compressed link. */
  jsonBytes: 1_000_000,
  /** One day of virtual time. */
  instantUs: 86_400_000_000,
  /** Two hours. Everything before the link's time must be replayed before the run is shown. */
  momentUs: 7_200_000_000,
  branchNameChars: 60,
  titleChars: 100,
  noteChars: 1000,
} as const;

/** A parse error at a position in a link. The link decoders catch it and return it as a value. */
export class LinkParseError extends Error {
  readonly position: number;

  constructor(position: number, reason: string) {
    super(reason);
    this.name = 'LinkProblem';
    this.position = position;
  }
}

/** Returns the index of the first command that is out of time order, or -1. */
export function indexOutOfOrder(commands: readonly SharedCommand[]): number {
  return commands.findIndex((one, i) => i > 0 && one.atUs < (commands[i - 1]?.atUs ?? 0));
}

/** Returns an error if the time is too late for a link, otherwise null. */
export function validateLinkTime(momentUs: InstantUs): string | null {
  return momentUs > LINK_LIMITS.momentUs
    ? 'the time is more than two hours into the run, which would take too long to replay'
    : null;
}

/** Returns an error if the branch forks after the link's time, otherwise null. */
export function validateFork(branch: SharedBranch | null, momentUs: InstantUs): string | null {
  return branch !== null && branch.forkUs > momentUs ? 'the branch starts after the time that the link opens at' : null;
}
