import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClientsView, ClientsWatch } from '../../projection/clients/panel-view.ts';
import type { ControllersView, ControllersWatch } from '../../projection/controller/controller-view.ts';
import type { OpenedMessage } from '../../projection/flow/open-message.ts';
import type { FlowView, FlowWatch } from '../../projection/flow/flow-view.ts';
import type { FileContent, FilesView, FilesWatch } from '../../projection/disk/files-view.ts';
import type { MetricsDelta } from '../../projection/metrics/metrics-view.ts';
import type { MessagesWatch, ViewDelta } from '../../projection/view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ZnodesDelta } from '../../projection/znodes/znodes-view.ts';
import type { Readings, ReadingsWatch } from '../expressions/readings.ts';
import type { TimeListener, TimeTravel } from './time.ts';
import type {
  SharedBranch,
  SharedCommand,
  SharedUiState,
  SharedRun,
  RunIntro,
} from '../../scenario/links/shared-run.ts';
import type { RecentRun, RecentRunsAction } from './recent-runs.ts';
import type { FocusView } from '../../projection/focus/focus-view.ts';
import type { Caption, ClusterMode } from '../../engine/world/scenario.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { MetadataLogWatch, MetadataLogView } from '../../projection/metadata-log/metadata-log-view.ts';
import type { LaneWatch } from '../../projection/focus/lanes-view.ts';
import type { Level } from '../../scenario/links/view-state.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { StoryView, StoryWatch } from '../../projection/story/story-view.ts';
import type { PacePlan } from '../../projection/story/pace-plan.ts';
import type { Pace } from '../../projection/story/play-plan.ts';
import type { LogPage, LogQuery } from '../../projection/logs/log-view.ts';
import type { SecurityProtocol } from '../../engine/networks/listeners.ts';

/**
 * The page's interface to a run: it controls playback, sends commands and receives view deltas. One implementation runs
 * the engine, one attaches to a served cluster, and one shows a fixture.
 * Any method may be called at any time after `open`.
 */
export interface Session extends TimeTravel {
  readonly can: SessionCapabilities;
  /** Starts a run or resumes the persisted one, then calls the listener's `opened` or `failed`. */
  open(listener: SessionListener): void;
  /** Returns the displayed time. It is cheap enough to call on every frame. */
  presentUs(): InstantUs;
  /**
   * Plays the run. If a past time is displayed, it replays the later commands and plays on beyond the head, or with
   * `'branch'` starts a branch without them.
   */
  play(fromPast?: 'replay' | 'branch'): void;
  pause(): void;
  /** Sets the number of virtual seconds per real second. */
  setSpeed(speed: Speed): void;
  /** Makes playback slow down and hurry as a plan says, until the next command. Null keeps the speed constant. */
  setPace(pace: Pace | null): void;
  /** Subscribes Auto to `pacePlan` updates for the watched story. */
  watchPace(isWatched: boolean): void;
  /** Plays to the story's next arrival or decision, or else to the next event, and pauses. */
  playToNextStep(): void;
  /** Sets the minimum interval between views during playback. The default, 0, sends a view on every frame. */
  throttleViews(leastPauseMs: number): void;
  /** Selects which in-flight messages the views include. The default is all. */
  watchMessages(which: MessagesWatch): void;
  /** Creates a branch if a past time is displayed. */
  send(command: Command): Promise<CommandOutcome>;
  /** Returns the run up to the displayed time, for a link or a file. Rejects if the run is no longer available. */
  requestRun(): Promise<SharedRun>;
  /** Subscribes the Files panel to `files` updates. Null unsubscribes. */
  watchFiles(watch: FilesWatch | null): void;
  /** Subscribes the Znodes panel to `znodes` updates from one ZooKeeper server. Null unsubscribes. */
  watchZnodes(host: string | null): void;
  /** Subscribes the Controller panel to `controllers` updates. Null unsubscribes. */
  watchControllers(watch: ControllersWatch | null): void;
  /** Subscribes the Metadata panel to `metadataLog` updates. Null unsubscribes. */
  watchMetadataLog(watch: MetadataLogWatch | null): void;
  /** Subscribes the stage to `focus` updates of a partition. Null unsubscribes. */
  watchFocus(key: string | null, lanes?: readonly LaneWatch[]): void;
  /** Subscribes the stage to `stageStory` updates. Null unsubscribes. */
  watchStory(watch: StoryWatch | null): void;
  /** Subscribes the Clients panel to `clients` updates. Null unsubscribes. */
  watchClients(watch: ClientsWatch | null): void;
  /** Subscribes the open charts to `metrics` updates for these series. Null unsubscribes. */
  watchMetrics(series: readonly string[] | null): void;
  /** Subscribes the message flow panel to `flow` updates. Null unsubscribes. */
  watchFlow(watch: FlowWatch | null): void;
  /** Subscribes a lesson to `readings` updates, sent whenever an expression's value changes. Null unsubscribes. */
  watchReadings(watch: ReadingsWatch | null): void;
  /** Returns a message's fields and bytes, or null if the message is unknown or too old. */
  openMessage(id: number): Promise<OpenedMessage | null>;
  /** Returns the contents of a machine's file at this path, or of all files in this folder. */
  readFiles(host: string, prefix: string): Promise<readonly FileContent[]>;
  /** Returns the clients' trace events from the given time to the displayed time. */
  readClientTrace(fromUs: InstantUs): Promise<ClientTraceRange>;
  /** Returns the processes' log lines up to the displayed time. */
  readLogs(query: LogQuery): Promise<LogPage>;
  /** Explains something at the displayed time. Returns null if the subject no longer exists. */
  requestExplanation(question: WhyQuestion): Promise<WhyAnswer | null>;
  /** Starts a new run of a built-in scenario. The other fields of the choice override the scenario's settings. */
  openScenario(choice: ScenarioChoice): void;
  /** Starts a lesson's run with the lesson's `link` as the address, or else a run that the user created or imported. */
  openRun(run: SharedRun, link?: string): void;
  /** Opens a stored run paused, with all its branches. */
  reopenRun(recent: RecentRun): void;
  /** Lists, renames or deletes stored runs, and returns the list. Returns null if the storage is unavailable. */
  recentRuns(action: RecentRunsAction): Promise<readonly RecentRun[] | null>;
  /** Removes the link from the URL, because it was rejected or its lesson was closed. */
  clearLink(): void;
  /** Continues the run in memory after a storage failure. */
  continueInMemory(): void;
  /** Stops the run and releases its resources. */
  close(): void;
}

