import { assignFields, type Mutable } from '../kernel/mutable.ts';
import { assert } from '../kernel/assert.ts';
import { EMPTY_BYTES } from '../kernel/bytes.ts';
import { arrayPush } from '../kernel/persistent-array.ts';
import type { EpochMs, Offset } from '../kernel/units.ts';
import {
  bytesAt,
  emptyBatches,
  indexOfOffset,
  maxTimestampAt,
  positionAt,
  pushBatch,
  truncateBatches,
  lastOffsetAt,
  type BatchEntry,
  type BatchList,
} from './batch-list.ts';
import { corruptRangeAt, NO_CORRUPT_RANGES, truncateCorruptRanges, type CorruptRange } from './corruption.ts';
import { segmentPaths, type SegmentPaths } from './file-names.ts';
import { maxSegmentMs, type LogConfig } from './log-config.ts';
import { LOG_OWNER, type LogScope } from './log-scope.ts';
import {
  ABORTED_TXN_BYTES,
  appendAbortedTxn,
  encodeTxnIndex,
  truncateTxnIndex,
  type AbortedTxn,
  type TxnIndex,
} from './txn-index.ts';
import {
  emptyIndex,
  encodeOffsetEntry,
  encodeTimeEntry,
  fitsIndex,
  lastTimeEntry,
  maybeAppendTime,
  NO_TIMESTAMP,
  OFFSET_ENTRY_BYTES,
  offsetIndexIsFull,
  preallocatedBytes,
  TIME_ENTRY_BYTES,
  timeIndexIsFull,
  truncateIndex,
  type OffsetIndex,
  type OffsetIndexEntry,
  type TimeIndex,
} from './segment-index.ts';

/** LogSegment: a `.log` and its indexes. Positions count from the start of the `.log`. */
export interface Segment {
  readonly baseOffset: Offset;
  readonly sizeBytes: number;
  readonly batches: BatchList;
  /** The corrupt ranges between `batches` that were found at load, in order. Usually empty. */
  readonly damaged: readonly CorruptRange[];
  readonly offsetIndex: OffsetIndex;
  readonly timeIndex: TimeIndex;
  readonly txnIndex: TxnIndex;
  /**
   * Index files are created lazily at full size, and trimmed on a roll or close. Retention opens only the time index.
   */
  readonly indexFiles: 'absent' | 'timeIndexOnly' | 'trimmed' | 'preallocated';
  /** Truncated index entries stay in the files until new ones overwrite them. */
  readonly deferred: StaleIndexEntries;
  readonly maxIndexBytes: number;
  /** The maximum timestamp, or -1, and the last offset of its batch. `Simplified:` Kafka computes these lazily. */
  readonly maxTimestampMs: EpochMs;
  readonly offsetOfMaxTimestamp: Offset;
  /** The first batch's maximum timestamp, from which `segment.ms` counts. Null while the segment is empty. */
  readonly rollingTimestampMs: EpochMs | null;
  readonly bytesSinceLastIndexEntry: number;
  readonly createdMs: EpochMs;
  /** The time of the last write to the `.log`, used when records have no timestamp. */
  readonly lastModifiedMs: EpochMs;
  readonly rollJitterMs: number;
  readonly paths: SegmentPaths;
}

/** The number of stale entries after the live ones in each index file. Usually zero. */
export interface StaleIndexEntries {
  readonly offsets: number;
  readonly times: number;
}

const NO_STALE_ENTRIES: StaleIndexEntries = { offsets: 0, times: 0 };

/**
 * The batches of one append, from a Produce request or a Fetch response. Positions are relative to the start of the
 * set.
 */
export interface BatchSet {
  readonly batches: readonly BatchEntry[];
  readonly sizeBytes: number;
  readonly lastOffset: Offset;
  readonly maxTimestampMs: EpochMs;
}

