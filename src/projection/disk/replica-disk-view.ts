import type { CodecName } from '../../engine/kernel/codecs.ts';
import type { BrokerId, HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { RecordView } from '../focus/record-view.ts';
import type { OffsetRange, PartitionKey } from '../view.ts';

/** Beyond this many, a segment's batches share tiles. */
export const TILES_PER_COLUMN = 5;

/** What the Disk close-up draws of the partition in focus. */
export interface DiskWatch {
  readonly brokerId: BrokerId;
  /** The number of segments that fit side by side. */
  readonly columnCount: number;
  /** An offset whose segment the user chose to see. */
  readonly around: Offset | null;
  /** An offset whose batch the user opened. */
  readonly opened: Offset | null;
}

/** One replica's files, and what has just happened to them. */
export interface ReplicaDiskView {
  readonly key: PartitionKey;
  readonly brokerId: BrokerId;
  /** The replica's directory, or null if the broker has no segment of the partition. */
  readonly folder: string | null;
  readonly columnCount: number;
  readonly segmentCount: number;
  /** The segments that fit, oldest first. */
  readonly segments: readonly SegmentView[];
  /** The segments after the last one that is drawn. */
  readonly hiddenAfter: HiddenSegments | null;
  /** The size at which the log rolls, and whether it is compacted. This is null while the broker has not loaded the log. */
  readonly config: { readonly segmentBytes: number; readonly isCompacted: boolean } | null;
  /** The batches that are not completely on the disk, or null if there are none. */
  readonly dirty: OffsetRange | null;
  /** The size of the machine's page cache. This is omitted if it has no limit. */
  readonly pageCache?: { readonly limitBytes: number; readonly isFull: boolean };
  readonly checkpoints: readonly CheckpointView[];
  readonly changes: DiskChanges;
  readonly opened: OpenedBatch | null;
}

export interface HiddenSegments {
  readonly count: number;
  /** An offset in the one to show when the user asks for more. For the active segment it is beyond any log's end. */
  readonly next: Offset;
}

export interface SegmentView {
  readonly baseOffset: Offset;
  readonly path: string;
  readonly sizeBytes: number;
  /** A `removed` or `replaced` segment has just left the log, and is drawn as it was. */
  readonly state: 'active' | 'closed' | 'removed' | 'replaced';
  readonly hiddenBefore: HiddenSegments | null;
  /** The number of columns that it takes, which is more than one if some are spare. */
  readonly span: number;
  readonly tiles: readonly Tile[];
  /** The bytes that are only in the page cache. */
  readonly dirtyBytes: number;
  /** When they will be written back. `dueUs` is null while they are being written, or if the disk has failed. */
  readonly writeBack: {
    readonly sinceUs: InstantUs;
    readonly dueUs: InstantUs | null;
    readonly isWriting: boolean;
  } | null;
  /** When its newest record becomes older than `retention.ms`, if that applies and the broker runs. */
  readonly expiresUs: InstantUs | null;
  /** The size of the segments from which the cleaner has just made it. */
  readonly compactedFromBytes: number | null;
}

/** A batch, several adjacent batches, or bytes that are not a batch. */
export interface Tile {
  readonly position: number;
  readonly sizeBytes: number;
  readonly batchCount: number;
  /** This is null for bytes that are not a batch, unless they are known to be the start of a torn one. */
  readonly offsets: OffsetRange | null;
  /** The key of a batch that has one record, the count of one that has more, or the type of a transaction marker. */
  readonly label:
    | { readonly kind: 'key' | 'marker'; readonly text: string }
    | { readonly kind: 'records'; readonly count: number }
    | { readonly kind: 'empty' }
    | null;
  readonly isOnDisk: boolean;
  /** How much of it is in the page cache. A `loading` tile is being read from the disk. */
  readonly cached: 'all' | 'some' | 'loading' | 'none';
  /** A `torn` write ended within a batch, and `corrupt` bytes have a flipped bit. */
  readonly damage: 'torn' | 'corrupt' | null;
  /** How many of its records have just been removed. */
  readonly removed: 'all' | 'some' | 'none';
  /** The index entry that points into it: the one that a lookup used, or else the last. */
  readonly indexEntry: IndexEntryView | null;
}

export interface IndexEntryView {
  readonly offset: Offset;
  readonly position: number;
  readonly isOnDisk: boolean;
  /** The number of other entries that point into the same tile. */
  readonly moreCount: number;
}

export interface CheckpointView {
  readonly kind: 'highWatermark' | 'recoveryPoint' | 'leaderEpoch';
  readonly path: string;
  /** The file's lines, without those that are folded away. A file that is missing or empty has none. */
  readonly lines: readonly CheckpointLine[];
  /** The number of lines of other partitions, or of earlier epochs. */
  readonly foldedCount: number;
  /** Whether a line that is shown has just changed. */
  readonly isRewritten: boolean;
}

export type CheckpointLine = { readonly text: string } & (
  | { readonly kind: 'version' | 'count' | 'malformed' }
  | { readonly kind: 'offset'; readonly offset: Offset }
  | { readonly kind: 'epoch'; readonly epoch: number; readonly offset: Offset }
);

/** The latest change of each kind. One is omitted once it is no longer drawn. */
export interface DiskChanges {
  readonly append?: Append;
  readonly write?: Write;
  readonly roll?: Change & { readonly baseOffset: Offset };
  readonly load?: Load;
  readonly lookup?: Lookup;
  readonly removal?: Removal;
  readonly recovery?: Change & {
    readonly segments: readonly Offset[];
    readonly end: Offset;
    readonly discardedBytes: number /** This is null if the checkpoint had no line for the log. */;
    readonly recoveryPoint: Offset | null;
  };
  /** A broker that has restarted took its high watermark from the checkpoint. */
  readonly restore?: Change & { readonly checkpointed: Offset; readonly highWatermark: Offset };
}

interface Change {
  readonly atUs: InstantUs;
}

export interface Append extends Change, OffsetRange {
  readonly role: 'leader' | 'follower';
}

/** A range of bytes in a segment's file. */
export interface ByteRange {
  readonly path: string;
  readonly from: number;
  readonly end: number;
}

/** Dirty pages reached the disk. A power cut keeps those that write-back had got to. */
export interface Write extends Change {
  readonly by: 'writeBack' | 'flush' | 'powerCut';
  readonly ranges: readonly ByteRange[];
}

/** Pages that were not cached were read from the disk. */
export interface Load extends Change {
  readonly doneUs: InstantUs;
  readonly ranges: readonly ByteRange[];
}

/** How a Fetch found its first batch (LogSegment.translateOffset). */
export interface Lookup extends Change {
  readonly client: HostName;
  readonly offset: Offset;
  readonly baseOffset: Offset;
  /** The last index entry at or below the offset. Without one, the scan starts at the beginning of the file. */
  readonly entry: { readonly offset: Offset; readonly position: number } | null;
  /** The position of the first batch that it returned. */
  readonly position: number;
  readonly fetched: OffsetRange;
  /** How long it waited for the disk. */
  readonly waitedUs: number;
}

export type RemovalCause =
  | 'powerCut'
  | 'recovery'
  | 'truncation'
  // A follower's log ended below the leader's log start offset, so it started an empty one there.
  | 'logReset'
  | 'compaction'
  | 'retention.ms'
  | 'retention.bytes'
  | 'logStartOffset';

export interface Removal extends Change {
  readonly cause: RemovalCause;
  /** From the first removed batch to the last. It is null if only bytes that were not a batch were removed. */
  readonly offsets: OffsetRange | null;
  readonly segmentCount: number;
  /** Whether the removed batches are still drawn. */
  readonly isStruck: boolean;
}

export interface OpenedBatch {
  readonly path: string;
  readonly position: number;
  readonly sizeBytes: number;
  readonly offsets: OffsetRange;
  readonly leaderEpoch: number;
  readonly codec: CodecName | null;
  readonly hasValidCrc: boolean;
  readonly recordCount: number;
  /** The first records, each with its size before compression. */
  readonly records: readonly (RecordView & { readonly sizeBytes: number })[];
  /** The offsets of the adjacent batches. */
  readonly previous: Offset | null;
  readonly next: Offset | null;
}
