import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { DiskState, Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { defaultLink } from '../../engine/machine/network.ts';
import type { World } from '../../engine/world/world-state.ts';
import { countBelow } from '../packed-list.ts';
import { RecordHistory } from '../records/record-history.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { StoryRules } from './story-rules.ts';
import type { StoryWatch } from './story-view.ts';

export type LogEntry = { readonly atUs: InstantUs } & (
  | { readonly kind: 'trace'; readonly record: TraceRecord }
  /** A machine closed its end of a connection. */
  | { readonly kind: 'close'; readonly packet: Packet }
  | { readonly kind: 'message'; readonly packet: Packet; readonly described: DescribedPacket }
  | ({ readonly kind: 'disk' } & DiskStep)
);

/** A step that changed the disk of the broker that Disk draws. */
export interface DiskStep {
  readonly before: DiskState;
  readonly after: DiskState;
}

/** A busier run than this loses the start of its story. */
const MAX_ENTRIES = 40_000;
const MAX_BYTES = 64 * 1024 * 1024;

/** The packets and trace events from which a story is derived, for an interval of one branch. */
export class StoryLog {
  readonly watch: StoryWatch;
  readonly rules: StoryRules;
  readonly records: RecordHistory;
  fromUs: InstantUs;
  /** Sorted by time. Within an instant, events come first, then changes of the disk, and then messages. */
  private readonly entries: LogEntry[];
  private bytes: number;
  private readonly diskHost: HostName | null;
  private disk: DiskState | undefined;

  /** Starts a log at the world's time, or continues from there with a copy of the earlier part of another. */
  constructor(watch: StoryWatch, rules: StoryRules, world: World, parent?: StoryLog) {
    this.watch = watch;
    this.rules = rules;
    this.records = new RecordHistory(world, parent?.records);
    this.fromUs = parent?.fromUs ?? world.nowUs;
    this.entries = parent?.entries.slice(0, parent.countBefore(world.nowUs)) ?? [];
    this.bytes = bytesOf(this.entries);
    this.diskHost = watch.disk === undefined ? null : brokerHost(watch.disk.brokerId);
    this.disk = world.runners.find(({ environment }) => environment.spec.host === this.diskHost)?.state.disk;
  }

  traced(record: TraceRecord, world: World): void {
    this.records.traced(record, world);
    if (this.rules.isLogged(this.watch, record)) this.add({ kind: 'trace', atUs: record.id.atUs, record });
  }

  /** Takes the packets of the step at `world.nowUs`. */
  sent(world: World, packets: readonly Packet[]): void {
    this.records.sent(world, packets);
    for (const packet of packets) {
      const atUs = packet.sentUs < world.nowUs ? retransmittedUs(world, packet) : packet.sentUs;
      if (packet.kind === 'fin' || packet.kind === 'rst') this.add({ kind: 'close', atUs, packet });
      const described = this.rules.describe(world, this.watch, packet, atUs);
      if (described !== null) this.add({ kind: 'message', atUs, packet, described });
    }
  }

  stepped({ environment, state: { disk: after }, lastUs }: Runner): void {
    if (environment.spec.host !== this.diskHost || after === this.disk) return;
    this.add({ kind: 'disk', atUs: lastUs, before: this.disk ?? after, after });
    this.disk = after;
  }

  /** Returns the disk of the broker that Disk draws, as it was before a time. */
  diskAt(atUs: InstantUs): DiskState | undefined {
    return this.between(atUs, Infinity).find((entry) => entry.kind === 'disk')?.before ?? this.disk;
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
  return entries.reduce((sum, entry) => sum + ('packet' in entry ? entry.packet.sizeBytes : 0), 0);
}

const RANKS = { trace: 0, disk: 1, close: 2, message: 2 } as const;

function compare(a: LogEntry, b: LogEntry): number {
  if (a.atUs !== b.atUs) return a.atUs - b.atUs;
  if (!('packet' in a && 'packet' in b)) return RANKS[a.kind] - RANKS[b.kind];
  return a.packet.from - b.packet.from || a.packet.sequence - b.packet.sequence;
}

function retransmittedUs({ topology, nowUs }: World, { from, to, arrivesUs }: Packet): InstantUs {
  return Math.max(nowUs, arrivesUs - defaultLink(topology, from, to).latencyUs);
}
