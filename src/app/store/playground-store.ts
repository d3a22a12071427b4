import { createStore, type StoreApi } from 'zustand/vanilla';
import { applyDelta } from '../../projection/apply-delta.ts';
import type { ClientsView, RecordWatch } from '../../projection/clients/panel-view.ts';
import type { Difference } from '../../projection/compare/differences.ts';
import type { ControllersView } from '../../projection/controller/controller-view.ts';
import type { FlowView } from '../../projection/flow/flow-view.ts';
import type { FilesView } from '../../projection/disk/files-view.ts';
import type { MetricsView } from '../../projection/metrics/metrics-view.ts';
import { EMPTY_VIEW, type EventView, type View, type ViewDelta } from '../../projection/view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ZnodesView } from '../../projection/znodes/znodes-state.ts';
import type { MarkedCard } from '../../lessons/target.ts';
import type {
  LinkVerification,
  LinkError,
  SessionFailure,
  SessionStatus,
  RunStory,
} from '../../runtime/api/session.ts';
import type {
  CodecSample,
  Selected,
  InspectorTab,
  FlowUiState,
  MainView,
  Level,
} from '../../scenario/links/view-state.ts';
import type { DialogName, OpenMenu } from './menus-and-dialogs.ts';
import type { Phase } from '../session/lifecycle.ts';
import type { Readings } from '../../runtime/expressions/readings.ts';
import { INITIAL_TIME_STATUS, type TimeStatus } from '../../runtime/api/time.ts';
import type { FocusView } from '../../projection/focus/focus-view.ts';
import type { RecordView } from '../../projection/focus/record-view.ts';
import type { Revealed } from '../../lessons/revealed.ts';
import type { MetadataLogView } from '../../projection/metadata-log/metadata-log-view.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { Language, LocalizedText } from '../../engine/kernel/language.ts';
import type { StoryView } from '../../projection/story/story-view.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import type { PacePlan } from '../../projection/story/pace-plan.ts';
import type { Speed } from '../../runtime/api/session.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ActionKind } from '../../lessons/format/action-kinds.ts';

/** The displayed run and the user's UI state. */
export interface PlaygroundState {
  readonly view: View;
  /** The time travel status for `view`. */
  readonly time: TimeStatus;
  /**
   * All events of the open branch, including those after the displayed time. Null in live mode, where `view` has them
   * all.
   */
  readonly course: readonly EventView[] | null;
  /** The compared branch at the same time. */
  readonly compared: Compared | null;
  /** The Files panel's data, or null before the first update. */
  readonly files: FilesView | null;
  /** The Znodes panel's data, or null before the first update. */
  readonly znodes: ZnodesView | null;
  /** The Controller panel's data, or null before the first update. */
  readonly controllers: ControllersView | null;
  /** The Metadata panel's data. It is undefined before the first update, and null while the controller is down. */
  readonly metadataLog: MetadataLogView | null | undefined;
  /** The story that the stage shows, or null before the first update. */
  readonly stageStory: StoryView | null;
  /** How Auto plays the coming steps of that story. */
  readonly pacePlan: PacePlan | null;
  /** The fixed speed that the user chose, which also holds for later runs, or null for Auto. */
  readonly chosenSpeed: Speed | null;
  /** The speed between Auto's waits and events, which a lesson can raise. */
  readonly baseSpeed: Speed;
  /** False in an embed without `pace=auto`, which plays at `baseSpeed` throughout. */
  readonly offersAutoPace: boolean;
  /** The Clients panel's data and the charts' series, each null before its first update. */
  readonly clients: ClientsView | null;
  readonly metrics: MetricsView | null;
  /** The records of the partition in focus, or null before the first update. */
  readonly focus: FocusView | null;
  /** The message flow's data, or null before the first update. */
  readonly flow: FlowView | null;
  /** The values of the open lesson's expressions, or null if there is no lesson or no update yet. */
  readonly readings: Readings | null;
  /** The latest "Why?" question, until the user closes it. */
  readonly why: WhyState | null;
  /**
   * The id of the last event before the user's latest command: -1 if there was no event, null if there was no command.
   */
  readonly lastEventBeforeCommand: number | null;
  /** Whether the user has issued a command that the view does not show yet. */
  readonly isSending: boolean;
  /** The time at which the page first showed the run. It is infinite before the first view. */
  readonly arrivedUs: number;
  /** The bytes that the brokers had written when the memory budget last paused the run, or null if it has not. */
  readonly pausedAtBytes: number | null;
  readonly phase: Phase;
  readonly status: SessionStatus | null;
  readonly failure: SessionFailure | null;
  /** The result of verifying the opened link, if any. */
  readonly linkVerification: LinkVerification | null;
  /** The title, note and captions of the run, or null until it is open. */
  readonly story: RunStory | null;
  /** The link's parse error, until the user dismisses it. */
  readonly linkError: LinkError | null;
  readonly preferences: Preferences;
  readonly uiState: UiState;
}

