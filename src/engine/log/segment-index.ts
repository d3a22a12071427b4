import { assert } from '../kernel/assert.ts';
import {
  arrayForEach,
  arrayFrom,
  arrayGet,
  arrayPush,
  arrayTruncate,
  emptyArray,
  type PersistentArray,
} from '../kernel/persistent-array.ts';
import { MAX_INT, type EpochMs, type Offset } from '../kernel/units.ts';
import { readInt32, readInt64, writeInt32, writeInt64 } from './big-endian.ts';

/** An OffsetIndex entry: a batch's last offset and its start position. */
export interface OffsetIndexEntry {
  readonly offset: Offset;
  readonly position: number;
}

/** TimeIndex: the largest timestamp so far and the last offset of the batch that holds it. */
export interface TimeIndexEntry {
  readonly timestampMs: EpochMs;
  readonly offset: Offset;
}

export type OffsetIndex = PersistentArray<OffsetIndexEntry>;
export type TimeIndex = PersistentArray<TimeIndexEntry>;

export const OFFSET_ENTRY_BYTES = 8;
export const TIME_ENTRY_BYTES = 12;
export const NO_TIMESTAMP = -1;

/** Returns an index file's preallocated size: `segment.index.bytes` rounded down to a multiple of the entry size. */
export function preallocatedBytes(maxIndexBytes: number, entryBytes: number): number {
  return Math.floor(maxIndexBytes / entryBytes) * entryBytes;
}

export function offsetIndexIsFull(index: OffsetIndex, maxIndexBytes: number): boolean {
  return index.length >= Math.floor(maxIndexBytes / OFFSET_ENTRY_BYTES);
}

/** Returns whether the time index is full. One slot is reserved for the entry written on a roll. */
export function timeIndexIsFull(index: TimeIndex, maxIndexBytes: number): boolean {
  return index.length >= Math.floor(maxIndexBytes / TIME_ENTRY_BYTES) - 1;
}

/** Returns whether an offset fits in an index entry's 32-bit relative offset. */
export function fitsIndex(baseOffset: Offset, offset: Offset): boolean {
  return offset >= baseOffset && offset - baseOffset <= MAX_INT;
}

export function lastTimeEntry(index: TimeIndex, baseOffset: Offset): TimeIndexEntry {
  return arrayGet(index, index.length - 1) ?? { timestampMs: NO_TIMESTAMP, offset: baseOffset };
}

/** Appends the entry only if its timestamp is above the last one (TimeIndex.maybeAppend). */
export function maybeAppendTime(index: TimeIndex, entry: TimeIndexEntry, baseOffset: Offset): TimeIndex {
  const last = lastTimeEntry(index, baseOffset);
  assert(index.length === 0 || entry.offset >= last.offset, 'time index offsets that do not go back');
  return entry.timestampMs > last.timestampMs ? arrayPush(index, entry) : index;
}

/** Returns the index without the entries at or above `offset`. */
export function truncateIndex<Entry extends { readonly offset: Offset }>(
  index: PersistentArray<Entry>,
  offset: Offset,
): PersistentArray<Entry> {
  let retained = index.length;
  while (retained > 0 && (arrayGet(index, retained - 1)?.offset ?? 0) >= offset) retained -= 1;
  return arrayTruncate(index, retained);
}

/**
 * Returns the entry with the largest offset at or below `target`, or the segment's start (OffsetIndex.lookup). Like
 * Kafka, it searches the newest entries first, because they are in the page cache.
 */
export function lookupOffset(index: OffsetIndex, baseOffset: Offset, target: Offset): OffsetIndexEntry {
  return (
    arrayGet(
      index,
      lowerBound(index, WARM_OFFSET_ENTRIES, (entry) => entry.offset <= target),
    ) ?? { offset: baseOffset, position: 0 }
  );
}

/**
 * The entry with the largest timestamp at or below `timestampMs`, or (-1, base): all records before it are older
 * (TimeIndex.lookup).
 */
