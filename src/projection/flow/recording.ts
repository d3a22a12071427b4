import type { FetchedPartition } from '../../engine/broker/fetch-sessions/fetch-session.ts';
import { arrayForEach } from '../../engine/kernel/persistent-array.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { HostName, InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { MachineEvent, Packet, ProcessStatus, TraceRecord } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { WireMessage } from '../../engine/protocol/wire.ts';
import type { WorldSink } from '../../engine/world/world.ts';
import type { World } from '../../engine/world/world-state.ts';
import { messageId } from '../messages.ts';
import { newEventDeduplicator } from '../narration/event-deduplicator.ts';
import { hasFlowMarker } from './markers.ts';
import { LeadershipTracker } from './leadership.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';

/** Replays past parts of a run. */
export interface RunReplayer {
  /** Returns the earliest time that can be replayed. */
  startUs(): InstantUs;
  /** Returns a private copy of the world at that time. */
  worldAt(atUs: InstantUs): World;
  /** Advances such a copy, applying the run's recorded commands. */
  run(world: World, untilUs: InstantUs, sink: WorldSink): void;
}

/** A recorded message. Its timestamps determine its delivery status at any time. */
export interface SentMessage {
  readonly id: number;
  readonly from: MachineRank;
  readonly to: MachineRank;
  readonly message: WireMessage;
  readonly sentUs: InstantUs;
  /** Infinity while a cut link holds the message. */
  arrivesUs: InstantUs;
  /** When a cut link released the message, or null if it was never held. */
  heldUntilUs: InstantUs | null;
  /** When the message was dropped, or null if it was not. */
  lostUs: InstantUs | null;
  /**
   * The step numbers on the sending and receiving machines. A response sent in the step that received its request did
   * not wait.
   */
  readonly sentStep: number;
  takenStep: number | null;
  /** For a Fetch request, the partitions in the broker's fetch session, which the request may omit (KIP-227). */
  readonly session: readonly FetchedPartition[] | null;
  request: SentMessage | null;
  answer: SentMessage | null;
}

/**
 * Records all messages in a time range by replaying it in a private world. Nothing needs to be recorded during normal
 * playback, and the replay shows whether each message was delivered.
 */
export class FlowRecording {
  readonly fromUs: InstantUs;
  /** In the order of the steps that sent them. */
  readonly sent: SentMessage[] = [];
  readonly marks: TraceRecord[] = [];
  /** The intervals in which processes were down. A process that stops abandons its pending requests. */
  readonly downtimes: { readonly host: HostName; readonly fromUs: InstantUs; toUs: InstantUs }[] = [];
  readonly leaderships: LeadershipTracker;
  readonly world: World;
  /** Incremented on every change that may affect the diagram. */
  version = 0;
  private readonly again: RunReplayer;
  private readonly known = new Map<number, SentMessage>();
  private readonly open = new Map<string, SentMessage>();
  private readonly held = new Map<WireMessage, SentMessage>();
  private readonly deduplicator = newEventDeduplicator();
  private readonly sink: WorldSink;

  constructor(again: RunReplayer, fromUs: InstantUs) {
    this.fromUs = fromUs;
    this.again = again;
    this.world = again.worldAt(fromUs);
    this.leaderships = new LeadershipTracker(this.world);
    for (const { environment, state } of this.world.runners)
      if (!ALIVE.has(state.process.status))
        this.downtimes.push({ host: environment.spec.host, fromUs: -Infinity, toUs: Infinity });
    this.sink = {
      beforeStep: (runner, event) => this.arrives(runner, event),
      packets: (packets) => packets.forEach((packet) => this.sends(packet)),
      trace: (record) => this.onTraceRecord(record),
      afterStep: (runner) => this.holds(runner),
    };
  }

  /** The exclusive end of the recorded range. */
  get untilUs(): InstantUs {
    return this.world.nowUs;
  }

  extend(untilUs: InstantUs): void {
    if (untilUs > this.untilUs) this.again.run(this.world, untilUs, this.sink);
  }

  find(id: number): SentMessage | null {
    return this.known.get(id) ?? null;
  }

  private sends(packet: Packet): void {
    const { message, from, to } = packet;
    if (message === null || from === to) return;
    this.version += 1;
    const held = this.held.get(message);
    if (held === undefined) {
      this.note(packet, message, packet.arrivesUs);
      return;
    }
    // The link has healed, and the held message is being sent in a new packet.
    this.held.delete(message);
    held.heldUntilUs = this.world.runners[from]?.lastUs ?? packet.sentUs;
    held.arrivesUs = packet.arrivesUs;
    this.known.set(messageId(packet), held);
  }

