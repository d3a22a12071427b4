import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { recordsInBatch } from '../focus/log-records.ts';
import { messageId } from '../messages.ts';
import type { DescribedPacket } from './describe-packet.ts';
import { partOf, type MessagePart } from './message-part.ts';
import { ChangeDetector, type ClassifiedPart } from './change-detector.ts';
import { RecordFollower } from './record-follower.ts';
import { ACTION_US, SAMPLE_PERIOD_US, type StoryFrame } from './story-frame.ts';
import type { LogEntry, StoryLog } from './story-log.ts';
import type { CarriedRecords, FollowedRecord, StoryMessage, StoryStep, StoryWatch } from './story-view.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';

/** More labels than this cannot be read at once. */
const MAX_MOVING_LABELS = 4;
/** Finished messages are kept for this long, which is longer than a lost one is drawn. */
const KEPT_US = 3_000_000;
const EVICT_EVERY = 50;
const ENDING: ReadonlySet<TraceRecord['event']['type']> = new Set(['ProcessKilled', 'PoweredOff', 'ProcessExited']);

/** One part of a message, with what has become of it. */
export interface TrackedMessage extends ClassifiedPart {
  readonly described: DescribedPacket;
  /** Whether it is a request that expects a response and has none yet. */
  isOpen: boolean;
  lostUs: InstantUs | null;
}

/** Reads a log in order and derives the story of one frame. Reading on gives the same result as starting again. */
export class StoryBuilder {
  readonly frame: StoryFrame;
  readonly steps: StoryStep[] = [];
  messages: TrackedMessage[] = [];
  follower: RecordFollower | null = null;
  untilUs: InstantUs;
  private readonly watch: StoryWatch;
  private readonly world: Pick<World, 'codecs'>;
  private readonly changes: ChangeDetector;
  private samplePeriod = -1;
  /** When an injected fault last dropped or delayed a message. */
  private faultUs = -1;
  /** The sockets whose machine has closed them or has ended, as `rank socket`. */
  private readonly closed = new Set<string>();
  /** The ranks of the machines that have no power. */
  private readonly off = new Set<number>();

  constructor(world: World, watch: StoryWatch, frame: StoryFrame) {
    this.frame = frame;
    this.watch = watch;
    this.world = world;
    this.untilUs = frame.startUs;
    this.changes = new ChangeDetector(watch, frame, serversOf(world));
    if (frame.sent !== null) this.follower = new RecordFollower(frame.sent, false, world.codecs);
  }

  get record(): FollowedRecord | null {
    return this.follower?.view ?? null;
  }

  readUntil(log: StoryLog, untilUs: InstantUs): void {
    const entries = log.between(this.untilUs, untilUs);
    for (const [i, entry] of entries.entries()) {
      this.take(entry);
      if (i % EVICT_EVERY === 0) this.evictFinished(entry.atUs);
    }
    this.untilUs = untilUs;
  }

  /** Returns the parts of a message, each with the part of the request that it answers. */
  partsOf(described: DescribedPacket): readonly (readonly [MessagePart, TrackedMessage | null])[] {
    const { isResponse, exchange, parts } = described;
    if (!isResponse || exchange === null) return parts.map((part) => [part, null]);
    return this.messages
      .filter(
        (one) =>
          (one.isOpen || one.lostUs !== null) && !one.described.isResponse && one.described.exchange === exchange,
      )
      .flatMap((request) => {
        const { key, content } = request.part;
        const own = parts.filter((part) => part.content.link === content.link && (key === null || part.key === key));
        const empty =
          content.kind === 'fetch'
            ? partOf({ link: 'records', kind: 'fetched', records: null }, key)
            : partOf({ link: content.link, kind: 'other' }, key);
        return (own.length === 0 ? [empty] : own).map((part) => [part, request] as const);
      });
  }

  private evictFinished(nowUs: InstantUs): void {
    this.messages = this.messages.filter(
      ({ described, isOpen, lostUs }) => isOpen || (lostUs ?? described.packet.arrivesUs) > nowUs - KEPT_US,
    );
  }

  private take(entry: LogEntry): void {
    if (entry.kind === 'message') return this.takeMessage(entry.described);
    if (entry.kind === 'close') {
      const { from, fromSocket, kind } = entry.packet;
      // A process may close a connection in reaction to a message, which it has then received.
      const isReaction = kind === 'fin' && this.faultUs !== entry.atUs;
      this.closed.add(`${from} ${fromSocket}`);
      return this.lose(
        entry.atUs,
        ({ to, toSocket, arrivesUs }) =>
          to === from && toSocket === fromSocket && !(isReaction && arrivesUs === entry.atUs),
      );
    }
    const { record, atUs } = entry;
    const { id, host, event } = record;
    if (ENDING.has(event.type)) this.lose(atUs, ({ to }) => to === id.machine);
    if (event.type === 'FaultTriggered') this.faultUs = atUs;
    if (event.type === 'PoweredOff') this.off.add(id.machine);
    if (event.type === 'PoweredOn') this.off.delete(id.machine);
    const isOfRecord = this.follower?.takeEvent(record) === true;
    if (this.changes.takeEvent(record) || isOfRecord) this.addStep({ kind: 'decision', atUs, host, event });
  }

