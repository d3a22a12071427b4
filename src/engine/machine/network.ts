import { arrayGet, arrayPush, arraySet } from '../kernel/persistent-array.ts';
import { mapDelete, mapGet, mapSet } from '../kernel/persistent-map.ts';
import { assignFields, type Mutable } from '../kernel/mutable.ts';
import { drawAt, streamKey } from '../kernel/random.ts';
import type { CloseReason } from '../kernel/system.ts';
import type { ConnectionId, InstantUs, MachineRank } from '../kernel/units.ts';
import type { WireMessage } from '../protocol/wire.ts';
import {
  EVENT_CLASS,
  type LinkSettings,
  type MachineCommand,
  type LinkState,
  type Packet,
  type Socket,
  type Topology,
} from './contract.ts';
import { nextSequence, schedule, trace, type Draft } from './draft.ts';
import { wireBytes } from './packet.ts';
import { leaveCards } from './network-card.ts';

const MAX_RETRANSMISSIONS = 12;

export function socketById(draft: Draft, id: number): Socket | undefined {
  return mapGet(draft.state.sockets, String(id));
}

export function socketOfConnection(draft: Draft, connection: ConnectionId): Socket | undefined {
  const id = mapGet(draft.state.connections, String(connection));
  return id === undefined ? undefined : socketById(draft, id);
}

export function putSocket(draft: Draft, socket: Socket): void {
  const { state } = draft;
  state.sockets = mapSet(state.sockets, String(socket.id), socket);
  if (socket.status !== 'closing') state.connections = mapSet(state.connections, String(socket.connection), socket.id);
}

export function removeSocket(draft: Draft, socket: Socket): void {
  const { state } = draft;
  state.sockets = mapDelete(state.sockets, String(socket.id));
  if (socket.status !== 'closing') state.connections = mapDelete(state.connections, String(socket.connection));
  if (socket.buffers !== null) leaveCards(draft, socket.id);
}

export function newSocket(draft: Draft, socket: Omit<Socket, 'id' | 'lastArrivalUs' | 'buffers'>): Socket {
  const id = draft.state.nextSocket;
  draft.state.nextSocket = id + 1;
  const { connection, owner, peer, peerSocket, status } = socket;
  const created: Socket = { id, connection, owner, peer, peerSocket, status, buffers: null, lastArrivalUs: 0 };
  putSocket(draft, created);
  return created;
}

/** Sends one segment on a socket, which must still be registered. */
export function sendOnSocket(
  draft: Draft,
  socket: Socket,
  segment: {
    kind: Packet['kind'];
    message: WireMessage | null;
    port?: number;
    readonly listenerPort?: number | undefined;
    readonly byteCount?: number;
    /** A buffered segment keeps the sequence number of the step that wrote it, which is its cause. */
    readonly sequence?: number;
    readonly writtenUs?: InstantUs;
  },
): void {
  const packet = transmit(draft, {
    kind: segment.kind,
    to: socket.peer,
    fromSocket: socket.id,
    toSocket: socket.peerSocket,
    port: segment.port ?? 0,
    listenerPort: segment.listenerPort,
    byteCount: segment.byteCount,
    sequence: segment.sequence,
    writtenUs: segment.writtenUs,
    message: segment.message,
    // A buffered segment's sequence number can be older than a retransmitted one's, so it must not arrive at the same time.
    notBeforeUs: socket.lastArrivalUs + (segment.sequence === undefined ? 0 : 1),
  });
  const { state } = draft;
  state.sockets = mapSet(state.sockets, String(socket.id), withLastArrival(socket, packet.arrivesUs));
}

function withLastArrival(socket: Socket, lastArrivalUs: InstantUs): Socket {
  const next = copySocket(socket);
  next.lastArrivalUs = lastArrivalUs;
  return next;
}

export function copySocket(socket: Socket): Mutable<Socket> {
  const { id, connection, owner, peer, peerSocket, status, buffers, lastArrivalUs } = socket;
  return { id, connection, owner, peer, peerSocket, status, buffers, lastArrivalUs };
}

export function copyLink(link: LinkState): Mutable<LinkState> {
  const { settings, cut, nextFreeUs, draws, held } = link;
  return { settings, cut, nextFreeUs, draws, held };
}

/** Sends a reset for a packet that matches no socket. */
export function sendReset(draft: Draft, packet: Packet): void {
  if (packet.kind === 'rst') return;
  transmit(draft, {
    kind: 'rst',
    to: packet.from,
    fromSocket: packet.toSocket,
    toSocket: packet.fromSocket,
    port: 0,
    listenerPort: undefined,
    byteCount: undefined,
    sequence: undefined,
    writtenUs: undefined,
    message: null,
    notBeforeUs: 0,
  });
}

interface Outgoing {
  readonly kind: Packet['kind'];
  readonly to: MachineRank;
  readonly fromSocket: number;
  readonly toSocket: number;
  readonly port: number;
  readonly listenerPort: number | undefined;
  readonly byteCount: number | undefined;
  readonly sequence: number | undefined;
  readonly writtenUs: InstantUs | undefined;
  readonly message: WireMessage | null;
  readonly notBeforeUs: InstantUs;
}

