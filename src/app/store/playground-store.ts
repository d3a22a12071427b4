import { createStore, type StoreApi } from 'zustand/vanilla';
import { applyDelta } from '../../projection/apply-delta.ts';
import type { ClientsView, RecordWatch } from '../../projection/clients/panel-view.ts';
import type { Difference } from '../../projection/compare/differences.ts';
import type { ControllersView } from '../../projection/controller/controller-view.ts';
import type { FlowGroup, FlowView } from '../../projection/flow/flow-view.ts';
import type { FilesView } from '../../projection/disk/files-view.ts';
import type { MetricsView } from '../../projection/metrics/metrics-view.ts';
import { EMPTY_VIEW, type EventView, type View, type ViewDelta } from '../../projection/view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ZnodesView } from '../../projection/znodes/znodes-state.ts';
import type { PointedAt } from '../../lessons/target.ts';
import type { LinkedMoment, LinkRefusal, SessionFailure, SessionStatus } from '../../runtime/api/session.ts';
import type { Selected, PanelTab, MainView, ShownClient } from '../../scenario/links/view-state.ts';
import type { Phase } from '../session/lifecycle.ts';
import type { Readings } from '../../runtime/expressions/readings.ts';
import { AT_THE_BEGINNING, type TimeStatus } from '../../runtime/api/time.ts';

/** What the page shows of a run, and what the reader chose to look at. */
export interface PlaygroundState {
  readonly view: View;
  /** Where the reader stands in time; `view` is of that moment. */
  readonly time: TimeStatus;
  /** Every event of the open branch, also of what comes after the moment that is shown; null while the reader is live: `view` has them all. */
  readonly course: readonly EventView[] | null;
  /** The branch that is compared with, at the same moment. */
  readonly compared: Compared | null;
  /** The disk that an open Files panel looks at; null before the first answer. */
  readonly files: FilesView | null;
  /** The tree that an open Znodes panel shows; null before the first answer. */
  readonly znodes: ZnodesView | null;
  /** What an open Controller panel shows; null before the first answer. */
  readonly controllers: ControllersView | null;
  /** What an open Clients panel shows, and the series that open charts show; null before the first answer. */
  readonly clients: ClientsView | null;
  readonly metrics: MetricsView | null;
  /** What an open message flow shows; null before the first answer. */
  readonly flow: FlowView | null;
  /** What the run answers to the open lesson; null: there is none, or it has not answered yet. */
  readonly readings: Readings | null;
  /** What the reader asked Why? about last, until he closes the answer. */
  readonly why: AskedWhy | null;
  /** The id of the last event that was known when the reader last gave a command (-1: none); null: he gave none. */
  readonly lastBeforeDeed: number | null;
  readonly phase: Phase;
  readonly status: SessionStatus | null;
  readonly failure: SessionFailure | null;
  /** Whether the moment of the link that was opened came out equal; null when no link said. */
  readonly linkedMoment: LinkedMoment | null;
  /** From when the link in the address is read until its run is open. */
  readonly isOpeningLink: boolean;
  /** Why the link in the address could not be read, until the reader has seen it. */
  readonly linkRefusal: LinkRefusal | null;
  readonly preferences: Preferences;
  readonly look: Look;
}

export interface AskedWhy {
  readonly question: WhyQuestion;
  readonly isAnswered: boolean;
  /** Null while it is looked for, and where the thing is gone. */
  readonly answer: WhyAnswer | null;
}

/** Two futures at one virtual time: `view` is the other one; the open one is that of the page. */
export interface Compared {
  readonly view: View;
  readonly differences: readonly Difference[];
  /** Machines to be marked. */
  readonly hosts: ReadonlySet<string>;
}

export interface Preferences {
  readonly language: 'en' | 'ko';
  readonly theme: 'dark' | 'light';
  /** Larger and with more contrast, for the back row. */
  readonly projector?: boolean;
}