export interface WhyState {
  readonly question: WhyQuestion;
  readonly isAnswered: boolean;
  /** Null while it is pending, or if the subject no longer exists. */
  readonly answer: WhyAnswer | null;
}

/** The compared branch's view and its differences from the open branch at the same virtual time. */
export interface Compared {
  readonly view: View;
  readonly differences: readonly Difference[];
  /** The machines to highlight. */
  readonly hosts: ReadonlySet<string>;
}

export interface Preferences {
  readonly language: Language;
  readonly theme: 'dark' | 'light';
  /** Uses larger text and higher contrast. */
  readonly projector?: boolean;
  /** A setting of earlier releases. With `detailed`, each run opens at the level that shows most, until the user chooses one. */
  readonly level?: 'simple' | 'detailed';
  /** The control plane that the user last chose. The default cluster and New cluster start with it. */
  readonly mode?: ClusterMode;
}

/** The user's selections and the panel layout. */
export interface UiState {
  /** What the stage draws. It never affects the run. */
  readonly level: Level;
  /** Whether the user or a link chose the level of this run. */
  readonly isLevelChosen: boolean;
  /** Whether Replicas shows each replica's own offsets and leader epochs. */
  readonly showsDetails: boolean;
  /** Whether the list of the story's steps is open beside the stage. */
  readonly showsSteps: boolean;
  /** The one topic that Cluster shows, `EVERY_TOPIC`, or null for all but the internal topics. */
  readonly topicFilter: string | null;
  /** The group that the user opened in the Partitions level, or null for the first. */
  readonly chosenGroup: string | null;
  /** The partition that the user chose to focus, or null for the default. */
  readonly chosenPartition: string | null;
  /** The broker whose replica Disk shows, or null for the default. */
  readonly chosenBroker: number | null;
  /** An offset whose segment the user chose to see in Disk, and one whose batch is open there. */
  readonly chosenSegment: number | null;
  readonly openBatch: number | null;
  /** The number of segments that Disk has room for. */
  readonly diskColumnCount: number;
  /** The client that Producer shows, or null for the default. */
  readonly chosenProducer: string | null;
  /** The data on which Producer compares the codecs, or null while it shows the producer. */
  readonly comparedSample: CodecSample | null;
  /** Whether Controllers compares the run's failovers. */
  readonly comparesFailovers: boolean;
  readonly selected: Selected | null;
  /** The Inspector's open tab, or null while it is closed. */
  readonly inspector: InspectorTab | null;
  /** The part of the Inspector that a link or an action last asked for. */
  readonly request: InspectorRequest | null;
  /** The main view: the cluster or the message flow. */
  readonly view: MainView;
  readonly flow: FlowUiState;
  /** Whose messages the expanded flow shows. Null means those of the focused partition, or of all, as `flow` says. */
  readonly flowOf: Selected | null;
  /** The open menu and its target. */
  readonly menu: OpenMenu | null;
  readonly dialog: DialogName | null;
  /** The initial text of the `open` dialog, taken from a dropped file. */
  readonly given: string;
  /** The files that the `open` dialog combines with its text. */
  readonly givenFiles: readonly { readonly name: string; readonly text: string }[];
  readonly isTerminalOpen: boolean;
  /** Whether this is an embed without the Inspector, Files and dialogs, which therefore offers nothing that leads to them. */
  readonly isBareEmbed: boolean;
  /** Whether a panel is shown to the left of the stage. */
  readonly hasLeft: boolean;
  /** Whether the viewport is too short for Files below the stage, so that Files takes the Inspector's place. */
  readonly isShortViewport: boolean;
  readonly panelSizes: PanelSizes;
  /** The Files panel's machine, file and offset, or null if it is closed. */
  readonly files: FilesUiState | null;
  /** The selected znode, or null for the focused partition's state. */
  readonly znodePath: string | null;
  readonly clients: ClientsUiState;
  /** The id of the open lesson. */
  readonly lesson: string | null;
  /** This is set if the open lesson is a code exercise. */
  readonly exercise: ExerciseUiState | null;
  /** This is set if the open lesson is an on-call case. The page's run is that case only in the debrief. */
  readonly onCall: 'investigation' | 'debrief' | null;
  /** The time at which the script starts while the Script panel is open, and otherwise null. */
  readonly draftStartUs: number | null;
  /** The numbered markers on the stage that lesson texts refer to. */
  readonly marks: readonly StageMark[];
  /** What the paragraph of a lesson or debrief is about, or null if the headline may report anything. */
  readonly subjects: readonly ReportSubject[] | null;
  /** What the open lesson has introduced so far, or null outside a lesson. */
  readonly revealed: Revealed | null;
  /** Why the open lesson accepts no commands yet, or null if it does. */
  readonly commandsRejected: Readonly<Record<Preferences['language'], string>> | null;
  /** Returns why the open lesson forbids an action, or null if it allows it. */
  readonly whyForbidden: ((action: ControlAction) => LocalizedText | null) | null;
  /** The latest message that the open lesson's script has sent, which the stage highlights. */
  readonly scriptedMessage: Pick<RecordView, 'key' | 'value'> | null;
  /** Whether a lesson's task needs an action now, so that Auto must not hurry. */
  readonly awaitsLearner: boolean;
  /** Whether the displayed time belongs to the task that the learner is doing. */
  readonly isDuringTask: boolean;
}

