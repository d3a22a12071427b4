import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { defaultLink } from '../../engine/machine/network.ts';
import type { World } from '../../engine/world/world-state.ts';
import { countBelow } from '../packed-list.ts';
import { RecordHistory } from '../records/record-history.ts';
import { describePacket, type DescribedPacket } from './describe-packet.ts';
import { isWatched } from './message-part.ts';
import type { StoryWatch } from './story-view.ts';

export type LogEntry = { readonly atUs: InstantUs } & (
  | { readonly kind: 'trace'; readonly record: TraceRecord }
  /** A machine closed its end of a connection. */
  | { readonly kind: 'close'; readonly packet: Packet }
  | { readonly kind: 'message'; readonly packet: Packet; readonly described: DescribedPacket }
);

/** A busier run than this loses the start of its story. */
const MAX_ENTRIES = 40_000;
const MAX_BYTES = 64 * 1024 * 1024;

/** The packets and trace events from which a story is derived, for an interval of one branch. */
export class StoryLog {
  readonly watch: StoryWatch;
  readonly records: RecordHistory;
  fromUs: InstantUs;
  /** Sorted by time. An event comes before the messages of the same instant. */
  private readonly entries: LogEntry[];
  private bytes: number;

  /** Starts a log at the world's time, or continues from there with a copy of the earlier part of another. */
  constructor(watch: StoryWatch, world: World, parent?: StoryLog) {
    this.watch = watch;
    this.records = new RecordHistory(world, parent?.records);
    this.fromUs = parent?.fromUs ?? world.nowUs;
    this.entries = parent?.entries.slice(0, parent.countBefore(world.nowUs)) ?? [];
    this.bytes = bytesOf(this.entries);
  }

  traced(record: TraceRecord, world: World): void {
    this.records.traced(record, world);
    const { event } = record;
    const isOfRow =
      this.watch.stage === 'cluster' && event.type === 'LeaderElected' && this.watch.topics.includes(event.topic);
    if (
      !isOfRow &&
      'topic' in event &&
      'partition' in event &&
      !isWatched(this.watch, `${event.topic}-${event.partition}`)
    )
      return;
    this.add({ kind: 'trace', atUs: record.id.atUs, record });
  }

  /** Takes the packets of the step at `world.nowUs`. */
  sent(world: World, packets: readonly Packet[]): void {
    this.records.sent(world, packets);
    for (const packet of packets) {
      const atUs = packet.sentUs < world.nowUs ? retransmittedUs(world, packet) : packet.sentUs;
      if (packet.kind === 'fin' || packet.kind === 'rst') this.add({ kind: 'close', atUs, packet });
      const described = describePacket(world, this.watch, packet, atUs);
      if (described !== null) this.add({ kind: 'message', atUs, packet, described });
    }
  }

  between(fromUs: InstantUs, untilUs: InstantUs): readonly LogEntry[] {
    return this.entries.slice(this.countBefore(fromUs), this.countBefore(untilUs));
  }

  /** Frees the entries before a time, once they make up half of the log. */
  evictBefore(atUs: InstantUs): void {
    const count = this.countBefore(atUs);
    if (count * 2 <= this.entries.length) return;
    this.evict(count);
    this.fromUs = atUs;
  }

  private evict(count: number): void {
    this.bytes -= bytesOf(this.entries.splice(0, count));
  }

  private countBefore(atUs: InstantUs): number {
    return countBelow(this.entries, (entry) => entry.atUs, atUs);
  }

  /** A packet can leave later than the step that reports it, so entries do not arrive in order. */
  private add(entry: LogEntry): void {
    const { entries } = this;
    if (entries.length >= MAX_ENTRIES || this.bytes > MAX_BYTES) this.evict(Math.ceil(entries.length / 4));
    this.bytes += bytesOf([entry]);
    const before = entries.findLastIndex((other) => compare(other, entry) <= 0);
    entries.splice(before + 1, 0, entry);
  }
}

function bytesOf(entries: readonly LogEntry[]): number {
  return entries.reduce((sum, entry) => sum + (entry.kind === 'trace' ? 0 : entry.packet.sizeBytes), 0);
}

function compare(a: LogEntry, b: LogEntry): number {
  if (a.atUs !== b.atUs) return a.atUs - b.atUs;
  if (a.kind === 'trace' || b.kind === 'trace') return Number(b.kind === 'trace') - Number(a.kind === 'trace');
  return a.packet.from - b.packet.from || a.packet.sequence - b.packet.sequence;
}

function retransmittedUs({ topology, nowUs }: World, { from, to, arrivesUs }: Packet): InstantUs {
  return Math.max(nowUs, arrivesUs - defaultLink(topology, from, to).latencyUs);
}
