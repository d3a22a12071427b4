import type { InvariantViolation, PermittedLoss, Loss } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { BranchHistory } from './branch-history.ts';
import { newClientsHistory, recordClientTrace, type ClientsHistory } from '../../projection/clients/clients-history.ts';
import { BackfillRecorder } from '../../projection/metrics/backfill-recorder.ts';
import { appendToEventLog } from '../../projection/narration/event-log.ts';
import { newEventDeduplicator } from '../../projection/narration/event-deduplicator.ts';
import { countBelow, PackedList } from '../../projection/packed-list.ts';
import type { EventView, View } from '../../projection/view.ts';
import { CatchUpChecker } from './catch-up-checker.ts';
import { isNotable } from '../../projection/event-classes.ts';
import { CommitHistory, type CommitLookup } from '../../projection/commit-history.ts';
import { ProcessingHistory } from '../../projection/processing/processing-history.ts';
import { RecordHistory } from '../../projection/records/record-history.ts';
import { CrossZoneMeter } from '../../projection/cross-zone-traffic.ts';
import type { LoadHistory } from '../../projection/load/load-history.ts';
import { ShareHistory } from '../../projection/share-groups/share-history.ts';
import { ProcessLogs } from '../../projection/logs/process-logs.ts';

/** The data recorded up to the displayed time, which a view needs in addition to the world. */
export interface Recorded {
  readonly events: readonly EventView[];
  readonly violations: readonly InvariantViolation[];
  readonly metrics: Pick<BackfillRecorder, 'soFar' | 'whole'>;
  /** Samples after this time must not be displayed. */
  readonly untilUs: InstantUs;
  readonly commits: CommitLookup;
  /** Its queries take the displayed time from the world. */
  readonly records: RecordHistory;
  /** Computed on demand. */
  readonly clients: () => ClientsHistory;
  readonly processing: () => View['processing'];
}

/** The source of a run's invariant results. */
export type InvariantResults = Pick<
  CatchUpChecker,
  'take' | 'takePackets' | 'catchUp' | 'isCurrent' | 'violations' | 'losses' | 'permittedLosses'
>;

/** The state of a run whose recording starts late, because it has been running without a page. */
export interface LateStart {
  readonly checker: InvariantResults;
  /** The user-visible records so far. */
  readonly visibleRecords: readonly TraceRecord[];
  /** The limit on retained user-visible records, because such a run has no end. */
  readonly maxVisibleRecords: number;
}

export interface RecordingOptions {
  /** The time at which a branch that starts at zero is first displayed. */
  readonly shownUs?: InstantUs;
  readonly maxRecords?: number;
  /** Starts to measure a run with hardware. The caller passes it, so that a first visit need not download it. */
  readonly newLoadHistory?: ((world: World) => LoadHistory | null) | undefined;
}

/**
 * Records a branch's output as its head advances. Every item is timestamped, so the data for any earlier time is a
 * prefix.
 */
export class RecordedRun {
  events: readonly EventView[] = [];
  readonly crossZone: CrossZoneMeter;
  /** This is null unless the machines have limits. */
  readonly load: LoadHistory | null;
  readonly shares: ShareHistory;
  readonly logs: ProcessLogs;
  private readonly checker: InvariantResults;
  private readonly deduplicator = newEventDeduplicator();
  private readonly commits: CommitHistory;
  private readonly recordHistory: RecordHistory;
  private readonly processing: ProcessingHistory;
  private readonly metrics: BackfillRecorder;
  /** The client history, computed as far as it has been requested or packed. */
  private head = emptyClientsSnapshot();
  private readonly records = new PackedList<TraceRecord>(BLOCK_ITEMS);
  private readonly maxRecords: number;
  /** The time from which `records` is complete. */
  private completeFromUs: InstantUs = 0;
  /** The user-visible records, oldest first. */
  private readonly visibleRecords: TraceRecord[] = [];
  private readonly maxVisibleRecords: number = Infinity;
  private past: ClientsSnapshot | null = null;

