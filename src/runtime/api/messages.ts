import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { EventFilter } from '../../projection/event-filter.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { ClientsView, ClientsWatch } from '../../projection/clients/panel-view.ts';
import type { ControllersView, ControllersWatch } from '../../projection/controller/controller-view.ts';
import type { OpenedMessage } from '../../projection/flow/open-message.ts';
import type { FlowView, FlowWatch } from '../../projection/flow/flow-view.ts';
import type { FileContent, FilesView, FilesWatch } from '../../projection/disk/files-view.ts';
import type { MetricsDelta } from '../../projection/metrics/metrics-view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ZnodesDelta } from '../../projection/znodes/znodes-view.ts';
import type { SessionFailure, SessionStatus, Speed, RunStory, ClientTraceRange } from './session.ts';
import type { SharedBranch, SharedCommand, SharedRun, RunIntro } from '../../scenario/links/shared-run.ts';
import type { EventView, MessagesWatch, ViewDelta } from '../../projection/view.ts';
import type { Readings, ReadingsWatch } from '../expressions/readings.ts';
import type { BranchId, ComparedDelta, CheckpointStats, TimeStatus } from './time.ts';
import type { RunId } from '../storage/runs-contract.ts';
import type { RecentRunsAction, RecentRun } from './recent-runs.ts';
import type { FocusView } from '../../projection/focus/focus-view.ts';
import type { MetadataLogWatch, MetadataLogView } from '../../projection/metadata-log/metadata-log-view.ts';
import type { LaneWatch } from '../../projection/focus/lanes-view.ts';
import type { StoryView, StoryWatch } from '../../projection/story/story-view.ts';
import type { PacePlan } from '../../projection/story/pace-plan.ts';
import type { Pace } from '../../projection/story/play-plan.ts';
import type { LogPage, LogQuery } from '../../projection/logs/log-view.ts';

/** Selects the run to open: the persisted run of an earlier page if there is one, or a requested run. */
export type RunChoice =
  /** Opens the stored run with that id, or without an id the one that was opened last. */
  | { readonly kind: 'resume'; readonly runId?: RunId; readonly startsPaused?: boolean; readonly otherwise: RunRequest }
  | ({ readonly kind: 'given' } & RunRequest);

export interface RunRequest {
  readonly scenario: Scenario;
  readonly seed: number;
  /** With `played`, the scenario's own commands are also applied at their scheduled times. */
  readonly script: 'played' | 'replaced';
  readonly commands: readonly SharedCommand[];
  readonly momentUs: InstantUs;
  /** The trace hash that the link expects at the opening time, or null if it has none. */
  readonly traceHash: string | null;
  readonly branch: SharedBranch | null;
  /** Opens the run paused. */
  readonly startsPaused?: boolean;
  readonly intro?: RunIntro;
  /** Whether the user created or imported the cluster. Such a run is never evicted from storage. */
  readonly isUserMade?: boolean;
}

/**
 * The two channels of a run, in place of those it had; or a question, whose number it answers with when it has nothing
 * else to do.
 */
export type ToHistoryWorker =
  | { readonly conductor: MessagePort; readonly view: MessagePort }
  | { readonly isFree: number };

