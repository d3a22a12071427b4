import { assert } from '../../../kernel/assert.ts';
import type { StepContext } from '../../../kernel/machine-contract.ts';
import { emptyMap, mapDelete, mapSet, mapValues, type PersistentMap } from '../../../kernel/persistent-map.ts';
import type { SystemEffect, SystemInput } from '../../../kernel/system.ts';
import { msToUs, type ConnectionId, type HostName, type InstantUs, type Zxid } from '../../../kernel/units.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import { sized } from '../../../protocol/zookeeper-messages.ts';
import type { Unsized, WireOperation, ZkClientMessage, ZkServerMessage } from '../../../protocol/zookeeper-types.ts';
import type { ZkCall, ZkOperation, ZkResult, ZkEvent } from './contract.ts';
import { resultOf } from './results.ts';

/**
 * A ZooKeeper client session: ClientCnxn plus KafkaZkClient's unlimited retries. A session outlives its connections.
 * The client detects expiry only when it reconnects, and then opens a new session immediately.
 */
export interface ZooKeeperSession {
  readonly config: ZooKeeperSessionConfig;
  readonly status: 'closed' | 'connecting' | 'handshaking' | 'connected' | 'waiting' | 'closing';
  readonly connection: ConnectionId | null;
  /** 16 hex digits; all zero while there is no session. */
  readonly sessionId: string;
  /** As negotiated with the server. */
  readonly timeoutMs: number;
  readonly lastZxid: Zxid;
  readonly nextXid: number;
  /** The shuffled server indexes, and the current position among them. */
  readonly order: readonly number[];
  readonly serverIndex: number;
  /** Failed connection attempts since the last successful handshake. */
  readonly failedTries: number;
  readonly calls: readonly PendingCall[];
  /** Watches registered on the server, by kind and path. */
  readonly watches: PersistentMap<Watch>;
  readonly lastHeardUs: InstantUs;
  readonly lastSentUs: InstantUs;
  /** When the timer is due. A pending timer is only ever moved earlier, and it is set again when it fires. */
  readonly alarmUs: InstantUs | null;
}

export interface ZooKeeperSessionConfig {
  /** The owner id of the session's connection and timers. */
  readonly owner: string;
  readonly servers: readonly { readonly host: HostName; readonly port: number }[];
  readonly sessionTimeoutMs: number;
  /** `zookeeper.max.in.flight.requests`, 10 by default. Further operations are queued. */
  readonly maxInFlightRequests?: number;
}

/** An unfinished call, with its results so far and the xids of its operations in flight. */
export interface PendingCall {
  readonly call: ZkCall;
  readonly results: readonly ZkResult[];
  /** `sent[i]` is the xid of operation `results.length + i`. */
  readonly sent: readonly number[];
}

export interface Watch {
  readonly kind: 'data' | 'exists' | 'child';
  readonly path: string;
}

export interface SessionResult {
  readonly session: ZooKeeperSession;
  readonly zkEvents: readonly ZkEvent[];
}

/** Any scope that accepts system effects. */
export interface SessionScope {
  readonly context: StepContext;
  readonly effects: { push(...effects: SystemEffect<WireMessage, never>[]): unknown };
}

const NO_SESSION = '0000000000000000';
const TIMER = 'session';
/** Longest pause between pings (ClientCnxn.MAX_SEND_PING_INTERVAL). */
const MAX_PING_INTERVAL_MS = 10_000;
/**
 * ClientCnxn waits up to a second before it reconnects. StaticHostProvider adds a full second after each round of all
 * servers.
 */
const MAX_RECONNECT_DELAY_MS = 1000;
const ROUND_DELAY_MS = 1000;
const SET_WATCHES_XID = -8;
const MAX_IN_FLIGHT = 10;

export function newZooKeeperSession(config: ZooKeeperSessionConfig): ZooKeeperSession {
  return {
    config,
    status: 'closed',
    connection: null,
    sessionId: NO_SESSION,
    timeoutMs: config.sessionTimeoutMs,
    lastZxid: 0,
    nextXid: 1,
    order: [],
    serverIndex: 0,
    failedTries: 0,
    calls: [],
    watches: emptyMap(),
    lastHeardUs: 0,
    lastSentUs: 0,
    alarmUs: null,
  };
}

