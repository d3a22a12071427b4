import { assert, AssertionError } from '../kernel/assert.ts';
import { assignFields, type Mutable } from '../kernel/mutable.ts';
import { mapDelete, mapGet, mapSet, mapValues, emptyMap, type PersistentMap } from '../kernel/persistent-map.ts';
import type { StepContext } from '../kernel/machine-contract.ts';
import type { SystemInput } from '../kernel/system.ts';
import { msToUs, type ConnectionId, type InstantUs } from '../kernel/units.ts';
import { requestFrame, throttleTimeOf } from './client-frames.ts';
import type { ApiName } from '../protocol/generated/apis.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type {
  NetworkClientConfig,
  NetworkEffect,
  NetworkEvent,
  NetworkTrace,
  NodeAddress,
  QueuedRequest,
} from './contract.ts';
import { exponentialBackoffMs } from './exponential-backoff.ts';
import { latestVersion } from '../protocol/api-versions.ts';
import { connectEffect, handshakeRequest, isWrongBroker, readyEvent } from './handshake.ts';

/**
 * Kafka's NetworkClient as plain data. Each node has a connection state, a queue and a list of requests in flight. A
 * single timer covers the earliest deadline of all nodes.
 */
export interface NetworkClientState {
  readonly config: NetworkClientConfig;
  readonly nodes: PersistentMap<NodeState>;
  /** Connection id to node id. */
  readonly connections: PersistentMap<number>;
  readonly nextCorrelationId: number;
  readonly timerUs: InstantUs | null;
  /** The sum of the throttle times in all responses, and the number of responses that had one. */
  readonly throttleTimeMs: number;
  readonly throttledCount: number;
}

export type ConnectionState = 'disconnected' | 'connecting' | 'checkingApiVersions' | 'ready';

export interface NodeState {
  readonly address: NodeAddress;
  readonly status: ConnectionState;
  readonly connection: ConnectionId | null;
  /** The end of the backoff while disconnected, or the setup timeout while connecting. */
  readonly deadlineUs: InstantUs;
  readonly failures: number;
  /** Nothing is sent before this time, because the broker has throttled the client. It is 0 once that has passed. */
  readonly throttledUntilUs: InstantUs;
  readonly waiting: readonly QueuedRequest[];
  readonly inFlight: readonly InFlight[];
}

export interface InFlight {
  readonly correlationId: number;
  readonly api: ApiName;
  readonly tag: string;
  readonly sentUs: InstantUs;
  readonly timeoutMs: number;
  /** True for the client's own ApiVersions request, which produces no event. */
  readonly internal: boolean;
  /** Marks a request without a response, which is in flight until it has been written to the network. */
  readonly awaitsWrite?: true;
}

export interface NetworkResult {
  readonly client: NetworkClientState;
  readonly events: readonly NetworkEvent[];
}

/** Any scope that accepts network effects. */
export interface NetworkScope {
  readonly context: StepContext;
  readonly effects: { push(...effects: NetworkEffect[]): unknown };
}
const TIMER = 'network';

export function newNetworkClient(config: NetworkClientConfig): NetworkClientState {
  return {
    config,
    nodes: emptyMap(),
    connections: emptyMap(),
    nextCorrelationId: 0,
    timerUs: null,
    throttleTimeMs: 0,
    throttledCount: 0,
  };
}

export function nodeOf(client: NetworkClientState, nodeId: number): NodeState | undefined {
  return mapGet(client.nodes, String(nodeId));
}

/** Returns the version in which the client sends a request that names none. */
export function versionOf({ config }: NetworkClientState, api: ApiName): number {
  return latestVersion({ release: config.release ?? '3.9' }, api);
}

function putNode(client: NetworkClientState, node: NodeState): NetworkClientState {
  const next = copyClient(client);
  next.nodes = mapSet(client.nodes, String(node.address.nodeId), node);
  return next;
}

export function copyClient(client: NetworkClientState): Mutable<NetworkClientState> {
  const { config, nodes, connections, nextCorrelationId: next, timerUs, throttleTimeMs, throttledCount } = client;
  return { config, nodes, connections, nextCorrelationId: next, timerUs, throttleTimeMs, throttledCount };
}

export function isReady(client: NetworkClientState, nodeId: number): boolean {
  return nodeOf(client, nodeId)?.status === 'ready';
}