export type ToRunWorker =
  | {
      readonly type: 'open';
      readonly choice: RunChoice;
      /** The conductor's end of its channel to the history Worker. */
      readonly historyPort: MessagePort;
      readonly inMemory: boolean;
      /** How long to wait for the lock on the stored runs before the run starts in memory. */
      readonly lockGraceMs?: number | undefined;
      /** An embedded story has no Continue button, so it does not pause at a caption. */
      readonly playsThroughCaptions?: boolean;
      /** Whether the machines run inside the run Worker, even if the run has no hardware. */
      readonly sharesWorker?: boolean;
    }
  | { readonly type: 'historyDied'; readonly message: string }
  | { readonly type: 'frame'; readonly wallMs: number }
  | { readonly type: 'play' }
  | { readonly type: 'pause' }
  | { readonly type: 'speed'; readonly speed: Speed }
  | { readonly type: 'pace'; readonly pace: Pace | null }
  /** Plays to the given time at the current pace, and pauses there. */
  | { readonly type: 'playTo'; readonly atUs: InstantUs }
  | { readonly type: 'stepToNextEvent'; readonly of: EventFilter }
  | { readonly type: 'stepToNextLine' }
  /** Fast-forwards to the given time and pauses there. */
  | { readonly type: 'runTo'; readonly atUs: InstantUs }
  /** Suspends the machines until `release`. With `playOn`, a run that was playing then resumes. */
  | { readonly type: 'hold' }
  | { readonly type: 'release'; readonly resumePlayback: boolean }
  /** A non-null `pastUs` issues the command at that past time, which creates a branch. */
  | { readonly type: 'command'; readonly request: number; readonly command: Command; readonly pastUs: InstantUs | null }
  /** `past` is the displayed time and its trace hash, or null if the head is displayed. */
  | {
      readonly type: 'share';
      readonly request: number;
      readonly past: { readonly atUs: InstantUs; readonly hash: string } | null;
    }
  /** Creates a branch at the given time and plays it. */
  | { readonly type: 'branch'; readonly atUs: InstantUs }
  | { readonly type: 'openBranch'; readonly id: BranchId }
  | { readonly type: 'renameBranch'; readonly id: BranchId; readonly name: string }
  | { readonly type: 'deleteBranch'; readonly id: BranchId }
  /** Shows the given branch beside the open one. Null ends the comparison. */
  | { readonly type: 'compare'; readonly id: BranchId | null }
  | { readonly type: 'recentRuns'; readonly request: number; readonly action: RecentRunsAction }
  /** Reports the past time that the page displays, or null at the head, so that a reload returns to it. */
  | { readonly type: 'viewed'; readonly atUs: InstantUs | null }
  | { readonly type: 'replaceScript'; readonly scenario: Scenario; readonly atUs: InstantUs | null }
  | { readonly type: 'undo' }
  | { readonly type: 'redo' }
  /** Stores a run that another tab kept in memory, if the lock is free now. The machines must be running. */
  | { readonly type: 'takeOver' }
  | { readonly type: 'close' };

export type FromRunWorker =
  | {
      readonly type: 'opened';
      readonly status: RunStatus;
      readonly traceHash: string;
      /** The id under which the run is stored, or null if it is not. */
      readonly runId: RunId | null;
      /** The request that the run was first opened with, without its commands. */
      readonly origin: Pick<RunRequest, 'scenario' | 'seed' | 'intro'>;
      /** The past time to display, if the previous page displayed one. */
      readonly viewedUs: InstantUs | null;
      readonly skipped: readonly SharedCommand[];
    }
  | { readonly type: 'status'; readonly status: RunStatus }
  /** The run opened in memory, and is now stored under this id. */
  | { readonly type: 'stored'; readonly runId: RunId }
  | { readonly type: 'branches'; readonly status: BranchesStatus }
  | { readonly type: 'story'; readonly story: RunStory }
  /** The target time of a `runTo` has already passed. */
  | { readonly type: 'ranPast'; readonly atUs: InstantUs }
  /** A branch switch has finished, or was abandoned. */
  | { readonly type: 'travelled'; readonly arrived: boolean }
  | {
      readonly type: 'commandDone';
      readonly request: number;
      readonly outcome:
        | { readonly ok: true; readonly commandId: number }
        | { readonly ok: false; readonly reason: string };
    }
  | { readonly type: 'shared'; readonly request: number; readonly run: SharedRun }
  | { readonly type: 'failed'; readonly failure: SessionFailure }
  | { readonly type: 'recentRuns'; readonly request: number; readonly runs: readonly RecentRun[] | null }
  | { readonly type: 'closed' };

export type RunStatus = Pick<
  SessionStatus,
  'playing' | 'speed' | 'reachedSpeed' | 'host' | 'storage' | 'storageReason'
> & {
  /** True while the run is playing or stepping to the next event. */
  readonly needsFrames: boolean;
};

export type BranchesStatus = Pick<TimeStatus, 'openBranch' | 'branches' | 'userCommands' | 'canUndo' | 'canRedo'>;

/**
 * A message from the page to the history Worker. The page polls once per frame and gets a response when something has
 * changed.
 */