export interface ClientTraceRange {
  readonly records: readonly TraceRecord[];
  /** The exclusive end of the range. */
  readonly untilUs: InstantUs;
}

export interface SessionCapabilities {
  /**
   * Whether past times can be shown. If false, the `TimeTravel` methods do nothing, except for stepping to the next
   * event.
   */
  readonly seek: boolean;
  readonly changeTiming: boolean;
  /**
   * Whether the page owns the run, and so can change its speed, branch it, share it and open another. A served cluster
   * belongs to its own process.
   */
  readonly manageRun: boolean;
}

export interface ScenarioChoice {
  readonly name: string;
  readonly timing?: 'classroom' | 'kafka';
  readonly seed?: number;
  /** The control plane. It defaults to the user's mode for a built-in scenario that has it, and else to the scenario's. */
  readonly mode?: ClusterMode;
  /** The number of ZooKeeper servers or controllers. Defaults to the scenario's. */
  readonly zookeeperServers?: EnsembleSize;
  /** Uses Kafka 3.9 behaviour even if the scenario selects legacy behaviour. */
  readonly disableLegacyBehaviour?: boolean;
  /** Makes every group use the consumer protocol (KIP-848). */
  readonly groupProtocol?: 'consumer';
}

export const ENSEMBLE_SIZES = [1, 3, 5] as const;
export type EnsembleSize = (typeof ENSEMBLE_SIZES)[number];

export const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10] as const;
export type Speed = (typeof SPEEDS)[number];

/**
 * Whether the world accepted the command. A rejection here means that the command is invalid ("b9 does not exist").
 * Errors from Kafka arrive later, as a `CommandRefused` event with the same `commandId`.
 */
export type CommandOutcome =
  | { readonly ok: true; readonly commandId: number }
  | { readonly ok: false; readonly reason: string };

