import type { InstantUs } from '../../engine/kernel/units.ts';
import type { ClientsWatch } from '../../projection/clients/panel-view.ts';
import type { ControllersWatch } from '../../projection/controller/controller-view.ts';
import type { OpenedMessage } from '../../projection/flow/open-message.ts';
import type { FlowWatch } from '../../projection/flow/flow-view.ts';
import type { FileContent, FilesWatch } from '../../projection/disk/files-view.ts';
import type { MessagesWatch } from '../../projection/view.ts';
import type { WhyAnswer, WhyQuestion } from '../../projection/why/why-view.ts';
import type { ReadingsWatch } from '../../runtime/expressions/readings.ts';
import type { FromViewPort, SeekTarget, ToViewPort } from '../../runtime/api/messages.ts';
import type { SessionListener, ClientTraceRange } from '../../runtime/api/session.ts';
import { newRequests } from './requests.ts';
import type { MetadataLogWatch } from '../../projection/metadata-log/metadata-log-view.ts';
import type { LaneWatch } from '../../projection/focus/lanes-view.ts';
import type { StoryWatch } from '../../projection/story/story-view.ts';
import { NO_LOGS, type LogPage, type LogQuery } from '../../projection/logs/log-view.ts';

/** The part of a `MessagePort` that the channel uses. */
export interface ViewPort {
  postMessage(message: ToViewPort): void;
  onmessage: ((event: MessageEvent) => void) | null;
  close(): void;
}

/** The page's end of the channel to the history Worker or a served cluster, which provides views and panel data. */
export interface ViewChannel {
  /** Switches to a new run's channel and renews the subscriptions. */
  readonly open: (end: ViewPort) => void;
  /** Ignores further messages from the current run, because another is being opened. */
  readonly leave: () => void;
  /** Polls for a view, which arrives once something has changed. */
  readonly want: () => void;
  readonly showTime: (at: SeekTarget) => void;
  /** Returns the time just after the story's next arrival or decision, if it has one. */
  readonly findNextStep: () => Promise<InstantUs | null>;
  readonly asking: ViewRequests;
}

/** The session methods that this channel implements. */
interface ViewRequests {
  readonly presentUs: () => InstantUs;
  readonly watchMessages: (which: MessagesWatch) => void;
  readonly watchFiles: (watch: FilesWatch | null) => void;
  readonly watchZnodes: (host: string | null) => void;
  readonly watchControllers: (watch: ControllersWatch | null) => void;
  readonly watchMetadataLog: (watch: MetadataLogWatch | null) => void;
  readonly watchClients: (watch: ClientsWatch | null) => void;
  readonly watchFocus: (key: string | null, lanes?: readonly LaneWatch[]) => void;
  readonly watchStory: (watch: StoryWatch | null) => void;
  readonly watchPace: (isWatched: boolean) => void;
  readonly watchMetrics: (series: readonly string[] | null) => void;
  readonly watchFlow: (watch: FlowWatch | null) => void;
  readonly watchReadings: (watch: ReadingsWatch | null) => void;
  readonly openMessage: (id: number) => Promise<OpenedMessage | null>;
  readonly readFiles: (host: string, prefix: string) => Promise<readonly FileContent[]>;
  readonly readLogs: (query: LogQuery) => Promise<LogPage>;
  readonly readClientTrace: (fromUs: InstantUs) => Promise<ClientTraceRange>;
  readonly requestExplanation: (question: WhyQuestion) => Promise<WhyAnswer | null>;
}

interface ViewChannelOptions {
  readonly listener: () => SessionListener | null;
  /** Called on every message, so that the page polls again. */
  readonly onActivity: () => void;
  /** Called with the response to a seek. */
  readonly looked: (answer: Extract<FromViewPort, { type: 'looked' }>) => void;
}

