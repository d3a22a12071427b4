import { mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs, type ConnectionId, type HostName } from '../../../kernel/units.ts';
import type {
  TransactionBody,
  WireOperation,
  WireResult,
  ZabTransaction,
  ZkClientMessage,
  ZkServerMessage,
} from '../../../protocol/zookeeper-types.ts';
import { bindSession, clientOf, clientOfSession, putClient, removeClient } from './client-table.ts';
import { revalidateSession, touchSession } from './sessions.ts';
import { isServing, NO_SESSION, sendMessage, sendZab, update, type ClientConnection, type Work } from './state.ts';
import { fireWatches, removeWatches, NO_WATCHES, setWatches, watch } from './watches.ts';
import { writeResult } from './write-result.ts';
import { childrenOf, statOf, type TreeChange } from './znode-tree.ts';

/** Serves this server's own clients: session handshakes, request ordering, local reads and responses to writes. */
type ConnectMessage = Extract<ZkClientMessage, { kind: 'zkConnect' }>;

/** How long a connection may stay open without a session (NIOServerCnxnFactory). */
const SESSIONLESS_TIMEOUT_MS = 10_000;
const LOWER_56_BITS_DIGITS = 14;

export function onClientAccepted(work: Work, connection: ConnectionId, peer: HostName): void {
  putClient(work, {
    connection,
    peer,
    sessionId: null,
    timeoutMs: SESSIONLESS_TIMEOUT_MS,
    established: false,
    lastHeardUs: work.scope.context.nowUs,
    queue: [],
    watching: NO_WATCHES,
  });
}

function sendToClient(
  work: Work,
  connection: ConnectionId,
  message: Parameters<typeof sendMessage<ZkServerMessage>>[2],
): void {
  sendMessage<ZkServerMessage>(work, connection, message);
}

/** Handles a client message. A server without a quorum closes the connection instead. */
export function onClientMessage(work: Work, connection: ConnectionId, message: ZkClientMessage): void {
  const known = clientOf(work, connection);
  if (known === undefined) return;
  if (!isServing(work.state)) return disconnectClient(work, known);
  const client: ClientConnection = { ...known, lastHeardUs: work.scope.context.nowUs };
  if (message.kind === 'zkConnect') return onConnect(work, client, message);
  if (client.sessionId === null || !client.established) return disconnectClient(work, client);
  touchSession(work, client.sessionId);
  if (message.kind === 'zkPing') {
    putClient(work, client);
    return sendToClient(work, connection, { kind: 'zkPong', zxid: work.state.tree.lastZxid });
  }
  putClient(work, { ...client, queue: [...client.queue, { xid: message.xid, operation: message.operation }] });
  if (isWrite(message.operation))
    work.forwards.push({ sessionId: client.sessionId, xid: message.xid, operation: message.operation });
  serveReads(work, connection);
}

function isWrite(operation: WireOperation): boolean {
  return (
    operation.op !== 'getData' &&
    operation.op !== 'exists' &&
    operation.op !== 'getChildren' &&
    operation.op !== 'setWatches'
  );
}

/**
 * Handles a handshake. A client that has seen a newer zxid than this server is rejected, so that it never reads older
 * state.
 */
function onConnect(work: Work, client: ClientConnection, message: ConnectMessage): void {
  const { config, tree } = work.state;
  if (client.sessionId !== null || message.lastZxidSeen > tree.lastZxid) return disconnectClient(work, client);
  const timeoutMs = Math.min(Math.max(message.timeoutMs, 2 * config.tickTime), 20 * config.tickTime);
  if (message.sessionId === NO_SESSION) {
    const sessionId = newSessionId(work);
    bindSession(work, { ...client, sessionId, timeoutMs });
    work.forwards.push({ sessionId, xid: 0, operation: { op: 'createSession', timeoutMs } });
    return;
  }
  const { sessionId } = message;
  // The client has abandoned any older connection of the same session.
  const before = clientOfSession(work, sessionId);
  if (before !== undefined) disconnectClient(work, before);
  bindSession(work, { ...client, sessionId, timeoutMs });
  const { leading, following } = work.state;
  if (leading !== null) onRevalidated(work, sessionId, revalidateSession(work, sessionId, config.myid));
  else if (following !== null) sendZab(work, following.connection, { kind: 'zabRevalidate', sessionId, timeoutMs });
}

/**
 * Builds a session id from the server id (top byte), 40 bits of the start time and a counter
 * (SessionTrackerImpl.initializeNextSessionId).
 */
function newSessionId(work: Work): string {
  const { config, startedMs, sessionCount } = work.state;
  update(work, { sessionCount: sessionCount + 1 });
  const time = startedMs + Math.floor(sessionCount / 65536);
  return (
    hexOf(config.myid, 2) +
    (hexOf(time, LOWER_56_BITS_DIGITS) + hexOf(sessionCount % 65536, 4)).slice(-LOWER_56_BITS_DIGITS)
  );
}