/** Where the reader looks. */
export interface Look {
  /** The partition in focus, when somebody chose one; else the first there is. */
  readonly chosenPartition: string | null;
  readonly selected: Selected | null;
  readonly tab: PanelTab;
  /** What stands in the middle of the page: the cluster as it is, or who told whom what. */
  readonly view: MainView;
  readonly flow: FlowLook;
  /** The menu that is open, with the element it belongs to. */
  readonly menu: OpenMenu | null;
  readonly dialog: DialogName | null;
  /** What the dialog `open` begins with: the text of a file that was dropped; empty when nothing was. */
  readonly given: string;
  /** On a phone one part is shown at a time. */
  readonly phonePart: MainView | PanelName;
  readonly timelineZoom: number;
  /** Whether a panel stands beside the stage; null: where there is room for it. */
  readonly panelOpen: boolean | null;
  /** Whether something accompanies the stage at its left. */
  readonly hasLeft: boolean;
  /** Whether the window is too low for the stage and a panel below it. */
  readonly isLow: boolean;
  /** Whether the stage has bars in place of tanks and a table in place of packets: then nothing on the page glides. */
  readonly isCrowd: boolean;
  /** The panel that stands below the stage, or in its place. Files stand there too, and first. */
  readonly lower: PanelTab | null;
  readonly docking: Docking;
  /** The Files panel, when it is open: a machine's disk, and the file and place in it that is read. */
  readonly files: FilesLook | null;
  readonly znodes: ZnodesLook;
  readonly clients: ClientsLook;
  /** Whose configs the Configs panel lists: `cluster`, `broker 1`, `topic orders`, `client producer-1`. */
  readonly configsOf: string;
  /** The id of the lesson that is played beside the stage. */
  readonly lesson: string | null;
  /** Numbers on the stage, of the sentences that speak of a thing. */
  readonly marks: readonly StageMark[];
}

export interface StageMark {
  readonly number: number;
  readonly target: PointedAt;
}

/** What of the message flow is shown. */
export interface FlowLook {
  /** Columns that are left out, by host. */
  readonly hidden: readonly string[];
  /** Kinds of messages that are left out. */
  readonly without: readonly FlowGroup[];
  readonly serversApart: boolean;
  /** Also messages that are about other partitions than the one in focus. */
  readonly allPartitions: boolean;
  /** How many times as large as usual time is drawn. */
  readonly zoom: number;
  /** Moments in folded stretches that the reader opened. */
  readonly unfolded: readonly number[];
}

/** Where the Clients panel looks, when it is open. */
export interface ClientsLook {
  /** Null: the machine that was selected, or else the first producer. */
  readonly shown: ShownClient | null;
  readonly record: RecordWatch | null;
}

/** Where the Znodes panel looks, when it is open. */
export interface ZnodesLook {
  /** Null: the first server there is. */
  readonly host: string | null;
  readonly path: string | null;
}

/** Where the Files panel looks; `dropped` is a file from outside instead of a machine's. */
export interface FilesLook {
  readonly host: string;
  readonly path: string | null;
  readonly from: number;
  readonly dropped: DroppedFile | null;
}

export interface DroppedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Files are open because a disk is looked at, whatever the tab. */
export type PanelName = PanelTab | 'files';

/** Where a panel stands: beside the stage, below it, or in its place. */
export const DOCKS = ['right', 'below', 'full'] as const;
export type Dock = (typeof DOCKS)[number];

/** How the reader arranged the panels of a wide page. */
export interface Docking {
  /** Panels that stand elsewhere than usual. */
  readonly places: Readonly<Partial<Record<PanelName, Dock>>>;
  /** Of what stands beside the stage, and of what stands below it, in pixels; null: as suits the window. */
  readonly width: number | null;
  readonly height: number | null;
}

