import { assignFields, type Mutable } from '../kernel/mutable.ts';
import { arrayForEach, arrayGet, type PersistentArray } from '../kernel/persistent-array.ts';
import type { EpochMs, LeaderEpoch, Offset, PartitionId, Uuid } from '../kernel/units.ts';
import { indexOfOffset, positionAt } from './batch-list.ts';
import { encodeEpochCheckpoint, writeTextAtomically } from './checkpoint-files.ts';
import {
  assignEpochStart,
  endOffsetFor,
  latestEpoch,
  truncateEpochsFromEnd,
  type EpochCache,
  type EpochEnd,
} from './epoch-cache.ts';
import { LEADER_EPOCH_CHECKPOINT, logDirName } from './file-names.ts';
import type { LogConfig } from './log-config.ts';
import type { LogScope } from './log-scope.ts';
import { onHighWatermarkUpdated, type ProducerStore } from './producer-store.ts';
import { nextOffset, type Segment } from './segment.ts';
import { firstUnstableOffset, NO_TRANSACTIONS } from './transactions.ts';

/**
 * One replica's log (UnifiedLog and LocalLog). `logEndOffset` and `highWatermark` are exclusive, and logStartOffset <=
 * highWatermark <= logEndOffset always holds.
 */
export interface LogState {
  /** The directory: `orders-0`, or `data-1/orders-0` on a broker with several log dirs. */
  readonly dir: string;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly topicId: Uuid | null;
  /** The log's id within its broker, from 1. Flush operation ids encode it. */
  readonly logId: number;
  readonly config: LogConfig;
  /**
   * The rolled segments in offset order. The active segment is stored separately because it changes on every append.
   */
  readonly rolled: PersistentArray<Segment>;
  readonly active: Segment;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly highWatermark: Offset;
  /** The first offset that may be unflushed. Recovery after an unclean shutdown starts in its segment. */
  readonly recoveryPoint: Offset;
  readonly leaderEpochs: EpochCache;
  readonly producers: ProducerStore;
  readonly pendingFlushes: readonly PendingFlush[];
  readonly nextOperation: number;
  readonly lastFlushedMs: EpochMs;
  /** Files renamed to `.deleted` that are removed after `file.delete.delay.ms`, oldest first. */
  readonly deletions: readonly PendingDeletion[];
}

export interface PendingFlush {
  readonly operation: number;
  /** The recovery point once this flush completes. */
  readonly recoveryPoint: Offset;
  readonly filesLeft: number;
  readonly by: 'append' | 'scheduler' | 'roll';
}

export interface PendingDeletion {
  readonly dueMs: EpochMs;
  readonly paths: readonly string[];
}

/** An offset and its position in a segment (LogOffsetMetadata). */
export interface OffsetPosition {
  readonly offset: Offset;
  readonly segmentBaseOffset: Offset;
  readonly positionInSegment: number;
}

/** Returns the log's name for messages, such as `orders-0`. */
export function logName(log: Pick<LogState, 'topic' | 'partition'>): string {
  return logDirName(log.topic, log.partition);
}

export function segmentCount(log: LogState): number {
  return log.rolled.length + 1;
}

/** Segment by index, ascending; the last one is active. Undefined outside [0, segmentCount). */
export function segmentAt(log: LogState, index: number): Segment | undefined {
  return index === log.rolled.length ? log.active : arrayGet(log.rolled, index);
}

export function segmentList(log: LogState): Segment[] {
  const list: Segment[] = [];
  arrayForEach(log.rolled, (segment) => list.push(segment));
  list.push(log.active);
  return list;
}