  /** `from` is the recording of the parent branch, whose history this one shares. */
  constructor(
    line: BranchHistory,
    from: RecordedRun | LateStart | null,
    { shownUs = 0, maxRecords = MAX_RECORDS, newLoadHistory }: RecordingOptions = {},
  ) {
    const isFork = from instanceof RecordedRun;
    this.maxRecords = isFork ? from.maxRecords : maxRecords;
    const { nowUs } = line.world;
    this.crossZone = new CrossZoneMeter(line.world, isFork ? from.crossZone : undefined);
    this.load = isFork ? (from.load?.fork(line.again(), nowUs) ?? null) : (newLoadHistory?.(line.world) ?? null);
    this.shares = new ShareHistory(nowUs, isFork ? from.shares : undefined);
    this.logs = isFork ? from.logs.fork(nowUs) : new ProcessLogs();
    this.commits = new CommitHistory(line.world, isFork ? from.commits : undefined);
    this.recordHistory = new RecordHistory(line.world, isFork ? from.recordHistory : undefined);
    this.processing = new ProcessingHistory(line.world, isFork ? from.processing : undefined);
    if (from === null) {
      this.metrics = BackfillRecorder.fromZero(line.again(), shownUs);
      this.checker = new CatchUpChecker(line, null);
      return;
    }
    if (!isFork) {
      this.metrics = BackfillRecorder.startingAt(line.again(), nowUs);
      this.checker = from.checker;
      this.maxVisibleRecords = from.maxVisibleRecords;
      for (const record of from.visibleRecords) {
        this.addVisibleRecord(record, line.world);
        this.logs.traced(record, line.world);
      }
      return;
    }
    this.events = from.before(nowUs).events;
    this.records = from.records.prefix(from.records.countBelow(timeOfRecord, nowUs));
    this.visibleRecords = from.visibleRecordsBefore(nowUs).slice();
    this.completeFromUs = Math.min(from.completeFromUs, nowUs);
    for (const { event } of this.visibleRecords) this.deduplicator.isFirstReport(event);
    this.checker = new CatchUpChecker(line, {
      records: this.records.prefix(this.records.length),
      fromUs: this.completeFromUs,
      violations: from.before(nowUs).violations,
      losses: from.losses(),
      permittedLosses: from.permittedLosses().filter(({ at }) => at.atUs < nowUs),
    });
    this.metrics = from.metrics.fork(line.again(), nowUs);
  }

  /** Checks the next chunk of inherited history. Returns true if there are new results. */
  catchUp(): boolean {
    return this.checker.catchUp();
  }

  /** Computes the next chunk of requested historical metrics. Returns true when they have just become available. */
  catchUpMetrics(): boolean {
    return this.metrics.catchUp();
  }

  hasCaughtUp(): boolean {
    return this.checker.isCurrent() && this.metrics.hasCaughtUp();
  }

  traced(record: TraceRecord, world: World): void {
    this.checker.take(record);
    this.records.push(record);
    // The oldest retained record may share its time with dropped ones.
    if (this.dropOldestRecords()) this.completeFromUs = (this.records.at(0)?.id.atUs ?? 0) + 1;
    // Nothing calls `pack` while a link is replayed, and the records hold every value that was written or read.
    if (this.records.looseCount > Math.max(BLOCK_ITEMS, this.maxRecords * MAX_LOOSE_FRACTION)) this.pack();
    this.metrics.traced(record);
    this.commits.traced(record, world);
    this.recordHistory.traced(record, world);
    this.shares.traced(record);
    this.logs.traced(record, world);
    this.processing.traced(record, world);
    if (isNotable(record)) this.addVisibleRecord(record, world);
  }

  private addVisibleRecord(record: TraceRecord, world: World): void {
    const { visibleRecords, maxVisibleRecords } = this;
    visibleRecords.push(record);
    if (this.deduplicator.isFirstReport(record.event))
      this.events = appendToEventLog(this.events, record, world.commands);
    if (visibleRecords.length < maxVisibleRecords * 1.25) return;
    visibleRecords.splice(0, visibleRecords.length - maxVisibleRecords);
    const firstUs = visibleRecords[0]?.id.atUs ?? 0;
    this.events = this.events.filter(({ atUs }) => atUs >= firstUs);
  }

  sent(world: World, packets: readonly Packet[]): void {
    this.checker.takePackets(packets);
    this.metrics.sent(world, packets);
    this.crossZone.sent(world, packets);
    this.load?.sent(world, packets);
    this.recordHistory.sent(world, packets);
  }

  sample(world: World): void {
    this.metrics.sample(world);
    this.load?.sample(world);
  }