/** Returns the state of an empty segment without creating files. */
export function emptySegment(
  dir: string,
  baseOffset: Offset,
  config: LogConfig,
  context: LogScope['context'],
): Segment {
  return {
    baseOffset,
    sizeBytes: 0,
    batches: emptyBatches(),
    damaged: NO_CORRUPT_RANGES,
    offsetIndex: emptyIndex(),
    timeIndex: emptyIndex(),
    txnIndex: null,
    indexFiles: 'absent',
    deferred: NO_STALE_ENTRIES,
    maxIndexBytes: config.segmentIndexBytes,
    maxTimestampMs: NO_TIMESTAMP,
    offsetOfMaxTimestamp: baseOffset,
    rollingTimestampMs: null,
    bytesSinceLastIndexEntry: 0,
    createdMs: context.nowMs,
    lastModifiedMs: context.nowMs,
    rollJitterMs:
      config.segmentJitterMs === 0
        ? 0
        : context.draw('segment-jitter') % Math.min(config.segmentJitterMs, config.segmentMs),
    paths: segmentPaths(dir, baseOffset),
  };
}

/** Creates an empty segment and its `.log`. The index files are created on the first append. */
export function createSegment(dir: string, baseOffset: Offset, config: LogConfig, scope: LogScope): Segment {
  const segment = emptySegment(dir, baseOffset, config, scope.context);
  scope.effects.push({ type: 'append', path: segment.paths.log, bytes: EMPTY_BYTES });
  return segment;
}

/** Extends the index files to their full size so that entries can be added. */
export function preallocateIndexes(segment: Segment, scope: LogScope): Segment {
  if (segment.indexFiles === 'preallocated') return segment;
  fillIndexFiles(segment, scope);
  return assignFields(copySegment(segment), { indexFiles: 'preallocated' });
}

/** Creates the time index file, as Kafka does when it reads a segment's maximum timestamp. */
export function openTimeIndex(segment: Segment, scope: LogScope): Segment {
  if (segment.indexFiles !== 'absent') return segment;
  scope.effects.push({ type: 'resize', path: segment.paths.timeIndex, sizeBytes: indexSizes(segment).timeIndex });
  return assignFields(copySegment(segment), { indexFiles: 'timeIndexOnly' });
}

/**
 * Returns whether an append needs a new segment because of size, age, a full index or offset overflow
 * (LogSegment.shouldRoll).
 */
export function shouldRoll(segment: Segment, set: BatchSet, config: LogConfig, nowMs: EpochMs): boolean {
  if (segment.sizeBytes > config.segmentBytes - set.sizeBytes) return true;
  if (
    segment.sizeBytes > 0 &&
    waitedForRollMs(segment, set.maxTimestampMs, nowMs) > maxSegmentMs(config) - segment.rollJitterMs
  )
    return true;
  if (
    offsetIndexIsFull(segment.offsetIndex, segment.maxIndexBytes) ||
    timeIndexIsFull(segment.timeIndex, segment.maxIndexBytes)
  )
    return true;
  return !fitsIndex(segment.baseOffset, set.lastOffset);
}

function waitedForRollMs(segment: Segment, setTimestampMs: EpochMs, nowMs: EpochMs): number {
  const first = segment.rollingTimestampMs;
  return first !== null && first >= 0 ? setTimestampMs - first : nowMs - segment.createdMs;
}

/**
 * Writes a set at the end (LogSegment.append). A batch is indexed when more than `index.interval.bytes` were written
 * since the last entry.
 */
export function appendToSegment(before: Segment, set: BatchSet, config: LogConfig, scope: LogScope): Segment {
  assert(set.batches.length > 0, 'a set with at least one batch');
  const segment = preallocateIndexes(before, scope);
  const next = copySegment(segment);
  for (const entry of set.batches) {
    next.batches = pushBatch(next.batches, atSegmentPosition(entry, segment.sizeBytes));
    scope.effects.push({ type: 'append', path: segment.paths.log, bytes: entry.bytes });
  }
  if (segment.sizeBytes === 0) next.rollingTimestampMs = set.batches[0]?.maxTimestampMs ?? null;
  next.lastModifiedMs = scope.context.nowMs;
  for (const entry of set.batches) {
    if (entry.maxTimestampMs > next.maxTimestampMs) {
      next.maxTimestampMs = entry.maxTimestampMs;
      next.offsetOfMaxTimestamp = entry.lastOffset;
    }
    if (next.bytesSinceLastIndexEntry > config.indexIntervalBytes) {
      addIndexEntries(next, { offset: entry.lastOffset, position: next.sizeBytes }, scope);
      next.bytesSinceLastIndexEntry = 0;
    }
    next.sizeBytes += entry.sizeBytes;
    next.bytesSinceLastIndexEntry += entry.sizeBytes;
  }
  return next;
}

