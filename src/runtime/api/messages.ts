import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { EventsOf } from '../../engine/world/markers.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { ClientsView, ClientsWatch } from '../../projection/clients/panel-view.ts';
import type { ControllersView, ControllersWatch } from '../../projection/controller/controller-view.ts';
import type { OpenedMessage } from '../../projection/flow/open-message.ts';
import type { FlowView, FlowWatch } from '../../projection/flow/flow-view.ts';
import type { FileContent, FilesView, FilesWatch } from '../../projection/disk/files-view.ts';
import type { MetricsDelta } from '../../projection/metrics/metrics-view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ZnodesDelta } from '../../projection/znodes/znodes-view.ts';
import type { SessionFailure, SessionStatus, Speed } from './session.ts';
import type { SharedBranch, SharedCommand, SharedRun } from '../../scenario/links/shared-run.ts';
import type { EventView, Grown, MessagesWatch, ViewDelta } from '../../projection/view.ts';
import type { Readings, ReadingsWatch } from '../expressions/readings.ts';
import type { BranchId, ComparedDelta, KeptHistory, TimeStatus } from './time.ts';

/** What to open: the run an earlier page left if there is one, or a given run at a given moment. */
export type RunChoice =
  { readonly kind: 'resume'; readonly otherwise: GivenRun } | ({ readonly kind: 'given' } & GivenRun);

export interface GivenRun {
  readonly scenario: Scenario;
  readonly seed: number;
  /** `played`: the scenario's own commands come too, at their times. */
  readonly script: 'played' | 'replaced';
  readonly commands: readonly SharedCommand[];
  readonly momentUs: InstantUs;
  /** The hash that a link says the run has at its moment; null when nobody said. */
  readonly traceHash: string | null;
  readonly branch: SharedBranch | null;
  /** Nothing moves before the reader says so. */
  readonly standsStill?: boolean;
}

/** The two channels of a run, in place of those it had; or a question, whose number it answers with when it has nothing else to do. */
export type ToHistoryWorker =
  { readonly conductor: MessagePort; readonly view: MessagePort } | { readonly isFree: number };

export type ToRunWorker =
  | {
      readonly type: 'open';
      readonly choice: RunChoice;
      /** The conductor's end of its channel to the history Worker. */
      readonly historyPort: MessagePort;
      readonly inMemory: boolean;
    }
  | { readonly type: 'historyDied'; readonly message: string }
  | { readonly type: 'frame'; readonly wallMs: number }
  | { readonly type: 'play' }
  | { readonly type: 'pause' }
  | { readonly type: 'speed'; readonly speed: Speed }
  | { readonly type: 'stepToNextEvent'; readonly of: EventsOf }
  /** Hurries on to that moment and stands there. */
  | { readonly type: 'runTo'; readonly atUs: InstantUs }
  /** The machines wait where they are until `release`; with `playOn` a run that played goes on then. */
  | { readonly type: 'hold' }
  | { readonly type: 'release'; readonly playOn: boolean }
  /** `pastUs`: the reader gives it at that moment of the past, which begins a branch. */
  | { readonly type: 'command'; readonly request: number; readonly command: Command; readonly pastUs: InstantUs | null }
  /** `past`: the moment that is shown, with its trace hash, when that is not the edge. */
  | {
      readonly type: 'share';
      readonly request: number;
      readonly past: { readonly atUs: InstantUs; readonly hash: string } | null;
    }
  /** Begins a branch at that moment and plays there. */
  | { readonly type: 'branch'; readonly atUs: InstantUs }
  | { readonly type: 'openBranch'; readonly id: BranchId }
  | { readonly type: 'renameBranch'; readonly id: BranchId; readonly name: string }
  | { readonly type: 'deleteBranch'; readonly id: BranchId }
  /** Shows that branch beside the open one; null: none any more. */
  | { readonly type: 'compare'; readonly id: BranchId | null }
  | { readonly type: 'undo' }
  | { readonly type: 'redo' }
  | { readonly type: 'close' };

