import { mapDelete, mapGet, mapSet, mapValues } from '../kernel/persistent-map.ts';
import type { ConnectionId, HostName } from '../kernel/units.ts';
import { makeResponse } from '../protocol/frames.ts';
import type { ApiName, ResponseBodies } from '../protocol/generated/apis.ts';
import type { RequestFrame, WireMessage } from '../protocol/wire.ts';
import {
  setConnections,
  enqueueForBroker,
  enqueueForController,
  enqueueForTopicAdmin,
  type AcceptedConnection,
  type Work,
} from './kafka-server-state.ts';
import { API_HANDLERS } from '../protocol/api-handlers.ts';
import { unreachable } from '../kernel/assert.ts';

/**
 * Accepts a connection (SocketServer). It handles one request at a time, identified by the connection id, so responses
 * stay in order.
 */
export function onAccepted(work: Work, connection: ConnectionId, peer: HostName): void {
  const { phase } = work.state;
  if (phase.name === 'stopping' || phase.name === 'closing') {
    work.scope.effects.push({ type: 'close', connection });
    return;
  }
  putConnection(work, { connection, peer, current: null, waiting: [] });
}

export function onAcceptedClosed(work: Work, connection: ConnectionId): void {
  setConnections(work, mapDelete(work.state.connections, String(connection)));
}

export function onAcceptedMessage(work: Work, connection: ConnectionId, message: WireMessage): void {
  const accepted = mapGet(work.state.connections, String(connection));
  if (accepted === undefined || message.kind !== 'request') return;
  if (accepted.current === null && servesRequests(work)) begin(work, accepted, message);
  else
    putConnection(work, {
      connection: accepted.connection,
      peer: accepted.peer,
      current: accepted.current,
      waiting: [...accepted.waiting, message],
    });
}

/** Returns whether requests are served. Before startup completes, they wait on their connections. */
function servesRequests(work: Work): boolean {
  const { name } = work.state.phase;
  return name === 'running' || name === 'controlledShutdown';
}

/** Serves the requests that arrived during startup. */
export function serveWaitingRequests(work: Work): void {
  for (const accepted of mapValues(work.state.connections)) beginNext(work, accepted);
}

function beginNext(work: Work, accepted: AcceptedConnection): void {
  const { connection, peer, waiting } = accepted;
  const first = waiting[0];
  if (first === undefined) putConnection(work, { connection, peer, current: null, waiting });
  else begin(work, { connection, peer, current: null, waiting: waiting.slice(1) }, first);
}

/** Routes a request to the component for its API. As in Kafka, an unsupported API closes the connection. */
function begin(work: Work, accepted: AcceptedConnection, frame: RequestFrame): void {
  putConnection(work, {
    connection: accepted.connection,
    peer: accepted.peer,
    current: frame,
    waiting: accepted.waiting,
  });
  const requestId = accepted.connection;
  const handler = API_HANDLERS[frame.api];
  switch (handler) {
    case 'broker':
    case 'groupCoordinator':
    case 'brokerAdapter':
      return enqueueForBroker(work, { type: 'request', requestId, frame, clientHost: accepted.peer });
    case 'topicAdmin':
      return enqueueForTopicAdmin(work, { type: 'request', requestId, frame });
    case 'controller':
      return enqueueForController(work, { type: 'request', requestId, frame });
    case 'raft':
    case 'quorumController':
    case 'unserved':
      return closeAccepted(work, requestId);
    default:
      return unreachable(handler);
  }
}

/** Sends the response to a connection's current request, if it is still open, and starts the next request. */
export function respond(work: Work, requestId: number, body: ResponseBodies[ApiName]): void {
  const accepted = mapGet(work.state.connections, String(requestId));
  if (accepted === undefined || accepted.current === null) return;
  const { api, version, correlationId } = accepted.current;
  // The cast is safe because a component responds with the body for the request's API.
  const message = makeResponse<ApiName>({ api, version, correlationId }, body) as WireMessage;
  work.scope.effects.push({ type: 'send', connection: accepted.connection, message });
  beginNext(work, accepted);
}

/** Completes the current request without a response (acks=0). */
export function finishRequest(work: Work, requestId: number): void {
  const accepted = mapGet(work.state.connections, String(requestId));
  if (accepted !== undefined) beginNext(work, accepted);
}

export function closeAccepted(work: Work, connection: ConnectionId): void {
  if (mapGet(work.state.connections, String(connection)) === undefined) return;
  work.scope.effects.push({ type: 'close', connection });
  onAcceptedClosed(work, connection);
}

/** Closes all accepted connections (SocketServer.stopProcessingRequests). */
export function closeAllAccepted(work: Work): void {
  for (const accepted of mapValues(work.state.connections)) closeAccepted(work, accepted.connection);
}

function putConnection(work: Work, accepted: AcceptedConnection): void {
  setConnections(work, mapSet(work.state.connections, String(accepted.connection), accepted));
}