/** Shuffles the server list, once per session, and connects to the first server. */
export function startSession(session: ZooKeeperSession, scope: SessionScope): ZooKeeperSession {
  const order = session.config.servers.map((_, i) => i);
  for (let i = order.length - 1; i > 0; i--) {
    const j = scope.context.draw('zookeeper-servers') % (i + 1);
    const swapped = order[i] as number;
    order[i] = order[j] as number;
    order[j] = swapped;
  }
  return connect({ ...session, order, serverIndex: 0, failedTries: 0 }, scope);
}

function connect(session: ZooKeeperSession, scope: SessionScope): ZooKeeperSession {
  const { config } = session;
  const server = config.servers[session.order[session.serverIndex] ?? 0];
  assert(server !== undefined, 'a ZooKeeper server to connect to');
  const connection = scope.context.nextConnection();
  scope.effects.push({ type: 'connect', owner: config.owner, connection, host: server.host, port: server.port });
  return armTimer({ ...session, status: 'connecting', connection, lastHeardUs: scope.context.nowUs }, scope);
}

/** Sets the session's single timer to the next ping or the read timeout, whichever is earlier. */
function armTimer(session: ZooKeeperSession, scope: SessionScope): ZooKeeperSession {
  return setTimerAt(session, nextTimerUs(session), scope);
}

function setTimerAt(session: ZooKeeperSession, dueUs: InstantUs, scope: SessionScope): ZooKeeperSession {
  const atUs = Math.max(dueUs, scope.context.nowUs + 1);
  if (session.alarmUs !== null && session.alarmUs <= atUs) return session;
  scope.effects.push({ type: 'setTimer', owner: session.config.owner, name: TIMER, atUs });
  return { ...session, alarmUs: atUs };
}

function nextTimerUs(session: ZooKeeperSession): InstantUs {
  const silenceEndsUs = session.lastHeardUs + msToUs(serverTimeoutMs(session));
  return session.status === 'connected'
    ? Math.min(silenceEndsUs, session.lastSentUs + msToUs(pingMs(session)))
    : silenceEndsUs;
}

/**
 * Returns how long a server may be silent (ClientCnxn): two thirds of the session timeout, or the timeout divided by
 * the server count while connecting.
 */
function serverTimeoutMs(session: ZooKeeperSession): number {
  const hasSession = session.status === 'connected' || session.status === 'closing';
  return hasSession ? readTimeoutMs(session) : connectTimeoutMs(session);
}

function readTimeoutMs(session: ZooKeeperSession): number {
  return Math.floor((session.timeoutMs * 2) / 3);
}

function connectTimeoutMs(session: ZooKeeperSession): number {
  return Math.floor(session.timeoutMs / session.config.servers.length);
}

function pingMs(session: ZooKeeperSession): number {
  return Math.min(Math.floor(readTimeoutMs(session) / 2), MAX_PING_INTERVAL_MS);
}

function sendMessage(
  session: ZooKeeperSession,
  scope: SessionScope,
  message: Unsized<ZkClientMessage>,
): ZooKeeperSession {
  assert(session.connection !== null, 'a connection to ZooKeeper');
  scope.effects.push({ type: 'send', connection: session.connection, message: sized<ZkClientMessage>(message) });
  return { ...session, lastSentUs: scope.context.nowUs };
}

function request(session: ZooKeeperSession, scope: SessionScope, operation: WireOperation): ZooKeeperSession {
  return sendMessage({ ...session, nextXid: session.nextXid + 1 }, scope, {
    kind: 'zkRequest',
    xid: session.nextXid,
    operation,
  });
}

/**
 * Queues a call with at least one operation. Its result arrives as a `zkAnswer` with the same tag, after any number of
 * reconnects.
 */
