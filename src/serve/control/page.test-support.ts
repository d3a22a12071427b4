import { Kafka, logLevel, Partitioners, type Producer } from 'kafkajs';
import { onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { attachedSession } from '../../app/session/attached-session.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { ATTACH_FRAGMENT, CONTROL_PATH } from '../../runtime/api/control.ts';
import type { ClusterOptions } from '../run/api.ts';
import { serveCluster, type ServedCluster } from '../cluster.ts';
import { HistoryWindow, WINDOW_LIMITS, type WindowSize } from './history-window.ts';
import { startPageServer } from './page-server.ts';

export interface ClusterWithPage extends ServedCluster {
  readonly window: HistoryWindow;
  readonly origin: string;
  /** The address of the control connection, with the token. */
  readonly controlUrl: string;
  readonly logged: readonly string[];
}

/** Serves a cluster with the topic `orders`, and its page, until the test ends. */
export async function clusterWithPage(
  options: ClusterOptions = {},
  limits: Partial<WindowSize> = {},
): Promise<ClusterWithPage> {
  const logged: string[] = [];
  const log = (line: string): void => void logged.push(line);
  const windows: HistoryWindow[] = [];
  const served = await serveCluster(
    { topics: [{ name: 'orders', partitions: 1, replicationFactor: 3 }], log, ...options },
    { onRun: (run) => windows.push(new HistoryWindow(run, { ...WINDOW_LIMITS, ...limits })) },
  );
  onTestFinished(() => served.cluster.stop());
  const window = windows[0] as HistoryWindow;
  const address = await startPageServer(
    {
      run: served.run,
      securityProtocol: served.gateway.securityProtocol,
      window,
      bootstrapServers: () => served.cluster.bootstrapServers,
    },
    {
      cluster: served.cluster,
      host: '127.0.0.1',
      addressHost: '127.0.0.1',
      advertisedHost: '127.0.0.1',
      ports: [0],
      serveFiles: (_, response) => response.end('page'),
      log,
    },
  );
  const { origin, host, hash } = new URL(address);
  const controlUrl = `ws://${host}${CONTROL_PATH}?token=${hash.slice(ATTACH_FRAGMENT.length)}`;
  return { ...served, window, origin, controlUrl, logged };
}

export interface TestPage extends Playground {
  /** The page's WebSockets, oldest first. */
  readonly sockets: readonly WebSocket[];
  /** Resolves with the first value that `select` returns for the store, other than null, undefined and false. */
  until<T>(select: (state: PlaygroundState) => T): Promise<NonNullable<Exclude<T, false>>>;
}

/** Attaches the page's session and store to a cluster until the test ends. */
export function openPage({ controlUrl, origin }: Pick<ClusterWithPage, 'controlUrl' | 'origin'>): TestPage {
  const sockets: WebSocket[] = [];
  const session = attachedSession({
    openSocket: () => {
      const socket = new WebSocket(controlUrl, { origin });
      sockets.push(socket);
      return socket;
    },
    frames: { request: (callback) => Number(setTimeout(() => callback(performance.now()), 10)), cancel: clearTimeout },
  });
  const playground = startPlayground(session, { theme: 'light', language: 'en' });
  onTestFinished(() => playground.close());
  const until: TestPage['until'] = (select) =>
    vi.waitFor(
      () => {
        const state = playground.store.getState();
        const value = select(state);
        if (value === null || value === undefined || value === false)
          throw new Error(`expected ${String(select)}; failure: ${JSON.stringify(state.failure)}`);
        return value as NonNullable<Exclude<typeof value, false>>;
      },
      { timeout: 30_000, interval: 10 },
    );
  return { ...playground, sockets, until };
}

export function kafkaClient({ cluster }: ServedCluster, clientId: string): Kafka {
  const retry = { retries: 100, initialRetryTime: 50, maxRetryTime: 200 };
  return new Kafka({ clientId, brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING, retry });
}

/** Connects a kafkajs producer until the test ends. */
export async function connectProducer(served: ServedCluster, clientId: string): Promise<Producer> {
  const producer = kafkaClient(served, clientId).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  return producer;
}

export async function produce(producer: Producer, ...values: readonly string[]): Promise<void> {
  await producer.send({ topic: 'orders', messages: values.map((value) => ({ value })) });
}
