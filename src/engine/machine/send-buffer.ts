import { required } from '../kernel/assert.ts';
import { assignFields } from '../kernel/mutable.ts';
import { mapDelete, mapGet, mapValues } from '../kernel/persistent-map.ts';
import type { SystemInput } from '../kernel/system.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { Socket } from './contract.ts';
import { nextSequence, type Draft } from './draft.ts';
import type { OutgoingSegment } from './load-state.ts';
import { cancelTransfer, isOnCard, startTransfer, usesCard } from './network-card.ts';
import { copySocket, putSocket, removeSocket, sendOnSocket, socketById, socketOfConnection } from './network.ts';
import { wireBytes } from './packet.ts';
import { connectionsInProcess, type ProcessState } from './process-kinds.ts';
import { finishRequest } from './request-threads.ts';
import { changeBuffers, scheduleSocket, WINDOW_BYTES } from './socket-buffers.ts';

/** A message of at most one Ethernet frame passes the sender's card and then the receiver's, and needs no `head`. */
const FRAME_BYTES = 1500;

/** Sends a message, like write(2). Without hardware it leaves at once, unless it has to wait for a flush. */
export function writeToSocket(draft: Draft, socket: Socket, message: WireMessage, reportsWritten?: true): void {
  const isBuffered = draft.environment.spec.profile.hardware !== null || socket.buffers !== null || draft.flushedUs > 0;
  if (isBuffered) enqueue(draft, socket, { message, reportsWritten: reportsWritten === true });
  else sendOnSocket(draft, socket, { kind: 'data', message });
}

/** Closes a socket, like close(2). Its FIN follows the messages that it has buffered. */
export function closeSocket(draft: Draft, socket: Socket): void {
  if (socket.status === 'closing') return;
  if (socket.buffers === null || socket.buffers.outgoing.length === 0) {
    if (socket.status === 'open') sendOnSocket(draft, socket, { kind: 'fin', message: null });
    return removeSocket(draft, socket);
  }
  draft.state.connections = mapDelete(draft.state.connections, String(socket.connection));
  putSocket(draft, assignFields(copySocket(socket), { status: 'closing' }));
  enqueue(draft, socket, { message: null, reportsWritten: false });
  cancelTransfer(draft, 'in', socket.id);
}

function enqueue(
  draft: Draft,
  socket: Socket,
  { message, reportsWritten }: Pick<OutgoingSegment, 'message' | 'reportsWritten'>,
): void {
  const buffers = changeBuffers(draft, socket.id);
  buffers.blockedUntilUs = Math.max(buffers.blockedUntilUs, draft.flushedUs);
  const notBeforeUs = Math.max(buffers.blockedUntilUs, draft.nowUs + draft.stallUs);
  const sequence = nextSequence(draft);
  nextSequence(draft);
  buffers.outgoing = [...buffers.outgoing, { message, sequence, notBeforeUs, reportsWritten }];
  if (buffers.request !== null && message !== null) buffers.request = { ...buffers.request, respondedUs: draft.nowUs };
}

/** Drops the messages that have not left a socket, because the thread that was writing them has ended. */
export function discardUnsent(draft: Draft, socket: Socket): void {
  if (socket.buffers === null) return;
  const buffers = changeBuffers(draft, socket.id);
  buffers.outgoing = buffers.outgoing.filter(({ message }) => message === null);
  cancelTransfer(draft, 'out', socket.id);
}

/**
 * Holds back the connections that the flushing thread serves: the one that the step's input came from, and those
 * whose request began in the step. Their responses may come from later steps, as with acks=all.
 */
export function awaitFlush(draft: Draft, input: SystemInput<WireMessage, unknown>, before: ProcessState): void {
  const [earlier, accepted] = [connectionsInProcess(before), connectionsInProcess(draft.state.process.state)];
  if (earlier === null || accepted === null) return;
  const connections = mapValues(accepted)
    .filter(({ connection, current }) => current !== null && current !== mapGet(earlier, String(connection))?.current)
    .map(({ connection }) => connection);
  if (input.type === 'received') connections.push(input.connection);
  for (const connection of connections) {
    const socket = socketOfConnection(draft, connection);
    if (socket !== undefined) changeBuffers(draft, socket.id).blockedUntilUs = draft.flushedUs;
  }
}

export function openWindow(draft: Draft, socket: Socket, readBytes: number): void {
  changeBuffers(draft, socket.id).unreadBytes -= readBytes;
}

/**
 * Starts a socket's next messages, as far as the disk, the window and the card allow. Returns the number of those that
 * have left and that the process wants to learn of.
 */
export function sendBuffered(draft: Draft, id: number): number {
  const hasWindow = draft.environment.spec.profile.hardware !== null;
  let writtenCount = 0;
  for (let socket = socketById(draft, id); socket !== undefined; socket = socketById(draft, id)) {
    const buffers = changeBuffers(draft, id);
    const segment = buffers.outgoing[0];
    if (segment === undefined || isOnCard(draft, 'out', id)) break;
    if (segment.notBeforeUs > draft.nowUs) {
      if (buffers.dueUs !== segment.notBeforeUs) scheduleSocket(draft, id, segment.notBeforeUs);
      buffers.dueUs = segment.notBeforeUs;
      break;
    }
    if (hasWindow && buffers.unreadBytes >= WINDOW_BYTES && socket.status === 'open') break;
    const sizeBytes = wireBytes(segment.message);
    if (hasWindow) buffers.unreadBytes += sizeBytes;
    if (segment.message !== null && usesCard(draft, socket.peer)) startOnCard(draft, id, segment);
    else if (sendFirst(draft, id)) writtenCount += 1;
  }
  return writtenCount;
}

/**
 * Starts a message on the card. If the receiver has a card too, both work on it at once, so it takes the longer of
 * their times. `Simplified:` the faster card finishes its part first, instead of slowing down to the other's rate.
 */
function startOnCard(draft: Draft, id: number, { message, sequence }: OutgoingSegment): void {
  const socket = required(socketById(draft, id), 'a socket that sends');
  const sizeBytes = wireBytes(message);
  startTransfer(draft, 'out', { socket: id, sizeBytes });
  if (sizeBytes > FRAME_BYTES && draft.environment.topology.roles[socket.peer]?.includes('broker') === true)
    sendOnSocket(draft, socket, { kind: 'head', message: null, byteCount: sizeBytes, sequence });
}

/** Puts a socket's first buffered segment on the link, and returns whether the process wants to learn of that. */
export function sendFirst(draft: Draft, id: number): boolean {
  const buffers = changeBuffers(draft, id);
  const socket = required(socketById(draft, id), 'a socket that sends');
  const { message, sequence, notBeforeUs, reportsWritten } = required(buffers.outgoing[0], 'a segment to send');
  buffers.outgoing = buffers.outgoing.slice(1);
  const kind = message === null ? 'fin' : 'data';
  sendOnSocket(draft, socket, { kind, message, sequence: sequence + 1, writtenUs: notBeforeUs });
  if (message === null) removeSocket(draft, socket);
  else finishRequest(draft, id);
  return reportsWritten && socket.status === 'open';
}