/** Returns the number of in-flight and queued requests for a node. */
export function inFlightCount(client: NetworkClientState, nodeId: number): number {
  const node = nodeOf(client, nodeId);
  return node === undefined ? 0 : node.inFlight.length + node.waiting.length;
}

/** Returns false while a node is in reconnect backoff. */
export function canConnect(client: NetworkClientState, nodeId: number, nowUs: InstantUs): boolean {
  const node = nodeOf(client, nodeId);
  return node === undefined || node.status !== 'disconnected' || node.deadlineUs <= nowUs;
}

/** Queues a request, connecting if needed, and sends it as soon as the in-flight limit allows. */
export function queueRequest(client: NetworkClientState, request: QueuedRequest, scope: NetworkScope): NetworkResult {
  const { nodeId } = request.node;
  const known = nodeOf(client, nodeId) ?? newNode(request.node);
  const moved = known.address.host !== request.node.host || known.address.port !== request.node.port;
  const node = copyNode(known);
  if (moved) node.address = request.node;
  node.waiting = [...known.waiting, request];
  return flushNode(putNode(client, node), nodeId, scope);
}

function copyNode(node: NodeState): Mutable<NodeState> {
  const { address, status, connection, deadlineUs, failures, throttledUntilUs, waiting, inFlight } = node;
  return { address, status, connection, deadlineUs, failures, throttledUntilUs, waiting, inFlight };
}

function newNode(address: NodeAddress): NodeState {
  return {
    address,
    status: 'disconnected',
    connection: null,
    deadlineUs: 0,
    failures: 0,
    throttledUntilUs: 0,
    waiting: [],
    inFlight: [],
  };
}

/** Connects to a node that has queued requests, or sends them if it is ready. */
function flushNode(client: NetworkClientState, nodeId: number, scope: NetworkScope): NetworkResult {
  const node = nodeOf(client, nodeId);
  if (node === undefined) return { client, events: [] };
  if (node.status === 'disconnected') {
    if (node.waiting.length > 0 && node.deadlineUs <= scope.context.nowUs)
      return { client: connect(client, node, scope), events: [] };
    return { client: armTimer(client, scope), events: [] };
  }
  if (node.status !== 'ready' || node.throttledUntilUs !== 0) return { client, events: [] };
  return sendQueued(client, node, scope);
}

function connect(client: NetworkClientState, node: NodeState, scope: NetworkScope): NetworkClientState {
  const { config } = client;
  const connection = scope.context.nextConnection();
  scope.effects.push(connectEffect(config.owner, connection, node.address));
  const deadlineUs = scope.context.nowUs + msToUs(config.connectionSetupTimeoutMs);
  const next = putNode(client, assignFields(copyNode(node), { status: 'connecting', connection, deadlineUs }));
  return armTimer(
    assignFields(copyClient(next), { connections: mapSet(next.connections, String(connection), node.address.nodeId) }),
    scope,
  );
}

function sendQueued(client: NetworkClientState, node: NodeState, scope: NetworkScope): NetworkResult {
  const events: NetworkEvent[] = [];
  const current = copyClient(client);
  let inFlight = node.inFlight;
  let sent = 0;
  while (sent < node.waiting.length && inFlight.length < client.config.maxInFlightPerConnection) {
    const request = node.waiting[sent] as QueuedRequest;
    sent += 1;
    const correlationId = current.nextCorrelationId;
    current.nextCorrelationId = nextCorrelation(correlationId);
    const { api, tag, expectsResponse } = request;
    const version = request.version ?? versionOf(client, api);
    const message = requestFrame<ApiName>(client.config, { api, version, correlationId, body: request.body });
    const awaitsWrite = !expectsResponse && scope.context.hasFlowControl === true;
    send(node, scope, message, awaitsWrite ? true : undefined);
    if (expectsResponse || awaitsWrite) {
      const timeoutMs = request.timeoutMs ?? client.config.requestTimeoutMs;
      const entry: InFlight = { correlationId, api, tag, sentUs: scope.context.nowUs, timeoutMs, internal: false };
      inFlight = [...inFlight, awaitsWrite ? { ...entry, awaitsWrite } : entry];
    } else events.push({ type: 'sent', nodeId: node.address.nodeId, tag });
  }
  if (sent === 0) return { client, events };
  const next = copyNode(node);
  next.inFlight = inFlight;
  next.waiting = node.waiting.slice(sent);
  current.nodes = mapSet(client.nodes, String(node.address.nodeId), next);
  // Only this node's deadline can have changed.
  return { client: armUntil(current, deadlineOf(current, next), scope), events };
}