function transmit(draft: Draft, outgoing: Outgoing): Packet {
  const { rank } = draft.environment.spec;
  const sizeBytes = wireBytes(outgoing.message);
  const packet: Mutable<Packet> = {
    kind: outgoing.kind,
    from: rank,
    to: outgoing.to,
    fromSocket: outgoing.fromSocket,
    toSocket: outgoing.toSocket,
    port: outgoing.port,
    message: outgoing.message,
    sizeBytes,
    sentUs: draft.nowUs + draft.stallUs,
    arrivesUs: outgoing.notBeforeUs,
    sequence: outgoing.sequence ?? nextSequence(draft),
  };
  if (outgoing.byteCount !== undefined) packet.byteCount = outgoing.byteCount;
  if (outgoing.writtenUs !== undefined && outgoing.writtenUs < packet.sentUs) packet.writtenUs = outgoing.writtenUs;
  if (outgoing.listenerPort !== undefined) packet.listenerPort = outgoing.listenerPort;
  if (outgoing.to === rank) {
    packet.arrivesUs = Math.max(packet.sentUs + draft.environment.spec.profile.loopbackUs, outgoing.notBeforeUs);
    draft.effects.push({ type: 'packet', packet });
    return packet;
  }
  const link = linkTo(draft, outgoing.to);
  if (link.cut) return holdPacket(draft, link, packet);
  const passed = passLink(draft, link, { to: outgoing.to, sizeBytes });
  // The link stays free for other packets while the sender waits for its disk.
  packet.arrivesUs = Math.max(passed.arrivesUs + draft.stallUs, outgoing.notBeforeUs);
  setLink(draft, outgoing.to, passed.link);
  draft.effects.push({ type: 'packet', packet });
  return packet;
}

/**
 * Computes a packet's arrival time. Loss is modelled as delay: each lost attempt adds a doubling retransmission
 * timeout.
 */
function passLink(
  draft: Draft,
  link: LinkState,
  segment: { to: MachineRank; sizeBytes: number },
): { link: LinkState; arrivesUs: InstantUs } {
  const { settings } = link;
  const { profile } = draft.environment.spec;
  const departsUs = Math.max(draft.nowUs, link.nextFreeUs);
  const nextFreeUs = departsUs + Math.ceil((segment.sizeBytes * 1_000_000) / settings.bytesPerSecond);
  let draws = link.draws;
  let delayUs = settings.latencyUs;
  const key = linkStream(draft, segment.to);
  if (settings.jitterUs > 0) delayUs += Math.floor((drawAt(key, draws++) / 4294967296) * (settings.jitterUs + 1));
  if (settings.lossPerMillion > 0) {
    let waitUs = profile.tcpRetransmitUs;
    for (
      let lost = 0;
      lost < MAX_RETRANSMISSIONS && drawAt(key, draws++) % 1_000_000 < settings.lossPerMillion;
      lost++
    ) {
      delayUs += waitUs;
      waitUs = Math.min(waitUs * 2, profile.tcpMaxRetransmitUs);
    }
  }
  return { link: { settings, cut: link.cut, nextFreeUs, draws, held: link.held }, arrivesUs: nextFreeUs + delayUs };
}

function linkStream(draft: Draft, to: MachineRank): number {
  const { environment } = draft;
  const known = environment.linkKeys[to];
  if (known !== undefined) return known;
  const key = streamKey({ seed: environment.seed, owner: environment.spec.host, purpose: `link-${to}` });
  environment.linkKeys[to] = key;
  return key;
}

function linkTo(draft: Draft, to: MachineRank): LinkState {
  const known = arrayGet(draft.state.links, to);
  if (known !== undefined && known !== null) return known;
  const settings = defaultLink(draft.environment.topology, draft.environment.spec.rank, to);
  return { settings, cut: false, nextFreeUs: 0, draws: 0, held: [] };
}

/** Returns the default settings of the directed link between two machines. */
export function defaultLink(topology: Topology, from: MachineRank, to: MachineRank): LinkSettings {
  const link = linkOfRoles(topology, from, to);
  return crossesZones(topology, from, to)
    ? { ...link, latencyUs: link.latencyUs + (topology.zones?.latencyUs ?? 0) }
    : link;
}

/** A machine without a rack is in no zone, so its links cross none. */
export function crossesZones({ zones }: Topology, from: MachineRank, to: MachineRank): boolean {
  const [a, b] = [zones?.racks[from] ?? null, zones?.racks[to] ?? null];
  return a !== null && b !== null && a !== b;
}

