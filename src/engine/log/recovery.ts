import { copySegment, type Segment } from './segment.ts';
import { assignFields } from '../kernel/mutable.ts';
import { arrayPush } from '../kernel/persistent-array.ts';
import { MAX_INT, NO_EPOCH, type Offset } from '../kernel/units.ts';
import {
  BATCH_OVERHEAD_BYTES,
  batchError,
  batchSizeBytes,
  LOG_OVERHEAD_BYTES,
  magic,
  producerId,
  recordCount,
} from '../protocol/record-batch.ts';
import { batchEntry, MAGIC_AT, producerHeader } from './batch-header.ts';
import { batchesFrom, type BatchEntry } from './batch-list.ts';
import { NO_CORRUPT_RANGES } from './corruption.ts';
import { assignEpochStart, latestEpoch, type EpochCache } from './epoch-cache.ts';
import type { LogConfig } from './log-config.ts';
import type { LogScope } from './log-scope.ts';
import { updateMapEndOffset, applyBatches, type ProducerStore } from './producer-store.ts';
import {
  emptyIndex,
  encodeOffsetIndex,
  encodeTimeIndex,
  lastTimeEntry,
  maybeAppendTime,
  NO_TIMESTAMP,
  type OffsetIndex,
  type TimeIndex,
} from './segment-index.ts';
import { appendAbortedTxn, encodeTxnIndex, type TxnIndex } from './txn-index.ts';

/** The smallest valid length field in any message format. A smaller one is treated as corruption. */
const MIN_BATCH_LENGTH = 14;
const MAGIC = 2;

/**
 * Returns the batch at `position` of a `.log`, or null at the end of the file or for a partial or invalid batch
 * (FileLogInputStream).
 */
export function batchBytesAt(file: Uint8Array, position: number): Uint8Array | null {
  if (position >= file.length - (MAGIC_AT + 1)) return null;
  const header = file.subarray(position, position + LOG_OVERHEAD_BYTES);
  const sizeBytes = batchSizeBytes(header);
  if (sizeBytes - LOG_OVERHEAD_BYTES < MIN_BATCH_LENGTH || position + sizeBytes > file.length) return null;
  return file.subarray(position, position + sizeBytes);
}

/** The offsets that a segment may hold, from its base up to the next segment's. */
export interface SegmentBounds {
  readonly from: Offset;
  readonly below: Offset;
}

/**
 * Why recovery truncated a segment: a partial batch, an invalid length, magic, CRC or offset, or a preceding control
 * batch with no readable marker.
 */
export type TruncationCause = 'incompleteBatch' | 'recordSize' | 'magic' | 'crc' | 'offset' | 'controlRecord';

export interface RecoveredSegment {
  readonly segment: Segment;
  readonly leaderEpochs: EpochCache;
  readonly producers: ProducerStore;
  readonly truncatedBytes: number;
  /** Null if nothing was truncated. */
  readonly cut: TruncationCause | null;
}

/** The input for recovering a segment: its `.log` and the state after the earlier segments. */
export interface RecoverySource {
  readonly file: Uint8Array;
  /** Base of the next segment, `Infinity` for the last one. */
  readonly nextBaseOffset: Offset;
  readonly leaderEpochs: EpochCache;
  readonly producers: ProducerStore;
  readonly config: LogConfig;
}

/**
 * Scans a segment's `.log`, truncates it at the first batch with a bad size or CRC, and rebuilds its indexes
 * (LogSegment.recover). Only epochs above the latest known one are recorded. `Simplified:` an offset that decreases,
 * overflows the index or reaches the next segment also invalidates a batch. Kafka checks the order of offsets only
 * when it indexes them, and splits a segment that overflows.
 */
export function recoverSegment(segment: Segment, source: RecoverySource, scope: LogScope): RecoveredSegment {
  const { baseOffset, paths } = segment;
  const rebuilt = rebuild(segment, source);
  const truncatedBytes = source.file.length - rebuilt.sizeBytes;
  if (truncatedBytes > 0) scope.effects.push({ type: 'resize', path: paths.log, sizeBytes: rebuilt.sizeBytes });
  scope.effects.push({ type: 'replace', path: paths.index, bytes: encodeOffsetIndex(rebuilt.offsetIndex, baseOffset) });
  scope.effects.push({ type: 'replace', path: paths.timeIndex, bytes: encodeTimeIndex(rebuilt.timeIndex, baseOffset) });
  if (rebuilt.txnIndex !== null)
    scope.effects.push({ type: 'replace', path: paths.txnIndex, bytes: encodeTxnIndex(rebuilt.txnIndex) });
  const recovered: Segment = assignFields(copySegment(segment), {
    damaged: NO_CORRUPT_RANGES,
    batches: batchesFrom(rebuilt.entries),
    sizeBytes: rebuilt.sizeBytes,
    offsetIndex: rebuilt.offsetIndex,
    timeIndex: rebuilt.timeIndex,
    txnIndex: rebuilt.txnIndex,
    indexFiles: 'trimmed',
    maxTimestampMs: rebuilt.maxTimestampMs,
    offsetOfMaxTimestamp: rebuilt.offsetOfMaxTimestamp,
    rollingTimestampMs: rebuilt.rollingTimestampMs,
    lastModifiedMs: truncatedBytes > 0 ? scope.context.nowMs : segment.lastModifiedMs,
  });
  const { leaderEpochs, producers } = rebuilt;
  return { segment: recovered, leaderEpochs, producers, truncatedBytes, cut: truncatedBytes > 0 ? rebuilt.cut : null };
}

