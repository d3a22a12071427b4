import { required } from '../kernel/assert.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import { isReading, type AcceptedConnection } from '../process/socket-server.ts';
import type { Packet, Socket } from './contract.ts';
import type { Draft } from './draft.ts';
import { changedLoad, type SocketBuffers } from './load-state.ts';
import { cancelTransfer, isOnCard, startTransfer, usesCard } from './network-card.ts';
import { sendOnSocket, socketById } from './network.ts';
import { brokerOfListener, connectionsInProcess } from './process-kinds.ts';
import { enqueueRequest, finishHandling, scheduleRead } from './request-threads.ts';
import { changeBuffers, WINDOW_BYTES } from './socket-buffers.ts';

/** Adds an arriving packet to its socket's buffer. Returns false if the process is to receive it at once instead. */
export function bufferPacket(draft: Draft, socket: Socket, packet: Packet): boolean {
  if (packet.kind === 'synAck' || packet.kind === 'rst') return false;
  const buffers = changeBuffers(draft, socket.id);
  if (buffers.incoming.at(-1)?.packet === null) {
    buffers.incoming = buffers.incoming.slice(0, -1);
    if (packet.kind !== 'data') abandonMessage(draft, socket.id);
  } else if (buffers.incoming.length === 0 && !buffers.isReading && isReadAtOnce(draft, socket, packet)) {
    buffers.unreportedBytes += packet.sizeBytes;
    return false;
  }
  const isHead = packet.kind === 'head';
  const sizeBytes = isHead ? required(packet.byteCount, 'a head to announce a size') : packet.sizeBytes;
  buffers.incoming = [...buffers.incoming, { sizeBytes, packet: isHead ? null : packet }];
  return true;
}

/** Stops receiving a message whose sender has closed the connection in the middle of it. */
function abandonMessage(draft: Draft, id: number): void {
  const buffers = changeBuffers(draft, id);
  if (buffers.receivedCount < buffers.incoming.length) return;
  buffers.receivedCount = buffers.incoming.length;
  cancelTransfer(draft, 'in', id);
}

function isReadAtOnce(draft: Draft, socket: Socket, { kind }: Packet): boolean {
  if (kind !== 'data') return kind === 'fin';
  return (
    draft.state.process.status === 'running' && !usesCard(draft, socket.peer) && acceptedOf(draft, socket) === undefined
  );
}

function acceptedOf({ state }: Draft, { connection }: Socket): AcceptedConnection | undefined {
  const connections = connectionsInProcess(state.process.state);
  return connections === null ? undefined : mapGet(connections, String(connection));
}

/** Passes a socket's next message through the card, and lets the process read the first one if it is ready for that. */
export function receiveBuffered(draft: Draft, socket: Socket): void {
  const { id } = socket;
  const buffers = changeBuffers(draft, id);
  const next = buffers.incoming[buffers.receivedCount];
  if (!usesCard(draft, socket.peer)) buffers.receivedCount = buffers.incoming.length;
  else if (next !== undefined && !isOnCard(draft, 'in', id))
    startTransfer(draft, 'in', { socket: id, sizeBytes: next.sizeBytes });
  if (isReadable(draft, socket, buffers)) readFirst(draft, socket);
  setUnread(draft, id, buffers);
  // As in TCP, a report for each half of the window keeps the sender going.
  if (buffers.unreportedBytes < WINDOW_BYTES / 2) return;
  const reporting = required(socketById(draft, id), 'a socket that reads');
  sendOnSocket(draft, reporting, { kind: 'window', message: null, byteCount: buffers.unreportedBytes });
  buffers.unreportedBytes = 0;
}

function firstComplete({ incoming, receivedCount }: SocketBuffers): Packet | null {
  return receivedCount > 0 ? (incoming[0]?.packet ?? null) : null;
}

/**
 * Returns whether the process reads a socket's first message now. As in Kafka's SocketServer, a connection is muted
 * until the response to its last request has been sent, and nothing is read while the request queue is full.
 */
export function isReadable(draft: Draft, socket: Socket, buffers: SocketBuffers): boolean {
  const packet = firstComplete(buffers);
  if (packet === null || buffers.isReading || draft.state.process.status !== 'running') return false;
  const accepted = acceptedOf(draft, socket);
  if (accepted === undefined || packet.kind === 'fin') return true;
  if (!isReading(accepted) || accepted.waiting.length > 0 || buffers.outgoing.length > 0) return false;
  const { queue, running } = draft.state.load.threads;
  const broker = brokerOfListener(draft.state.process.state, accepted.port);
  return (
    broker === null ||
    (queue.length < broker.config.queuedMaxRequests && !running.some((thread) => thread.socket === socket.id))
  );
}

function readFirst(draft: Draft, socket: Socket): void {
  const buffers = changeBuffers(draft, socket.id);
  const packet = required(firstComplete(buffers), 'a packet to read');
  buffers.incoming = buffers.incoming.slice(1);
  buffers.receivedCount -= 1;
  buffers.unreportedBytes += packet.sizeBytes;
  buffers.isReading = true;
  const port = acceptedOf(draft, socket)?.port;
  const isForBroker = port !== undefined && brokerOfListener(draft.state.process.state, port) !== null;
  if (isForBroker && packet.message?.kind === 'request') enqueueRequest(draft, packet, packet.message);
  else scheduleRead(draft, packet, draft.nowUs);
}

/** Lists a socket among those that wait for the process, or removes it from that list. */
export function setUnread(draft: Draft, id: number, buffers: SocketBuffers | null): void {
  const { unreadSockets } = draft.state.load;
  const isUnread = buffers !== null && !buffers.isReading && firstComplete(buffers) !== null;
  if (isUnread === unreadSockets.includes(id)) return;
  draft.state.load = changedLoad(draft.state.load, {
    unreadSockets: isUnread ? [...unreadSockets, id] : unreadSockets.filter((other) => other !== id),
  });
}

/** Notes that the process has handled the packet that it read from a socket. */
export function finishRead(draft: Draft, id: number): void {
  if (socketById(draft, id) !== undefined) changeBuffers(draft, id).isReading = false;
  finishHandling(draft, id);
}