export function callZooKeeper(session: ZooKeeperSession, call: ZkCall, scope: SessionScope): ZooKeeperSession {
  assert(call.operations.length > 0, 'a call with an operation');
  const requested: ZooKeeperSession = { ...session, calls: [...session.calls, { call, results: [], sent: [] }] };
  return session.status === 'connected' ? sendQueued(requested, scope) : requested;
}

/** Sends queued operations in order, up to the in-flight limit (ZooKeeperClient.handleRequests). */
function sendQueued(session: ZooKeeperSession, scope: SessionScope): ZooKeeperSession {
  let room = session.config.maxInFlightRequests ?? MAX_IN_FLIGHT;
  let current = session;
  // Calls are sent in order, so those on the wire come first.
  for (let i = 0; i < current.calls.length; i++) {
    const pending = current.calls[i];
    if (pending === undefined) break;
    room -= pending.sent.length;
    if (room <= 0) break;
    const from = pending.results.length + pending.sent.length;
    const waiting = pending.call.operations.slice(from, from + room);
    if (waiting.length === 0) continue;
    const sent = pending.sent.slice();
    for (const operation of waiting) {
      sent.push(current.nextXid);
      current = request(current, scope, operation);
    }
    current = { ...current, calls: withCall(current.calls, i, { ...pending, sent }) };
    room -= waiting.length;
  }
  return current;
}

function withCall(calls: readonly PendingCall[], index: number, pending: PendingCall): readonly PendingCall[] {
  const copy = calls.slice();
  copy[index] = pending;
  return copy;
}

/**
 * Closes the session, which deletes its ephemeral znodes, and drops pending calls. The status becomes `closed` once the
 * server confirms or is unreachable.
 */
export function closeSession(session: ZooKeeperSession, scope: SessionScope): ZooKeeperSession {
  if (session.status !== 'connected') return abandon(session, scope);
  const requested = request(session, scope, { op: 'closeSession' });
  return armTimer({ ...requested, status: 'closing', calls: [], lastHeardUs: scope.context.nowUs }, scope);
}

function abandon(session: ZooKeeperSession, scope: SessionScope): ZooKeeperSession {
  if (session.connection !== null) scope.effects.push({ type: 'close', connection: session.connection });
  return { ...session, status: 'closed', connection: null, calls: [] };
}

/** Handles an input addressed to this session's owner. */
export function onZooKeeperInput(
  session: ZooKeeperSession,
  input: SystemInput<WireMessage, unknown>,
  scope: SessionScope,
): SessionResult {
  const isOurs = 'connection' in input && input.connection === session.connection;
  switch (input.type) {
    case 'connected':
      return isOurs ? onConnected(session, scope) : withoutEvents(session);
    case 'received':
      return isOurs ? onMessage(session, input.message, scope) : withoutEvents(session);
    case 'closed':
      return isOurs ? onConnectionLost({ ...session, connection: null }, scope) : withoutEvents(session);
    case 'timer':
      return input.name === TIMER ? onTimer({ ...session, alarmUs: null }, scope) : withoutEvents(session);
    default:
      return withoutEvents(session);
  }
}

function withoutEvents(session: ZooKeeperSession): SessionResult {
  return { session, zkEvents: [] };
}

function onConnected(session: ZooKeeperSession, scope: SessionScope): SessionResult {
  const { lastZxid, sessionId, config } = session;
  const greeted = sendMessage({ ...session, status: 'handshaking', lastHeardUs: scope.context.nowUs }, scope, {
    kind: 'zkConnect',
    lastZxidSeen: lastZxid,
    timeoutMs: config.sessionTimeoutMs,
    sessionId,
  });
  return withoutEvents(armTimer(greeted, scope));
}