/** What a control does: its command, or the kind of the commands that it leads to. */
export type ControlAction = Command | ActionKind;

export interface ExerciseUiState {
  /** The time at which the application starts. */
  readonly startUs: number;
  /** Whether the page shows the ordinary stage in place of the application's input and output. */
  readonly showsStage: boolean;
}

export interface StageMark {
  readonly number: number;
  readonly target: MarkedCard;
  /** What a debrief writes in place of the number. */
  readonly note?: LocalizedText;
}

/** The record that the Inspector follows. */
export interface ClientsUiState {
  readonly record: RecordWatch | null;
}

/** A request for a part of the Inspector. It applies until something else is selected. */
export interface InspectorRequest {
  /** The selection at the time of the request. */
  readonly selected: Selected | null;
  /** The kind of thing to show, which is found in the view because a link is read before its run opens. */
  readonly about?: 'cluster' | 'partition' | 'client' | 'program' | 'machine' | 'server';
  /** The tab at which a closed Inspector opens. */
  readonly tab?: InspectorTab;
  /** The folded section to open. */
  readonly section?: InspectorSection;
  /** The config to edit. */
  readonly config?: string;
}

export type InspectorSection = 'states' | 'code' | 'checks' | 'messages' | 'controller' | 'metadata';

/** The selection in the Files panel. `dropped` is a user's file shown instead of a machine's. */
export interface FilesUiState {
  readonly host: string;
  readonly path: string | null;
  readonly from: number;
  /** Whether the byte at `from` is picked even if it is the file's first. */
  readonly picksFirstByte?: true;
  readonly dropped: DroppedFile | null;
}

export interface DroppedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** The Inspector's width and the height of Files in pixels, each null unless the user has resized it. */
export interface PanelSizes {
  readonly width: number | null;
  readonly height: number | null;
}

export type PlaygroundStore = StoreApi<PlaygroundState>;

