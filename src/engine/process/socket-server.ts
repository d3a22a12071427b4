import { msToUs, type ConnectionId, type HostName } from '../kernel/units.ts';
import type { RequestFrame, WireMessage } from '../protocol/wire.ts';
import { type PersistentMap, mapGet, mapSet, mapDelete, mapValues } from '../kernel/persistent-map.ts';
import { ACCEPTED, type CloseReason, type SystemEffect, type SystemInput } from '../kernel/system.ts';
import type { ResponseBodies, ApiName } from '../protocol/generated/apis.ts';
import { makeResponse } from '../protocol/frames.ts';
import { errorResponseTo } from '../protocol/error-responses.ts';
import type { Listeners } from '../networks/listeners.ts';
import { forListener } from '../broker/metadata/for-listener.ts';
import type { BrokerState } from '../broker/state/broker-state.ts';
import { handledPart, withInjectedError } from '../protocol/injected-error.ts';
import type { StepContext } from '../kernel/machine-contract.ts';

/** An accepted connection. It is muted while a request is handled, so later requests wait and responses stay in order. */
export interface AcceptedConnection {
  readonly connection: ConnectionId;
  readonly peer: HostName;
  /** The port of the listener that accepted it. */
  readonly port: number;
  /** The port of the configured listener, if the connection came through a container network. */
  readonly listenerPort?: number | undefined;
  readonly current: RequestFrame | null;
  readonly waiting: readonly RequestFrame[];
  /** Whether the connection is muted because its client has exceeded a quota (ThrottledChannel). */
  readonly isThrottled: boolean;
  /** Whether the client closed the connection while it was throttled, with requests that have yet to be handled. */
  readonly isDraining: boolean;
}

/** Returns whether the server takes the connection's next request. It does not while one is handled, or a quota mutes it. */
export function isReading(accepted: AcceptedConnection): boolean {
  return accepted.current === null && !accepted.isThrottled;
}

export type AcceptedConnections = PersistentMap<AcceptedConnection>;

/** The part of a server's step that its socket server uses. */
interface ServerWork {
  readonly state: {
    readonly connections: AcceptedConnections;
    readonly config: { readonly port: number; readonly listeners?: Listeners };
    readonly broker: BrokerState | null;
  };
  readonly scope: {
    readonly context: StepContext;
    readonly effects: { push(effect: SystemEffect<WireMessage, never>): unknown };
  };
}

/** What differs between kinds of servers. */
export interface SocketServerHost<Work> {
  readonly setConnections: (work: Work, connections: AcceptedConnections) => void;
  readonly acceptsConnections: (work: Work, port: number) => boolean;
  /** Returns whether requests are served. Until they are, they wait on their connections. */
  readonly servesRequests: (work: Work) => boolean;
  /** Passes a request to the component for its API. The request's id is that of its connection. */
  readonly route: (work: Work, accepted: AcceptedConnection, frame: RequestFrame) => void;
}

export interface SocketServer<Work> {
  readonly onInput: (work: Work, input: SystemInput<WireMessage, never>) => void;
  /** Serves the requests that arrived during startup. */
  readonly serveWaitingRequests: (work: Work) => void;
  /** Sends the response to a connection's current request, if it is still open, and starts the next request. */
  readonly respond: (work: Work, requestId: number, body: ResponseBodies[ApiName]) => void;
  /** Completes the current request without a response (acks=0). */
  readonly finishRequest: (work: Work, requestId: number) => void;
  /** Keeps a connection's next request waiting for a time. The response to the current one is not delayed (KIP-219). */
  readonly throttle: (work: Work, requestId: number, throttleTimeMs: number) => void;
  readonly close: (work: Work, connection: ConnectionId) => void;
  /** Closes all connections of one listener (SocketServer.stopProcessingRequests). */
  readonly closeAll: (work: Work, port: number) => void;
}

