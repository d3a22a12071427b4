import type { FlippedBit } from '../kernel/system.ts';
import type { Offset } from '../kernel/units.ts';
import { batchAt, bytesAt, indexOfOffset, indexOfPosition, positionAt } from './batch-list.ts';
import { corruptRangeAt, nextCorruptPosition } from './corruption.ts';
import {
  floorSegmentIndex,
  logName,
  positionOf,
  segmentAt,
  segmentCount,
  segmentList,
  type LogState,
} from './log-state.ts';
import { firstEntryFrom, lookupOffset } from './segment-index.ts';
import { batchBytes, type Segment } from './segment.ts';
import { collectAbortedTxns, type AbortedTxn } from './txn-index.ts';

export interface ReadRequest {
  readonly startOffset: Offset;
  readonly maxBytes: number;
  /** The exclusive limit: the log end for a follower, and the high watermark or last stable offset for a consumer. */
  readonly upperBound: Offset;
  /** Whether to return the first batch even if it exceeds `maxBytes`. */
  readonly minOneMessage: boolean;
}

export interface ReadData {
  readonly error: null;
  /**
   * Complete batches, starting with the one that holds `startOffset` or the next existing offset. They share the log's
   * bytes.
   */
  readonly batches: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** The file and position of the first batch. Meaningless if there are no batches. */
  readonly path: string;
  readonly position: number;
  /** True if the first batch did not fit in `maxBytes`. */
  readonly firstEntryIncomplete: boolean;
}

export type ReadResult =
  | ReadData
  | { readonly error: 'OFFSET_OUT_OF_RANGE' | 'CORRUPT_MESSAGE'; readonly message: string };

const EMPTY_READ: ReadData = {
  error: null,
  batches: [],
  sizeBytes: 0,
  path: '',
  position: 0,
  firstEntryIncomplete: false,
};

/**
 * Reads batches from one segment (UnifiedLog.read). It returns OFFSET_OUT_OF_RANGE outside the log, nothing at or above
 * the bound, and CORRUPT_MESSAGE inside a corrupt range. `Simplified:` only complete batches are returned, whereas
 * Kafka may truncate the last one.
 */
export function readLog(log: LogState, request: ReadRequest): ReadResult {
  const { startOffset, upperBound } = request;
  if (startOffset < log.logStartOffset) {
    return outOfRange(log, startOffset, `but we only have log segments starting from offset: ${log.logStartOffset}.`);
  }
  if (startOffset > log.logEndOffset)
    return outOfRange(log, startOffset, `but we only have log segments upto ${log.logEndOffset}.`);
  if (startOffset >= upperBound) return EMPTY_READ;
  for (let i = Math.max(0, floorSegmentIndex(log, startOffset)); i < segmentCount(log); i++) {
    const segment = segmentAt(log, i) ?? log.active;
    const damage = corruptRangeAt(segment.damaged, startOffset);
    if (damage !== undefined) return corrupt(segment, damage.position);
    const first = indexOfOffset(segment.batches, startOffset);
    if (first < segment.batches.length) return readSegment(segment, first, request);
  }
  return EMPTY_READ;
}

function readSegment(segment: Segment, first: number, request: ReadRequest): ReadResult {
  const startPosition = positionAt(segment.batches, first);
  let end = indexOfOffset(segment.batches, request.upperBound);
  if (segment.damaged.length > 0)
    end = Math.min(end, indexOfPosition(segment.batches, nextCorruptPosition(segment.damaged, startPosition)));
  if (first >= end) return EMPTY_READ;
  const firstSize = bytesAt(segment.batches, first).length;
  const limit = request.minOneMessage ? Math.max(request.maxBytes, firstSize) : request.maxBytes;
  if (limit < firstSize) return { ...EMPTY_READ, firstEntryIncomplete: true };
  const last = lastWithin(segment, { first, end, endPosition: startPosition + limit });
  const sizeBytes = positionAt(segment.batches, last) + bytesAt(segment.batches, last).length - startPosition;
  return {
    error: null,
    batches: batchBytes(segment, first, last + 1),
    sizeBytes,
    path: segment.paths.log,
    position: startPosition,
    firstEntryIncomplete: false,
  };
}

