import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClientsView, ClientsWatch } from '../../projection/clients/panel-view.ts';
import type { ControllersView, ControllersWatch } from '../../projection/controller/controller-view.ts';
import type { OpenedMessage } from '../../projection/flow/open-message.ts';
import type { FlowView, FlowWatch } from '../../projection/flow/flow-view.ts';
import type { FileContent, FilesView, FilesWatch } from '../../projection/disk/files-view.ts';
import type { MetricsDelta } from '../../projection/metrics/metrics-view.ts';
import type { Grown, MessagesWatch, ViewDelta } from '../../projection/view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ZnodesDelta } from '../../projection/znodes/znodes-view.ts';
import type { Readings, ReadingsWatch } from '../expressions/readings.ts';
import type { TimeListener, TimeTravel } from './time.ts';
import type { SharedBranch, SharedCommand, SharedLook, SharedRun } from '../../scenario/links/shared-run.ts';

/**
 * A run as the page drives it: play it, stop it, tell it commands, and hear of it by deltas. One implementation runs the
 * engine; another shows a prepared picture. All calls may be made at any time after `open`.
 */
export interface Session extends TimeTravel {
  readonly can: SessionAbilities;
  /** Begins, or goes on with what an earlier page left. Tells the listener `opened` or `failed`. */
  open(listener: SessionListener): void;
  /** The instant that the picture shows now. Called each frame; costs nothing. */
  presentUs(): InstantUs;
  /** In the past it begins a branch there. */
  play(): void;
  pause(): void;
  /** Virtual seconds a second of the reader's. */
  setSpeed(speed: Speed): void;
  /** While time moves, a view comes no sooner than so many milliseconds after the one before; 0, as at first: with every frame. */
  paceViews(leastPauseMs: number): void;
  /** Which messages under way the views have; at first, all. */
  watchMessages(which: MessagesWatch): void;
  /** In the past it begins a branch there. */
  send(command: Command): Promise<CommandOutcome>;
  /** This run up to the moment that is shown, for a link or a file. Rejects with `RunGone` when there is none to be had. */
  requestRun(): Promise<SharedRun>;
  /** What an open Files panel looks at, told as `files` whenever it changes; null once it is closed, and nothing is told any more. */
  watchFiles(watch: FilesWatch | null): void;
  /** Which ZooKeeper server's tree an open Znodes panel shows, told as `znodes`; null once it is closed. */
  watchZnodes(host: string | null): void;
  /** What an open Controller panel looks at, told as `controllers`; null once it is closed. */
  watchControllers(watch: ControllersWatch | null): void;
  /** What an open Clients panel looks at, told as `clients`; null once it is closed. */
  watchClients(watch: ClientsWatch | null): void;
  /** Series that open charts show, told as `metrics`; null once they are closed. */
  watchMetrics(series: readonly string[] | null): void;
  /** What an open message flow looks at, told as `flow`; null once it is closed. */
  watchFlow(watch: FlowWatch | null): void;
  /** Expressions that an open lesson asks, told as `readings` whenever they come to something else; null once it is closed. */
  watchReadings(watch: ReadingsWatch | null): void;
  /** A message with its fields and bytes; null when it was sent too long ago, or never. */
  openMessage(id: number): Promise<OpenedMessage | null>;
  /** Whole files of a machine: the one of that path, or all in that folder. */
  readFiles(host: string, prefix: string): Promise<readonly FileContent[]>;
  /** Why something is as it is at the moment that is shown; null when it is not there any more. */
  askWhy(question: WhyQuestion): Promise<WhyAnswer | null>;
  /** Starts a new run of a built-in scenario, by name; what else the choice says overrides the scenario's own. */
  openScenario(choice: ScenarioChoice): void;
  /** Starts a run that came from outside: from a file, or made of what Kafka's tools say. */
  openRun(run: SharedRun): void;
  /** Takes a link that was refused out of the address, so that a reload does not open it again. */
  forgetLink(): void;
  /** Plays the run on in memory after its storage failed. */
  continueInMemory(): void;
  /** Stops everything and frees it. */
  close(): void;
}

export interface SessionAbilities {
  /** Whether the past can be shown; without it the calls of `TimeTravel` but for a step to the next event do nothing. */
  readonly seek: boolean;
  readonly changeTiming: boolean;
}

export interface ScenarioChoice {
  readonly name: string;
  readonly timing?: 'classroom' | 'kafka';
  readonly seed?: number;
  /** The size of the ensemble; the scenario's own when absent. */
  readonly zookeeperServers?: EnsembleSize;
  /** All as in Kafka 3.9, though the scenario asks for what older versions did. */
  readonly byTodaysRules?: boolean;
  /** Every group by the next generation protocol (KIP-848). */
  readonly groupProtocol?: 'consumer';
}