/** Converts an entry's position from set-relative to segment-relative. */
function atSegmentPosition(entry: BatchEntry, setStartsAt: number): BatchEntry {
  return {
    baseOffset: entry.baseOffset,
    lastOffset: entry.lastOffset,
    position: setStartsAt + entry.position,
    sizeBytes: entry.sizeBytes,
    maxTimestampMs: entry.maxTimestampMs,
    leaderEpoch: entry.leaderEpoch,
    bytes: entry.bytes,
  };
}

/** Returns a mutable copy. It copies field by field because a spread would cost more than the rest of an append. */
export function copySegment(segment: Segment): Mutable<Segment> {
  return {
    baseOffset: segment.baseOffset,
    sizeBytes: segment.sizeBytes,
    batches: segment.batches,
    damaged: segment.damaged,
    offsetIndex: segment.offsetIndex,
    timeIndex: segment.timeIndex,
    txnIndex: segment.txnIndex,
    indexFiles: segment.indexFiles,
    deferred: segment.deferred,
    maxIndexBytes: segment.maxIndexBytes,
    maxTimestampMs: segment.maxTimestampMs,
    offsetOfMaxTimestamp: segment.offsetOfMaxTimestamp,
    rollingTimestampMs: segment.rollingTimestampMs,
    bytesSinceLastIndexEntry: segment.bytesSinceLastIndexEntry,
    createdMs: segment.createdMs,
    lastModifiedMs: segment.lastModifiedMs,
    rollJitterMs: segment.rollJitterMs,
    paths: segment.paths,
  };
}

function addIndexEntries(segment: Mutable<Segment>, entry: OffsetIndexEntry, scope: LogScope): void {
  const { offsets, times } = segment.deferred;
  const bytes = scope.context.allocate(OFFSET_ENTRY_BYTES);
  encodeOffsetEntry(bytes, 0, entry, segment.baseOffset);
  writeEntry(
    { path: segment.paths.index, position: segment.offsetIndex.length * OFFSET_ENTRY_BYTES, bytes },
    offsets,
    scope,
  );
  if (offsets > 0) segment.deferred = { offsets: offsets - 1, times };
  segment.offsetIndex = arrayPush(segment.offsetIndex, entry);
  addMaxTimestampEntry(segment, scope);
}

/** Adds the largest timestamp to the time index unless it is there already. */
function addMaxTimestampEntry(segment: Mutable<Segment>, scope: LogScope): void {
  const entry = { timestampMs: segment.maxTimestampMs, offset: segment.offsetOfMaxTimestamp };
  const timeIndex = maybeAppendTime(segment.timeIndex, entry, segment.baseOffset);
  if (timeIndex === segment.timeIndex) return;
  const { offsets, times } = segment.deferred;
  const bytes = scope.context.allocate(TIME_ENTRY_BYTES);
  encodeTimeEntry(bytes, 0, entry, segment.baseOffset);
  writeEntry(
    { path: segment.paths.timeIndex, position: segment.timeIndex.length * TIME_ENTRY_BYTES, bytes },
    times,
    scope,
  );
  if (times > 0) segment.deferred = { offsets, times: times - 1 };
  segment.timeIndex = timeIndex;
}