/** Returns the last batch in [first, end) that ends at or before `endPosition`. The first one always does. */
function lastWithin(
  segment: Segment,
  range: { readonly first: number; readonly end: number; readonly endPosition: number },
): number {
  let low = range.first;
  let high = range.end - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    const endsAt = positionAt(segment.batches, middle) + bytesAt(segment.batches, middle).length;
    if (endsAt <= range.endPosition) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Returns the error that ReplicaManager.readFromLog gives for FileLogInputStream's CorruptRecordException. */
function corrupt(segment: Segment, position: number): ReadResult {
  return {
    error: 'CORRUPT_MESSAGE',
    message: `Found no sound record batch at position ${position} in file ${segment.paths.log}.`,
  };
}

function outOfRange(log: LogState, offset: Offset, rest: string): ReadResult {
  return {
    error: 'OFFSET_OUT_OF_RANGE',
    message: `Received request for offset ${offset} for partition ${logName(log)}, ${rest}`,
  };
}

/** The header bytes up to and including the magic, which a reader uses to find the next batch. */
const HEADER_UP_TO_MAGIC_BYTES = 17;

/**
 * Returns the position of the first batch with a flipped header bit that a read from `startOffset` would scan, starting
 * at its offset index entry. Returns `Infinity` if there is none.
 */
export function firstCorruptHeader(log: LogState, startOffset: Offset, flipped: readonly FlippedBit[]): number {
  const { segmentBaseOffset } = positionOf(log, startOffset);
  const { batches, offsetIndex, baseOffset } = segmentAt(log, floorSegmentIndex(log, segmentBaseOffset)) ?? log.active;
  const from = lookupOffset(offsetIndex, baseOffset, startOffset).position;
  let first = Infinity;
  for (const { position } of flipped) {
    const holder = indexOfPosition(batches, position + 1) - 1;
    const startsAt = holder < 0 ? Infinity : positionAt(batches, holder);
    if (startsAt >= from && position - startsAt < HEADER_UP_TO_MAGIC_BYTES) first = Math.min(first, startsAt);
  }
  return first;
}

/**
 * Returns the aborted transactions that a read_committed consumer needs for `read`. The upper bound comes from the
 * offset index, so the list may include extra ones (LocalLog.addAbortedTransactions).
 */
export function abortedTransactions(log: LogState, read: ReadData, startOffset: Offset): readonly AbortedTxn[] {
  if (read.path === '') return NONE_ABORTED;
  let at = Math.max(0, floorSegmentIndex(log, startOffset));
  while (segmentAt(log, at) !== undefined && segmentAt(log, at)?.paths.log !== read.path) at += 1;
  const segment = segmentAt(log, at);
  if (segment === undefined) return NONE_ABORTED;
  const unread = firstEntryFrom(segment.offsetIndex, read.position + read.sizeBytes);
  const upperBound = unread?.offset ?? segmentAt(log, at + 1)?.baseOffset ?? log.logEndOffset;
  return abortedFrom(log, at, { fetchOffset: startOffset, upperBound });
}

/**
 * Returns the aborted transactions that start below `below`, from the segment of `from` onwards. Those that ended below
 * the log start are omitted (UnifiedLog.collectAbortedTransactions).
 */
export function abortedBetween(log: LogState, from: Offset, below: Offset): readonly AbortedTxn[] {
  return abortedFrom(log, Math.max(0, floorSegmentIndex(log, from)), {
    fetchOffset: log.logStartOffset,
    upperBound: below,
  });
}

function abortedFrom(
  log: LogState,
  firstSegment: number,
  range: { readonly fetchOffset: Offset; readonly upperBound: Offset },
): readonly AbortedTxn[] {
  const aborted: AbortedTxn[] = [];
  for (let at = firstSegment; at < segmentCount(log); at++) {
    const found = collectAbortedTxns(segmentAt(log, at)?.txnIndex ?? null, range);
    for (const txn of found.aborted) aborted.push(txn);
    if (found.isComplete) break;
  }
  return aborted;
}

const NONE_ABORTED: readonly AbortedTxn[] = [];

/**
 * Returns all batches with an offset in [from, to), across segments. It is for projections and invariants, not for
 * serving fetches.
 */
export function batchesBetween(log: LogState, from: Offset, to: Offset): readonly Uint8Array[] {
  return segmentList(log).flatMap((segment) => {
    if (segment.baseOffset >= to) return [];
    const first = indexOfOffset(segment.batches, from);
    const end = indexOfOffset(segment.batches, to);
    // Include a batch that straddles `to`.
    const straddles = end < segment.batches.length && baseOffsetAt(segment, end) < to;
    return batchBytes(segment, first, straddles ? end + 1 : end);
  });
}

function baseOffsetAt(segment: Segment, index: number): Offset {
  return batchAt(segment.batches, index).baseOffset;
}

/**
 * Returns the bytes between two offsets, for a delayed fetch's minBytes. `olderSegment` is true if `to` is in a later
 * segment, in which case Kafka responds immediately (DelayedFetch).
 */
export function bytesBetween(
  log: LogState,
  from: Offset,
  to: Offset,
): { readonly sizeBytes: number; readonly olderSegment: boolean } {
  if (from >= to) return { sizeBytes: 0, olderSegment: false };
  const start = positionOf(log, from);
  const end = positionOf(log, to);
  if (start.segmentBaseOffset < end.segmentBaseOffset) return { sizeBytes: 0, olderSegment: true };
  return { sizeBytes: Math.max(0, end.positionInSegment - start.positionInSegment), olderSegment: false };
}
