import { mapGet, mapKeys } from '../../../engine/kernel/persistent-map.ts';
import type { HostName, InstantUs, Offset } from '../../../engine/kernel/units.ts';
import type { DiskState } from '../../../engine/machine/contract.ts';
import { fileStatus } from '../../../engine/machine/disk-view.ts';
import { PAGE_BYTES, without } from '../../../engine/machine/page-ranges.ts';
import { ADMIN_HOST } from '../../../engine/world/cluster.ts';
import type { DescribedPacket } from '../describe-packet.ts';
import type { StoryBuilder } from '../story-builder.ts';
import type { DiskStep } from '../story-log.ts';
import type { TraceEvent } from '../../view.ts';
import { CHECKPOINT_KINDS, checkpointedOffset, checkpointOf } from '../../disk/checkpoints.ts';
import { lookupOf, Readers } from './lookups.ts';
import { removalsBetween, type SegmentRemoval } from '../../disk/removed-batches.ts';
import type { ByteRange, CheckpointView, DiskChanges, RemovalCause } from '../../disk/replica-disk-view.ts';
import { isSegmentOf, segmentFiles } from '../../disk/segment-files.ts';

/** A lookup that the user asked for is not replaced by another reader's for this long. */
export const ASKED_LOOKUP_US = 20_000_000;
const MAX_REMOVALS = 200;

type Changes = { -readonly [Kind in Exclude<keyof DiskChanges, 'removal'>]?: DiskChanges[Kind] };

/**
 * Finds what happened to one replica's files, by comparing its machine's disk before and after each step. The trace only
 * supplies the reasons. Reading on gives the same result as starting again.
 */
export class DiskChangeLog {
  readonly folder: string;
  /** The time of the story's action, or infinity without one. */
  readonly causeUs: InstantUs;
  readonly latest: Changes = {};
  /** Oldest first. */
  removals: readonly SegmentRemoval[] = [];
  readonly rewrittenUs = new Map<CheckpointView['kind'], InstantUs>();
  private readonly story: StoryBuilder;
  private readonly host: HostName;
  private readonly readers: Readers;
  private untilUs: InstantUs;
  private disk: DiskState | null;
  /** The latest event that explains a removal. */
  private reason: { readonly atUs: InstantUs; readonly cause: RemovalCause; readonly below: Offset } | null = null;
  private hasRestarted = false;

  constructor(story: StoryBuilder, host: HostName, folder: string) {
    this.story = story;
    this.host = host;
    this.folder = folder;
    this.untilUs = story.frame.startUs;
    this.disk = story.log.diskAt(this.untilUs) ?? null;
    this.causeUs = story.frame.cause?.atUs ?? Infinity;
    this.readers = new Readers(this.causeUs);
  }

  /** Reads as far as the story has. */
  readOn(): void {
    for (const entry of this.story.log.between(this.untilUs, this.story.untilUs)) {
      if (entry.kind === 'disk') this.takeStep(entry, entry.atUs);
      else if (entry.kind === 'message') this.takeMessage(entry.described);
      else if (entry.kind === 'trace' && entry.record.host === this.host)
        this.takeEvent(entry.record.event, entry.atUs);
    }
    this.untilUs = this.story.untilUs;
  }

  private takeEvent(event: TraceEvent, atUs: InstantUs): void {
    const { latest } = this;
    const cause = removalCauseOf(event);
    // Retention may follow the cleaner in one step, and is not the reason for what that did to the later segments.
    const below = event.type === 'SegmentsDeleted' ? event.logStartOffset : Infinity;
    if (cause !== null) this.reason = { atUs, cause, below };
    switch (event.type) {
      case 'RecordsAppended': {
        const from = latest.append?.atUs === atUs ? latest.append.from : event.baseOffset;
        latest.append = { atUs, role: event.role, from, end: event.logEndOffset };
        return;
      }
      case 'SegmentRolled':
        latest.roll = { atUs, baseOffset: event.baseOffset };
        return;
      case 'LogRecovered':
        latest.recovery = {
          atUs,
          segments: event.segments,
          end: event.logEndOffset,
          discardedBytes: event.discardedBytes,
          recoveryPoint: this.checkpointed('recoveryPoint'),
        };
        return;
      case 'ProcessStarting':
        this.hasRestarted = true;
        return;
      case 'BecameLeader':
      case 'BecameFollower':
        return this.takeRole(event.logEndOffset, atUs);
      default:
    }
  }

