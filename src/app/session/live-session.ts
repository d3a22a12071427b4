import type { Scenario, ClusterMode } from '../../engine/world/scenario.ts';
import { NOT_STARTED } from '../../runtime/workers/not-started.ts';
import { scenarioAsChosen } from '../../scenario/built-in/chosen-scenario.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { openingTimeOf } from '../../scenario/built-in/opening-time.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import type { DecodedLink, SharedCommand, SharedRun } from '../../scenario/links/shared-run.ts';
import { toRunRequest } from '../../runtime/api/run-request.ts';
import type { RunRequest, RunChoice, RunStatus, FromRunWorker } from '../../runtime/api/messages.ts';
import type { PageWorkers, RunWorkers } from './page-workers.ts';
import { runChannel, type RunChannel, type RunChannelOptions } from './run-channel.ts';
import { liveTime, type LiveTime } from './live-time.ts';
import { createFrameScheduler, type FrameSource } from './frame-scheduler.ts';
import { createScenarioCatalog } from './scenario-catalog.ts';
import { storageWait, type WatchRunsLock } from './storage-wait.ts';
import { viewChannel } from './view-channel.ts';
import type {
  LinkVerification,
  LinkError,
  ScenarioChoice,
  Session,
  SessionFailure,
  SessionListener,
  SessionStatus,
} from '../../runtime/api/session.ts';
import type { RunId } from '../../runtime/storage/runs-contract.ts';
import { builtInForMode } from '../../scenario/built-in/built-in.ts';

/** The browser facilities that the session depends on. */
export interface BrowserEnvironment {
  /** True in an embedded story, which has no Continue button. */
  readonly playsThroughCaptions?: boolean;
  /** True when embedded. The machines then run inside the run Worker, which takes less time to start and less memory. */
  readonly sharesWorker?: boolean;
  /** False when embedded. The run then stays in memory and no persisted run is resumed. */
  readonly persistsRuns: boolean;
  /** Whether the previous page crashed. Its run then opens paused, so that it cannot crash this one too. */
  readonly hasCrashed?: boolean;
  /** The decoded link from the URL, if any. */
  readonly link: DecodedLink | null;
  /** Returns the mode of the default cluster. Without this, it has that of its built-in scenario. */
  readonly preferredMode?: () => ClusterMode;
  /** Loads all built-in scenarios. Only the default one is needed before the cluster runs. */
  readonly loadScenarios: () => Promise<readonly Scenario[]>;
  /** The stored run that this entry of the browser's history showed before a reload or Back, if any. */
  readonly runId: RunId | null;
  /** Removes the link from the URL. */
  clearLink(): void;
  /** Adds an entry for a new run to the browser's history, with the given link or else a link to the run. */
  pushAddress(target: SharedRun | string): void;
  /** Records in the current history entry which stored run it shows. */
  rememberRun(runId: RunId | null): void;
  /** Puts a link to the run into the URL if the page was opened without one. */
  fillAddress(run: SharedRun): void;
  /** Without this, a run that another tab keeps in memory stays there. */
  readonly watchRunsLock?: WatchRunsLock;
  /** Called when the stored run starts to open in place of its substitute. */
  readonly onRestoring?: () => void;
  readonly takeWorkers: PageWorkers['take'];
  readonly frames: FrameSource;
  /** Resolves when the UI is mounted. Until then the run counts as loading, and no virtual time passes. */
  readonly mounted?: Promise<void>;
}

/** The wait for a lock that this tab's previous page or run is known to release, however busy the computer is. */
const OWN_LOCK_GRACE_MS = 3000;

