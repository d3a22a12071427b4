import { arrayToList } from '../kernel/persistent-array.ts';
import type { Offset } from '../kernel/units.ts';
import { baseOffset, BATCH_OVERHEAD_BYTES, batchError, magic } from '../protocol/record-batch.ts';
import { batchEntry } from './batch-header.ts';
import { batchesFrom, lastOffsetAt, type BatchEntry, type BatchList } from './batch-list.ts';
import { NO_DAMAGE, type DamagedStretch } from './damage.ts';
import { batchBytesAt, offsetsAreSound, type OffsetRange } from './recovery.ts';
import type { OffsetIndex, OffsetIndexEntry } from './segment-index.ts';

export interface ScannedLog {
  readonly batches: BatchList;
  /** Where reading ended: at the end of the file, or where nothing sound comes any more. */
  readonly sizeBytes: number;
  readonly damaged: readonly DamagedStretch[];
}

const MAGIC = 2;

/**
 * Takes a `.log` as it stands, without checking CRCs: for segments that were flushed or cleanly closed. Where a header is damaged it goes
 * on behind, as Kafka's reads do: by the batch's own length, or else at the next entry of the offset index. `Simplified:` this is done at the
 * start, not at each read, and offsets that cannot be count as damage.
 */
export function scanBatches(file: Uint8Array, range: OffsetRange, offsetIndex: OffsetIndex): ScannedLog {
  const entries: BatchEntry[] = [];
  const damaged: DamagedStretch[] = [];
  let position = 0;
  for (;;) {
    const entry = soundEntry({ file, range, entries }, position);
    if (entry !== null) {
      entries.push(entry);
      position += entry.sizeBytes;
      continue;
    }
    const next = position < file.length ? readableBehind({ file, range, entries }, position, offsetIndex) : null;
    if (next === null) break;
    damaged.push({ position, end: next.position, from: endOf(entries, range), to: next.offset });
    position = next.position;
  }
  return { batches: batchesFrom(entries), sizeBytes: position, damaged: damaged.length === 0 ? NO_DAMAGE : damaged };
}

interface Scan {
  readonly file: Uint8Array;
  readonly range: OffsetRange;
  readonly entries: readonly BatchEntry[];
}

function endOf(entries: readonly BatchEntry[], range: OffsetRange): Offset {
  const last = entries[entries.length - 1];
  return last === undefined ? range.from : last.lastOffset + 1;
}

function soundEntry({ file, range, entries }: Scan, position: number): BatchEntry | null {
  const bytes = batchBytesAt(file, position);
  if (bytes === null || bytes.length < BATCH_OVERHEAD_BYTES || magic(bytes) !== MAGIC) return null;
  const entry = batchEntry(bytes, position);
  return offsetsAreSound(entries, entry, range) ? entry : null;
}

/**
 * Where reading goes on behind a damaged batch, and from which offset on: the index names the last one of a set, and leads nobody who wants an
 * earlier one of it. Garbage must not pass for a batch, so its CRC counts here.
 */
function readableBehind(scan: Scan, position: number, offsetIndex: OffsetIndex): OffsetIndexEntry | null {
  const isSound = (at: number): boolean => {
    const entry = at > position ? soundEntry(scan, at) : null;
    return entry !== null && batchError(entry.bytes) === null;
  };
  const next = position + (batchBytesAt(scan.file, position)?.length ?? 0);
  if (isSound(next)) return { position: next, offset: baseOffset(scan.file.subarray(next)) };
  return arrayToList(offsetIndex).find((entry) => isSound(entry.position)) ?? null;
}

/** As `scanBatches`; but what ends in garbage stays as it is where other segments come behind it, as nobody writes there any more. */
export function scanSegment(file: Uint8Array, range: OffsetRange, offsetIndex: OffsetIndex): ScannedLog {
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