function hexOf(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}

/** Completes or rejects a reconnect once the leader has revalidated the session. */
export function onRevalidated(work: Work, sessionId: string, valid: boolean): void {
  const client = clientOfSession(work, sessionId);
  if (client === undefined || client.established) return;
  if (!valid) {
    sendToClient(work, client.connection, { kind: 'zkConnected', timeoutMs: 0, sessionId: NO_SESSION });
    return disconnectClient(work, client);
  }
  establish(work, client, sessionId);
}

function establish(work: Work, client: ClientConnection, sessionId: string): void {
  touchSession(work, sessionId);
  putClient(work, { ...client, established: true });
  sendToClient(work, client.connection, { kind: 'zkConnected', timeoutMs: client.timeoutMs, sessionId });
}

function disconnectClient(work: Work, client: ClientConnection): void {
  work.scope.effects.push({ type: 'close', connection: client.connection });
  onClientClosed(work, client.connection);
}

export function onClientClosed(work: Work, connection: ConnectionId): void {
  const client = clientOf(work, connection);
  if (client === undefined) return;
  removeWatches(work, client);
  removeClient(work, client);
}

/** Closes all client connections when the server stops serving. */
export function disconnectAllClients(work: Work): void {
  for (const client of mapValues(work.state.clients)) disconnectClient(work, client);
}

/** Closes the connections that have been idle for longer than their session timeout. */
export function disconnectIdleClients(work: Work): void {
  const { nowUs } = work.scope.context;
  for (const client of mapValues(work.state.clients))
    if (client.lastHeardUs + msToUs(client.timeoutMs) < nowUs) disconnectClient(work, client);
}

/** Serves the reads at the head of the queue. A write blocks the queue until it commits. */
function serveReads(work: Work, connection: ConnectionId): void {
  for (;;) {
    const client = clientOf(work, connection);
    const head = client?.queue[0];
    if (client === undefined || head === undefined || isWrite(head.operation)) return;
    putClient(work, { ...client, queue: client.queue.slice(1) });
    reply(work, connection, head.xid, readNow(work, connection, head.operation));
  }
}

function reply(work: Work, connection: ConnectionId, xid: number, result: WireResult): void {
  sendToClient(work, connection, { kind: 'zkReply', xid, zxid: work.state.tree.lastZxid, result });
}

function readNow(work: Work, connection: ConnectionId, operation: WireOperation): WireResult {
  switch (operation.op) {
    case 'getData':
    case 'exists':
    case 'getChildren': {
      const { op, path } = operation;
      const node = mapGet(work.state.tree.nodes, path);
      // Only `exists` can watch a missing znode, and that watch fires on creation.
      if (operation.watch && (node !== undefined || op === 'exists'))
        watch(work, connection, { list: op === 'getChildren' ? 'child' : 'data', path });
      if (node === undefined) return { error: 'NONODE' };
      const stat = statOf(node);
      if (op === 'getData') return { error: null, data: node.data, stat };
      return op === 'exists' ? { error: null, stat } : { error: null, children: childrenOf(node), stat };
    }
    case 'setWatches':
      setWatches(work, connection, operation);
      return { error: null };
    default:
      return { error: 'BADARGUMENTS' };
  }
}

/**
 * Fires watches and then responds to the writer if it is a local client. Watches go first so that no client sees new
 * data before the event.
 */
export function afterCommit(work: Work, transaction: ZabTransaction, changes: readonly TreeChange[]): void {
  for (const change of changes) fireWatches(work, change);
  const { sessionId, xid, body } = transaction;
  const client = clientOfSession(work, sessionId);
  if (client === undefined) return;
  if (body.type === 'createSession') {
    if (!client.established) establish(work, client, sessionId);
    return;
  }
  if (client.queue[0]?.xid === xid) respondToWrite(work, client, transaction);
  if (body.type === 'closeSession') disconnectClient(work, client);
}

function respondToWrite(work: Work, client: ClientConnection, transaction: ZabTransaction): void {
  if (isMoved(transaction.body)) return disconnectClient(work, client);
  putClient(work, { ...client, queue: client.queue.slice(1) });
  reply(work, client.connection, transaction.xid, writeResult(work.state.tree, transaction.body));
  if (transaction.body.type !== 'closeSession') serveReads(work, client.connection);
}

/** Returns whether the write was rejected because its session has moved to another server. */
function isMoved(body: TransactionBody): boolean {
  return body.type === 'error' && body.error === 'SESSIONMOVED';
}

/** Responds to a `sync` once all earlier proposals have been applied here, and serves the reads behind it. */
export function respondToSync(work: Work, sessionId: string, xid: number): void {
  const client = clientOfSession(work, sessionId);
  if (client === undefined || client.queue[0]?.xid !== xid) return;
  putClient(work, { ...client, queue: client.queue.slice(1) });
  reply(work, client.connection, xid, { error: null });
  serveReads(work, client.connection);
}