  /** Packs one chunk of older data. Call it often while idle. */
  pack(): void {
    // Update the client history before its records are packed.
    const next = this.records.at(this.head.record + BLOCK_ITEMS);
    if (next !== undefined || this.records.looseCount >= BLOCK_ITEMS)
      this.head = this.rememberUntil(this.head, next === undefined ? Infinity : next.id.atUs + 1);
    if (!this.records.pack() && !this.processing.pack() && !this.shares.pack()) this.metrics.pack();
  }

  /** Releases the data that was cached for seeking. */
  clearPastCache(): void {
    this.past = null;
    this.records.endDrag();
  }

  atHead(): Recorded {
    return {
      events: this.events,
      violations: this.checker.violations(),
      metrics: this.metrics,
      untilUs: Infinity,
      commits: this.commits.before(Infinity),
      records: this.recordHistory,
      processing: () => this.processing.before(Infinity),
      clients: () => (this.head = this.rememberUntil(this.head, Infinity)).memory,
    };
  }

  /** Returns the recorded data from strictly before `atUs`. */
  before(atUs: InstantUs): Recorded {
    return {
      events: this.events.slice(
        0,
        countBelow(this.events, (event) => event.atUs, atUs),
      ),
      violations: this.checker.violations().filter((violation) => violation.at.atUs < atUs),
      metrics: this.metrics,
      untilUs: atUs,
      commits: this.commits.before(atUs),
      records: this.recordHistory,
      processing: () => this.processing.before(atUs),
      clients: () => this.clientsBefore(atUs),
    };
  }

  /** Drops the oldest records in bulk once the limit is exceeded by a quarter. */
  private dropOldestRecords(): boolean {
    if (this.records.length < this.maxRecords * 1.25) return false;
    const { memory } = this.rememberUntil(this.head, Infinity);
    this.records.drop(this.records.length - this.maxRecords);
    this.head = { atUs: Infinity, memory, record: this.records.length };
    this.past = null;
    return true;
  }

  losses(): readonly Loss[] {
    return this.checker.losses();
  }

  permittedLosses(): readonly PermittedLoss[] {
    return this.checker.permittedLosses();
  }

  /** Returns the retained trace records in `[fromUs, untilUs)`. */
  recordsBetween(fromUs: InstantUs, untilUs: InstantUs): readonly TraceRecord[] {
    return this.records.slice(
      this.records.countBelow(timeOfRecord, fromUs),
      this.records.countBelow(timeOfRecord, untilUs),
    );
  }

  /** Returns the user-visible records before `atUs`, in order. */
  visibleRecordsBefore(atUs: InstantUs): readonly TraceRecord[] {
    return this.visibleRecords.slice(0, countBelow(this.visibleRecords, timeOfRecord, atUs));
  }

  /** Each backward seek rereads from the start, so the records stay unpacked until the view returns to the head. */
  private clientsBefore(atUs: InstantUs): ClientsHistory {
    const { past } = this;
    this.records.holdUnpacked();
    this.past = this.rememberUntil(past !== null && past.atUs <= atUs ? past : emptyClientsSnapshot(), atUs);
    return this.past.memory;
  }

  private rememberUntil(from: ClientsSnapshot, atUs: InstantUs): ClientsSnapshot {
    const record = this.records.countBelow(timeOfRecord, atUs);
    for (const one of this.records.slice(from.record, record)) recordClientTrace(from.memory, one);
    return { atUs, memory: from.memory, record };
  }
}

/** The client history up to a time, with the number of records that it covers. */
interface ClientsSnapshot {
  readonly atUs: InstantUs;
  readonly memory: ClientsHistory;
  readonly record: number;
}

function emptyClientsSnapshot(): ClientsSnapshot {
  return { atUs: 0, memory: newClientsHistory(), record: 0 };
}

/** This covers more than an hour of the default scenario. Busier runs retain a shorter client history. */
const MAX_RECORDS = 200_000;
/** This fraction of the records may stay unpacked, so that a short link opens without the cost of packing. */
const MAX_LOOSE_FRACTION = 0.25;
/** Packing a block of this size takes a few milliseconds. */
const BLOCK_ITEMS = 1000;

const timeOfRecord = (record: TraceRecord): InstantUs => record.id.atUs;