  /** A replica takes its high watermark from the checkpoint when it gets its first role (Partition.createLog). */
  private takeRole(logEndOffset: number, atUs: InstantUs): void {
    if (!this.hasRestarted) return;
    this.hasRestarted = false;
    const checkpointed = this.checkpointed('highWatermark');
    if (checkpointed !== null)
      this.latest.restore = { atUs, checkpointed, highWatermark: Math.min(checkpointed, logEndOffset) };
  }

  /** An event comes before its step's change of the disk, so this is what the step read. */
  private checkpointed(kind: CheckpointView['kind']): number | null {
    return this.disk && checkpointedOffset(checkpointOf(this.disk.cache, this.folder, kind));
  }

  private takeMessage(message: DescribedPacket): void {
    const { disk, latest } = this;
    const read = message.server === this.host ? this.readers.take(message) : null;
    if (read === null || disk === null) return;
    const isAskedOneShown = latest.lookup?.client === ADMIN_HOST && read.atUs < latest.lookup.atUs + ASKED_LOOKUP_US;
    if (isAskedOneShown && read.client !== ADMIN_HOST) return;
    const lookup = lookupOf(read, () => segmentFiles(disk, this.folder), latest.load);
    if (lookup !== null) latest.lookup = lookup;
  }

  private takeStep(step: DiskStep, atUs: InstantUs): void {
    const { before, after } = step;
    const { latest, folder } = this;
    const reason = this.reason?.atUs === atUs ? this.reason.cause : null;
    this.disk = after;
    const written = writtenRanges(step, folder);
    if (written.length > 0) {
      const isFlush = after.counters.flushedBytes > before.counters.flushedBytes;
      latest.write = { atUs, ranges: written, by: reason === 'powerCut' ? reason : isFlush ? 'flush' : 'writeBack' };
    }
    const loaded = loadedRanges(step, folder);
    if (loaded.length > 0) latest.load = { atUs, doneUs: Math.max(atUs, after.deviceFreeUs), ranges: loaded };
    if (before.cache === after.cache) return;
    for (const kind of CHECKPOINT_KINDS) {
      const [was, is] = [before, after].map(({ cache }) => checkpointOf(cache, folder, kind).lines.at(-1)?.text);
      if (was !== is && reason !== 'powerCut') this.rewrittenUs.set(kind, atUs);
    }
    const cause = reason ?? (hasSwapped(step) ? 'compaction' : null);
    if (cause === null) return;
    const below = reason === null ? Infinity : (this.reason?.below ?? Infinity);
    const earlier = segmentFiles(before, folder).filter(({ baseOffset }) => baseOffset < below);
    const removals = removalsBetween(earlier, segmentFiles(after, folder), { atUs, cause });
    if (removals.length === 0) return;
    this.removals = [...this.removals, ...removals].slice(-Math.max(MAX_REMOVALS, removals.length));
    // The batches that these refer to may be gone.
    delete latest.append;
    delete latest.lookup;
  }
}

function removalCauseOf(event: TraceEvent): RemovalCause | null {
  if (event.type === 'SegmentsDeleted') return event.reason;
  if (event.type === 'LogTruncated') return event.to > event.from ? 'logReset' : 'truncation';
  if (event.type === 'LogRecovered') return 'recovery';
  return event.type === 'PoweredOff' ? 'powerCut' : null;
}

/** The cleaner renames its files into place in the step in which their flush completes. */
function hasSwapped({ before, after }: DiskStep): boolean {
  return before.flushing !== after.flushing && mapKeys(before.flushing).some((path) => path.endsWith('.cleaned'));
}

function writtenRanges({ before, after }: DiskStep, folder: string): readonly ByteRange[] {
  if (before.device === after.device) return [];
  return mapKeys(before.dirtySinceUs)
    .filter((path) => isSegmentOf(folder, path))
    .flatMap((path) => {
      const [was, is] = [fileStatus(before, path), fileStatus(after, path)];
      if (was === null || is === null) return [];
      const range = { path, from: was.onDeviceUpTo, end: Math.min(is.onDeviceUpTo, was.dataEnd) };
      return range.from < range.end ? [range] : [];
    });
}

function loadedRanges({ before, after }: DiskStep, folder: string): readonly ByteRange[] {
  if (before.counters.deviceReadBytes === after.counters.deviceReadBytes) return [];
  return mapKeys(before.coldPages.ranges)
    .filter((path) => isSegmentOf(folder, path))
    .flatMap((path) =>
      (mapGet(after.coldPages.ranges, path) ?? [])
        .reduce(without, mapGet(before.coldPages.ranges, path) ?? [])
        .map(({ from, to }) => ({
          path,
          from: from * PAGE_BYTES,
          end: Math.min(to * PAGE_BYTES, mapGet(after.cache, path)?.dataEnd ?? 0),
        })),
    );
}