export type DialogName =
  | 'createTopic'
  | 'addProducer'
  | 'addConsumer'
  | 'addBroker'
  | 'produce'
  | 'scenarios'
  | 'lessons'
  | 'writeLesson'
  | 'topicSettings'
  | 'deleteRecords'
  | 'compareCodecs'
  | 'reassign'
  | 'electLeader'
  | 'corruptPage'
  | 'addPartitions'
  | 'deleteTopic'
  | 'resetOffsets'
  | 'branches'
  | 'glossary'
  | 'palette'
  | 'shortcuts'
  | 'share'
  | 'save'
  | 'open';

/** That of a partition is of the one in focus. */
export type OpenMenu =
  | MachineMenuPlace
  | { readonly kind: 'partition'; readonly at: WindowPlace }
  | { readonly kind: 'ensemble'; readonly at: WindowPlace };

export interface MachineMenuPlace {
  readonly kind: 'machine' | 'link';
  readonly host: string;
  /** The other end, for a link. */
  readonly peer: string | null;
  readonly at: WindowPlace;
}

/** Where a menu was opened, in pixels of the window. */
export interface WindowPlace {
  readonly x: number;
  readonly y: number;
}

export type PlaygroundStore = StoreApi<PlaygroundState>;

const NOTHING_CHOSEN: Look = {
  chosenPartition: null,
  selected: null,
  tab: 'lens',
  view: 'stage',
  flow: { hidden: [], without: ['pulse'], serversApart: false, allPartitions: false, zoom: 1, unfolded: [] },
  menu: null,
  dialog: null,
  given: '',
  phonePart: 'stage',
  timelineZoom: 1,
  panelOpen: null,
  hasLeft: false,
  isLow: false,
  isCrowd: false,
  lower: null,
  docking: { places: {}, width: null, height: null },
  files: null,
  znodes: { host: null, path: null },
  clients: { shown: null, record: null },
  configsOf: 'cluster',
  lesson: null,
  marks: [],
};

export function createPlaygroundStore(preferences: Preferences): PlaygroundStore {
  return createStore<PlaygroundState>(() => ({
    view: EMPTY_VIEW,
    time: AT_THE_BEGINNING,
    course: null,
    compared: null,
    files: null,
    znodes: null,
    controllers: null,
    clients: null,
    metrics: null,
    flow: null,
    readings: null,
    why: null,
    lastBeforeDeed: null,
    phase: 'loading',
    status: null,
    failure: null,
    linkedMoment: null,
    isOpeningLink: false,
    linkRefusal: null,
    preferences,
    look: NOTHING_CHOSEN,
  }));
}

/** The only writer of the view. */
export function applyView(store: PlaygroundStore, delta: ViewDelta): void {
  store.setState((state) => ({ view: applyDelta(state.view, delta) }));
}

/** Begins anew: another run. */
export function forgetView(store: PlaygroundStore): void {
  store.setState((state) => ({
    view: EMPTY_VIEW,
    time: AT_THE_BEGINNING,
    course: null,
    compared: null,
    files: null,
    znodes: null,
    controllers: null,
    clients: null,
    metrics: null,
    flow: null,
    readings: null,
    why: null,
    lastBeforeDeed: null,
    failure: null,
    linkedMoment: null,
    isOpeningLink: false,
    look: { ...NOTHING_CHOSEN, ...staying(state.look) },
  }));
}

/** What is of the reader, not of the run. */
function staying({ tab, lower, view, timelineZoom, panelOpen, hasLeft, isLow, isCrowd, docking }: Look): Partial<Look> {
  return { tab, lower, view, timelineZoom, panelOpen, hasLeft, isLow, isCrowd, docking };
}

export function changeLook(store: PlaygroundStore, change: Partial<Look>): void {
  store.setState((state) => ({ look: { ...state.look, ...change } }));
}

export function changePreferences(store: PlaygroundStore, change: Partial<Preferences>): void {
  store.setState((state) => ({ preferences: { ...state.preferences, ...change } }));
}