/** Handles the session timer: reconnects after a backoff, drops a timed-out connection, or pings an idle one. */
function onTimer(session: ZooKeeperSession, scope: SessionScope): SessionResult {
  const { nowUs } = scope.context;
  if (session.status === 'closed') return withoutEvents(session);
  if (session.status === 'waiting') return withoutEvents(connect(session, scope));
  if (nowUs >= session.lastHeardUs + msToUs(serverTimeoutMs(session))) {
    if (session.connection !== null) scope.effects.push({ type: 'close', connection: session.connection });
    return onConnectionLost({ ...session, connection: null }, scope);
  }
  const isQuiet = session.status === 'connected' && nowUs >= session.lastSentUs + msToUs(pingMs(session));
  return withoutEvents(armTimer(isQuiet ? sendMessage(session, scope, { kind: 'zkPing' }) : session, scope));
}

/** Handles a lost connection by scheduling an attempt on the next server. The backoff is longer after a full round. */
function onConnectionLost(session: ZooKeeperSession, scope: SessionScope): SessionResult {
  if (session.status === 'closing' || session.status === 'closed')
    return withoutEvents({ ...session, status: 'closed' });
  const zkEvents: ZkEvent[] =
    session.status === 'connected' ? [{ type: 'zkSession', state: 'disconnected', sessionId: session.sessionId }] : [];
  const { servers } = session.config;
  const failedTries = session.failedTries + 1;
  const waiting: ZooKeeperSession = {
    ...session,
    status: 'waiting',
    serverIndex: (session.serverIndex + 1) % servers.length,
    failedTries,
    calls: session.calls.map((pending) => ({ ...pending, sent: [] })),
    alarmUs: null,
  };
  // The backoff is capped at the connect timeout, so that profiles with short timeouts also get short backoffs.
  const limitMs = Math.max(1, Math.min(MAX_RECONNECT_DELAY_MS, connectTimeoutMs(session)));
  const roundMs = failedTries % servers.length === 0 ? Math.min(ROUND_DELAY_MS, limitMs) : 0;
  const pauseMs = roundMs + (scope.context.draw('zookeeper-reconnect') % limitMs);
  return { session: setTimerAt(waiting, scope.context.nowUs + msToUs(pauseMs), scope), zkEvents };
}

function onMessage(session: ZooKeeperSession, message: WireMessage, scope: SessionScope): SessionResult {
  const heard: ZooKeeperSession = { ...session, lastHeardUs: scope.context.nowUs };
  switch (message.kind) {
    case 'zkConnected':
      return message.timeoutMs === 0 ? onExpired(heard, scope) : onEstablished(heard, message, scope);
    case 'zkPong':
      return withoutEvents(recordZxid(heard, message.zxid));
    case 'zkWatchEvent':
      return onWatchEvent(heard, message);
    case 'zkReply':
      return onReply(recordZxid(heard, message.zxid), message, scope);
    default:
      // Any other message means that the peer is not a ZooKeeper server.
      if (heard.connection !== null) scope.effects.push({ type: 'close', connection: heard.connection });
      return onConnectionLost({ ...heard, connection: null }, scope);
  }
}

/** Records the latest zxid, and asserts that it never decreases, whichever server sent it. */
function recordZxid(session: ZooKeeperSession, zxid: Zxid): ZooKeeperSession {
  assert(zxid >= session.lastZxid, `a server that knows of zxid ${session.lastZxid}, got ${zxid}`);
  return { ...session, lastZxid: zxid };
}

/**
 * Completes the handshake. Watches are restored first, so that they are registered before any queued operation runs.
 */
function onEstablished(
  session: ZooKeeperSession,
  message: Extract<ZkServerMessage, { kind: 'zkConnected' }>,
  scope: SessionScope,
): SessionResult {
  const isNew = message.sessionId !== session.sessionId;
  let current: ZooKeeperSession = {
    ...session,
    status: 'connected',
    sessionId: message.sessionId,
    timeoutMs: message.timeoutMs,
    failedTries: 0,
  };
  if (current.watches.size > 0)
    current = sendMessage(current, scope, { kind: 'zkRequest', xid: SET_WATCHES_XID, operation: setWatches(current) });
  current = sendQueued(current, scope);
  const zkEvents: ZkEvent[] = [
    { type: 'zkSession', state: isNew ? 'established' : 'connected', sessionId: message.sessionId },
  ];
  return { session: armTimer(current, scope), zkEvents };
}