export const ENSEMBLE_SIZES = [1, 3, 5] as const;
export type EnsembleSize = (typeof ENSEMBLE_SIZES)[number];

export const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10] as const;
export type Speed = (typeof SPEEDS)[number];

/**
 * Whether the world took the command. A refusal here means that it made no sense to the world ("b9 does not exist"); what
 * Kafka refuses comes later, as the event `CommandRefused` with the same `commandId`.
 */
export type CommandOutcome =
  { readonly ok: true; readonly commandId: number } | { readonly ok: false; readonly reason: string };

/** What a session tells. Called in order, never from within a call of the page. */
export interface SessionListener extends TimeListener {
  /** `moment` says what came of a link; null when no link was opened. */
  opened(status: SessionStatus, moment: LinkedMoment | null): void;
  /** The link in the address says where to look. */
  linkLooksAt(look: SharedLook): void;
  view(delta: ViewDelta): void;
  /** Before a view: how many messages the open branch sent in each stretch of `SENT_STRETCH_US`. */
  sent(counts: Grown<number>): void;
  /** In answer to `watchFiles`; null when there is no such machine. */
  files(view: FilesView | null): void;
  /** In answer to `watchZnodes`: first the whole tree, then what changes. */
  znodes(delta: ZnodesDelta): void;
  /** In answer to `watchControllers`. */
  controllers(view: ControllersView): void;
  /** In answer to `watchClients`. */
  clients(view: ClientsView): void;
  /** In answer to `watchMetrics`: first all samples that are kept, then each new one. */
  metrics(delta: MetricsDelta): void;
  /** In answer to `watchFlow`, whenever it looks different. */
  flow(view: FlowView): void;
  /** In answer to `watchReadings`. */
  readings(readings: Readings): void;
  /** Playing, speed or storage are different now. */
  status(status: SessionStatus): void;
  failed(failure: SessionFailure): void;
  /** The address has a link that cannot be read. What would have been opened without it is opened all the same. */
  linkRefused(refusal: LinkRefusal): void;
}

/** Why a link could not be read. */
export interface LinkRefusal {
  /** Which character of the link is the first that is wrong, from 0. */
  readonly position: number;
  readonly reason: string;
}

/** The moment that a link leads to, by its trace hash: equal hashes, the same run to the last event. */
export interface LinkedMoment {
  /** The hash in the link; null when it has none. */
  readonly said: string | null;
  /** The hash that this engine came to. */
  readonly came: string;
  /** The link was made by another version of the engine, which may have run otherwise. */
  readonly otherEngine: boolean;
  /** Of which branch the moment is; null: of the run as it was opened. */
  readonly branch: SharedBranch | null;
  /** Commands of the link that made no sense to this engine when their time came. */
  readonly passedOver: readonly SharedCommand[];
}

export interface SessionStatus {
  readonly playing: boolean;
  readonly speed: Speed;
  /** Slower than asked for, because this computer cannot keep up; the speed that it reaches. */
  readonly reachedSpeed: number | null;
  /** `in-process`: the history plays by itself while the machines' Workers start. `fixture`: a prepared picture, nothing runs. */
  readonly host: 'workers' | 'in-process' | 'fixture';
  readonly storage: 'indexeddb' | 'memory';
  /**
   * Why the run is kept in memory only; null when it is not, or when it was asked for. `evicted`: it is kept, on disks that had to be written anew.
   * `other-engine`: it is kept, and begins in place of one that another version of the engine left.
   */
  readonly storageReason: 'refused' | 'second-tab' | 'full' | 'failed' | 'evicted' | 'other-engine' | null;
  readonly scenarios: readonly ScenarioTitle[];
}

export interface ScenarioTitle {
  readonly name: string;
  readonly title: Readonly<Record<'en' | 'ko', string>>;
  /** What it begins with, in a sentence or two; empty when it says nothing. */
  readonly opening: Readonly<Record<'en' | 'ko', string>>;
}

export interface SessionFailure {
  /** `otherEngine`: the run of a link that another version of the engine made, and this one cannot play. `worker`: one did not start. */
  readonly kind: 'assertion' | 'storage' | 'divergence' | 'otherEngine' | 'worker';
  /** Which machine or part. */
  readonly where: string;
  /** As it was thrown; shown as text. */
  readonly message: string;
  readonly atUs: InstantUs;
  /** A link that leads there again; null when there is no run to replay. */
  readonly replayLink: string | null;
}
