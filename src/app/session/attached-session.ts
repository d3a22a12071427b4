import type { FromControl } from '../../runtime/api/control.ts';
import type {
  CommandOutcome,
  ServedStatus,
  Session,
  SessionFailure,
  SessionListener,
  SessionStatus,
} from '../../runtime/api/session.ts';
import { ANY_EVENT, NO_TIME_TRAVEL } from '../../runtime/api/time.ts';
import { controlSocket, type Socket } from './control-socket.ts';
import { createFrameScheduler, type FrameSource } from './frame-scheduler.ts';
import { liveTime, type LiveTime } from './live-time.ts';
import { newRequests } from './requests.ts';
import { RunUnavailableError } from './run-unavailable.ts';
import { viewChannel, type ViewPort } from './view-channel.ts';

interface AttachEnvironment {
  /** Opens a WebSocket to the cluster, with the token. */
  readonly openSocket: () => Socket;
  readonly frames: FrameSource;
}

/** The cluster's own thread computes each view, so the page requests at most 20 a second. */
const VIEW_INTERVAL_MS = 50;

/** Creates the session of a page that shows and controls a cluster in the process of `highwater serve`. */
export function attachedSession({ openSocket, frames: frameSource }: AttachEnvironment): Session {
  let listener: SessionListener | null = null;
  /** This is null until the page has attached, and after a failure. */
  let served: ServedStatus | null = null;
  let hasFailed = false;
  const commands = newRequests<CommandOutcome>();
  const port: ViewPort = {
    postMessage: (message) => (message.type === 'watchReadings' ? undefined : void socket.send(message)),
    onmessage: null,
    close: () => undefined,
  };
  const frames = createFrameScheduler({ ...frameSource, minIntervalMs: VIEW_INTERVAL_MS }, (wallMs) => {
    time.frame(wallMs, 1);
    view.want();
    return time.timeTravel.status.mode === 'replaying';
  });
  const time = liveTime({
    // There is no run Worker to hold or release, because the cluster runs on while the page shows the past.
    post: () => undefined,
    wake: frames.wake,
    showTime: (at) => view.showTime(at),
    presentUs: () => view.asking.presentUs(),
    findNextStep: () => view.findNextStep(),
    listener: () => listener,
  });
  const view = viewChannel({
    listener: () => listener,
    onActivity: frames.wake,
    looked: (result) => time.timeTravel.looked(result),
  });
  const fail = (kind: SessionFailure['kind'], message: string): void => {
    served = null;
    hasFailed = true;
    listener?.failed({ kind, where: 'highwater serve', message, atUs: view.asking.presentUs(), replayLink: null });
  };
  const report = (status: ServedStatus): void => {
    const isFirst = served === null;
    served = status;
    if (isFirst) listener?.opened(statusOf(status), null);
    else listener?.status(statusOf(status));
  };
  const received = (message: FromControl): void => {
    if (message.type === 'status')
      report({
        isConnected: true,
        bootstrapServers: message.bootstrapServers,
        securityProtocol: message.securityProtocol,
        historyStartUs: message.historyStartUs,
      });
    else if (message.type === 'commandDone') commands.answer(message.request, message.outcome);
    else if (message.type === 'failed') fail('assertion', message.message);
    else port.onmessage?.(new MessageEvent('message', { data: message }));
  };
  const socket = controlSocket(openSocket, {
    connected: () => {
      time.timeTravel.forget();
      view.open(port);
      frames.wake();
    },
    received,
    disconnected: () => {
      view.leave();
      time.timeTravel.forget();
      commands.end({ ok: false, reason: 'The connection to the cluster was lost.' });
      if (served !== null) report({ ...served, isConnected: false });
      else if (!hasFailed) fail('unreachable', '');
      return !hasFailed;
    },
  });
  // The page has only this run, so a request for any other opens it again.
  const attach = (): void => {
    served = null;
    hasFailed = false;
    socket.connect();
  };
  return {
    can: { seek: true, changeTiming: false, manageRun: false },
    open: (to) => {
      listener = to;
      attach();
    },
    ...view.asking,
    ...timeControls(time, view.asking.presentUs, () => served?.isConnected === true),
    throttleViews: frames.setMinInterval,
    send: (command) => {
      // The past of a served cluster cannot be changed, so a command acts on the present and the page returns there.
      time.calls.returnToLive();
      return commands.ask((request) => {
        const reason = socket.send({ type: 'command', request, command });
        if (reason !== null) commands.answer(request, { ok: false, reason });
      });
    },
    requestRun: () => Promise.reject(new RunUnavailableError('served')),
    recentRuns: () => Promise.resolve(null),
    clearLink: () => undefined,
    openScenario: attach,
    openRun: attach,
    reopenRun: attach,
    continueInMemory: attach,
    close: () => {
      frames.stop();
      socket.close();
    },
  };
}

function statusOf(served: ServedStatus): SessionStatus {
  return {
    playing: served.isConnected,
    speed: 1,
    reachedSpeed: null,
    host: 'served',
    served,
    storage: 'memory',
    storageReason: null,
    scenarios: [],
  };
}

/** Returns the time controls. They move only the view: pausing freezes it, and playing returns it to the present. */
function timeControls({ calls, timeTravel }: LiveTime, presentUs: () => number, isConnected: () => boolean) {
  const isLive = (): boolean => timeTravel.status.mode === 'live';
  const seekTo: Session['seekTo'] = (atUs) => (isConnected() ? calls.seekTo(atUs) : undefined);
  return {
    ...NO_TIME_TRAVEL,
    setSpeed: () => undefined,
    setPace: () => undefined,
    playToNextStep: () => (isLive() ? undefined : calls.stepToNextEvent(ANY_EVENT)),
    play: () => calls.returnToLive(),
    pause: () => (isLive() ? seekTo(presentUs() - 1) : calls.pause()),
    seekTo,
    reach: seekTo,
    seekToPreviousStep: () => (isConnected() ? calls.seekToPreviousStep() : undefined),
    stepToPreviousEvent: (of) => (isConnected() ? calls.stepToPreviousEvent(of) : undefined),
    stepToNextEvent: (of) => (isLive() ? undefined : calls.stepToNextEvent(of)),
    returnToLive: () => calls.returnToLive(),
    replayHistory: (untilUs) => calls.replayHistory(untilUs),
  } satisfies Partial<Session>;
}