function nextCorrelation(correlationId: number): number {
  return correlationId >= 2147483647 ? 0 : correlationId + 1;
}

function send(node: NodeState, scope: NetworkScope, message: WireMessage, reportsWritten?: true): void {
  const { connection } = node;
  assert(connection !== null, 'a connection to send on');
  scope.effects.push(
    reportsWritten ? { type: 'send', connection, message, reportsWritten } : { type: 'send', connection, message },
  );
}

/** Handles an input addressed to this client's owner. */
export function onNetworkInput(
  client: NetworkClientState,
  input: SystemInput<WireMessage, unknown>,
  scope: NetworkScope,
): NetworkResult {
  switch (input.type) {
    case 'connected':
      return onConnected(client, input.connection, scope);
    case 'received':
      return onReceived(client, input.connection, input.message, scope);
    case 'written':
      return onWritten(client, input.connection, scope);
    case 'closed': {
      const reason = input.reason === 'refused' || input.reason === 'unknownHost' ? input.reason : 'disconnected';
      const node = nodeOfConnection(client, input.connection);
      if (node !== undefined) scope.effects.push(disconnection(client, node, reason));
      return onClosed(client, input.connection, { reason: reason === 'disconnected' ? reason : 'refused', scope });
    }
    case 'timer':
      return input.name === TIMER
        ? onTimer(assignFields(copyClient(client), { timerUs: null }), scope)
        : { client, events: [] };
    default:
      return { client, events: [] };
  }
}

function nodeOfConnection(client: NetworkClientState, connection: ConnectionId): NodeState | undefined {
  const nodeId = mapGet(client.connections, String(connection));
  const node = nodeId === undefined ? undefined : nodeOf(client, nodeId);
  return node?.connection === connection ? node : undefined;
}

function onConnected(client: NetworkClientState, connection: ConnectionId, scope: NetworkScope): NetworkResult {
  const node = nodeOfConnection(client, connection);
  if (node === undefined) return { client, events: [] };
  if (!client.config.discoverApiVersions) return becomeReady(client, node, scope);
  const correlationId = client.nextCorrelationId;
  const body = handshakeRequest(client.config, node.address);
  send(
    node,
    scope,
    requestFrame(client.config, {
      api: 'ApiVersions',
      version: versionOf(client, 'ApiVersions'),
      correlationId,
      body,
    }),
  );
  const inFlight: InFlight = {
    correlationId,
    api: 'ApiVersions',
    tag: '',
    sentUs: scope.context.nowUs,
    timeoutMs: client.config.requestTimeoutMs,
    internal: true,
  };
  const next = putNode(
    assignFields(copyClient(client), { nextCorrelationId: nextCorrelation(correlationId) }),
    assignFields(copyNode(node), { status: 'checkingApiVersions', inFlight: [inFlight] }),
  );
  return { client: armTimer(next, scope), events: [] };
}

function becomeReady(
  client: NetworkClientState,
  node: NodeState,
  scope: NetworkScope,
  handshake?: WireMessage,
): NetworkResult {
  assert(node.connection !== null, 'a connection when ready');
  const ready = putNode(client, assignFields(copyNode(node), { status: 'ready', failures: 0 }));
  const flushed = flushNode(ready, node.address.nodeId, scope);
  return {
    client: armTimer(flushed.client, scope),
    events: [readyEvent(node.address, node.connection, handshake), ...flushed.events],
  };
}

function onReceived(
  client: NetworkClientState,
  connection: ConnectionId,
  message: WireMessage,
  scope: NetworkScope,
): NetworkResult {
  const node = nodeOfConnection(client, connection);
  if (node === undefined || message.kind !== 'response') return { client, events: [] };
  const first = node.inFlight[0];
  // This is a hot path, so the error message is built only on failure.
  if (first === undefined || first.correlationId !== message.correlationId)
    throw new AssertionError(
      `expected an answer to request ${first?.correlationId ?? 'none'}, got ${message.correlationId}`,
    );
  if (isWrongBroker(node.address, message)) {
    scope.effects.push(disconnection(client, node, 'wrongBroker'));
    return disconnectNode(client, node.address.nodeId, scope);
  }
  const answered = copyNode(node);
  answered.inFlight = node.inFlight.slice(1);
  if (first.internal) return becomeReady(putNode(client, answered), answered, scope, message);
  const throttleTimeMs = throttleTimeOf(message);
  const next = throttleTimeMs > 0 ? throttleNode(client, answered, throttleTimeMs, scope) : putNode(client, answered);
  const flushed = flushNode(next, node.address.nodeId, scope);
  return {
    client: flushed.client,
    events: prependEvent(
      { type: 'response', nodeId: node.address.nodeId, tag: first.tag, frame: message },
      flushed.events,
    ),
  };
}

