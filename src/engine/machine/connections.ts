import { assert } from '../kernel/assert.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { ConnectionId, HostName } from '../kernel/units.ts';
import type { WireMessage } from '../protocol/wire.ts';
import { EVENT_CLASS, type Packet } from './contract.ts';
import { nextSequence, type Draft } from './draft.ts';
import { newSocket, removeSocket, sendOnSocket, socketOfConnection } from './network.ts';
import { interceptRequest } from './intercept.ts';

const NO_SOCKET = -1;

/**
 * Sends a SYN, like connect(2). The result is `connected` or `closed`, or nothing if the peer is powered off or
 * unreachable.
 */
export function openConnection(
  draft: Draft,
  effect: { owner: string; connection: ConnectionId; host: HostName; port: number },
): void {
  const peer = mapGet(draft.environment.topology.ranks, effect.host);
  if (peer === undefined) return refuseUnknownHost(draft, effect);
  const socket = newSocket(draft, {
    connection: effect.connection,
    owner: effect.owner,
    peer,
    peerSocket: NO_SOCKET,
    status: 'connecting',
  });
  sendOnSocket(draft, socket, { kind: 'syn', message: null, port: effect.port });
}

/** Refuses a connection to an unknown host promptly, but never within the same step. */
function refuseUnknownHost(draft: Draft, effect: { owner: string; connection: ConnectionId }): void {
  const { rank, profile } = draft.environment.spec;
  const socket = newSocket(draft, {
    connection: effect.connection,
    owner: effect.owner,
    peer: rank,
    peerSocket: NO_SOCKET,
    status: 'connecting',
  });
  const arrivesUs = draft.nowUs + profile.loopbackUs;
  const packet: Packet = {
    kind: 'rst',
    from: rank,
    to: rank,
    fromSocket: NO_SOCKET,
    toSocket: socket.id,
    port: 0,
    message: null,
    sizeBytes: 0,
    sentUs: draft.nowUs,
    arrivesUs,
    sequence: nextSequence(draft),
  };
  draft.effects.push({
    type: 'schedule',
    event: {
      atUs: arrivesUs,
      class: EVENT_CLASS.message,
      source: rank,
      sequence: packet.sequence,
      input: { type: 'packet', packet },
    },
  });
}

/** Sends a message. It is dropped if the connection is closed, because the `closed` input is already queued. */
export function sendOnConnection(draft: Draft, connection: ConnectionId, message: WireMessage): void {
  const socket = socketOfConnection(draft, connection);
  if (socket === undefined) return;
  assert(socket.status === 'open', 'to send on a connection only once it is connected');
  if (draft.state.requestFaults !== null && message.kind === 'request' && interceptRequest(draft, socket, message))
    return;
  sendOnSocket(draft, socket, { kind: 'data', message });
}

export function closeConnection(draft: Draft, connection: ConnectionId): void {
  const socket = socketOfConnection(draft, connection);
  if (socket === undefined) return;
  if (socket.status === 'open') sendOnSocket(draft, socket, { kind: 'fin', message: null });
  removeSocket(draft, socket);
}
