import { createActor } from 'xstate';
import type { InstantUs } from '../engine/kernel/units.ts';
import type { ClientsWatch } from '../projection/clients/panel-view.ts';
import type { ControllersWatch } from '../projection/controller/controller-view.ts';
import type { FlowWatch } from '../projection/flow/flow-view.ts';
import { applyDelta } from '../projection/apply-delta.ts';
import { differencesOf, hostsThatDiffer } from '../projection/compare/differences.ts';
import { applyMetrics } from '../projection/metrics/metrics-view.ts';
import { shareFlow } from '../projection/flow/share-flow.ts';
import { applyZnodes } from '../projection/znodes/znodes-state.ts';
import { EMPTY_VIEW } from '../projection/view.ts';
import type { WhyQuestion } from '../projection/why/why-view.ts';
import { requestPendingExplanation, requestExplanation } from './request-explanation.ts';
import type { Session, SessionListener, ScenarioChoice } from '../runtime/api/session.ts';
import { applySharedUiState } from './sharing/shared-ui-state.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import { phaseOf, sessionLifecycle } from './session/lifecycle.ts';
import type { ComparedDelta } from '../runtime/api/time.ts';
import type { ReadingsWatch } from '../runtime/expressions/readings.ts';
import { followViewRate } from './store/view-rate.ts';
import { followDetailedSetting } from './store/levels.ts';
import { sharedSubscription } from './store/shared-subscription.ts';
import {
  applyView,
  createPlaygroundStore,
  resetView,
  setUiState,
  type PlaygroundState,
  type PlaygroundStore,
  type Preferences,
} from './store/playground-store.ts';
import type { RecentRun } from '../runtime/api/recent-runs.ts';
import { share } from '../projection/share.ts';
import { watchMemoryBudget } from './memory-budget.ts';
import type { LaneWatch } from '../projection/focus/lanes-view.ts';
import { type CommandQueue, commandQueue } from './store/command-queue.ts';
import type { StoryWatch } from '../projection/story/story-view.ts';
import { followPace } from './store/auto-pace.ts';
import { batchedUpdates } from './store/batched-updates.ts';

/** The application without React: a store, a session and their shared lifecycle. */
export interface Playground {
  readonly store: PlaygroundStore;
  readonly session: Session;
  readonly enqueue: CommandQueue['enqueue'];
  /** Publishes a ZooKeeper server's tree to the store. Null unsubscribes. */
  watchZnodes(host: string | null): void;
  /** Publishes the controller's activity to the store. Returns an unsubscribe function. */
  watchControllers(watch: ControllersWatch): () => void;
  /** Publishes client activity to the store. Null unsubscribes. */
  watchClients(watch: ClientsWatch | null): void;
  /** Publishes the records of the partition in focus, or of the lanes, to the store. Returns an unsubscribe function. */
  watchFocus(key: string, lanes?: readonly LaneWatch[]): () => void;
  /** Publishes the stage's story to the store. Null unsubscribes. */
  watchStory(watch: StoryWatch | null): void;
  /** Adds these series to those published to the store. Returns an unsubscribe function. */
  watchMetrics(series: readonly string[]): () => void;
  /** Includes all in-flight messages in the view, even if the stage draws none. Returns an unsubscribe function. */
  watchMessages(): () => void;
  /** Publishes the message flow to the store. Null unsubscribes. */
  watchFlow(watch: FlowWatch | null): void;
  /** Publishes the values of these expressions to the store. Null unsubscribes. */
  watchReadings(watch: ReadingsWatch | null): void;
  /** Requests an explanation. Null closes it. */
  requestExplanation(question: WhyQuestion | null): void;
  /** Seeks to `fromUs`, plays at the current pace without branching, and pauses at `untilUs`. */
  replayInterval(fromUs: InstantUs, untilUs: InstantUs): void;
  /** Starts another run. */
  openScenario(choice: ScenarioChoice): void;
  /** Starts an imported run or a lesson's run. `link` is the address to show for it. */
  openRun(run: SharedRun, link?: string): void;
  reopenRun(recent: RecentRun): void;
  /** Lets a lesson or the Script panel take over some of the user's calls, until null is passed or the run ends. */
  intercept(interceptor: ((session: Session) => InterceptedCalls) | null): void;
  /** Lets the interceptor restart the run. Returns false if it does not take over that call. */
  restartInPlace(): boolean;
  /** Dismisses the invalid link notice and reveals the run behind it. */
  dismissLink(): void;
  /** Continues the run in memory after a storage failure. */
  continueInMemory(): void;
  /** Closes the session and releases its resources. */
  close(): void;
}

export type InterceptedCalls = Partial<Pick<Session, 'send' | 'play' | 'undo' | 'redo'> & { restart(): void }>;