/** Completes the oldest request without a response (NetworkClient.handleCompletedSends). */
function onWritten(client: NetworkClientState, connection: ConnectionId, scope: NetworkScope): NetworkResult {
  const node = nodeOfConnection(client, connection);
  const written = node?.inFlight.find(({ awaitsWrite }) => awaitsWrite);
  if (node === undefined || written === undefined) return { client, events: [] };
  const { nodeId } = node.address;
  const inFlight = node.inFlight.filter((request) => request !== written);
  const flushed = flushNode(putNode(client, assignFields(copyNode(node), { inFlight })), nodeId, scope);
  return { client: flushed.client, events: prependEvent({ type: 'sent', nodeId, tag: written.tag }, flushed.events) };
}

/** Stops sending to a node for a time, which does not count towards its requests' timeouts (NetworkClient.maybeThrottle). */
function throttleNode(
  client: NetworkClientState,
  node: NodeState,
  throttleTimeMs: number,
  scope: NetworkScope,
): NetworkClientState {
  const throttledUntilUs = Math.max(node.throttledUntilUs, scope.context.nowUs + msToUs(throttleTimeMs));
  const inFlight = node.inFlight.map((request) => ({ ...request, timeoutMs: request.timeoutMs + throttleTimeMs }));
  const next = copyClient(putNode(client, assignFields(copyNode(node), { throttledUntilUs, inFlight })));
  next.throttleTimeMs += throttleTimeMs;
  next.throttledCount += 1;
  return armUntil(next, throttledUntilUs, scope);
}

function endThrottle(client: NetworkClientState, node: NodeState, scope: NetworkScope): NetworkResult {
  const resumed: NodeState = assignFields(copyNode(node), { throttledUntilUs: 0 });
  const next = putNode(client, resumed);
  return node.status === 'ready' ? becomeReady(next, resumed, scope) : { client: next, events: [] };
}

function prependEvent(event: NetworkEvent, events: readonly NetworkEvent[]): readonly NetworkEvent[] {
  return events.length === 0 ? [event] : [event, ...events];
}

function disconnection(client: NetworkClientState, node: NodeState, reason: NetworkTrace['reason']): NetworkEffect {
  const { nodeId: peerId, host: peer, port } = node.address;
  const { clientId } = client.config;
  return { type: 'trace', event: { type: 'NodeDisconnected', clientId, peerId, peer, port, reason } };
}

interface CloseParams {
  readonly reason: 'disconnected' | 'timeout' | 'refused';
  readonly scope: NetworkScope;
}

/** Fails a closed connection's in-flight and queued requests and starts the reconnect backoff. */
function onClosed(client: NetworkClientState, connection: ConnectionId, closing: CloseParams): NetworkResult {
  const node = nodeOfConnection(client, connection);
  const without: NetworkClientState = assignFields(copyClient(client), {
    connections: mapDelete(client.connections, String(connection)),
  });
  return node === undefined ? { client: without, events: [] } : failNode(without, node, closing);
}

function failNode(client: NetworkClientState, node: NodeState, closing: CloseParams): NetworkResult {
  const { nodeId } = node.address;
  const events: NetworkEvent[] = [{ type: 'nodeLost', nodeId }];
  for (const request of node.inFlight)
    if (!request.internal)
      events.push({ type: 'failed', nodeId, tag: request.tag, api: request.api, reason: closing.reason });
  for (const request of node.waiting)
    events.push({ type: 'failed', nodeId, tag: request.tag, api: request.api, reason: closing.reason });
  const failures = node.failures + 1;
  const deadlineUs = closing.scope.context.nowUs + backOffUs(client.config, failures, closing.scope);
  const next = putNode(
    client,
    assignFields(copyNode(node), {
      status: 'disconnected',
      connection: null,
      failures,
      deadlineUs,
      waiting: [],
      inFlight: [],
    }),
  );
  return { client: armTimer(next, closing.scope), events };
}