  private note(packet: Packet, message: WireMessage, arrivesUs: InstantUs): SentMessage {
    const { from, to, sentUs } = packet;
    const entry: SentMessage = {
      id: messageId(packet),
      from,
      to,
      message,
      sentUs,
      arrivesUs,
      heldUntilUs: null,
      lostUs: null,
      sentStep: (this.world.runners[from]?.state.stepCount ?? 0) - 1,
      takenStep: null,
      session:
        message.kind === 'request' && message.api === 'Fetch'
          ? sessionOf(this.world.runners[to], message.body.sessionId)
          : null,
      request: null,
      answer: null,
    };
    this.sent.push(entry);
    this.known.set(entry.id, entry);
    const question = correlationKey(packet, message);
    if (question?.asks === true) this.open.set(question.key, entry);
    else if (question !== null) {
      entry.request = this.open.get(question.key) ?? null;
      if (entry.request !== null) entry.request.answer = entry;
      this.open.delete(question.key);
    }
    return entry;
  }

  private arrives(runner: Runner, { atUs, input }: MachineEvent): void {
    if (input.type !== 'packet' || input.packet.message === null) return;
    const entry = this.known.get(messageId(input.packet));
    if (entry === undefined) return;
    const { packet } = input;
    const socket = mapGet(runner.state.sockets, String(packet.toSocket));
    const isTaken = socket !== undefined && socket.peer === packet.from && socket.peerSocket === packet.fromSocket;
    if (isTaken) entry.takenStep = runner.state.stepCount;
    else entry.lostUs = atUs;
    this.version += 1;
  }

  private onTraceRecord(record: TraceRecord): void {
    const { event } = record;
    this.leaderships.onTraceRecord(record);
    this.lives(record);
    if (!hasFlowMarker(record) || !this.deduplicator.isFirstReport(event)) return;
    this.marks.push(record);
    this.version += 1;
  }

  private lives({ event, host, id: { atUs } }: TraceRecord): void {
    const open = this.downtimes.find((one) => one.host === host && one.toUs === Infinity);
    if (event.type === 'ProcessStarted' && open !== undefined) open.toUs = atUs;
    const ended = event.type === 'ProcessKilled' || event.type === 'ProcessExited' || event.type === 'PoweredOff';
    if (ended && open === undefined) this.downtimes.push({ host, fromUs: atUs, toUs: Infinity });
  }

  /** Records messages held by cut links. They are never emitted as packets, and may be dropped while they are held. */
  private holds(runner: Runner): void {
    const holding = new Set<WireMessage>();
    arrayForEach(runner.state.links, (link) => {
      for (const packet of link?.held ?? []) {
        if (packet.message === null) continue;
        holding.add(packet.message);
        if (this.held.has(packet.message)) continue;
        const known = this.known.get(messageId(packet));
        if (known !== undefined) continue;
        this.held.set(
          packet.message,
          Object.assign(this.note(packet, packet.message, Infinity), { heldUntilUs: Infinity }),
        );
        this.version += 1;
      }
    });
    if (this.held.size === 0) return;
    const { rank } = runner.environment.spec;
    for (const [message, entry] of this.held) {
      if (entry.from !== rank || holding.has(message)) continue;
      entry.heldUntilUs = runner.lastUs;
      entry.lostUs = runner.lastUs;
      this.held.delete(message);
      this.version += 1;
    }
  }
}

const ALIVE: ReadonlySet<ProcessStatus> = new Set<ProcessStatus>(['running', 'paused']);

function sessionOf(broker: Runner | undefined, sessionId: number): readonly FetchedPartition[] | null {
  const sessions = brokerInProcess(broker?.state.process.state)?.fetchSessions.sessions;
  return sessions === undefined ? null : (mapGet(sessions, String(sessionId))?.partitions ?? null);
}

/** Returns the key that pairs a response with its request: the client's socket and the correlation id or xid. */
function correlationKey(packet: Packet, message: WireMessage): { readonly key: string; readonly asks: boolean } | null {
  const own = (asks: boolean, number: number | string): { readonly key: string; readonly asks: boolean } => ({
    key: asks
      ? `${packet.from} ${packet.fromSocket} ${packet.to} ${number}`
      : `${packet.to} ${packet.toSocket} ${packet.from} ${number}`,
    asks,
  });
  switch (message.kind) {
    case 'request':
    case 'response':
      return own(message.kind === 'request', message.correlationId);
    case 'zkRequest':
    case 'zkReply':
      return own(message.kind === 'zkRequest', message.xid);
    case 'zkConnect':
    case 'zkConnected':
      return own(message.kind === 'zkConnect', 'session');
    default:
      return null;
  }
}
