import type { Codecs } from '../engine/kernel/codecs.ts';
import { arrayGet } from '../engine/kernel/persistent-array.ts';
import type { Offset } from '../engine/kernel/units.ts';
import {
  batchAt,
  bytesAt,
  CHUNK_BATCHES,
  indexOfOffset,
  type BatchEntry,
  type BatchList,
  type SealedChunk,
} from '../engine/log/batch-list.ts';
import type { CorruptRange } from '../engine/log/corruption.ts';
import { readRecords, recordCount } from '../engine/protocol/record-batch.ts';
import { NEWEST_OFFSETS, type HolesView, type OffsetRange } from './view.ts';

export const NO_HOLES: HolesView = { count: 0, newest: [] };

/** The fields needed from a segment or from a parsed `.log` file. */
export interface LogPart {
  readonly batches: BatchList;
  readonly damaged: readonly CorruptRange[];
}

/**
 * Returns the offsets in [from, end) whose records were removed by compaction. It counts from batch headers and decodes
 * a partly compacted batch only when it needs the individual offsets. Offsets in corrupt bytes are not holes.
 */
export function holesOf(parts: readonly LogPart[], range: OffsetRange, codecs: Codecs): HolesView {
  let count = range.end - range.from;
  const damaged: OffsetRange[] = [];
  for (const part of parts) {
    count -= countFrom(part.batches, range.from, codecs);
    for (const { from, to } of part.damaged)
      if (to > range.from) damaged.push({ from: Math.max(from, range.from), end: Math.min(to, range.end) });
  }
  for (const { from, end } of damaged) count -= end - from;
  if (count <= 0) return NO_HOLES;
  const newest = listHoles(parts, { ...range, from: Math.max(range.from, range.end - NEWEST_OFFSETS) }, codecs);
  return { count, newest: damaged.length === 0 ? newest : damaged.reduce(subtractRange, newest) };
}

function subtractRange(holes: readonly OffsetRange[], taken: OffsetRange): readonly OffsetRange[] {
  return holes
    .flatMap(({ from, end }) => [
      { from, end: Math.min(end, taken.from) },
      { from: Math.max(from, taken.end), end },
    ])
    .filter(({ from, end }) => from < end);
}

/** Counts a segment's records at or above `from`. */
function countFrom(batches: BatchList, from: Offset, codecs: Codecs): number {
  if (batches.length === 0) return 0;
  const all = countBefore(batches, batches.length);
  if (batchAt(batches, 0).baseOffset >= from) return all;
  const first = indexOfOffset(batches, from);
  if (first === batches.length) return 0;
  const split = batchAt(batches, first);
  const below = split.baseOffset >= from ? 0 : offsetsOf(split, codecs).filter((offset) => offset < from).length;
  return all - countBefore(batches, first) - below;
}

/**
 * Caches the number of records from the start of a segment to the end of each sealed chunk. Sealed chunks and their
 * predecessors are immutable, so each frame counts only new batches.
 */
const CHUNK_RECORD_COUNTS = new WeakMap<SealedChunk, number>();

function countBefore(batches: BatchList, index: number): number {
  const chunks = Math.floor(index / CHUNK_BATCHES);
  let count = countOfChunks(batches, chunks);
  for (let i = chunks * CHUNK_BATCHES; i < index; i++) count += recordCount(bytesAt(batches, i));
  return count;
}

function countOfChunks(batches: BatchList, chunks: number): number {
  let known = chunks;
  while (known > 0 && cachedCount(batches, known) === undefined) known -= 1;
  let count = known === 0 ? 0 : (cachedCount(batches, known) ?? 0);
  for (; known < chunks; known++) {
    const chunk = arrayGet(batches.sealed, known);
    if (chunk === undefined) break;
    for (const bytes of chunk.bytes) count += recordCount(bytes);
    CHUNK_RECORD_COUNTS.set(chunk, count);
  }
  return count;
}

function cachedCount(batches: BatchList, chunks: number): number | undefined {
  const chunk = arrayGet(batches.sealed, chunks - 1);
  return chunk === undefined ? undefined : CHUNK_RECORD_COUNTS.get(chunk);
}

/** Lists the holes in a range that extends to the log end, by scanning backwards. */
export function listHoles(
  parts: readonly LogPart[],
  { from: lowest, end }: OffsetRange,
  codecs: Codecs,
): readonly OffsetRange[] {
  const holes: OffsetRange[] = [];
  let above = end;
  const seen = (first: Offset, behind: Offset): void => {
    if (behind < above && above > lowest) holes.push({ from: Math.max(behind, lowest), end: above });
    above = Math.min(above, first);
  };
  for (let part = parts.length - 1; part >= 0 && above > lowest; part--) {
    const batches = parts[part]?.batches;
    for (let i = (batches?.length ?? 0) - 1; batches !== undefined && i >= 0 && above > lowest; i--) {
      const batch = batchAt(batches, i);
      if (isUncompacted(batch)) seen(batch.baseOffset, batch.lastOffset + 1);
      else for (const offset of offsetsOf(batch, codecs).toReversed()) seen(offset, offset + 1);
    }
  }
  seen(lowest, lowest);
  return holes.reverse();
}

function isUncompacted(batch: BatchEntry): boolean {
  return recordCount(batch.bytes) === batch.lastOffset - batch.baseOffset + 1;
}

/** Returns the offsets of a batch's remaining records, or its full offset range if it cannot be decoded. */
function offsetsOf(batch: BatchEntry, codecs: Codecs): readonly Offset[] {
  if (!isUncompacted(batch)) {
    const read = readRecords(batch.bytes, codecs);
    if (read.ok) return read.records.map((record) => record.offset);
  }
  return Array.from({ length: batch.lastOffset - batch.baseOffset + 1 }, (_, i) => batch.baseOffset + i);
}