/** Writes an index entry after the live ones, overwriting a stale entry if there is one. */
function writeEntry(
  entry: { readonly path: string; readonly position: number; readonly bytes: Uint8Array },
  deferred: number,
  scope: LogScope,
): void {
  const { path, position, bytes } = entry;
  scope.effects.push(deferred === 0 ? { type: 'append', path, bytes } : { type: 'write', path, position, bytes });
}

function fillIndexFiles(segment: Segment, scope: LogScope): void {
  const sizes = indexSizes(segment);
  scope.effects.push({ type: 'resize', path: segment.paths.index, sizeBytes: sizes.index });
  scope.effects.push({ type: 'resize', path: segment.paths.timeIndex, sizeBytes: sizes.timeIndex });
}

/** Returns the preallocated sizes of the index files. */
function indexSizes({ maxIndexBytes }: Pick<Segment, 'maxIndexBytes'>): {
  readonly index: number;
  readonly timeIndex: number;
} {
  return {
    index: preallocatedBytes(maxIndexBytes, OFFSET_ENTRY_BYTES),
    timeIndex: preallocatedBytes(maxIndexBytes, TIME_ENTRY_BYTES),
  };
}

/** Appends aborted transactions to the `.txnindex`, creating it if needed (LogSegment.updateTxnIndex). */
export function appendToTxnIndex(segment: Segment, aborted: readonly AbortedTxn[], scope: LogScope): Segment {
  if (aborted.length === 0) return segment;
  let { txnIndex } = segment;
  for (const txn of aborted) txnIndex = appendAbortedTxn(txnIndex, txn);
  scope.effects.push({ type: 'append', path: segment.paths.txnIndex, bytes: encodeTxnIndex(aborted) });
  return assignFields(copySegment(segment), { txnIndex });
}

/**
 * Indexes the maximum timestamp and trims the indexes, on a roll or close. Index files that do not exist are not
 * created.
 */
export function sealIndexes(before: Segment, scope: LogScope): Segment {
  if (before.indexFiles === 'timeIndexOnly')
    scope.effects.push({ type: 'resize', path: before.paths.timeIndex, sizeBytes: 0 });
  if (before.indexFiles !== 'preallocated') return before;
  const segment = copySegment(before);
  addMaxTimestampEntry(segment, scope);
  scope.effects.push({
    type: 'resize',
    path: segment.paths.index,
    sizeBytes: segment.offsetIndex.length * OFFSET_ENTRY_BYTES,
  });
  scope.effects.push({
    type: 'resize',
    path: segment.paths.timeIndex,
    sizeBytes: segment.timeIndex.length * TIME_ENTRY_BYTES,
  });
  return assignFields(segment, { indexFiles: 'trimmed', deferred: NO_STALE_ENTRIES });
}

/**
 * Truncates the segment at the start of the batch that holds `offset` and prepares it to be the active segment
 * (LogSegment.truncateTo).
 */
export function truncateSegment(segment: Segment, offset: Offset, scope: LogScope): Segment {
  const retained = indexOfOffset(segment.batches, offset);
  const lost = corruptRangeAt(segment.damaged, offset);
  const cutAt =
    lost?.position ?? (retained === segment.batches.length ? segment.sizeBytes : positionAt(segment.batches, retained));
  const batches = truncateBatches(segment.batches, retained);
  const offsetIndex = truncateIndex(segment.offsetIndex, offset);
  const timeIndex = truncateIndex(segment.timeIndex, offset);
  const txnIndex = truncateTxnIndex(segment.txnIndex, offset);
  truncateIndexFiles(segment, txnIndex, scope);
  if (cutAt < segment.sizeBytes) scope.effects.push({ type: 'resize', path: segment.paths.log, sizeBytes: cutAt });
  const cut: Segment = assignFields(copySegment(segment), {
    batches,
    damaged: truncateCorruptRanges(segment.damaged, cutAt),
    offsetIndex,
    timeIndex,
    txnIndex,
    sizeBytes: cutAt,
    indexFiles: 'preallocated',
    deferred: staleEntriesOf(segment, { offsetIndex, timeIndex }),
    bytesSinceLastIndexEntry: 0,
    createdMs: cutAt === 0 ? scope.context.nowMs : segment.createdMs,
    lastModifiedMs: cutAt < segment.sizeBytes ? scope.context.nowMs : segment.lastModifiedMs,
    rollingTimestampMs: cutAt === 0 ? null : segment.rollingTimestampMs,
  });
  return segment.maxTimestampMs >= 0 ? { ...cut, ...largestTimestamp(cut) } : cut;
}