  private takeMessage(described: DescribedPacket): void {
    const { packet, sentUs, isResponse, exchange } = described;
    const isDoomed = this.off.has(packet.to) || this.closed.has(`${packet.to} ${packet.toSocket}`);
    for (const [part, request] of this.partsOf(described)) {
      // A cut link can release a response after its server has died. The request was then answered, and not lost.
      if (request !== null) Object.assign(request, { isOpen: false, lostUs: null });
      const { content } = part;
      const isOpen = !isResponse && exchange !== null && !(content.kind === 'produce' && content.acks === 0);
      const tracked = { ...this.classify(described, part, request, isDoomed), described, isOpen, lostUs: null };
      this.messages.push(tracked);
      if (tracked.prominence === 'labelled')
        this.addStep({ kind: 'message', atUs: sentUs, message: messageOf(tracked) });
    }
    if (isDoomed) this.lose(sentUs, (other) => other === packet);
  }

  private classify(
    described: DescribedPacket,
    part: MessagePart,
    request: ClassifiedPart | null,
    isDoomed: boolean,
  ): ClassifiedPart {
    if (part.content.kind === 'produce') this.followSample(described, part);
    const classified = this.changes.classify(described, part, request);
    const followed = this.follower?.findIn(described, part) ?? null;
    const isOfRecord = followed !== null || this.follower?.concerns(described, part) === true;
    if (classified.prominence !== 'labelled' && !isOfRecord) return classified;
    const moving = this.messages.filter(
      (one) => one.prominence === 'labelled' && one.described.packet.arrivesUs > described.sentUs,
    );
    if (moving.length >= MAX_MOVING_LABELS) return { ...classified, prominence: 'quiet' };
    const { content } = classified.part;
    if ((content.kind !== 'produce' && content.kind !== 'fetched') || content.records === null)
      return { ...classified, prominence: 'labelled' };
    if (content.kind === 'fetched' && !isDoomed) this.changes.expectFetch(described.client, part.key);
    const records = { ...content.records, shown: followed ?? this.firstRecord(part, content.records) };
    return { part: { ...part, content: { ...content, records } }, prominence: 'labelled' };
  }

  /** A fault that waits for the next request makes the next record the subject. */
  private followSample(described: DescribedPacket, part: MessagePart): void {
    const { sent, cause } = this.frame;
    const awaitsRecord = cause?.type === 'injectFault' && described.sentUs >= cause.atUs;
    const period = awaitsRecord ? Infinity : Math.floor(described.sentUs / SAMPLE_PERIOD_US);
    const isCalm = sent === null && (cause === null || described.sentUs >= cause.atUs + ACTION_US);
    if (period <= this.samplePeriod || !(awaitsRecord || (this.watch.followsSamples && isCalm))) return;
    this.samplePeriod = period;
    this.follower = RecordFollower.ofSample(described, part, this.world.codecs);
    if (cause === null) this.steps.length = 0;
  }

  private firstRecord({ batches = [] }: MessagePart, { firstOffset }: CarriedRecords): CarriedRecords['shown'] {
    const records = batches[0] === undefined ? [] : recordsInBatch(batches[0], this.world.codecs);
    const record = records.find(({ offset }) => offset >= (firstOffset ?? 0));
    if (record === undefined) return null;
    const { offset, key, value, control } = record;
    return { offset: firstOffset === null ? null : offset, key, value, control, isFollowed: false, isMine: false };
  }

  /** Marks the messages that are on their way to a closed socket, or wait at it. */
  private lose(atUs: InstantUs, isAffected: (packet: Packet) => boolean): void {
    for (const tracked of this.messages) {
      const { packet } = tracked.described;
      if (tracked.lostUs !== null || !isAffected(packet) || (!tracked.isOpen && packet.arrivesUs < atUs)) continue;
      tracked.lostUs = Math.max(atUs, packet.arrivesUs);
      tracked.isOpen = false;
      if (isDrawnWhenLost(tracked))
        this.addStep({ kind: 'message', atUs: tracked.lostUs, message: messageOf(tracked, 'lost') });
    }
  }

  private addStep(step: StoryStep): void {
    const { cause, sent } = this.frame;
    if (step.atUs >= (sent?.atUs ?? cause?.atUs ?? 0)) this.steps.push(step);
  }
}

/** A lost heartbeat or a lost empty response changes nothing that the stage shows. */
export function isDrawnWhenLost({ prominence, part: { content } }: ClassifiedPart): boolean {
  if (prominence === 'labelled') return true;
  return content.link === 'records' && content.kind !== 'other' && !('records' in content && content.records === null);
}

export function messageOf(
  { described, part, prominence, lostUs }: Omit<TrackedMessage, 'isOpen'>,
  state: StoryMessage['state'] = 'travelling',
): StoryMessage {
  const { packet, client, server, isResponse, api, sentUs } = described;
  const packetId = messageId(packet);
  return {
    id: `${packetId} ${part.key ?? part.content.kind}`,
    packetId,
    client,
    server,
    isResponse,
    api,
    sentUs,
    arrivesUs: packet.arrivesUs,
    state,
    lostUs,
    isLabelled: prominence === 'labelled',
    key: part.key,
    error: part.error,
    content: part.content,
  };
}