/** Creates the session that runs the engine, with a run Worker, a history Worker and one Worker per machine. */
export function liveSession(browser: BrowserEnvironment): Session {
  const environment = keepingRejectedLink(browser);
  let listener: SessionListener | null = null;
  let choice: RunRequest | null = null;
  /** The metadata of the link that opened this run, if any. */
  let linked: LinkMetadata | null = null;
  let isOpen = false;
  let lastStatus: RunStatus | null = null;
  const catalog = createScenarioCatalog(environment.loadScenarios, () =>
    lastStatus === null ? undefined : listener?.status(toSessionStatus(lastStatus)),
  );
  const worker = runChannel(
    { onMessage: (message) => onMessage(message), died: (message) => failed('worker', message) },
    environment.mounted,
  );
  const { post } = worker;
  const { frames, time, view } = displayOf(environment.frames, {
    post,
    listener: () => listener,
    openStatus: () => (isOpen ? lastStatus : null),
  });
  const wait = storageWait(environment.watchRunsLock, {
    takeOver: () => post({ type: 'takeOver' }),
    restore: (wanted) => {
      listener?.restoring();
      start(wanted, null);
      environment.onRestoring?.();
    },
  });

  const requestRun = (): Promise<SharedRun> => worker.share(() => time.timeTravel.past);
  const toSessionStatus = (status: RunStatus): SessionStatus => {
    lastStatus = status;
    return { ...status, scenarios: catalog.titles() };
  };
  const failed = (where: string, message: string): void =>
    listener?.failed(ownFailure({ where, message, atUs: view.asking.presentUs() }));
  const ownScenario = async (): Promise<Scenario> =>
    (isOpen ? await requestRun().catch(() => choice) : null)?.scenario ?? defaultCluster;
  const onMessage = (message: Parameters<RunChannelOptions['onMessage']>[0]): void => {
    frames.wake();
    wait.follow(message);
    // Any earlier, the other scenarios would compete with the machines for the network.
    if (endsStartup(message, lastStatus)) void catalog.fill();
    switch (message.type) {
      case 'opened':
        isOpen = true;
        showInAddress(environment, message);
        listener?.opened(toSessionStatus(message.status), verifyLink(linked, choice, message));
        return message.viewedUs === null ? undefined : time.timeTravel.seekTo(message.viewedUs);
      case 'stored':
        return environment.rememberRun(message.runId);
      case 'story':
        return listener?.story(message.story);
      case 'status':
        return listener?.status(toSessionStatus(message.status));
      case 'branches':
        return time.branches(message.status);
      case 'travelled':
        return time.timeTravel.travelled(message.arrived);
      case 'ranPast':
        return time.timeTravel.ranPast(message.atUs);
      case 'failed':
        return listener?.failed(withCause(message.failure, isOpen ? null : linked));
    }
  };

  const start = (
    run: RunChoice,
    metadata: LinkMetadata | null,
    { inMemory = !environment.persistsRuns } = {},
  ): void => {
    catalog.cancelRequest();
    linked = metadata;
    choice = run.kind === 'given' ? run : run.otherwise;
    isOpen = false;
    wait.begin(run);
    const workers = workersFor(environment, post);
    if (workers === null) return worker.refuse();
    view.open(workers.view);
    worker.open(workers.run, {
      type: 'open',
      choice: run,
      historyPort: workers.conductor,
      inMemory,
      lockGraceMs: heldLock(environment, lastStatus) ? OWN_LOCK_GRACE_MS : undefined,
      ...embedOptionsOf(environment),
    });
    time.timeTravel.forget();
    frames.wake();
  };

  const { begin, openRun, reopenRun } = runOpeners(environment, start);

  return {
    can: { seek: true, changeTiming: true, manageRun: true },
    open: (to) => {
      listener = to;
      const { choice: opening, rejection, metadata } = choiceOf(environment);
      start(opening, metadata, opensDraft(environment) ? { inMemory: true } : {});
      reportLink(to, rejection, metadata);
    },
    ...view.asking,
    throttleViews: frames.setMinInterval,
    ...onceOpen(time.calls, () => isOpen),
    send: (command) => worker.command(command, time.forkTimeForCommand()),
    requestRun,
    clearLink: () => environment.clearLink(),
    openScenario: (wanted) => {
      view.leave();
      void catalog
        .take(wanted.name, ownScenario, (scenario) => begin(scenarioRequest(environment, wanted, scenario)))
        .catch((error: unknown) => failed('page', String(error)));
    },
    openRun,
    reopenRun,
    recentRuns: worker.recentRuns,
    continueInMemory: () =>
      choice === null ? undefined : start({ kind: 'given', ...choice }, linked, { inMemory: true }),
    close: () => {
      frames.stop();
      wait.stop();
      post({ type: 'close' });
    },
  };
}

interface DisplayOptions {
  readonly post: RunChannel['post'];
  readonly listener: () => SessionListener | null;
  /** Returns null until the run is open. */
  readonly openStatus: () => RunStatus | null;
}

