import { decodeMetadataBatch, type MetadataBatch } from '../../../engine/control-plane/kraft/records/metadata-batch.ts';
import type { ChannelRequest, ControllerEvent } from '../../../engine/control-plane/zookeeper/controller/state.ts';
import { required } from '../../../engine/kernel/assert.ts';
import { mapHas, mapValues } from '../../../engine/kernel/persistent-map.ts';
import { batchesBetween } from '../../../engine/log/read.ts';
import type { MachineEvent, Packet, TraceRecord } from '../../../engine/machine/contract.ts';
import type { Runner } from '../../../engine/machine/runner.ts';
import type { WireMessage } from '../../../engine/protocol/wire.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { runWithCommands, type BranchHistory } from '../../../runtime/history/branch-history.ts';

/** A message between two servers. */
export interface SentMessage {
  readonly packet: Packet;
  readonly message: WireMessage;
  readonly from: string;
  readonly to: string;
  /** The step that put it on the link. A cut link makes this later than the packet's own time. */
  readonly sentUs: number;
  /** When the receiving process got it. This stays infinite if its connection had closed. */
  receivedUs: number;
  /** The request that a response answers. */
  readonly request: SentMessage | undefined;
  /** For a request to ZooKeeper, its position in the broker's call, counting from 1, and the size of that call. */
  readonly place: { readonly position: number; readonly count: number } | undefined;
}

/** One event that a ZooKeeper-mode controller has processed. */
export interface ProcessedEvent {
  readonly host: string;
  readonly event: ControllerEvent;
  /** The tag of the call that lists the brokers or topics. */
  readonly firstTag: string | undefined;
  readonly fromUs: number;
  untilUs: number;
  /** The LeaderAndIsr requests that it queued. */
  readonly requests: ChannelRequest[];
}

const recordings = new WeakMap<BranchHistory, ControlRecording>();

/** Returns a recording of a branch that reaches at least the given time. */
export function recordingOf(line: BranchHistory, untilUs: number): ControlRecording {
  const recording = recordings.get(line) ?? new ControlRecording(line);
  recordings.set(line, recording);
  recording.runTo(untilUs);
  return recording;
}

/** Replays a branch from its start, and records what the trace of the control plane leaves out. */
export class ControlRecording {
  readonly messages: SentMessage[] = [];
  readonly processedEvents: ProcessedEvent[] = [];
  /** The batches of all metadata logs, by their offset and checksum. */
  readonly batches = new Map<string, MetadataBatch>();
  private readonly line: BranchHistory;
  private readonly world: World;
  private readonly requests = new Map<string, SentMessage>();
  private readonly inFlight = new Map<Packet, SentMessage>();
  private waitingForResume: SentMessage[] = [];
  private readonly currentEvents = new Map<string, ProcessedEvent>();
  private readonly queuedRequests = new Set<ChannelRequest>();

  constructor(line: BranchHistory) {
    this.line = line;
    this.world = line.replay(0, 0);
  }

  runTo(untilUs: number): void {
    if (untilUs <= this.world.nowUs) return;
    runWithCommands(this.world, this.line.world.commands, untilUs, {
      beforeStep: (runner, event) => this.takeArrival(runner, event),
      packets: (packets) => packets.forEach((packet) => this.takePacket(packet)),
      trace: (record) => this.takeTrace(record),
      afterStep: (runner) => this.takeControllerStep(runner),
    });
  }

  /** Returns the request that a packet answers. */
  requestOf({ to, toSocket, message }: Packet): SentMessage | undefined {
    const id = message?.kind === 'response' ? message.correlationId : message?.kind === 'zkReply' ? message.xid : null;
    return id === null ? undefined : this.requests.get(`${to} ${toSocket} ${id}`);
  }

  private takePacket(packet: Packet): void {
    const { message } = packet;
    if (message === null || message.kind === 'zabPing' || message.kind === 'zabPong') return;
    const { nowUs: sentUs, topology } = this.world;
    const [from = '', to = ''] = [topology.hosts[packet.from], topology.hosts[packet.to]];
    const [request, place] = [this.requestOf(packet), this.placeOf(packet)];
    const sent = { packet, message, from, to, sentUs, receivedUs: Infinity, request, place };
    this.messages.push(sent);
    this.inFlight.set(packet, sent);
    const id = message.kind === 'request' ? message.correlationId : message.kind === 'zkRequest' ? message.xid : null;
    if (id !== null) this.requests.set(`${packet.from} ${packet.fromSocket} ${id}`, sent);
  }

  private placeOf({ from, message }: Packet): SentMessage['place'] {
    const process = this.world.runners[from]?.state.process.state;
    if (process?.kind !== 'kafka' || message?.kind !== 'zkRequest') return undefined;
    const {
      call,
      results = [],
      sent = [],
    } = process.state.session.calls.find((one) => one.sent.includes(message.xid)) ?? {};
    return call && { position: results.length + sent.indexOf(message.xid) + 1, count: call.operations.length };
  }

  private takeArrival({ state }: Runner, { atUs, input }: MachineEvent): void {
    if (input.type !== 'packet') return;
    // The world does not report what a machine sends to itself.
    if (input.packet.from === input.packet.to) this.takePacket(input.packet);
    const sent = this.inFlight.get(input.packet);
    if (sent === undefined || !mapHas(state.sockets, String(sent.packet.toSocket))) return;
    if (state.process.status === 'paused') this.waitingForResume.push(sent);
    else sent.receivedUs = atUs;
  }

  private takeTrace({ id, host, event }: TraceRecord): void {
    if (event.type === 'ProcessResumed')
      for (const sent of this.waitingForResume) if (sent.to === host) sent.receivedUs = id.atUs;
    if (event.type === 'ProcessResumed' || event.type === 'ProcessStarted')
      this.waitingForResume = this.waitingForResume.filter(({ to }) => to !== host);
    if (event.type !== 'MetadataBatchAppended' || this.batches.has(`${event.baseOffset} ${event.batchCrc}`)) return;
    const process = this.world.runners[id.machine]?.state.process.state;
    const [batch] =
      process?.kind === 'kraft' ? batchesBetween(process.state.raft.log, event.baseOffset, event.endOffset) : [];
    this.batches.set(`${event.baseOffset} ${event.batchCrc}`, decodeMetadataBatch(required(batch, 'a new batch')));
  }

  private takeControllerStep({ environment, state: { process }, lastUs }: Runner): void {
    if (environment.spec.process.kind !== 'kafka') return;
    const { host } = environment.spec;
    const controller = process.state?.kind === 'kafka' ? process.state.state.controller : null;
    const [before, event] = [this.currentEvents.get(host), controller?.current?.event];
    for (const { queue } of controller?.active ? mapValues(controller.active.channels) : [])
      for (const request of queue.filter((one) => one.api === 'LeaderAndIsr' && !this.queuedRequests.has(one))) {
        this.queuedRequests.add(request);
        before?.requests.push(request);
      }
    // All notifications of one watch are the same object, so its next event shows only in a new first read.
    const { tag, step } = controller?.current?.awaiting ?? {};
    const firstTag = step?.type === 'brokerList' || step?.type === 'topicList' ? tag : undefined;
    if (event === before?.event && (firstTag ?? before?.firstTag) === before?.firstTag) return;
    if (before !== undefined) before.untilUs = lastUs;
    this.currentEvents.delete(host);
    if (event === undefined) return;
    const processed = { host, event, firstTag, fromUs: lastUs, untilUs: Infinity, requests: [] };
    this.processedEvents.push(processed);
    this.currentEvents.set(host, processed);
  }
}