function focusSubscription(session: Session): Playground['watchFocus'] {
  const subscribe = sharedSubscription<Parameters<Playground['watchFocus']>>(
    (watch) => (watch === null ? session.watchFocus(null) : session.watchFocus(...watch)),
    // Panels also subscribe, and must not take the lanes away from the stage.
    (watches) => watches.findLast(([, lanes]) => lanes !== undefined) ?? watches.at(-1) ?? [''],
  );
  return (...watch) => subscribe(watch);
}

function comparedWith({ view, compared }: PlaygroundState, { delta }: ComparedDelta): PlaygroundState['compared'] {
  const other = applyDelta(compared?.view ?? EMPTY_VIEW, delta);
  const differences = differencesOf(view, other);
  return { view: other, differences, hosts: hostsThatDiffer(differences) };
}

/** Returns the listeners for the parts of a view. */
function viewListeners(store: PlaygroundStore) {
  const { setState, batch } = batchedUpdates(store);
  return {
    batch,
    view: (delta) => applyView({ setState }, delta),
    files: (files) => setState({ files }),
    znodes: (delta) => setState((state) => ({ znodes: applyZnodes(state.znodes, delta) })),
    controllers: (controllers) => setState({ controllers }),
    metadataLog: (metadataLog) => setState({ metadataLog }),
    clients: (clients) => setState({ clients }),
    focus: (view) => setState((state) => ({ focus: share(state.focus, view) })),
    stageStory: (view) => setState((state) => ({ stageStory: share(state.stageStory, view) })),
    pacePlan: (pacePlan) => setState({ pacePlan }),
    metrics: (delta) => setState((state) => ({ metrics: applyMetrics(state.metrics, delta) })),
    readings: (readings) => setState({ readings }),
    flow: (view) => setState((state) => ({ flow: shareFlow(state.flow, view) })),
    compared: (update) => setState((state) => ({ compared: update === null ? null : comparedWith(state, update) })),
  } satisfies Partial<SessionListener>;
}

/** Opens the session and keeps the store up to date with it. */
export function startPlayground(session: Session, preferences: Preferences): Playground {
  const store = createPlaygroundStore(preferences);
  const lifecycle = createActor(sessionLifecycle);
  lifecycle.subscribe((snapshot) => {
    const phase = phaseOf(snapshot);
    store.setState({ phase, status: snapshot.context.status, failure: snapshot.context.failure });
  });
  lifecycle.start();
  // Subscribe first, because a link may open the Files panel immediately.
  const unsubscribeFiles = syncFilesSubscription(store, session);
  const unsubscribeBudget = watchMemoryBudget(store, session);
  const unsubscribePace = followPace(store, session);
  const unsubscribeThrottle = followViewRate(store, session);
  const unsubscribeLevel = followDetailedSetting(store);
  // The stage draws the messages of its story, so the view lists the others only for a panel that asks.
  session.watchMessages('ofAdmins');
  const watchMessages = sharedSubscription<true>(
    (isWanted) => session.watchMessages(isWanted === null ? 'ofAdmins' : 'all'),
    () => true,
  );
  session.open({
    opened: (status, linkVerification) => {
      store.setState({ linkVerification });
      lifecycle.send({ type: 'opened', status });
      requestPendingExplanation(store, session);
    },
    story: (story) => store.setState({ story }),
    ...viewListeners(store),
    status: (status) => lifecycle.send({ type: 'status', status }),
    failed: (failure) => lifecycle.send({ type: 'failed', failure }),
    time: (time) => {
      store.setState(time.mode === 'live' ? { time, course: null } : { time });
      lifecycle.send({ type: 'time', mode: time.mode });
    },
    course: (course) => store.setState({ course }),
    linkUiState: (look) => applySharedUiState(store, look),
    linkRejected: (linkError) => store.setState({ linkError }),
    restoring: () => {
      // These came from the address, and do not depend on the run.
      const { dialog, given, level, isLevelChosen, showsDetails } = store.getState().uiState;
      forgetRun();
      setUiState(store, { dialog, given, level, isLevelChosen, showsDetails });
    },
  });
  const dismissLink = (): void => {
    if (store.getState().linkError === null) return;
    session.clearLink();
    store.setState({ linkError: null });
  };
  const tracked = withCommandTracking(store, session);
  let intercepted: Session & InterceptedCalls = tracked;
  const queue = commandQueue(store, (command) => intercepted.send(command));
  const forgetRun = (): void => {
    queue.clear();
    intercepted = tracked;
    lifecycle.send({ type: 'reopen' });
    resetView(store);
  };
  const resetForNewRun = (): void => {
    dismissLink();
    forgetRun();
  };
  return {
    store,
    session: {
      ...tracked,
      send: queue.send,
      play: (fromPast) => intercepted.play(fromPast),
      undo: () => intercepted.undo(),
      redo: () => intercepted.redo(),
    },
    enqueue: queue.enqueue,
    intercept: (interceptor) => void (intercepted = { ...tracked, ...interceptor?.(tracked) }),
    restartInPlace: () => {
      intercepted.restart?.();
      return intercepted.restart !== undefined;
    },
    ...panelsOf(store, session),
    watchMessages: () => watchMessages(true),
    dismissLink,
    replayInterval: (fromUs, untilUs) => replayInterval(session, fromUs, untilUs),
    openScenario: (choice) => {
      const { view, uiState, status } = store.getState();
      resetForNewRun();
      const suggested = status?.scenarios.find(({ name }) => name === choice.name)?.stage ?? 'replicas';
      const { level, isLevelChosen, showsDetails, chosenBroker, chosenProducer } = uiState;
      const shown = { level, isLevelChosen, showsDetails, chosenBroker, chosenProducer };
      setUiState(store, choice.name === view.run.scenario ? shown : { level: suggested });
      session.openScenario(choice);
    },
    reopenRun: (recent) => {
      resetForNewRun();
      session.reopenRun(recent);
    },
    openRun: (run, link) => {
      resetForNewRun();
      applySharedUiState(store, run.look);
      session.openRun(run, link);
    },
    continueInMemory: () => {
      resetForNewRun();
      session.continueInMemory();
    },
    close: () => {
      unsubscribeFiles();
      unsubscribeBudget();
      unsubscribePace();
      unsubscribeThrottle();
      unsubscribeLevel();
      session.close();
      lifecycle.stop();
    },
  };
}