/** Returns the backoff after this many consecutive failures (ClusterConnectionStates.updateReconnectBackoff). */
function backOffUs(config: NetworkClientConfig, failures: number, scope: NetworkScope): number {
  const bounds = { initialMs: config.reconnectBackoffMs, maxMs: config.reconnectBackoffMaxMs };
  return msToUs(exponentialBackoffMs(bounds, failures - 1, scope.context.draw('reconnect-backoff')));
}

/** Closes connections whose setup or request has timed out, and resumes nodes whose backoff or throttle has ended. */
function onTimer(client: NetworkClientState, scope: NetworkScope): NetworkResult {
  const events: NetworkEvent[] = [];
  let current = client;
  for (const node of mapValues(client.nodes)) {
    const isDue = deadlineOf(client, node) <= scope.context.nowUs;
    if (!isDue && throttleEndOf(node) > scope.context.nowUs) continue;
    let result: NetworkResult;
    if (!isDue) result = endThrottle(current, node, scope);
    else if (node.status === 'disconnected') result = flushNode(current, node.address.nodeId, scope);
    else result = timeOut(current, node, scope);
    current = result.client;
    for (const event of result.events) events.push(event);
  }
  return { client: armTimer(current, scope), events };
}

function timeOut(client: NetworkClientState, node: NodeState, scope: NetworkScope): NetworkResult {
  assert(node.connection !== null, 'a connection to time out');
  scope.effects.push(disconnection(client, node, node.status === 'connecting' ? 'setupTimeout' : 'requestTimeout'));
  scope.effects.push({ type: 'close', connection: node.connection });
  const without = assignFields(copyClient(client), {
    connections: mapDelete(client.connections, String(node.connection)),
  });
  return failNode(without, node, { reason: 'timeout', scope });
}

/** Returns the node's next deadline, or Infinity. */
function deadlineOf(client: NetworkClientState, node: NodeState): InstantUs {
  if (node.status === 'disconnected') return node.waiting.length > 0 ? node.deadlineUs : Infinity;
  if (node.status === 'connecting') return node.deadlineUs;
  const oldest = node.inFlight[0];
  if (oldest === undefined) return Infinity;
  // A request with a custom timeout must not delay the timeouts of later requests.
  if (oldest.timeoutMs !== client.config.requestTimeoutMs)
    return node.inFlight.reduce((min, request) => Math.min(min, request.sentUs + msToUs(request.timeoutMs)), Infinity);
  return oldest.sentUs + msToUs(oldest.timeoutMs);
}

function throttleEndOf(node: NodeState): InstantUs {
  return node.throttledUntilUs === 0 ? Infinity : node.throttledUntilUs;
}

/** Ensures that the timer fires no later than the earliest deadline. Firing early is harmless. */
function armTimer(client: NetworkClientState, scope: NetworkScope): NetworkClientState {
  let earliestUs = Infinity;
  for (const node of mapValues(client.nodes))
    earliestUs = Math.min(earliestUs, deadlineOf(client, node), throttleEndOf(node));
  return armUntil(client, earliestUs, scope);
}

function armUntil(client: NetworkClientState, deadlineUs: InstantUs, scope: NetworkScope): NetworkClientState {
  if (deadlineUs === Infinity || (client.timerUs !== null && client.timerUs <= deadlineUs)) return client;
  const atUs = Math.max(deadlineUs, scope.context.nowUs);
  scope.effects.push({ type: 'setTimer', owner: client.config.owner, name: TIMER, atUs });
  return assignFields(copyClient(client), { timerUs: atUs });
}

/** Closes the connection to a node and reports its in-flight and queued requests as failed. */
export function disconnectNode(client: NetworkClientState, nodeId: number, scope: NetworkScope): NetworkResult {
  const node = nodeOf(client, nodeId);
  if (node === undefined || node.connection === null) return { client, events: [] };
  scope.effects.push({ type: 'close', connection: node.connection });
  return onClosed(client, node.connection, { reason: 'disconnected', scope });
}

/** Closes and removes a node without emitting events. */
export function removeNode(client: NetworkClientState, nodeId: number, scope: NetworkScope): NetworkClientState {
  const node = nodeOf(client, nodeId);
  if (node === undefined) return client;
  if (node.connection !== null) scope.effects.push({ type: 'close', connection: node.connection });
  const connections =
    node.connection === null ? client.connections : mapDelete(client.connections, String(node.connection));
  return assignFields(copyClient(client), { connections, nodes: mapDelete(client.nodes, String(nodeId)) });
}