interface RebuildState {
  readonly entries: BatchEntry[];
  sizeBytes: number;
  offsetIndex: OffsetIndex;
  timeIndex: TimeIndex;
  txnIndex: TxnIndex;
  maxTimestampMs: number;
  offsetOfMaxTimestamp: Offset;
  rollingTimestampMs: number | null;
  leaderEpochs: EpochCache;
  producers: ProducerStore;
  cut: TruncationCause | null;
}

function rebuild(segment: Segment, source: RecoverySource): RebuildState {
  const { baseOffset } = segment;
  const rebuilt = initialRebuildState(segment, source);
  let lastIndexedAt = 0;
  while (rebuilt.cut === null) {
    const bytes = batchBytesAt(source.file, rebuilt.sizeBytes);
    rebuilt.cut = bytes === null ? endReason(source.file, rebuilt.sizeBytes) : batchReason(bytes);
    if (bytes === null || rebuilt.cut !== null) break;
    const entry = batchEntry(bytes, rebuilt.sizeBytes);
    if (!offsetsAreValid(rebuilt.entries, entry, { from: baseOffset, below: source.nextBaseOffset })) {
      rebuilt.cut = 'offset';
      break;
    }
    updateMaxTimestamp(rebuilt, entry);
    if (entry.position - lastIndexedAt > source.config.indexIntervalBytes) {
      rebuilt.offsetIndex = arrayPush(rebuilt.offsetIndex, { offset: entry.lastOffset, position: entry.position });
      appendTimeEntry(rebuilt, baseOffset);
      lastIndexedAt = entry.position;
    }
    rebuilt.entries.push(entry);
    rebuilt.sizeBytes += bytes.length;
    if (entry.leaderEpoch > NO_EPOCH && entry.leaderEpoch > latestEpoch(rebuilt.leaderEpochs)) {
      rebuilt.leaderEpochs = assignEpochStart(rebuilt.leaderEpochs, {
        epoch: entry.leaderEpoch,
        startOffset: entry.baseOffset,
      });
    }
    updateProducerState(rebuilt, entry);
  }
  appendTimeEntry(rebuilt, baseOffset);
  return rebuilt;
}

function initialRebuildState(segment: Segment, source: RecoverySource): RebuildState {
  return {
    entries: [],
    sizeBytes: 0,
    offsetIndex: emptyIndex(),
    timeIndex: emptyIndex(),
    // An existing `.txnindex` is emptied, not deleted.
    txnIndex: segment.txnIndex === null ? null : [],
    maxTimestampMs: NO_TIMESTAMP,
    offsetOfMaxTimestamp: segment.baseOffset,
    rollingTimestampMs: null,
    leaderEpochs: source.leaderEpochs,
    producers: source.producers,
    cut: null,
  };
}

/** Returns why there is no complete batch at `position`, or null at the exact end of the file. */
function endReason(file: Uint8Array, position: number): TruncationCause | null {
  if (position === file.length) return null;
  if (position >= file.length - (MAGIC_AT + 1)) return 'incompleteBatch';
  return batchSizeBytes(file.subarray(position, position + LOG_OVERHEAD_BYTES)) - LOG_OVERHEAD_BYTES < MIN_BATCH_LENGTH
    ? 'recordSize'
    : 'incompleteBatch';
}

function batchReason(bytes: Uint8Array): TruncationCause | null {
  if (batchError(bytes) === null) return null;
  if (magic(bytes) !== MAGIC) return 'magic';
  return bytes.length < BATCH_OVERHEAD_BYTES ? 'recordSize' : 'crc';
}

/**
 * Applies a batch to producer state (LogSegment.updateProducerState). An unreadable control batch is retained, but the
 * log is truncated after it.
 */
function updateProducerState(rebuilt: RebuildState, entry: BatchEntry): void {
  const endOffset = entry.lastOffset + 1;
  if (producerId(entry.bytes) < 0) {
    rebuilt.producers = updateMapEndOffset(rebuilt.producers, endOffset);
    return;
  }
  const header = producerHeader(entry.bytes);
  if (header.isControl && header.marker === null && recordCount(entry.bytes) > 0) {
    rebuilt.cut = 'controlRecord';
    return;
  }
  const { store, aborted } = applyBatches(rebuilt.producers, [header], endOffset);
  rebuilt.producers = store;
  for (const txn of aborted) rebuilt.txnIndex = appendAbortedTxn(rebuilt.txnIndex, txn);
}

/** Checks a batch's offsets, because the CRC does not cover the base offset. */
export function offsetsAreValid(before: readonly BatchEntry[], entry: BatchEntry, range: SegmentBounds): boolean {
  if (entry.baseOffset < range.from || entry.lastOffset < entry.baseOffset) return false;
  if (entry.lastOffset >= range.below || entry.lastOffset - range.from > MAX_INT) return false;
  return entry.baseOffset > (before[before.length - 1]?.lastOffset ?? -1);
}

function updateMaxTimestamp(rebuilt: RebuildState, entry: BatchEntry): void {
  if (rebuilt.rollingTimestampMs === null) rebuilt.rollingTimestampMs = entry.maxTimestampMs;
  if (entry.maxTimestampMs <= rebuilt.maxTimestampMs) return;
  rebuilt.maxTimestampMs = entry.maxTimestampMs;
  rebuilt.offsetOfMaxTimestamp = entry.lastOffset;
}

function appendTimeEntry(rebuilt: RebuildState, baseOffset: Offset): void {
  const last = lastTimeEntry(rebuilt.timeIndex, baseOffset);
  if (rebuilt.maxTimestampMs <= last.timestampMs) return;
  rebuilt.timeIndex = maybeAppendTime(
    rebuilt.timeIndex,
    { timestampMs: rebuilt.maxTimestampMs, offset: rebuilt.offsetOfMaxTimestamp },
    baseOffset,
  );
}