export const DEFAULT_FLOW: FlowUiState = {
  hidden: [],
  without: ['pulse'],
  separatesServers: false,
  allPartitions: false,
  zoom: 1,
  unfolded: [],
};

const INITIAL_UI_STATE: UiState = {
  level: 'replicas',
  isLevelChosen: false,
  showsDetails: false,
  showsSteps: false,
  topicFilter: null,
  chosenGroup: null,
  chosenPartition: null,
  chosenBroker: null,
  chosenSegment: null,
  openBatch: null,
  diskColumnCount: 3,
  chosenProducer: null,
  comparedSample: null,
  comparesFailovers: false,
  selected: null,
  inspector: null,
  request: null,
  view: 'stage',
  flow: DEFAULT_FLOW,
  flowOf: null,
  menu: null,
  dialog: null,
  given: '',
  givenFiles: [],
  isTerminalOpen: false,
  isBareEmbed: false,
  hasLeft: false,
  isShortViewport: false,
  panelSizes: { width: null, height: null },
  files: null,
  znodePath: null,
  clients: { record: null },
  lesson: null,
  exercise: null,
  onCall: null,
  draftStartUs: null,
  marks: [],
  subjects: null,
  revealed: null,
  commandsRejected: null,
  whyForbidden: null,
  scriptedMessage: null,
  awaitsLearner: false,
  isDuringTask: false,
};

/** The part of the state that is cleared when another run opens. */
const NO_RUN = {
  view: EMPTY_VIEW,
  time: INITIAL_TIME_STATUS,
  course: null,
  compared: null,
  files: null,
  znodes: null,
  controllers: null,
  metadataLog: undefined,
  stageStory: null,
  pacePlan: null,
  baseSpeed: 1 as Speed,
  clients: null,
  metrics: null,
  focus: null,
  pausedAtBytes: null,
  flow: null,
  readings: null,
  why: null,
  lastEventBeforeCommand: null,
  isSending: false,
  arrivedUs: Infinity,
  failure: null,
  linkVerification: null,
  story: null,
} satisfies Partial<PlaygroundState>;

export function createPlaygroundStore(preferences: Preferences): PlaygroundStore {
  return createStore<PlaygroundState>(() => ({
    ...NO_RUN,
    phase: 'loading',
    status: null,
    linkError: null,
    chosenSpeed: null,
    offersAutoPace: true,
    preferences,
    uiState: INITIAL_UI_STATE,
  }));
}

/** Applies a delta. No other function updates the view. */
export function applyView(
  store: { readonly setState: (update: (state: PlaygroundState) => Partial<PlaygroundState>) => void },
  delta: ViewDelta,
): void {
  store.setState(({ view, phase, arrivedUs }) => ({
    view: applyDelta(view, delta),
    arrivedUs: phase === 'loading' || view === EMPTY_VIEW ? delta.nowUs : arrivedUs,
  }));
}

/** Resets the store for another run. */
export function resetView(store: PlaygroundStore): void {
  store.setState((state) => ({
    ...NO_RUN,
    uiState: { ...INITIAL_UI_STATE, ...uiStateAcrossRuns(state.uiState) },
  }));
}

/** Returns the UI state that carries over to another run. */
function uiStateAcrossRuns(uiState: UiState): Partial<UiState> {
  const { inspector, view, isTerminalOpen, isBareEmbed, hasLeft, isShortViewport, panelSizes, diskColumnCount } =
    uiState;
  return { inspector, view, isTerminalOpen, isBareEmbed, hasLeft, isShortViewport, panelSizes, diskColumnCount };
}

export function setUiState(store: PlaygroundStore, change: Partial<UiState>): void {
  store.setState((state) => ({ uiState: { ...state.uiState, ...change } }));
}

export function changePreferences(store: PlaygroundStore, change: Partial<Preferences>): void {
  store.setState((state) => ({ preferences: { ...state.preferences, ...change } }));
}

/** Returns the mode of the clusters that the page creates. */
export function preferredMode({ mode }: Preferences): ClusterMode {
  return mode ?? 'kraft';
}
