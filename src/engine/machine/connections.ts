import { assert } from '../kernel/assert.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { ConnectionId, HostName } from '../kernel/units.ts';
import type { WireMessage } from '../protocol/wire.ts';
import { EVENT_CLASS, type Packet } from './contract.ts';
import { networkOf, nextSequence, type Draft } from './draft.ts';
import { newSocket, sendOnSocket, socketOfConnection } from './network.ts';
import { interceptRequest } from './intercept.ts';
import type { SystemEffect } from '../kernel/system.ts';
import { BROKER_PORT, CONTROLLER_PORT } from '../metadata/hosts.ts';
import { memberOf } from '../networks/network.ts';
import { routeTo } from '../networks/route.ts';
import { clientInNetwork } from './connection-progress.ts';
import { closeSocket, writeToSocket } from './send-buffer.ts';

const NO_SOCKET = -1;
const CLOSED_PORT = 0;
/** A local reset with this port means that the host name could not be resolved. */
export const UNRESOLVED_PORT = -1;

type ConnectEffect = Extract<SystemEffect<never, never>, { type: 'connect' }>;
type SendEffect = Extract<SystemEffect<WireMessage, never>, { type: 'send' }>;

/**
 * Sends a SYN, like connect(2). The result is `connected` or `closed`, or nothing if the peer is powered off or
 * unreachable.
 */
export function openConnection(draft: Draft, effect: ConnectEffect): void {
  const { host, port, listenerPort } = destinationOf(draft, effect);
  const peer = host === null ? undefined : mapGet(draft.environment.topology.ranks, host);
  if (peer === undefined) return refuseLocally(draft, effect, port === UNRESOLVED_PORT ? port : CLOSED_PORT);
  const socket = newSocket(draft, {
    connection: effect.connection,
    owner: effect.owner,
    peer,
    peerSocket: NO_SOCKET,
    status: 'connecting',
  });
  sendOnSocket(draft, socket, { kind: 'syn', message: null, port, listenerPort });
}

/** Returns the machine and the port that a SYN goes to. All listeners of a broker lead to its one socket server. */
function destinationOf(
  draft: Draft,
  effect: ConnectEffect,
): { readonly host: HostName | null; readonly port: number; readonly listenerPort?: number } {
  const network = networkOf(draft);
  const member = memberOf(network, draft.environment.spec.host);
  if (network === null || member === undefined) return effect;
  if (effect.isAdvertised === undefined && clientInNetwork(draft.state.process.state) === null) return effect;
  const { machine: host, port, listener, problem } = routeTo(network, member, effect);
  if (problem === 'unknownHost' || problem === 'outsideHost') return { host, port: UNRESOLVED_PORT };
  if (listener === null) return { host, port: CLOSED_PORT };
  return { host, port: problem === 'controllerListener' ? CONTROLLER_PORT : BROKER_PORT, listenerPort: port };
}

/** Refuses a connection that reaches no machine promptly, but never within the same step. */
function refuseLocally(draft: Draft, effect: ConnectEffect, port: number): void {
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
    port,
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
export function sendOnConnection(draft: Draft, { connection, message, reportsWritten }: SendEffect): void {
  const socket = socketOfConnection(draft, connection);
  if (socket === undefined) return;
  assert(socket.status === 'open', 'to send on a connection only once it is connected');
  const isIntercepted =
    draft.state.requestFaults !== null &&
    message.kind === 'request' &&
    interceptRequest(draft, socket, message, reportsWritten);
  if (!isIntercepted) writeToSocket(draft, socket, message, reportsWritten);
}

export function closeConnection(draft: Draft, connection: ConnectionId): void {
  const socket = socketOfConnection(draft, connection);
  if (socket !== undefined) closeSocket(draft, socket);
}
