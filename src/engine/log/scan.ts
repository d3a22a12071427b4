import { arrayToList } from '../kernel/persistent-array.ts';
import type { Offset } from '../kernel/units.ts';
import { baseOffset, BATCH_OVERHEAD_BYTES, batchError, magic } from '../protocol/record-batch.ts';
import { batchEntry } from './batch-header.ts';
import { batchesFrom, lastOffsetAt, type BatchEntry, type BatchList } from './batch-list.ts';
import { NO_CORRUPT_RANGES, type CorruptRange } from './corruption.ts';
import { batchBytesAt, offsetsAreValid, type SegmentBounds } from './recovery.ts';
import type { OffsetIndex, OffsetIndexEntry } from './segment-index.ts';

export interface ScannedLog {
  readonly batches: BatchList;
  /** The end of the file, or the position after which no valid batch was found. */
  readonly sizeBytes: number;
  readonly damaged: readonly CorruptRange[];
}

const MAGIC = 2;

/**
 * Parses a flushed or cleanly closed `.log` without checking CRCs. After a corrupt header it continues as Kafka's reads
 * do, using the batch's length or else the next offset index entry. `Simplified:` this happens once at load instead of
 * on each read, and impossible offsets count as corruption.
 */
export function scanBatches(file: Uint8Array, range: SegmentBounds, offsetIndex: OffsetIndex): ScannedLog {
  const entries: BatchEntry[] = [];
  const damaged: CorruptRange[] = [];
  let position = 0;
  for (;;) {
    const entry = validEntry({ file, range, entries }, position);
    if (entry !== null) {
      entries.push(entry);
      position += entry.sizeBytes;
      continue;
    }
    const next = position < file.length ? resumePoint({ file, range, entries }, position, offsetIndex) : null;
    if (next === null) break;
    damaged.push({ position, end: next.position, from: endOf(entries, range), to: next.offset });
    position = next.position;
  }
  return {
    batches: batchesFrom(entries),
    sizeBytes: position,
    damaged: damaged.length === 0 ? NO_CORRUPT_RANGES : damaged,
  };
}

interface Scan {
  readonly file: Uint8Array;
  readonly range: SegmentBounds;
  readonly entries: readonly BatchEntry[];
}

function endOf(entries: readonly BatchEntry[], range: SegmentBounds): Offset {
  const last = entries[entries.length - 1];
  return last === undefined ? range.from : last.lastOffset + 1;
}

function validEntry({ file, range, entries }: Scan, position: number): BatchEntry | null {
  const bytes = batchBytesAt(file, position);
  if (bytes === null || bytes.length < BATCH_OVERHEAD_BYTES || magic(bytes) !== MAGIC) return null;
  const entry = batchEntry(bytes, position);
  return offsetsAreValid(entries, entry, range) ? entry : null;
}

/**
 * Returns the position and offset at which reads resume after a corrupt batch. If an index entry is used, earlier
 * offsets in its batch stay unreachable. The CRC is checked so that garbage is not mistaken for a batch.
 */
function resumePoint(scan: Scan, position: number, offsetIndex: OffsetIndex): OffsetIndexEntry | null {
  const isSound = (at: number): boolean => {
    const entry = at > position ? validEntry(scan, at) : null;
    return entry !== null && batchError(entry.bytes) === null;
  };
  const next = position + (batchBytesAt(scan.file, position)?.length ?? 0);
  if (isSound(next)) return { position: next, offset: baseOffset(scan.file.subarray(next)) };
  return arrayToList(offsetIndex).find((entry) => isSound(entry.position)) ?? null;
}

/**
 * Like `scanBatches`, but marks trailing garbage in a rolled segment as a corrupt range, since nothing is appended
 * there.
 */
export function scanSegment(file: Uint8Array, range: SegmentBounds, offsetIndex: OffsetIndex): ScannedLog {
  const scanned = scanBatches(file, range, offsetIndex);
  const { batches, sizeBytes, damaged } = scanned;
  if (sizeBytes === file.length || range.below === Infinity) return scanned;
  const from = batches.length === 0 ? range.from : lastOffsetAt(batches, batches.length - 1) + 1;
  return {
    batches,
    sizeBytes: file.length,
    damaged: [...damaged, { position: sizeBytes, end: file.length, from, to: range.below }],
  };
}