/** Creates the functions that accept connections and handle one request at a time on each (SocketServer). */
export function createSocketServer<Work extends ServerWork>(host: SocketServerHost<Work>): SocketServer<Work> {
  const find = (work: Work, connection: ConnectionId): AcceptedConnection | undefined =>
    mapGet(work.state.connections, String(connection));

  function put(
    work: Work,
    { connection, peer, port, listenerPort, isThrottled, isDraining }: Omit<AcceptedConnection, 'current' | 'waiting'>,
    current: RequestFrame | null,
    waiting: readonly RequestFrame[],
  ): void {
    host.setConnections(
      work,
      mapSet(work.state.connections, String(connection), {
        connection,
        peer,
        port,
        listenerPort,
        current,
        waiting,
        isThrottled,
        isDraining,
      }),
    );
  }

  function remove(work: Work, connection: ConnectionId): void {
    host.setConnections(work, mapDelete(work.state.connections, String(connection)));
  }

  function beginNext(work: Work, accepted: AcceptedConnection): void {
    const { waiting } = accepted;
    const first = waiting[0];
    if (first === undefined && accepted.isDraining) return remove(work, accepted.connection);
    if (first === undefined || accepted.isThrottled) return put(work, accepted, null, waiting);
    put(work, accepted, first, waiting.slice(1));
    route(work, accepted, first);
  }

  function onMessage(work: Work, connection: ConnectionId, message: WireMessage): void {
    const accepted = find(work, connection);
    if (accepted === undefined || message.kind !== 'request') return;
    if (!isReading(accepted) || !host.servesRequests(work))
      return put(work, accepted, accepted.current, [...accepted.waiting, message]);
    put(work, accepted, message, accepted.waiting);
    route(work, accepted, message);
  }

  function route(work: Work, accepted: AcceptedConnection, frame: RequestFrame): void {
    if (frame.injectedError === undefined) return host.route(work, accepted, frame);
    const part = handledPart(frame, frame.injectedError);
    if (part !== null) return host.route(work, accepted, part);
    const body = errorResponseTo<ApiName>(frame, frame.injectedError);
    // Kafka reports an error to a producer with acks=0 by closing the connection.
    if (body === null) close(work, accepted.connection);
    else send(work, find(work, accepted.connection) ?? accepted, frame, body);
  }

  function respond(work: Work, requestId: number, body: ResponseBodies[ApiName]): void {
    const accepted = find(work, requestId);
    if (accepted === undefined || accepted.current === null) return;
    const { current } = accepted;
    const error = current.injectedError;
    send(work, accepted, current, error === undefined ? body : withInjectedError(current, error, body));
  }

  function send(work: Work, accepted: AcceptedConnection, request: RequestFrame, body: ResponseBodies[ApiName]): void {
    const { api, version, correlationId } = request;
    // The cast is safe because a component responds with the body for the request's API.
    const message = makeResponse<ApiName>(
      { api, version, correlationId },
      advertised(work, accepted, api, body),
    ) as WireMessage;
    work.scope.effects.push({ type: 'send', connection: accepted.connection, message });
    beginNext(work, accepted);
  }

  function close(work: Work, connection: ConnectionId): void {
    const accepted = find(work, connection);
    if (accepted === undefined) return;
    if (!accepted.isDraining) work.scope.effects.push({ type: 'close', connection });
    remove(work, connection);
  }

  /** Removes a connection. A throttled one first handles the requests with acks=0 that arrived before the client's FIN. */
  function onClosed(work: Work, connection: ConnectionId, reason: CloseReason): void {
    const accepted = find(work, connection);
    const waiting = accepted?.isThrottled === true && reason === 'closed' ? accepted.waiting : [];
    const firstWithResponse = waiting.findIndex((frame) => frame.api !== 'Produce' || frame.body.acks !== 0);
    const unread = firstWithResponse < 0 ? waiting : waiting.slice(0, firstWithResponse);
    if (accepted === undefined || unread.length === 0) remove(work, connection);
    else put(work, { ...accepted, isDraining: true }, null, unread);
  }

  function onThrottleEnded(work: Work, connection: ConnectionId): void {
    const accepted = find(work, connection);
    if (accepted !== undefined) beginNext(work, { ...accepted, isThrottled: false });
  }

  return {
    onInput(work, input) {
      if (input.type === 'received') onMessage(work, input.connection, input.message);
      else if (input.type === 'closed') onClosed(work, input.connection, input.reason);
      else if (input.type === 'timer') onThrottleEnded(work, Number(input.name));
      else if (input.type === 'accepted' && host.acceptsConnections(work, input.port))
        put(work, { ...input, isThrottled: false, isDraining: false }, null, []);
      else if (input.type === 'accepted') work.scope.effects.push({ type: 'close', connection: input.connection });
    },
    serveWaitingRequests(work) {
      for (const accepted of mapValues(work.state.connections)) beginNext(work, accepted);
    },
    respond,
    finishRequest(work, requestId) {
      const accepted = find(work, requestId);
      if (accepted?.current?.injectedError !== undefined) close(work, requestId);
      else if (accepted !== undefined) beginNext(work, accepted);
    },
    throttle(work, requestId, throttleTimeMs) {
      const accepted = find(work, requestId);
      if (accepted === undefined) return;
      put(work, { ...accepted, isThrottled: true }, accepted.current, accepted.waiting);
      const atUs = work.scope.context.nowUs + msToUs(throttleTimeMs);
      work.scope.effects.push({ type: 'setTimer', owner: ACCEPTED, name: String(requestId), atUs });
    },
    close,
    closeAll(work, port) {
      for (const accepted of mapValues(work.state.connections))
        if (accepted.port === port) close(work, accepted.connection);
    },
  };
}

/** Returns a response with the addresses that belong to the connection's listener. */
function advertised(
  { state: { config, broker } }: ServerWork,
  accepted: AcceptedConnection,
  api: ApiName,
  body: ResponseBodies[ApiName],
): ResponseBodies[ApiName] {
  if (config.listeners === undefined || broker === null || accepted.port !== config.port) return body;
  const listener = config.listeners.bound.find(({ port }) => port === accepted.listenerPort);
  return forListener(api, body, broker.metadata, listener?.name ?? null);
}
