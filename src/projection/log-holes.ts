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
import type { DamagedStretch } from '../engine/log/damage.ts';
import { readRecords, recordCount } from '../engine/protocol/record-batch.ts';
import type { HolesView, OffsetRange } from './view.ts';

/** Holes are told one by one among so many offsets at the end of a log: more than any tank has rows. */
export const NEWEST_OFFSETS = 64;

export const NO_HOLES: HolesView = { count: 0, newest: [] };

/** What is asked of a segment, or of a `.log` that was read. */
export interface LogPart {
  readonly batches: BatchList;
  readonly damaged: readonly DamagedStretch[];
}

/**
 * The offsets in [from, end) of a log that have no record any more, as the cleaner has taken it. Batches say how many records they have;
 * only one that has lost some, near the log's end, is opened to see which. What lies in damaged bytes was not cleaned away.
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
  const newest = newestHoles(parts, range, codecs);
  return { count, newest: damaged.length === 0 ? newest : damaged.reduce(without, newest) };
}

function without(holes: readonly OffsetRange[], taken: OffsetRange): readonly OffsetRange[] {
  return holes
    .flatMap(({ from, end }) => [
      { from, end: Math.min(end, taken.from) },
      { from: Math.max(from, taken.end), end },
    ])
    .filter(({ from, end }) => from < end);
}

/** Records at `from` or above. Only a segment that holds `from` has any below. */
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
 * Records up to the end of a sealed chunk, from the start of its segment. Chunks are never changed and always follow the same ones, so
 * that what was counted once holds for as long as the chunk is there, and a frame counts only what is new.
 */
const COUNTED = new WeakMap<SealedChunk, number>();

function countBefore(batches: BatchList, index: number): number {
  const chunks = Math.floor(index / CHUNK_BATCHES);
  let count = countOfChunks(batches, chunks);
  for (let i = chunks * CHUNK_BATCHES; i < index; i++) count += recordCount(bytesAt(batches, i));
  return count;
}

function countOfChunks(batches: BatchList, chunks: number): number {
  let known = chunks;
  while (known > 0 && countedOf(batches, known) === undefined) known -= 1;
  let count = known === 0 ? 0 : (countedOf(batches, known) ?? 0);
  for (; known < chunks; known++) {
    const chunk = arrayGet(batches.sealed, known);
    if (chunk === undefined) break;
    for (const bytes of chunk.bytes) count += recordCount(bytes);
    COUNTED.set(chunk, count);
  }
  return count;
}

function countedOf(batches: BatchList, chunks: number): number | undefined {
  const chunk = arrayGet(batches.sealed, chunks - 1);
  return chunk === undefined ? undefined : COUNTED.get(chunk);
}

/** From the end of the log backwards, as far as they are told. */
function newestHoles(parts: readonly LogPart[], { from, end }: OffsetRange, codecs: Codecs): readonly OffsetRange[] {
  const lowest = Math.max(from, end - NEWEST_OFFSETS);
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
      if (isWhole(batch)) seen(batch.baseOffset, batch.lastOffset + 1);
      else for (const offset of offsetsOf(batch, codecs).toReversed()) seen(offset, offset + 1);
    }
  }
  seen(lowest, lowest);
  return holes.reverse();
}

function isWhole(batch: BatchEntry): boolean {
  return recordCount(batch.bytes) === batch.lastOffset - batch.baseOffset + 1;
}

/** Offsets of the records that a batch still has; of one that cannot be read, all that it says it had. */
function offsetsOf(batch: BatchEntry, codecs: Codecs): readonly Offset[] {
  if (!isWhole(batch)) {
    const read = readRecords(batch.bytes, codecs);
    if (read.ok) return read.records.map((record) => record.offset);
  }
  return Array.from({ length: batch.lastOffset - batch.baseOffset + 1 }, (_, i) => batch.baseOffset + i);
}
