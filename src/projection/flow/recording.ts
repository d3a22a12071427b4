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
import { newToldOnce } from '../narration/told-once.ts';
import { isToldInFlow } from './marks.ts';
import { Reigns } from './reigns.ts';

/** A way to play a run's past again. */
export interface RunAgain {
  /** A world of the caller's own as it stood at that moment. */
  worldAt(atUs: InstantUs): World;
  /** Plays such a world on, with the commands that were given. */
  run(world: World, untilUs: InstantUs, sink: WorldSink): void;
}

/** A message with what became of it. Its times say how it stood at any moment. */
export interface SentMessage {
  readonly id: number;
  readonly from: MachineRank;
  readonly to: MachineRank;
  readonly message: WireMessage;
  readonly sentUs: InstantUs;
  /** Infinity while a cut cable holds it. */
  arrivesUs: InstantUs;
  /** Until then a cut cable held it; null: none did. */
  heldUntilUs: InstantUs | null;
  /** When it came to nobody, or was given up; null: it was not. */
  lostUs: InstantUs | null;
  /** Steps of the machines that sent it and took it: an answer of the same step did not wait. */
  readonly sentStep: number;
  takenStep: number | null;
  /** What a fetcher asks for without naming it: its session as the broker has it (KIP-227). */
  readonly session: readonly FetchedPartition[] | null;
  request: SentMessage | null;
  answer: SentMessage | null;
}

/**
 * Everything that was said in a stretch of a run. Whoever looks at the flow has the stretch played again, event by event, in a world of its own: so nothing is
 * written down while nobody looks, and it is known of each message whether somebody was there to take it.
 */
export class FlowRecording {
  readonly fromUs: InstantUs;
  /** In the order of their steps. */
  readonly sent: SentMessage[] = [];
  readonly marks: TraceRecord[] = [];
  /** When processes did not run; one that ends leaves all that it had in hand. */
  readonly downtimes: { readonly host: HostName; readonly fromUs: InstantUs; toUs: InstantUs }[] = [];
  readonly reigns: Reigns;
  readonly world: World;
  /** Rises with everything that may look different. */
  version = 0;
  private readonly again: RunAgain;
  private readonly known = new Map<number, SentMessage>();
  private readonly open = new Map<string, SentMessage>();
  private readonly held = new Map<WireMessage, SentMessage>();
  private readonly told = newToldOnce();
  private readonly sink: WorldSink;

  constructor(again: RunAgain, fromUs: InstantUs) {
    this.fromUs = fromUs;
    this.again = again;
    this.world = again.worldAt(fromUs);
    this.reigns = new Reigns(this.world);
    for (const { environment, state } of this.world.runners)
      if (!ALIVE.has(state.process.status))
        this.downtimes.push({ host: environment.spec.host, fromUs: -Infinity, toUs: Infinity });
    this.sink = {
      beforeStep: (runner, event) => this.arrives(runner, event),
      packets: (packets) => packets.forEach((packet) => this.sends(packet)),
      trace: (record) => this.tells(record),
      afterStep: (runner) => this.holds(runner),
    };
  }

  /** Everything before this moment is known. */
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
    // The cable is whole again. What goes out now is another packet with the same message.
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
    const question = questionKey(packet, message);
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

  private tells(record: TraceRecord): void {
    const { event } = record;
    this.reigns.tell(record);
    this.lives(record);
    if (!isToldInFlow(record) || !this.told.isNews(event)) return;
    this.marks.push(record);
    this.version += 1;
  }

  private lives({ event, host, id: { atUs } }: TraceRecord): void {
    const open = this.downtimes.find((one) => one.host === host && one.toUs === Infinity);
    if (event.type === 'ProcessStarted' && open !== undefined) open.toUs = atUs;
    const ended = event.type === 'ProcessKilled' || event.type === 'ProcessExited' || event.type === 'PoweredOff';
    if (ended && open === undefined) this.downtimes.push({ host, fromUs: atUs, toUs: Infinity });
  }

  /** What a cut cable holds never becomes a packet under way, and may be given up there. */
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
  const process = broker?.state.process.state;
  const sessions = process?.kind === 'kafka' ? process.state.broker?.fetchSessions.sessions : undefined;
  return sessions === undefined ? null : (mapGet(sessions, String(sessionId))?.partitions ?? null);
}

/** What an answer has in common with its request: the client's socket and the number that the client gave it. */
function questionKey(packet: Packet, message: WireMessage): { readonly key: string; readonly asks: boolean } | null {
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