export type FromRunWorker =
  | {
      readonly type: 'opened';
      readonly status: RunStatus;
      readonly traceHash: string;
      readonly resumed: boolean;
      readonly passedOver: readonly SharedCommand[];
    }
  | { readonly type: 'status'; readonly status: RunStatus }
  | { readonly type: 'branches'; readonly status: BranchesStatus }
  /** The moment of a `runTo` is past already. */
  | { readonly type: 'ranPast'; readonly atUs: InstantUs }
  /** The run has left for another line of commands and is there, or has stayed. */
  | { readonly type: 'travelled'; readonly arrived: boolean }
  | {
      readonly type: 'commandDone';
      readonly request: number;
      readonly outcome:
        { readonly ok: true; readonly commandId: number } | { readonly ok: false; readonly reason: string };
    }
  | { readonly type: 'shared'; readonly request: number; readonly run: SharedRun }
  | { readonly type: 'failed'; readonly failure: SessionFailure }
  | { readonly type: 'closed' };

export type RunStatus = Pick<
  SessionStatus,
  'playing' | 'speed' | 'reachedSpeed' | 'host' | 'storage' | 'storageReason'
> & {
  /** It plays, or is on its way to the next event. */
  readonly needsFrames: boolean;
};

export type BranchesStatus = Pick<TimeStatus, 'openBranch' | 'branches' | 'canUndo' | 'canRedo'>;

/** Between the page and the history Worker. The page asks once a frame; the answer comes when there is news. */
export type ToViewPort =
  | { readonly type: 'want' }
  | { readonly type: 'watchMessages'; readonly which: MessagesWatch }
  /** Shows the run as it was at a moment, and goes on showing that. */
  | { readonly type: 'look'; readonly at: LookAt }
  | { readonly type: 'watchFiles'; readonly watch: FilesWatch | null }
  /** The tree of that ZooKeeper server; null: of none any more. */
  | { readonly type: 'watchZnodes'; readonly host: string | null }
  | { readonly type: 'watchControllers'; readonly watch: ControllersWatch | null }
  | { readonly type: 'watchClients'; readonly watch: ClientsWatch | null }
  /** Series by name (`metrics/jmx.ts`); null: nobody looks any more. */
  | { readonly type: 'watchMetrics'; readonly series: readonly string[] | null }
  | { readonly type: 'watchFlow'; readonly watch: FlowWatch | null }
  /** Expressions that a lesson asks; null: there is none any more. */
  | { readonly type: 'watchReadings'; readonly watch: ReadingsWatch | null }
  | { readonly type: 'openMessage'; readonly request: number; readonly id: number }
  | { readonly type: 'readFiles'; readonly request: number; readonly host: string; readonly prefix: string }
  | { readonly type: 'askWhy'; readonly request: number; readonly question: WhyQuestion };
/** A moment, or the one just after the event before or after what is shown. */
export type LookAt =
  | { readonly kind: 'moment'; readonly atUs: InstantUs }
  | { readonly kind: 'edge' }
  | { readonly kind: 'previousEvent' | 'nextEvent'; readonly of: EventsOf };

export type FromViewPort =
  | { readonly type: 'delta'; readonly delta: ViewDelta; readonly sent: Grown<number> }
  /** Invariants have more of a branch's past to read, a little at each `want`. */
  | { readonly type: 'readingOn' }
  /** The answer to `look`, after the delta that shows it. A moment at or after the edge is the edge itself. */
  | {
      readonly type: 'looked';
      readonly atUs: InstantUs;
      readonly atEdge: boolean;
      readonly edgeUs: InstantUs;
      readonly hash: string;
      readonly kept: KeptHistory;
    }
  /** Every event up to the edge, when somebody begins to look at the past, and when there are more since. */
  | { readonly type: 'course'; readonly events: readonly EventView[] }
  /** The branch that is compared with, at the moment that is shown; null: none any more. */
  | { readonly type: 'compared'; readonly compared: ComparedDelta | null }
  | { readonly type: 'files'; readonly view: FilesView | null }
  | { readonly type: 'znodes'; readonly delta: ZnodesDelta }
  | { readonly type: 'controllers'; readonly view: ControllersView }
  | { readonly type: 'clients'; readonly view: ClientsView }
  | { readonly type: 'metrics'; readonly delta: MetricsDelta }
  | { readonly type: 'flow'; readonly view: FlowView }
  | { readonly type: 'readings'; readonly readings: Readings }
  | { readonly type: 'messageOpened'; readonly request: number; readonly opened: OpenedMessage | null }
  | { readonly type: 'fileContents'; readonly request: number; readonly contents: readonly FileContent[] }
  | { readonly type: 'whyAnswered'; readonly request: number; readonly answer: WhyAnswer | null };