/** Connects the frame loop, the time controls and the channel that delivers views. */
function displayOf(source: FrameSource, { post, listener, openStatus }: DisplayOptions) {
  const frames = createFrameScheduler(source, (wallMs) => {
    const status = openStatus();
    const moves = status !== null && (status.needsFrames || time.timeTravel.status.mode === 'replaying');
    time.frame(wallMs, status?.speed ?? 1);
    if (status !== null) post({ type: 'frame', wallMs });
    view.want();
    return moves;
  });
  const time = liveTime({
    post,
    wake: frames.wake,
    showTime: (at) => view.showTime(at),
    presentUs: () => view.asking.presentUs(),
    findNextStep: () => view.findNextStep(),
    listener,
  });
  const view = viewChannel({
    listener,
    onActivity: frames.wake,
    looked: (answer) => time.timeTravel.looked(answer),
  });
  return { frames, time, view };
}

/** Returns the functions that start another run and give it an entry in the browser's history. */
function runOpeners(
  environment: BrowserEnvironment,
  start: (choice: RunChoice, metadata: LinkMetadata | null, options?: { inMemory: boolean }) => void,
) {
  const begin = (run: RunRequest, link?: string, metadata: LinkMetadata | null = null): void => {
    environment.pushAddress(link ?? { ...run, engineVersion: null, traceHash: null, look: {} });
    start({ kind: 'given', ...run }, metadata);
  };
  const openRun: Session['openRun'] = (run, link) => {
    if (run.isDraft !== true)
      return begin(
        { ...toRunRequest(run), isUserMade: link === undefined },
        link,
        run.isRecording === true ? run : null,
      );
    if (link !== undefined) environment.pushAddress(link);
    start({ kind: 'given', ...toRunRequest(run) }, null, { inMemory: true });
  };
  const reopenRun: Session['reopenRun'] = ({ id, run }) => {
    environment.pushAddress(run);
    environment.rememberRun(id);
    start({ kind: 'resume', runId: id, startsPaused: true, otherwise: toRunRequest(run) }, null);
  };
  return { begin, openRun, reopenRun };
}

/** Returns whether a message says that the machines have just started, or that the run has failed. */
function endsStartup(message: FromRunWorker, before: RunStatus | null): boolean {
  if (message.type === 'failed') return true;
  return message.type === 'status' && message.status.host === 'workers' && before?.host !== 'workers';
}

type EmbedOptions = Required<Pick<BrowserEnvironment, 'playsThroughCaptions' | 'sharesWorker'>>;

function embedOptionsOf({ playsThroughCaptions = false, sharesWorker = false }: BrowserEnvironment): EmbedOptions {
  return { playsThroughCaptions, sharesWorker };
}

/** Returns whether this tab had the stored runs, in its previous run or before the page was loaded. */
function heldLock({ runId }: BrowserEnvironment, lastStatus: RunStatus | null): boolean {
  return lastStatus === null ? runId !== null : lastStatus.storage === 'indexeddb';
}

/** Records no run in the history entry of a rejected link, so that a reload with a newer version opens the link. */
function keepingRejectedLink(environment: BrowserEnvironment): BrowserEnvironment {
  let isRejected = environment.link?.ok === false && environment.runId === null;
  let shown: RunId | null = null;
  return {
    ...environment,
    rememberRun: (runId) => (isRejected ? void (shown = runId) : environment.rememberRun(runId)),
    clearLink: () => {
      environment.clearLink();
      if (isRejected) environment.rememberRun(shown);
      isRejected = false;
    },
  };
}

function opensDraft({ link }: BrowserEnvironment): boolean {
  return link?.ok === true && link.run.isDraft === true;
}

/** Records the opened run in the address. The default cluster keeps the plain address. */
function showInAddress(
  environment: BrowserEnvironment,
  { runId, origin }: Extract<FromRunWorker, { type: 'opened' }>,
): void {
  environment.rememberRun(runId);
  if (origin.scenario.name === defaultCluster.name) return;
  environment.fillAddress({
    ...origin,
    script: 'played',
    commands: [],
    momentUs: openingTimeOf(origin.scenario),
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  });
}

function reportLink(listener: SessionListener, rejection: LinkError | null, metadata: LinkMetadata | null): void {
  if (rejection !== null) listener.linkRejected(rejection);
  if (metadata !== null) listener.linkUiState(metadata.look);
}