function linkOfRoles(topology: Topology, from: MachineRank, to: MachineRank): LinkSettings {
  const ends = [topology.roles[from], topology.roles[to]];
  const { links } = topology;
  if (ends.some((roles) => roles?.includes('client') === true)) return links.clientToBroker;
  const servers = ends.filter((roles) => roles?.includes('broker') === false).length;
  if (servers === 2) return links.zookeeperToZookeeper;
  return servers === 1 ? links.brokerToZookeeper : links.brokerToBroker;
}

function setLink(draft: Draft, to: MachineRank, link: LinkState): void {
  let links = draft.state.links;
  while (links.length <= to) links = arrayPush(links, null);
  draft.state.links = arraySet(links, to, link);
}

function holdPacket(draft: Draft, link: LinkState, packet: Packet): Packet {
  if (link.held.length === 0) armTcpTimeout(draft, packet.to, packet.sentUs);
  setLink(draft, packet.to, assignFields(copyLink(link), { held: [...link.held, packet] }));
  return packet;
}

function armTcpTimeout(draft: Draft, peer: MachineRank, sentUs: InstantUs): void {
  const atUs = Math.max(draft.nowUs, sentUs + draft.environment.spec.profile.tcpUserTimeoutUs);
  schedule(draft, { atUs, class: EVENT_CLASS.timer, input: { type: 'tcpTimeout', peer } });
}

/**
 * Cuts, heals or reconfigures the link to `to`. After healing, each held packet is sent at its next retransmission
 * time.
 */
export function changeLink(
  draft: Draft,
  to: MachineRank,
  change: { cut: boolean | null; settings: LinkSettings | null },
): void {
  const link = linkTo(draft, to);
  const cut = change.cut ?? link.cut;
  setLink(
    draft,
    to,
    assignFields(copyLink(link), { cut, settings: change.settings ?? link.settings, held: cut ? link.held : [] }),
  );
  if (cut) return;
  // Preserve the order within a connection, even if its socket has closed in the meantime.
  const lastArrivals = new Map<number, InstantUs>();
  for (const packet of link.held)
    lastArrivals.set(packet.fromSocket, retransmit(draft, packet, lastArrivals.get(packet.fromSocket) ?? 0));
}

export function retimeLinks(draft: Draft, { links }: Extract<MachineCommand, { type: 'retime' }>): void {
  for (const { to, latencyUs, settings } of links) {
    const link = linkTo(draft, to);
    if (link.settings.latencyUs === latencyUs) setLink(draft, to, assignFields(copyLink(link), { settings }));
  }
}

/** Sends a held packet at its next retransmission time and returns its arrival time. */
function retransmit(draft: Draft, packet: Packet, earliestUs: InstantUs): InstantUs {
  const { profile } = draft.environment.spec;
  let waitUs = profile.tcpRetransmitUs;
  let tryUs = packet.sentUs;
  while (tryUs < draft.nowUs) {
    tryUs += waitUs;
    waitUs = Math.min(waitUs * 2, profile.tcpMaxRetransmitUs);
  }
  const link = linkTo(draft, packet.to);
  const passed = passLink(draft, link, packet);
  setLink(draft, packet.to, passed.link);
  const socket = socketById(draft, packet.fromSocket);
  const notBeforeUs = Math.max(packet.arrivesUs, earliestUs, socket?.lastArrivalUs ?? 0);
  const arrivesUs = Math.max(passed.arrivesUs + (tryUs - draft.nowUs), notBeforeUs);
  if (socket !== undefined) putSocket(draft, assignFields(copySocket(socket), { lastArrivalUs: arrivesUs }));
  draft.effects.push({ type: 'packet', packet: { ...packet, arrivesUs, sequence: nextSequence(draft) } });
  return arrivesUs;
}

/** Removes and returns the sockets whose data has been unacknowledged for too long. */
export function expireHeld(draft: Draft, peer: MachineRank): Socket[] {
  const link = linkTo(draft, peer);
  const limitUs = draft.nowUs - draft.environment.spec.profile.tcpUserTimeoutUs;
  const expired: Socket[] = [];
  const left: Packet[] = [];
  for (const packet of link.held) {
    if (packet.sentUs > limitUs) left.push(packet);
    else {
      const socket = socketById(draft, packet.fromSocket);
      if (socket !== undefined && !expired.some((other) => other.id === socket.id)) expired.push(socket);
    }
  }
  const gone = left.filter((packet) => !expired.some((socket) => socket.id === packet.fromSocket));
  setLink(draft, peer, assignFields(copyLink(link), { held: gone }));
  const first = gone[0];
  if (first !== undefined) armTcpTimeout(draft, peer, first.sentUs);
  for (const socket of expired) removeSocket(draft, socket);
  return expired;
}

/** Traces a connection that closed abnormally. */
export function traceClosed(draft: Draft, peer: MachineRank, reason: CloseReason): void {
  if (reason === 'closed') return;
  trace(draft, { type: 'ConnectionClosed', peer: hostOf(draft, peer), reason });
}

export function hostOf(draft: Draft, rank: MachineRank): string {
  return draft.environment.topology.hosts[rank] ?? `machine-${rank}`;
}
