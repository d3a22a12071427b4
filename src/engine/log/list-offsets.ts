import type { Codecs } from '../kernel/codecs.ts';
import { NO_EPOCH, type EpochMs, type LeaderEpoch, type Offset } from '../kernel/units.ts';
import { readRecords, type BatchRecord } from '../protocol/record-batch.ts';
import { batchAt, indexOfOffset, indexOfPosition, maxTimestampAt, positionAt, type BatchEntry } from './batch-list.ts';
import { nextCorruptPosition } from './corruption.ts';
import { latestLeaderEpoch, segmentList, type LogState } from './log-state.ts';
import { lookupOffset, lookupTimestamp, NO_TIMESTAMP } from './segment-index.ts';
import { retentionTimestampMs, type Segment } from './segment.ts';

/** The special timestamps of ListOffsets. */
export const LATEST_TIMESTAMP = -1;
export const EARLIEST_TIMESTAMP = -2;
export const MAX_TIMESTAMP = -3;
export const EARLIEST_LOCAL_TIMESTAMP = -4;
const LATEST_TIERED_TIMESTAMP = -5;
const EARLIEST_PENDING_UPLOAD_TIMESTAMP = -6;

/** The first version of ListOffsets that accepts each special timestamp (ReplicaManager.timestampMinSupportedVersion). */
export const FIRST_VERSION_BY_TIMESTAMP: Readonly<Record<number, number>> = {
  [LATEST_TIMESTAMP]: 0,
  [EARLIEST_TIMESTAMP]: 0,
  [MAX_TIMESTAMP]: 7,
  [EARLIEST_LOCAL_TIMESTAMP]: 8,
  [LATEST_TIERED_TIMESTAMP]: 9,
  [EARLIEST_PENDING_UPLOAD_TIMESTAMP]: 11,
};

/** FileRecords.TimestampAndOffset. A missing timestamp or epoch is -1. */
export interface TimestampAndOffset {
  readonly timestampMs: EpochMs;
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

/**
 * Looks up an offset for ListOffsets (UnifiedLog.fetchOffsetByTimestamp). A normal timestamp finds the first record at
 * or after it. LATEST_TIMESTAMP returns the log end, which the broker caps at the high watermark. Returns null if
 * nothing matches, and CORRUPT_MESSAGE if the search reaches a corrupt range.
 */
export function offsetForTimestamp(
  log: LogState,
  timestampMs: number,
  codecs: Codecs,
): TimestampAndOffset | 'CORRUPT_MESSAGE' | null {
  switch (timestampMs) {
    case EARLIEST_TIMESTAMP:
    case EARLIEST_LOCAL_TIMESTAMP:
      return { timestampMs: NO_TIMESTAMP, offset: log.logStartOffset, leaderEpoch: earliestEpoch(log) };
    case LATEST_TIMESTAMP:
      return { timestampMs: NO_TIMESTAMP, offset: log.logEndOffset, leaderEpoch: latestLeaderEpoch(log) };
    case LATEST_TIERED_TIMESTAMP:
    case EARLIEST_PENDING_UPLOAD_TIMESTAMP:
      return { timestampMs: NO_TIMESTAMP, offset: -1, leaderEpoch: NO_EPOCH };
    case MAX_TIMESTAMP:
      return offsetOfMaxTimestamp(log, codecs);
    default:
      return searchTimestamp(log, timestampMs, codecs);
  }
}

/** Returns the first known epoch if it covers logStartOffset, or -1. */
function earliestEpoch(log: LogState): LeaderEpoch {
  const first = log.leaderEpochs[0];
  return first !== undefined && first.startOffset <= log.logStartOffset ? first.epoch : NO_EPOCH;
}

function offsetOfMaxTimestamp(log: LogState, codecs: Codecs): TimestampAndOffset | null {
  let newest = log.active;
  for (const segment of segmentList(log)) if (segment.maxTimestampMs > newest.maxTimestampMs) newest = segment;
  // If several segments share the maximum timestamp, the first one wins.
  const first = segmentList(log).find((segment) => segment.maxTimestampMs === newest.maxTimestampMs) ?? newest;
  for (let i = 0; i < first.batches.length; i++) {
    if (maxTimestampAt(first.batches, i) !== first.maxTimestampMs) continue;
    return firstRecord(batchAt(first.batches, i), codecs, (record) => record.timestamp === first.maxTimestampMs);
  }
  return null;
}

function searchTimestamp(
  log: LogState,
  timestampMs: EpochMs,
  codecs: Codecs,
): TimestampAndOffset | 'CORRUPT_MESSAGE' | null {
  const segment = segmentList(log).find((each) => retentionTimestampMs(each) >= timestampMs);
  if (segment === undefined) return null;
  const { position, first } = scanStart(segment, timestampMs, log.logStartOffset);
  const damagedAt = nextCorruptPosition(segment.damaged, position);
  for (let i = first; i < segment.batches.length; i++) {
    if (positionAt(segment.batches, i) > damagedAt) return 'CORRUPT_MESSAGE';
    if (maxTimestampAt(segment.batches, i) < timestampMs) continue;
    const found = firstRecord(
      batchAt(segment.batches, i),
      codecs,
      (record) => record.timestamp >= timestampMs && record.offset >= log.logStartOffset,
    );
    if (found !== null) return found;
  }
  return damagedAt === Infinity ? null : 'CORRUPT_MESSAGE';
}

/**
 * Returns where a timestamp search starts. All earlier batches are older or below the log start
 * (LogSegment.findOffsetByTimestamp).
 */
function scanStart(
  segment: Segment,
  timestampMs: EpochMs,
  startOffset: Offset,
): { readonly position: number; readonly first: number } {
  const { timeIndex, offsetIndex, batches, baseOffset } = segment;
  const older = lookupTimestamp(timeIndex, baseOffset, timestampMs);
  const { position } = lookupOffset(offsetIndex, baseOffset, Math.max(older.offset, startOffset));
  return { position, first: Math.max(indexOfPosition(batches, position), indexOfOffset(batches, startOffset)) };
}

/**
 * Returns the first matching record. For an unreadable batch it falls back to the header's last offset and maximum
 * timestamp.
 */
function firstRecord(
  batch: BatchEntry,
  codecs: Codecs,
  matches: (record: BatchRecord) => boolean,
): TimestampAndOffset | null {
  const read = readRecords(batch.bytes, codecs);
  if (!read.ok) return { timestampMs: batch.maxTimestampMs, offset: batch.lastOffset, leaderEpoch: batch.leaderEpoch };
  const record = read.records.find(matches);
  return record === undefined
    ? null
    : { timestampMs: record.timestamp, offset: record.offset, leaderEpoch: batch.leaderEpoch };
}