/** Receives a session's notifications. Methods are called in order, and never synchronously from a call by the page. */
export interface SessionListener extends TimeListener {
  /** The second argument describes the result of opening a link, or is null if no link was opened. */
  opened(status: SessionStatus, moment: LinkVerification | null): void;
  /** Reports the UI state that the link in the URL selects. */
  linkUiState(look: SharedUiState): void;
  /** Reports the run's title, note and captions when it opens, and again after each command or branch switch. */
  story(story: RunStory): void;
  /** Runs `report`, whose calls all describe the same time and must be displayed together. */
  batch(report: () => void): void;
  view(delta: ViewDelta): void;
  /** Delivers updates for `watchFiles`. The view is null if the machine does not exist. */
  files(view: FilesView | null): void;
  /** Delivers updates for `watchZnodes`: the full tree first, then changes. */
  znodes(delta: ZnodesDelta): void;
  /** Delivers updates for `watchControllers`. */
  controllers(view: ControllersView): void;
  /** Delivers updates for `watchMetadataLog`. The view is null while the controller is down. */
  metadataLog(view: MetadataLogView | null): void;
  /** Delivers updates for `watchFocus`. */
  focus(view: FocusView): void;
  /** Delivers updates for `watchStory`. */
  stageStory(view: StoryView): void;
  /** Delivers updates for `watchPace`. */
  pacePlan(plan: PacePlan): void;
  /** Delivers updates for `watchClients`. */
  clients(view: ClientsView): void;
  /** Delivers updates for `watchMetrics`: all retained samples first, then each new one. */
  metrics(delta: MetricsDelta): void;
  /** Delivers updates for `watchFlow`. */
  flow(view: FlowView): void;
  /** Delivers updates for `watchReadings`. */
  readings(readings: Readings): void;
  /** Reports a change of playback state, speed or storage. */
  status(status: SessionStatus): void;
  failed(failure: SessionFailure): void;
  /** Reports that the stored run, which another tab had locked, is about to replace its substitute. `opened` follows. */
  restoring(): void;
  /**
   * Reports that the link in the URL is invalid. The session opens the run that it would have opened without a link.
   */
  linkRejected(rejection: LinkError): void;
}

/** The text that is shown above the stage. */
export interface RunStory {
  readonly intro: RunIntro | null;
  /** The scenario's captions that are true of the open branch. */
  readonly captions: readonly Caption[];
}

/** Describes why a link could not be parsed. */
export interface LinkError {
  /** The zero-based index of the first invalid character. */
  readonly position: number;
  readonly reason: string;
}

/**
 * The result of verifying a link by its trace hash. Equal hashes mean that the runs are identical up to the link's
 * time.
 */
export interface LinkVerification {
  /** The hash in the link, or null if it has none. */
  readonly expectedHash: string | null;
  /** The hash that this engine computed. */
  readonly actualHash: string;
  /** True if the link was made by another engine version, which may behave differently. */
  readonly otherEngine: boolean;
  /** The branch that the link refers to, or null for the root branch. */
  readonly branch: SharedBranch | null;
  /** The link's commands that this engine rejected and skipped. */
  readonly skipped: readonly SharedCommand[];
  /** The link's cluster and all its commands, including those after the opening time. */
  readonly content?: Pick<SharedRun, 'scenario' | 'commands'> | null;
  /** This is set if the run came from a recording instead of a link. */
  readonly isRecording?: true;
}

export interface SessionStatus {
  readonly playing: boolean;
  readonly speed: Speed;
  /** The actual speed if the computer cannot keep up with the requested one, otherwise null. */
  readonly reachedSpeed: number | null;
  /**
   * `in-process`: the history Worker plays alone while the machine Workers start. `fixture`: a static view with no
   * engine. `served`: the cluster runs in the process of `highwater serve`.
   */
  readonly host: 'workers' | 'in-process' | 'fixture' | 'served';
  /** This is set only for a served cluster. */
  readonly served?: ServedStatus;
  readonly storage: 'indexeddb' | 'memory';
  /**
   * Why the run is stored only in memory; null if it is persisted or memory was requested. The value
   * `other-engine` applies to a persisted run: another engine version stored it, so it may have replayed differently.
   * `past-limit` does too: one of its commands exceeds a limit that did not exist when it was stored.
   */
  readonly storageReason: 'refused' | 'second-tab' | 'full' | 'failed' | 'other-engine' | 'past-limit' | null;
  readonly scenarios: readonly ScenarioTitle[];
}

export interface ServedStatus {
  /** This is false while the page is trying to attach again. */
  readonly isConnected: boolean;
  readonly bootstrapServers: readonly string[];
  readonly securityProtocol: SecurityProtocol;
  /** The earliest time that can be inspected. */
  readonly historyStartUs: InstantUs;
}

export interface ScenarioTitle {
  /** The level that shows the scenario best. */
  readonly stage?: Level;
  readonly name: string;
  readonly title: LocalizedText;
  /** A short introduction to the scenario, possibly empty. */
  readonly opening: LocalizedText;
}

export interface SessionFailure {
  /**
   * `otherEngine`: the link was made by another engine version and cannot be replayed by this one. `worker`: a Worker
   * failed to start. `unreachable`: the served cluster did not accept the page's connection.
   */
  readonly kind: 'assertion' | 'storage' | 'divergence' | 'otherEngine' | 'worker' | 'unreachable';
  /** The machine or component that failed. */
  readonly where: string;
  /** The original error message, displayed as plain text. */
  readonly message: string;
  readonly atUs: InstantUs;
  /** A link that reproduces the failure, or null if there is no run to replay. */
  readonly replayLink: string | null;
}