/** Ignores seeks until the run is open. */
function onceOpen(calls: LiveTime['calls'], isOpen: () => boolean): LiveTime['calls'] {
  return {
    ...calls,
    seekTo: (atUs) => (isOpen() ? calls.seekTo(atUs) : undefined),
    reach: (atUs) => (isOpen() ? calls.reach(atUs) : undefined),
    playToNextStep: () => (isOpen() ? calls.playToNextStep() : undefined),
    seekToPreviousStep: () => (isOpen() ? calls.seekToPreviousStep() : undefined),
    stepToPreviousEvent: (of) => (isOpen() ? calls.stepToPreviousEvent(of) : undefined),
  };
}

function ownFailure(details: Pick<SessionFailure, 'where' | 'message' | 'atUs'>): SessionFailure {
  return withCause({ ...details, kind: 'assertion', replayLink: null }, null);
}

/** Reclassifies failures that are not engine bugs. `opening` is the link that was being opened. */
function withCause(failure: SessionFailure, opening: LinkMetadata | null): SessionFailure {
  if (failure.message.endsWith(NOT_STARTED)) return { ...failure, kind: 'worker' };
  return opening !== null && isOtherEngine(opening) ? { ...failure, kind: 'otherEngine' } : failure;
}

/** Returns the Workers for a run, or null if the browser blocks Workers. */
function workersFor({ takeWorkers }: BrowserEnvironment, post: RunChannel['post']): RunWorkers | null {
  try {
    return takeWorkers((message) => post({ type: 'historyDied', message }));
  } catch (error) {
    reportError(error);
    return null;
  }
}

/** Returns a request for a scenario at its opening time, with the user's overrides. */
function scenarioRequest({ preferredMode }: BrowserEnvironment, wanted: ScenarioChoice, own: Scenario): RunRequest {
  const scenario = scenarioAsChosen(builtInForMode(own, preferredMode?.() ?? own.cluster.mode) ?? own, wanted);
  return {
    scenario,
    seed: wanted.seed ?? scenario.seed,
    script: 'played',
    commands: [],
    momentUs: openingTimeOf(scenario),
    traceHash: null,
    branch: null,
  };
}

/** The metadata of a link. */
type LinkMetadata = Pick<SharedRun, 'engineVersion' | 'traceHash' | 'branch' | 'look' | 'isRecording'>;

function verifyLink(
  metadata: LinkMetadata | null,
  content: RunRequest | null,
  { traceHash: actualHash, skipped }: { readonly traceHash: string; readonly skipped: readonly SharedCommand[] },
): LinkVerification | null {
  return metadata === null
    ? null
    : {
        expectedHash: metadata.traceHash,
        actualHash,
        otherEngine: isOtherEngine(metadata),
        branch: metadata.branch,
        skipped,
        content,
        ...(metadata.isRecording === true ? { isRecording: true } : {}),
      };
}

function isOtherEngine({ engineVersion }: LinkMetadata): boolean {
  return engineVersion !== null && engineVersion !== ENGINE_VERSION;
}

/** Chooses the run for the page's URL: the linked run, the persisted run or the default scenario. */
function choiceOf(environment: BrowserEnvironment): {
  readonly choice: RunChoice;
  readonly rejection: LinkError | null;
  readonly metadata: LinkMetadata | null;
} {
  const first = scenarioRequest(environment, { name: defaultCluster.name }, defaultCluster);
  const resume = { kind: 'resume', ...(environment.hasCrashed === true ? { startsPaused: true } : {}) } as const;
  const otherwise: RunChoice = environment.persistsRuns ? { ...resume, otherwise: first } : { kind: 'given', ...first };
  const { link, runId } = environment;
  if (runId !== null) {
    const choice = { ...resume, runId, otherwise: link?.ok === true ? toRunRequest(link.run) : first };
    return { choice, rejection: null, metadata: null };
  }
  if (link === null) return { choice: otherwise, rejection: null, metadata: null };
  if (!link.ok)
    return { choice: otherwise, rejection: { position: link.position, reason: link.reason }, metadata: null };
  const request = toRunRequest(link.run);
  // A link with a title or note opens paused, so that there is time to read it.
  const startsPaused = request.startsPaused === true || request.intro !== undefined;
  return { choice: { kind: 'given', ...request, startsPaused }, rejection: null, metadata: link.run };
}