export function viewChannel({ listener, onActivity, looked }: ViewChannelOptions): ViewChannel {
  const readings = newRequests<readonly FileContent[]>();
  const traces = newRequests<ClientTraceRange>();
  const logs = newRequests<LogPage>();
  const whys = newRequests<WhyAnswer | null>();
  const messages = newRequests<OpenedMessage | null>();
  let nextSteps = newRequests<InstantUs | null>();
  let port: ViewPort | null = null;
  /** The latest subscription of each type. */
  const watches = new Map<ToViewPort['type'], ToViewPort>();
  let nowUs = 0;
  const ask = (message: ToViewPort): void => port?.postMessage(message);
  const watch = (message: ToViewPort): void => {
    watches.set(message.type, message);
    ask(message);
  };
  const onMessage = (message: FromViewPort): void => {
    onActivity();
    switch (message.type) {
      case 'batch':
        return listener()?.batch(() => message.messages.forEach(onMessage));
      case 'readingOn':
        return;
      case 'delta':
        ({ nowUs } = message.delta);
        return listener()?.view(message.delta);
      case 'looked':
        return looked(message);
      case 'messageOpened':
        return messages.answer(message.request, message.opened);
      case 'fileContents':
        return readings.answer(message.request, message.contents);
      case 'logs':
        return logs.answer(message.request, message.page);
      case 'clientTrace':
        return traces.answer(message.request, message.range);
      case 'nextStep':
        return nextSteps.answer(message.request, message.atUs);
      case 'whyAnswered':
        return whys.answer(message.request, message.answer);
      default:
        return dispatchPanelUpdate(listener(), message);
    }
  };
  const leave = (): void => {
    if (port !== null) port.onmessage = null;
    port?.close();
    port = null;
    traces.end({ records: [], untilUs: nowUs });
    readings.end([]);
    logs.end(NO_LOGS);
    whys.end(null);
    // An answer about the old run must not move the new one.
    nextSteps = newRequests();
    messages.end(null);
  };
  return {
    leave,
    open: (end) => {
      leave();
      port = end;
      port.onmessage = (event: MessageEvent) => onMessage(event.data as FromViewPort);
      for (const message of watches.values()) ask(message);
    },
    want: () => ask({ type: 'want' }),
    showTime: (at) => ask({ type: 'look', at }),
    findNextStep: () => nextSteps.ask((request) => ask({ type: 'findNextStep', request })),
    asking: {
      presentUs: () => nowUs,
      watchMessages: (which) => watch({ type: 'watchMessages', which }),
      watchFiles: (files) => watch({ type: 'watchFiles', watch: files }),
      watchZnodes: (host) => watch({ type: 'watchZnodes', host }),
      watchControllers: (controllers) => watch({ type: 'watchControllers', watch: controllers }),
      watchMetadataLog: (log) => watch({ type: 'watchMetadataLog', watch: log }),
      watchClients: (clients) => watch({ type: 'watchClients', watch: clients }),
      watchFocus: (key, lanes) => watch({ type: 'watchFocus', key, ...(lanes === undefined ? {} : { lanes }) }),
      watchStory: (story) => watch({ type: 'watchStory', watch: story }),
      watchPace: (isWatched) => watch({ type: 'watchPace', isWatched }),
      watchMetrics: (series) => watch({ type: 'watchMetrics', series }),
      watchFlow: (flow) => watch({ type: 'watchFlow', watch: flow }),
      watchReadings: (readingsWatch) => watch({ type: 'watchReadings', watch: readingsWatch }),
      openMessage: (id) => messages.ask((request) => ask({ type: 'openMessage', request, id })),
      readFiles: (host, prefix) => readings.ask((request) => ask({ type: 'readFiles', request, host, prefix })),
      readLogs: (query) => logs.ask((request) => ask({ type: 'readLogs', request, query })),
      readClientTrace: (fromUs) => traces.ask((request) => ask({ type: 'readClientTrace', request, fromUs })),
      requestExplanation: (question) => whys.ask((request) => ask({ type: 'askWhy', request, question })),
    },
  };
}

type PanelUpdate = Extract<
  FromViewPort,
  {
    type:
      | 'compared'
      | 'course'
      | 'files'
      | 'znodes'
      | 'controllers'
      | 'metadataLog'
      | 'clients'
      | 'focus'
      | 'pacePlan'
      | 'stageStory'
      | 'metrics'
      | 'flow'
      | 'readings';
  }
>;

function dispatchPanelUpdate(listener: SessionListener | null, message: PanelUpdate): void {
  switch (message.type) {
    case 'compared':
      return listener?.compared(message.compared);
    case 'course':
      return listener?.course(message.events);
    case 'files':
      return listener?.files(message.view);
    case 'znodes':
      return listener?.znodes(message.delta);
    case 'controllers':
      return listener?.controllers(message.view);
    case 'metadataLog':
      return listener?.metadataLog(message.view);
    case 'clients':
      return listener?.clients(message.view);
    case 'focus':
      return listener?.focus(message.view);
    case 'stageStory':
      return listener?.stageStory(message.view);
    case 'pacePlan':
      return listener?.pacePlan(message.plan);
    case 'metrics':
      return listener?.metrics(message.delta);
    case 'flow':
      return listener?.flow(message.view);
    case 'readings':
      return listener?.readings(message.readings);
  }
}