function setWatches(session: ZooKeeperSession): WireOperation {
  const watches = mapValues(session.watches);
  const pathsOf = (kind: Watch['kind']): string[] => watches.flatMap((one) => (one.kind === kind ? [one.path] : []));
  return {
    op: 'setWatches',
    relativeZxid: session.lastZxid,
    data: pathsOf('data'),
    exists: pathsOf('exists'),
    children: pathsOf('child'),
  };
}

/** Handles session expiry: fails pending calls, drops all watches and opens a new session, as KafkaZkClient does. */
function onExpired(session: ZooKeeperSession, scope: SessionScope): SessionResult {
  const zkEvents: ZkEvent[] = [{ type: 'zkSession', state: 'expired', sessionId: null }];
  for (const { call, results } of session.calls)
    zkEvents.push({
      type: 'zkAnswer',
      tag: call.tag,
      results: [...results, ...call.operations.slice(results.length).map(expiredResult)],
    });
  const left = abandon(session, scope);
  return {
    session: startSession(
      { ...left, sessionId: NO_SESSION, lastZxid: 0, watches: emptyMap(), timeoutMs: session.config.sessionTimeoutMs },
      scope,
    ),
    zkEvents,
  };
}

function expiredResult(operation: ZkOperation): ZkResult {
  return { ok: false, op: operation.op, error: 'SESSIONEXPIRED' };
}

/** Emits a watch event and removes the one-shot watch that fired. */
function onWatchEvent(
  session: ZooKeeperSession,
  message: Extract<ZkServerMessage, { kind: 'zkWatchEvent' }>,
): SessionResult {
  const { event, path } = message;
  let { watches } = session;
  if (event !== 'childrenChanged')
    for (const kind of ['data', 'exists'] as const) watches = mapDelete(watches, keyOf({ kind, path }));
  if (event === 'childrenChanged' || event === 'deleted') watches = mapDelete(watches, keyOf({ kind: 'child', path }));
  return { session: { ...session, watches }, zkEvents: [{ type: 'zkWatch', kind: event, path }] };
}

function keyOf(watch: Watch): string {
  return `${watch.kind} ${watch.path}`;
}

function onReply(
  session: ZooKeeperSession,
  message: Extract<ZkServerMessage, { kind: 'zkReply' }>,
  scope: SessionScope,
): SessionResult {
  if (message.xid === SET_WATCHES_XID) return withoutEvents(session);
  if (session.status === 'closing')
    return withoutEvents(message.xid === session.nextXid - 1 ? abandon(session, scope) : session);
  const index = session.calls.findIndex((pending) => pending.sent[0] === message.xid);
  const pending = session.calls[index];
  const operation = pending?.call.operations[pending.results.length];
  if (pending === undefined || operation === undefined) return withoutEvents(session);
  const result = resultOf(operation, message.result);
  const answered: PendingCall = { ...pending, results: [...pending.results, result], sent: pending.sent.slice(1) };
  const watched: ZooKeeperSession = { ...session, watches: withWatch(session.watches, operation, result) };
  if (answered.results.length < pending.call.operations.length)
    return withoutEvents(sendQueued({ ...watched, calls: withCall(session.calls, index, answered) }, scope));
  return {
    session: sendQueued({ ...watched, calls: session.calls.filter((_, i) => i !== index) }, scope),
    zkEvents: [{ type: 'zkAnswer', tag: pending.call.tag, results: answered.results }],
  };
}

/** Adds the watch that a read registered on the server, if any. */
function withWatch(watches: PersistentMap<Watch>, operation: ZkOperation, result: ZkResult): PersistentMap<Watch> {
  if (!('watch' in operation) || !operation.watch || (!result.ok && operation.op !== 'exists')) return watches;
  const kind: Watch['kind'] = operation.op === 'getChildren' ? 'child' : result.ok ? 'data' : 'exists';
  const watch: Watch = { kind, path: operation.path };
  return mapSet(watches, keyOf(watch), watch);
}