function replayInterval(session: Session, fromUs: InstantUs, untilUs: InstantUs): void {
  session.pause();
  session.seekTo(fromUs);
  session.replayHistory(untilUs);
}

/** Wraps a session so that the store records the user's speed, and the last event before each command. */
function withCommandTracking(store: PlaygroundStore, session: Session): Session {
  return {
    ...session,
    setSpeed: (chosenSpeed) => store.setState({ chosenSpeed }),
    send: (command) => {
      const { uiState, preferences } = store.getState();
      const reason = uiState.commandsRejected?.[preferences.language];
      if (reason !== undefined) return Promise.resolve({ ok: false, reason });
      store.setState(({ view }) => ({ lastEventBeforeCommand: view.events.at(-1)?.id ?? -1 }));
      return session.send(command);
    },
  };
}

/** Subscribes to files only while the Files panel is open. Returns an unsubscribe function. */
function syncFilesSubscription(store: PlaygroundStore, session: Session): () => void {
  return store.subscribe((state, before) => {
    const [now, then] = [state.uiState.files, before.uiState.files];
    if (
      now?.host === then?.host &&
      now?.path === then?.path &&
      now?.from === then?.from &&
      (now?.dropped === null) === (then?.dropped === null)
    )
      return;
    if (now?.host !== then?.host) store.setState({ files: null });
    session.watchFiles(
      now === null || now.dropped !== null ? null : { host: now.host, path: now.path, from: now.from },
    );
  });
}

/** Returns the subscription methods for panels. */
function panelsOf(
  store: PlaygroundStore,
  session: Session,
): Pick<
  Playground,
  | 'watchZnodes'
  | 'watchControllers'
  | 'watchClients'
  | 'watchFocus'
  | 'watchStory'
  | 'watchMetrics'
  | 'watchFlow'
  | 'watchReadings'
  | 'requestExplanation'
> {
  return {
    watchZnodes: (host) => {
      store.setState({ znodes: null });
      session.watchZnodes(host);
    },
    watchControllers: sharedSubscription<ControllersWatch>(
      (watch) => {
        if (watch === null) store.setState({ controllers: null });
        session.watchControllers(watch);
      },
      // All subscribers watch the focused partition.
      (watches) => watches.at(-1) ?? { focus: null },
    ),
    watchClients: (watch) => {
      if (watch === null) store.setState({ clients: null });
      session.watchClients(watch);
    },
    watchFocus: focusSubscription(session),
    watchStory: (watch) => {
      session.watchStory(watch);
      if (watch === null) store.setState({ stageStory: null, pacePlan: null });
    },
    watchMetrics: sharedSubscription<readonly string[]>(
      (series) => {
        store.setState({ metrics: null });
        session.watchMetrics(series);
      },
      (all) => [...new Set(all.flat())],
    ),
    watchFlow: (watch) => {
      if (watch === null) store.setState({ flow: null });
      session.watchFlow(watch);
    },
    watchReadings: (watch) => {
      store.setState({ readings: null });
      session.watchReadings(watch);
    },
    requestExplanation: (question) => requestExplanation(store, session, question),
  };
}