export type ToViewPort =
  | { readonly type: 'want' }
  | { readonly type: 'watchMessages'; readonly which: MessagesWatch }
  /** Seeks to a time and keeps the view there. */
  | { readonly type: 'look'; readonly at: SeekTarget }
  | { readonly type: 'watchFiles'; readonly watch: FilesWatch | null }
  /** Subscribes to the znode tree of a ZooKeeper server. Null unsubscribes. */
  | { readonly type: 'watchZnodes'; readonly host: string | null }
  | { readonly type: 'watchControllers'; readonly watch: ControllersWatch | null }
  | { readonly type: 'watchStory'; readonly watch: StoryWatch | null }
  | { readonly type: 'watchPace'; readonly isWatched: boolean }
  /** Asks for the time just after the story's next arrival or decision. */
  | { readonly type: 'findNextStep'; readonly request: number }
  | { readonly type: 'watchMetadataLog'; readonly watch: MetadataLogWatch | null }
  | { readonly type: 'watchFocus'; readonly key: string | null; readonly lanes?: readonly LaneWatch[] }
  | { readonly type: 'watchClients'; readonly watch: ClientsWatch | null }
  /** Subscribes to metric series by name (see `metrics/jmx.ts`). Null unsubscribes. */
  | { readonly type: 'watchMetrics'; readonly series: readonly string[] | null }
  | { readonly type: 'watchFlow'; readonly watch: FlowWatch | null }
  /** Subscribes to the values of a lesson's expressions. Null unsubscribes. */
  | { readonly type: 'watchReadings'; readonly watch: ReadingsWatch | null }
  | { readonly type: 'openMessage'; readonly request: number; readonly id: number }
  | { readonly type: 'readFiles'; readonly request: number; readonly host: string; readonly prefix: string }
  | { readonly type: 'readLogs'; readonly request: number; readonly query: LogQuery }
  | { readonly type: 'readClientTrace'; readonly request: number; readonly fromUs: InstantUs }
  | { readonly type: 'askWhy'; readonly request: number; readonly question: WhyQuestion };
/** A seek target: a time, the head, or the instant just after an event or after the story's previous step. */
export type SeekTarget =
  | { readonly kind: 'moment'; readonly atUs: InstantUs }
  | { readonly kind: 'edge' | 'previousStep' }
  | { readonly kind: 'previousEvent' | 'nextEvent'; readonly of: EventFilter };

export type FromViewPort =
  /** The view, the story and the panels of one time. */
  | { readonly type: 'batch'; readonly messages: readonly FromViewPort[] }
  | { readonly type: 'delta'; readonly delta: ViewDelta }
  /** The invariant checker is still catching up on the branch's history. It advances a little on each `want`. */
  | { readonly type: 'readingOn' }
  /** The response to a seek, sent after the delta that shows it. A time at or after the head resolves to the head. */
  | {
      readonly type: 'looked';
      readonly atUs: InstantUs;
      readonly atHead: boolean;
      readonly lastActionUs: InstantUs | null;
      readonly headUs: InstantUs;
      readonly hash: string;
      readonly kept: CheckpointStats;
    }
  /** All events up to the head. Sent when the user first seeks into the past, and again when there are new events. */
  | { readonly type: 'course'; readonly events: readonly EventView[] }
  /** The compared branch at the displayed time, or null when the comparison has ended. */
  | { readonly type: 'compared'; readonly compared: ComparedDelta | null }
  | { readonly type: 'files'; readonly view: FilesView | null }
  | { readonly type: 'znodes'; readonly delta: ZnodesDelta }
  | { readonly type: 'controllers'; readonly view: ControllersView }
  | { readonly type: 'stageStory'; readonly view: StoryView }
  | { readonly type: 'pacePlan'; readonly plan: PacePlan }
  | { readonly type: 'nextStep'; readonly request: number; readonly atUs: InstantUs | null }
  | { readonly type: 'metadataLog'; readonly view: MetadataLogView | null }
  | { readonly type: 'focus'; readonly view: FocusView }
  | { readonly type: 'clients'; readonly view: ClientsView }
  | { readonly type: 'metrics'; readonly delta: MetricsDelta }
  | { readonly type: 'flow'; readonly view: FlowView }
  | { readonly type: 'readings'; readonly readings: Readings }
  | { readonly type: 'messageOpened'; readonly request: number; readonly opened: OpenedMessage | null }
  | { readonly type: 'fileContents'; readonly request: number; readonly contents: readonly FileContent[] }
  | { readonly type: 'logs'; readonly request: number; readonly page: LogPage }
  | { readonly type: 'clientTrace'; readonly request: number; readonly range: ClientTraceRange }
  | { readonly type: 'whyAnswered'; readonly request: number; readonly answer: WhyAnswer | null };
