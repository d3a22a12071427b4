import { assignFields } from '../kernel/mutable.ts';
import { assert } from '../kernel/assert.ts';
import { ACCEPTED } from '../kernel/system.ts';
import type { Packet, Socket } from './contract.ts';
import type { Draft } from './draft.ts';
import {
  copySocket,
  hostOf,
  newSocket,
  putSocket,
  removeSocket,
  sendOnSocket,
  sendReset,
  socketById,
  traceClosed,
} from './network.ts';
import { deliver } from './process-slot.ts';
import { interceptPacket } from './intercept.ts';
import { UNRESOLVED_PORT } from './connections.ts';
import { bufferPacket, finishRead } from './receive-buffer.ts';
import { openWindow } from './send-buffer.ts';

export function onPacket(draft: Draft, packet: Packet): void {
  if (packet.kind === 'syn') return onSyn(draft, packet);
  const socket = socketById(draft, packet.toSocket);
  if (socket === undefined || !belongsTo(packet, socket))
    return packet.kind === 'head' || packet.kind === 'window' ? undefined : sendReset(draft, packet);
  if (socket.status === 'closing') return packet.kind === 'rst' ? removeSocket(draft, socket) : undefined;
  if (draft.state.requestFaults === null || !interceptPacket(draft, socket, packet)) arrive(draft, socket, packet);
}

/** Receives a packet that an injected fault has delayed, unless its socket has closed. */
export function onDelayedPacket(draft: Draft, packet: Packet): void {
  const socket = socketById(draft, packet.toSocket);
  if (socket !== undefined && socket.status !== 'closing') arrive(draft, socket, packet);
}

/** Passes a packet from its socket's buffer to the process, unless the socket has closed in the meantime. */
export function onPacketRead(draft: Draft, packet: Packet): void {
  const socket = socketById(draft, packet.toSocket);
  if (socket !== undefined && socket.status !== 'closing') receive(draft, socket, packet);
  finishRead(draft, packet.toSocket);
}

function arrive(draft: Draft, socket: Socket, packet: Packet): void {
  if (draft.environment.spec.profile.hardware === null) return receive(draft, socket, packet);
  if (packet.kind === 'window') return openWindow(draft, socket, packet.byteCount ?? 0);
  if (!bufferPacket(draft, socket, packet)) receive(draft, socketById(draft, socket.id) ?? socket, packet);
}

/** Notifies the process that an injected fault has closed one of its connections. */
export function onConnectionDropped(draft: Draft, { peer, owner, connection }: Socket, incarnation: number): void {
  if (incarnation !== draft.state.process.incarnation) return;
  traceClosed(draft, peer, 'reset');
  deliver(draft, { type: 'closed', owner, connection, reason: 'reset' });
}

function receive(draft: Draft, socket: Socket, packet: Packet): void {
  assert(packet.kind !== 'syn' && packet.kind !== 'head' && packet.kind !== 'window', 'a packet for the process');
  switch (packet.kind) {
    case 'synAck':
      putSocket(draft, assignFields(copySocket(socket), { peerSocket: packet.fromSocket, status: 'open' }));
      return deliver(draft, { type: 'connected', owner: socket.owner, connection: socket.connection });
    case 'data':
      assert(packet.message !== null, 'a data segment to carry a message');
      return deliver(draft, {
        type: 'received',
        owner: socket.owner,
        connection: socket.connection,
        message: packet.message,
      });
    case 'fin':
      removeSocket(draft, socket);
      return deliver(draft, { type: 'closed', owner: socket.owner, connection: socket.connection, reason: 'closed' });
    case 'rst': {
      const refusal = packet.port === UNRESOLVED_PORT ? 'unknownHost' : 'refused';
      const reason = socket.status === 'connecting' ? refusal : 'reset';
      removeSocket(draft, socket);
      if (reason !== 'unknownHost') traceClosed(draft, socket.peer, reason);
      return deliver(draft, { type: 'closed', owner: socket.owner, connection: socket.connection, reason });
    }
  }
}

function belongsTo(packet: Packet, socket: Socket): boolean {
  if (packet.from !== socket.peer) return false;
  if (socket.status === 'connecting') return packet.kind === 'synAck' || packet.kind === 'rst';
  return packet.fromSocket === socket.peerSocket;
}

/** Completes the handshake for a listening process, even one that is stopped by SIGSTOP. */
function onSyn(draft: Draft, packet: Packet): void {
  const { process } = draft.state;
  const listens =
    (process.status === 'running' || process.status === 'paused') && process.listening.includes(packet.port);
  const { port, listenerPort, from } = packet;
  // Clients that restart together with a broker must not learn its old addresses from the process that is stopping.
  const isReplaced =
    listenerPort !== undefined && process.startsAgain && draft.environment.topology.roles[from]?.[0] === 'client';
  if (!listens || isReplaced) return sendReset(draft, packet);
  const connection = process.nextConnection;
  process.nextConnection = connection + 1;
  const socket = newSocket(draft, {
    connection,
    owner: ACCEPTED,
    peer: packet.from,
    peerSocket: packet.fromSocket,
    status: 'open',
  });
  sendOnSocket(draft, socket, { kind: 'synAck', message: null });
  deliver(draft, { type: 'accepted', connection, port, peer: hostOf(draft, from), listenerPort });
}
