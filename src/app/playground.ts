import { createActor } from 'xstate';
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
import { askWhatIsOpen, askWhy } from './ask-why.ts';
import type { Session, ScenarioChoice } from '../runtime/api/session.ts';
import { takeLook } from './sharing/page-look.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import { phaseOf, sessionLifecycle } from './session/lifecycle.ts';
import type { ComparedDelta } from '../runtime/api/time.ts';
import type { ReadingsWatch } from '../runtime/expressions/readings.ts';
import { createTraffic, type Traffic } from './store/traffic.ts';
import { thinCrowds } from './store/thin-crowds.ts';
import { watchTogether } from './store/watch-together.ts';
import {
  applyView,
  createPlaygroundStore,
  forgetView,
  type PlaygroundState,
  type PlaygroundStore,
  type Preferences,
} from './store/playground-store.ts';

/** The application without React: one store, one session, and the life they share. */
export interface Playground {
  readonly store: PlaygroundStore;
  readonly session: Session;
  /** For the wave under the timeline. */
  readonly traffic: Traffic;
  /** Shows the tree of that ZooKeeper server in the store; null: nobody looks any more. */
  watchZnodes(host: string | null): void;
  /** Shows in the store what the controller does, until the answer is called. */
  watchControllers(watch: ControllersWatch): () => void;
  /** Shows in the store what clients do; null: nobody looks any more. */
  watchClients(watch: ClientsWatch | null): void;
  /** Shows in the store these series, beside those that others look at, until the answer is called. */
  watchMetrics(series: readonly string[]): () => void;
  /** Keeps all messages under way in the view, also where the stage draws none, until the answer is called. */
  watchMessages(): () => void;
  /** Shows in the store who told whom what; null: nobody looks any more. */
  watchFlow(watch: FlowWatch | null): void;
  /** Keeps in the store what the run answers to these expressions; null: nobody asks any more. */
  watchReadings(watch: ReadingsWatch | null): void;
  /** Finds out why something is as it is; null: the answer is closed. */
  askWhy(question: WhyQuestion | null): void;
  /** Starts another run. */
  openScenario(choice: ScenarioChoice): void;
  /** Starts a run that came from outside. */
  openRun(run: SharedRun): void;
  /** Closes the news that a link could not be read: the run behind it is looked at. */
  dismissLink(): void;
  /** Plays the run on without its storage, after that failed. */
  continueInMemory(): void;
  /** Ends the session and everything with it. */
  close(): void;
}

function comparedWith({ view, compared }: PlaygroundState, { delta }: ComparedDelta): PlaygroundState['compared'] {
  const other = applyDelta(compared?.view ?? EMPTY_VIEW, delta);
  const differences = differencesOf(view, other);
  return { view: other, differences, hosts: hostsThatDiffer(differences) };
}

/** Opens the session and keeps the store up to date with it. */
export function startPlayground(session: Session, preferences: Preferences): Playground {
  const store = createPlaygroundStore(preferences);
  const traffic = createTraffic();
  const lifecycle = createActor(sessionLifecycle);
  lifecycle.subscribe((snapshot) => {
    const phase = phaseOf(snapshot);
    store.setState({ phase, status: snapshot.context.status, failure: snapshot.context.failure });
  });
  lifecycle.start();
  // First, as a link may open files at once.
  const forgetFiles = holdFiles(store, session);
  const watchMessages = thinCrowds(store, session);
  session.open({
    opened: (status, linkedMoment) => {
      store.setState({ linkedMoment, isOpeningLink: false });
      lifecycle.send({ type: 'opened', status });
      askWhatIsOpen(store, session);
    },
    view: (delta) => applyView(store, delta),
    sent: (counts) => traffic.take(counts),
    files: (files) => store.setState({ files }),
    znodes: (delta) => store.setState((state) => ({ znodes: applyZnodes(state.znodes, delta) })),
    controllers: (controllers) => store.setState({ controllers }),
    clients: (clients) => store.setState({ clients }),
    metrics: (delta) => store.setState((state) => ({ metrics: applyMetrics(state.metrics, delta) })),
    readings: (readings) => store.setState({ readings }),
    flow: (view) => store.setState((state) => ({ flow: shareFlow(state.flow, view) })),
    status: (status) => lifecycle.send({ type: 'status', status }),
    failed: (failure) => lifecycle.send({ type: 'failed', failure }),
    time: (time) => {
      store.setState(time.standing === 'live' ? { time, course: null } : { time });
      lifecycle.send({ type: 'time', standing: time.standing });
    },
    course: (course) => store.setState({ course }),
    compared: (told) => store.setState((state) => ({ compared: told === null ? null : comparedWith(state, told) })),
    linkLooksAt: (look) => {
      store.setState({ isOpeningLink: true });
      takeLook(store, look);
    },
    linkRefused: (linkRefusal) => store.setState({ linkRefusal }),
  });
  const dismissLink = (): void => {
    if (store.getState().linkRefusal === null) return;
    session.forgetLink();
    store.setState({ linkRefusal: null });
  };
  const beginAnew = (): void => {
    dismissLink();
    traffic.forget();
    lifecycle.send({ type: 'reopen' });
    forgetView(store);
  };
  return {
    store,
    session: notingDeeds(store, session),
    traffic,
    ...panelsOf(store, session),
    watchMessages,
    dismissLink,
    openScenario: (choice) => {
      beginAnew();
      session.openScenario(choice);
    },
    openRun: (run) => {
      beginAnew();
      takeLook(store, run.look);
      session.openRun(run);
    },
    continueInMemory: () => {
      beginAnew();
      session.continueInMemory();
    },
    close: () => {
      forgetFiles();
      session.close();
      lifecycle.stop();
    },
  };
}

/** Whichever way a command comes, the store knows which events were there before it. */
function notingDeeds(store: PlaygroundStore, session: Session): Session {
  return {
    ...session,
    send: (command) => {
      store.setState(({ view }) => ({ lastBeforeDeed: view.events.at(-1)?.id ?? -1 }));
      return session.send(command);
    },
  };
}

/** Only an open Files panel holds the subscription. Answers with what ends that. */
function holdFiles(store: PlaygroundStore, session: Session): () => void {
  return store.subscribe((state, before) => {
    const [now, then] = [state.look.files, before.look.files];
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

/** What open panels ask of the session. */
function panelsOf(
  store: PlaygroundStore,
  session: Session,
): Pick<
  Playground,
  'watchZnodes' | 'watchControllers' | 'watchClients' | 'watchMetrics' | 'watchFlow' | 'watchReadings' | 'askWhy'
> {
  return {
    watchZnodes: (host) => {
      store.setState({ znodes: null });
      session.watchZnodes(host);
    },
    watchControllers: watchTogether<ControllersWatch>(
      (watch) => {
        if (watch === null) store.setState({ controllers: null });
        session.watchControllers(watch);
      },
      // All look at the partition in focus.
      (watches) => watches.at(-1) ?? { focus: null },
    ),
    watchClients: (watch) => {
      if (watch === null) store.setState({ clients: null });
      session.watchClients(watch);
    },
    watchMetrics: watchTogether<readonly string[]>(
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
    askWhy: (question) => askWhy(store, session, question),
  };
}