/** Index of the last segment whose base is at or below `offset`, or -1 (LogSegments.floorSegment). */
export function floorSegmentIndex(log: LogState, offset: Offset): number {
  if (log.active.baseOffset <= offset) return log.rolled.length;
  let low = 0;
  let high = log.rolled.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((arrayGet(log.rolled, middle)?.baseOffset ?? 0) <= offset) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Bytes of all `.log` files. */
export function logSizeBytes(log: LogState): number {
  let sizeBytes = log.active.sizeBytes;
  arrayForEach(log.rolled, (segment) => (sizeBytes += segment.sizeBytes));
  return sizeBytes;
}

/** Returns the start position of the batch that holds `offset`, or the end of the active segment for the log end. */
export function positionOf(log: LogState, offset: Offset): OffsetPosition {
  const first = Math.max(0, floorSegmentIndex(log, offset));
  for (let i = first; i < segmentCount(log); i++) {
    const segment = segmentAt(log, i) ?? log.active;
    const at = indexOfOffset(segment.batches, offset);
    if (at < segment.batches.length)
      return { offset, segmentBaseOffset: segment.baseOffset, positionInSegment: positionAt(segment.batches, at) };
  }
  return { offset, segmentBaseOffset: log.active.baseOffset, positionInSegment: log.active.sizeBytes };
}

/**
 * Sets the high watermark, clamped to [logStartOffset, logEndOffset] (UnifiedLog.updateHighWatermark). It may decrease.
 * Returns the same state if nothing changes.
 */
export function updateHighWatermark(log: LogState, offset: Offset): LogState {
  const highWatermark = Math.min(Math.max(offset, log.logStartOffset), log.logEndOffset);
  if (highWatermark === log.highWatermark) return log;
  const next = copyLog(log);
  next.highWatermark = highWatermark;
  if (log.producers.transactions !== NO_TRANSACTIONS)
    next.producers = onHighWatermarkUpdated(log.producers, highWatermark);
  return next;
}

/**
 * Returns a mutable copy. It copies field by field because this is a broker's hottest copy and a spread is about 30
 * times slower.
 */
export function copyLog(log: LogState): Mutable<LogState> {
  return {
    dir: log.dir,
    topic: log.topic,
    partition: log.partition,
    topicId: log.topicId,
    logId: log.logId,
    config: log.config,
    rolled: log.rolled,
    active: log.active,
    logStartOffset: log.logStartOffset,
    logEndOffset: log.logEndOffset,
    highWatermark: log.highWatermark,
    recoveryPoint: log.recoveryPoint,
    leaderEpochs: log.leaderEpochs,
    producers: log.producers,
    pendingFlushes: log.pendingFlushes,
    nextOperation: log.nextOperation,
    lastFlushedMs: log.lastFlushedMs,
    deletions: log.deletions,
  };
}

/** Applies a new config (UnifiedLog.updateConfig). Existing segments keep their index size and jitter. */
export function withLogConfig(log: LogState, config: LogConfig): LogState {
  return assignFields(copyLog(log), { config });
}

/**
 * Returns the offset below which every transaction is complete, which bounds read_committed reads
 * (UnifiedLog.lastStableOffset). It is the first unstable offset, clamped to [logStartOffset, highWatermark].
 *
 * Truncating into a compacted range can leave an open transaction with no records at or after its start. As in Kafka
 * (LocalLog.read), that transaction holds nothing back.
 */
export function lastStableOffset(log: LogState): Offset {
  const { transactions } = log.producers;
  const firstUnstable = transactions === NO_TRANSACTIONS ? null : firstUnstableOffset(transactions);
  if (firstUnstable === null) return log.highWatermark;
  const offset = Math.max(firstUnstable, log.logStartOffset);
  return offset < endOfRecords(log) ? Math.min(offset, log.highWatermark) : log.highWatermark;
}

/** Returns the offset after the last stored record. It can be below the log end after compaction or truncation. */
function endOfRecords(log: LogState): Offset {
  for (let i = log.rolled.length; i >= 0; i--) {
    const segment = segmentAt(log, i);
    if (segment !== undefined && segment.batches.length > 0) return nextOffset(segment);
  }
  return log.logStartOffset;
}

/**
 * Records an epoch's start offset and rewrites the checkpoint if the cache changed
 * (UnifiedLog.maybeAssignEpochStartOffset).
 */
export function assignEpoch(
  log: LogState,
  epoch: LeaderEpoch,
  startOffset: Offset,
  scope: Pick<LogScope, 'effects'>,
): LogState {
  return withEpochs(log, assignEpochStart(log.leaderEpochs, { epoch, startOffset }), scope);
}

/** Replaces the epoch cache and rewrites the checkpoint if it changed. */
export function withEpochs(log: LogState, leaderEpochs: EpochCache, scope: Pick<LogScope, 'effects'>): LogState {
  if (leaderEpochs === log.leaderEpochs) return log;
  writeEpochCheckpoint(log.dir, leaderEpochs, scope);
  return assignFields(copyLog(log), { leaderEpochs });
}

export function writeEpochCheckpoint(dir: string, leaderEpochs: EpochCache, scope: Pick<LogScope, 'effects'>): void {
  writeTextAtomically(`${dir}/${LEADER_EPOCH_CHECKPOINT}`, encodeEpochCheckpoint(leaderEpochs), scope);
}

/** Drops the epochs that start at or after the log end. `truncateTo` does this even when it removes no records. */
export function dropEpochsBeyondEnd(log: LogState, scope: Pick<LogScope, 'effects'>): LogState {
  return withEpochs(log, truncateEpochsFromEnd(log.leaderEpochs, log.logEndOffset), scope);
}

/** The latest leader epoch this log knows, -1 if none. */
export function latestLeaderEpoch(log: LogState): LeaderEpoch {
  return latestEpoch(log.leaderEpochs);
}

/**
 * Returns the OffsetsForLeaderEpoch result: the latest epoch at or below `epoch` and its end offset, or -1 for both.
 */
export function endOffsetForEpoch(log: LogState, epoch: LeaderEpoch): EpochEnd {
  return endOffsetFor(log.leaderEpochs, epoch, log.logEndOffset);
}