/** Truncates the `.txnindex`. The other indexes keep their stale entries and are extended to full size. */
function truncateIndexFiles(segment: Segment, txnIndex: TxnIndex, scope: LogScope): void {
  const { paths } = segment;
  if (txnIndex !== segment.txnIndex)
    scope.effects.push({
      type: 'resize',
      path: paths.txnIndex,
      sizeBytes: (txnIndex?.length ?? 0) * ABORTED_TXN_BYTES,
    });
  fillIndexFiles(segment, scope);
}

function staleEntriesOf(
  { offsetIndex, timeIndex, deferred }: Segment,
  cut: Pick<Segment, 'offsetIndex' | 'timeIndex'>,
): StaleIndexEntries {
  if (cut.offsetIndex.length === offsetIndex.length && cut.timeIndex.length === timeIndex.length) return deferred;
  return {
    offsets: offsetIndex.length - cut.offsetIndex.length + deferred.offsets,
    times: timeIndex.length - cut.timeIndex.length + deferred.times,
  };
}

/**
 * Returns the maximum timestamp from the last time index entry and the batches after it
 * (LogSegment.readLargestTimestamp).
 */
function largestTimestamp(segment: Segment): Pick<Segment, 'maxTimestampMs' | 'offsetOfMaxTimestamp'> {
  const last = lastTimeEntry(segment.timeIndex, segment.baseOffset);
  let maxTimestampMs = last.timestampMs;
  let offsetOfMaxTimestamp = last.offset;
  for (let i = indexOfOffset(segment.batches, last.offset); i < segment.batches.length; i++) {
    if (maxTimestampAt(segment.batches, i) <= maxTimestampMs) continue;
    maxTimestampMs = maxTimestampAt(segment.batches, i);
    offsetOfMaxTimestamp = lastOffsetAt(segment.batches, i);
  }
  return { maxTimestampMs, offsetOfMaxTimestamp };
}

/** The files that a segment has on the disk. */
export function filesOfSegment({ paths, indexFiles, txnIndex }: Segment): string[] {
  const files = [paths.log];
  if (indexFiles !== 'absent' && indexFiles !== 'timeIndexOnly') files.push(paths.index);
  if (indexFiles !== 'absent') files.push(paths.timeIndex);
  if (txnIndex !== null) files.push(paths.txnIndex);
  return files;
}

/** Flushes the `.log` and indexes under one operation id and returns the number of files. */
export function flushSegment(
  segment: Segment,
  flush: { readonly operation: number; readonly isBlocking?: true },
  scope: LogScope,
): number {
  const paths = filesOfSegment(segment);
  for (const path of paths) scope.effects.push({ type: 'flush', owner: LOG_OWNER, ...flush, path });
  return paths.length;
}

/** One past the last offset in the segment; its base offset when empty. */
export function nextOffset(segment: Segment): Offset {
  return segment.batches.length === 0
    ? segment.baseOffset
    : lastOffsetAt(segment.batches, segment.batches.length - 1) + 1;
}

/** Returns the timestamp that retention uses: the maximum record timestamp, or else the last write time. */
export function retentionTimestampMs(segment: Segment): EpochMs {
  return segment.maxTimestampMs >= 0 ? segment.maxTimestampMs : segment.lastModifiedMs;
}

/** Bytes of the batches [from, to) of a segment, in order. */
export function batchBytes(segment: Segment, from: number, to: number): Uint8Array[] {
  const bytes: Uint8Array[] = [];
  for (let i = from; i < to; i++) bytes.push(bytesAt(segment.batches, i));
  return bytes;
}
