import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  createServer,
  STATUS_CODES,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerOptions,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { ATTACH_FRAGMENT, MAX_CONTROL_MESSAGE_BYTES, type FromControl } from '../../runtime/api/control.ts';
import { toTaggedJson } from '../../runtime/api/tagged-json.ts';
import { ClusterError, type Cluster } from '../run/api.ts';
import { checkApiRequest, checkControlRequest, checkHost, type Rejection } from './access.ts';
import { AttachedPage, type AttachTarget } from './attached-page.ts';
import { parsePageMessage } from './parse-message.ts';
import { sendReply, serveApiRequest } from './http-api.ts';
import { API_PATH } from '../run/methods.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';
import { formatAddress } from '../../engine/kernel/address.ts';

export interface PageServerOptions {
  /** The cluster whose methods the HTTP API calls. */
  readonly cluster: Cluster;
  readonly host: string;
  /** The host in the page's address. */
  readonly addressHost: string;
  /** Another name by which the page may be requested. */
  readonly advertisedHost: string;
  /** The ports to try, in order. Port 0 selects any free one. */
  readonly ports: readonly number[];
  /** Serves the files of the built page. */
  readonly serveFiles: RequestListener;
  readonly log: (line: string) => void;
}

/** Each page costs the cluster's thread time and memory. */
export const MAX_PAGES = 8;
/** This leaves space for the parallel requests with which each page loads. */
const MAX_HTTP_CONNECTIONS = 128;
/** A page that leaves this many bytes unread is disconnected. */
const MAX_UNREAD_BYTES = 64 * 1024 * 1024;
/** A page that has not responded to a ping by the time of the next one is gone. Browsers respond even in hidden tabs. */
const PING_INTERVAL_MS = 30_000;

/** The server declines any upgrade but a WebSocket's, such as the HTTP/2 that Java's HttpClient offers by default. */
const SERVER_OPTIONS: ServerOptions = { shouldUpgradeCallback: isWebSocketRequest };

/** The WebSocket close codes of RFC 6455. */
const POLICY_VIOLATION = 1008;
const INTERNAL_ERROR = 1011;

/** Serves the page, its control connection and the HTTP API until the run ends. Returns the page's address and token. */
export async function startPageServer(target: AttachTarget, options: PageServerOptions): Promise<string> {
  const token = randomBytes(24).toString('base64url');
  const hostNames = [options.host, options.advertisedHost];
  const pages = new WebSocketServer({ noServer: true, maxPayload: MAX_CONTROL_MESSAGE_BYTES });
  const server = createServer(SERVER_OPTIONS, (request, response) => {
    if (request.url?.startsWith(API_PATH) === true) {
      const refusal = checkHost(request, hostNames) ?? checkApiRequest(request, token);
      return refusal === null ? void serveApiRequest(options.cluster, request, response) : sendReply(response, refusal);
    }
    const rejection = checkHost(request, hostNames) ?? checkNotServiceWorker(request);
    if (rejection === null) options.serveFiles(request, response);
    else response.writeHead(rejection.status, { 'Content-Type': 'text/plain' }).end(rejection.reason);
  });
  server.maxConnections = MAX_HTTP_CONNECTIONS;
  server.on('upgrade', (request, socket, head) => {
    const isFull = pages.clients.size >= MAX_PAGES;
    const rejection =
      checkHost(request, hostNames) ??
      checkControlRequest(request, token) ??
      (isFull ? ({ status: 503, reason: `${MAX_PAGES} pages are attached already.` } as const) : null);
    if (rejection === null) pages.handleUpgrade(request, socket, head, (page) => attach(page, target, options.log));
    else rejectUpgrade(socket, rejection);
  });
  const port = await listen(server, options);
  server.on('error', ({ message }) => options.log(`The page's server cannot accept a connection: ${message}`));
  const stop = (): void => {
    for (const page of pages.clients) page.terminate();
    server.close();
    // The calls in progress, such as `stop` itself, respond first.
    setImmediate(() => server.closeAllConnections());
  };
  if (target.run.stopReason === null) target.run.subscribe({ stopped: stop });
  else stop();
  return `http://${formatAddress({ host: options.addressHost, port })}/${ATTACH_FRAGMENT}${token}`;
}

function isWebSocketRequest({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/** Withholds the service worker, which would serve a cached page to a later version of the cluster at this address. */
function checkNotServiceWorker({ headers }: IncomingMessage): Rejection | null {
  return headers['service-worker'] === undefined ? null : { status: 404, reason: 'This page does not work offline.' };
}

function rejectUpgrade(socket: Duplex, { status, reason }: Rejection): void {
  socket.on('error', () => socket.destroy());
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: ${reason.length}`;
  socket.end(`${head}\r\n\r\n${reason}`, () => socket.destroy());
}

async function listen(server: Server, { host, ports }: PageServerOptions): Promise<number> {
  let failure = '';
  for (const port of ports) {
    try {
      await once(server.listen(port, host), 'listening');
      return (server.address() as AddressInfo).port;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      failure = `${formatAddress({ host, port })}: ${code === 'EADDRINUSE' ? 'the port is in use' : message}`;
    }
  }
  throw new ClusterError(`cannot serve the page on ${failure}`);
}

function attach(socket: WebSocket, target: AttachTarget, log: (line: string) => void): void {
  let page: AttachedPage | null = null;
  const detach = (): void => {
    page?.detach();
    page = null;
  };
  const disconnect = (code: number, reason: string): void => {
    log(`A page was disconnected: ${reason}`);
    detach();
    socket.close(code);
  };
  const send = (message: FromControl): void => {
    if (socket.readyState !== socket.OPEN) return;
    if (socket.bufferedAmount > MAX_UNREAD_BYTES) disconnect(POLICY_VIOLATION, 'it does not read its messages');
    else socket.send(toTaggedJson(message));
  };
  const fail = (error: unknown): void => {
    const message = errorMessage(error);
    send({ type: 'failed', message });
    disconnect(INTERNAL_ERROR, `internal error: ${message}`);
  };
  // The library closes the connection after an error, such as an oversized message.
  socket.on('error', ({ message }) => log(`A page was disconnected: ${message}`));
  socket.on('close', detach);
  socket.on('message', (data: Buffer) => {
    if (page === null) return;
    const parsed = parsePageMessage(data.toString());
    if (parsed.ok) page.receive(parsed.value);
    else disconnect(POLICY_VIOLATION, `invalid message: ${`${parsed.path} ${parsed.reason}`.trim()}`);
  });
  closeWhenSilent(socket);
  try {
    page = new AttachedPage(target, { send, fail });
  } catch (error) {
    fail(error);
  }
}

function closeWhenSilent(socket: WebSocket): void {
  let hasResponded = true;
  const timer = setInterval(() => {
    if (!hasResponded) return socket.terminate();
    hasResponded = false;
    socket.ping();
  }, PING_INTERVAL_MS);
  socket.on('pong', () => (hasResponded = true));
  socket.on('close', () => clearInterval(timer));
}
