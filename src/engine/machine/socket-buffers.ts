import { required } from '../kernel/assert.ts';
import type { Mutable } from '../kernel/mutable.ts';
import { mapSet } from '../kernel/persistent-map.ts';
import type { InstantUs } from '../kernel/units.ts';
import { EVENT_CLASS } from './contract.ts';
import { schedule, type Draft } from './draft.ts';
import type { SocketBuffers } from './load-state.ts';
import { copySocket, socketById } from './network.ts';

/**
 * A sender starts no message while this many of its bytes are unread. `Simplified:` the window is the default of
 * `socket.receive.buffer.bytes` whatever the configs say, and a message that has started is always completed.
 */
export const WINDOW_BYTES = 102_400;

const EMPTY_BUFFERS: SocketBuffers = {
  outgoing: [],
  blockedUntilUs: 0,
  dueUs: 0,
  unreadBytes: 0,
  incoming: [],
  receivedCount: 0,
  unreportedBytes: 0,
  isReading: false,
  request: null,
};

/** Returns this step's private copy of an existing socket's buffers. The socket is advanced at the end of the step. */
export function changeBuffers(draft: Draft, id: number): Mutable<SocketBuffers> {
  draft.changedBuffers ??= new Map();
  const known = draft.changedBuffers.get(id);
  if (known !== undefined) return known;
  const socket = copySocket(required(socketById(draft, id), 'a socket with buffers'));
  const buffers = copyBuffers(socket.buffers ?? EMPTY_BUFFERS);
  socket.buffers = buffers;
  draft.state.sockets = mapSet(draft.state.sockets, String(id), socket);
  draft.changedBuffers.set(id, buffers);
  return buffers;
}

function copyBuffers(buffers: SocketBuffers): Mutable<SocketBuffers> {
  return {
    outgoing: buffers.outgoing,
    blockedUntilUs: buffers.blockedUntilUs,
    dueUs: buffers.dueUs,
    unreadBytes: buffers.unreadBytes,
    incoming: buffers.incoming,
    receivedCount: buffers.receivedCount,
    unreportedBytes: buffers.unreportedBytes,
    isReading: buffers.isReading,
    request: buffers.request,
  };
}

export function scheduleSocket(draft: Draft, socket: number, atUs: InstantUs): void {
  schedule(draft, { atUs, class: EVENT_CLASS.timer, input: { type: 'socketDue', socket } });
}