export function lookupTimestamp(index: TimeIndex, baseOffset: Offset, timestampMs: EpochMs): TimeIndexEntry {
  const at = lowerBound(index, WARM_TIME_ENTRIES, (entry) => entry.timestampMs <= timestampMs);
  return arrayGet(index, at) ?? { timestampMs: NO_TIMESTAMP, offset: baseOffset };
}

/**
 * Returns the first entry at or after a position, or null. Its offset is an upper bound for a read that ends there
 * (OffsetIndex.fetchUpperBoundOffset).
 */
export function firstEntryFrom(index: OffsetIndex, position: number): OffsetIndexEntry | null {
  return arrayGet(index, lowerBound(index, 0, (entry) => entry.position < position) + 1) ?? null;
}

/** Entries in the last 8192 bytes of an index (AbstractIndex.warmEntries). */
const WARM_OFFSET_ENTRIES = 8192 / OFFSET_ENTRY_BYTES;
const WARM_TIME_ENTRIES = Math.floor(8192 / TIME_ENTRY_BYTES);

/** Returns the index of the last entry for which `isBelow` holds, or -1. The matching entries must form a prefix. */
function lowerBound<Entry>(
  index: PersistentArray<Entry>,
  warmEntries: number,
  isBelow: (entry: Entry) => boolean,
): number {
  const holds = (at: number): boolean => {
    const entry = arrayGet(index, at);
    return entry !== undefined && isBelow(entry);
  };
  const firstWarm = index.length - 1 - warmEntries;
  let low = warmEntries > 0 && holds(firstWarm) ? firstWarm : -1;
  let high = low >= 0 || firstWarm < 0 ? index.length : firstWarm;
  if (warmEntries === 0) high = index.length;
  while (low + 1 < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) low = middle;
    else high = middle;
  }
  return low;
}

export function encodeOffsetEntry(target: Uint8Array, at: number, entry: OffsetIndexEntry, baseOffset: Offset): void {
  writeInt32(target, at, entry.offset - baseOffset);
  writeInt32(target, at + 4, entry.position);
}

export function encodeTimeEntry(target: Uint8Array, at: number, entry: TimeIndexEntry, baseOffset: Offset): void {
  writeInt64(target, at, entry.timestampMs);
  writeInt32(target, at + 8, entry.offset - baseOffset);
}

/** Encodes a trimmed `.index` file. */
export function encodeOffsetIndex(index: OffsetIndex, baseOffset: Offset): Uint8Array {
  const bytes = new Uint8Array(index.length * OFFSET_ENTRY_BYTES);
  arrayForEach(index, (entry, at) => encodeOffsetEntry(bytes, at * OFFSET_ENTRY_BYTES, entry, baseOffset));
  return bytes;
}

/** Encodes a trimmed `.timeindex` file. */
export function encodeTimeIndex(index: TimeIndex, baseOffset: Offset): Uint8Array {
  const bytes = new Uint8Array(index.length * TIME_ENTRY_BYTES);
  arrayForEach(index, (entry, at) => encodeTimeEntry(bytes, at * TIME_ENTRY_BYTES, entry, baseOffset));
  return bytes;
}

export function decodeOffsetIndex(bytes: Uint8Array, baseOffset: Offset): OffsetIndex {
  const entries: OffsetIndexEntry[] = [];
  for (let at = 0; at + OFFSET_ENTRY_BYTES <= bytes.length; at += OFFSET_ENTRY_BYTES) {
    entries.push({ offset: baseOffset + readInt32(bytes, at), position: readInt32(bytes, at + 4) });
  }
  return arrayFrom(entries);
}

export function decodeTimeIndex(bytes: Uint8Array, baseOffset: Offset): TimeIndex {
  const entries: TimeIndexEntry[] = [];
  for (let at = 0; at + TIME_ENTRY_BYTES <= bytes.length; at += TIME_ENTRY_BYTES) {
    entries.push({ timestampMs: readInt64(bytes, at), offset: baseOffset + readInt32(bytes, at + 8) });
  }
  return arrayFrom(entries);
}

export function emptyIndex<Entry>(): PersistentArray<Entry> {
  return emptyArray();
}
