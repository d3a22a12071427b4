import type { InstantUs } from '../../engine/kernel/units.ts';
import { batchAt, type BatchEntry } from '../../engine/log/batch-list.ts';
import { recordCount } from '../../engine/protocol/record-batch.ts';
import type { OffsetRange } from '../view.ts';
import type { RemovalCause, Tile } from './replica-disk-view.ts';
import { batchesIn, batchFrom, type SegmentFile } from './segment-files.ts';

/** What one step removed from one segment. */
export interface SegmentRemoval {
  readonly atUs: InstantUs;
  readonly cause: RemovalCause;
  /** The segment as it was. */
  readonly file: SegmentFile;
  /** A `cut` segment lost its end. A `replaced` one was rewritten by the cleaner. */
  readonly fate: 'removed' | 'replaced' | 'cut';
  /** The size that a cut segment was left with. */
  readonly keptBytes: number;
  /** The index of the first batch that it lost. */
  readonly firstIndex: number;
  /** What the cleaner removed from each batch. It is null for other causes. */
  readonly cleaned: readonly Tile['removed'][] | null;
  readonly offsets: OffsetRange | null;
}

/** Compares a log's segments before and after a step. */
export function removalsBetween(
  before: readonly SegmentFile[],
  after: readonly SegmentFile[],
  step: Pick<SegmentRemoval, 'atUs' | 'cause'>,
): readonly SegmentRemoval[] {
  const byPath = new Map(after.map((file) => [file.path, file]));
  return before.flatMap((file): readonly SegmentRemoval[] => {
    const kept = byPath.get(file.path);
    if (step.cause === 'compaction')
      return kept?.image.generation === file.image.generation ? [] : [{ ...step, ...cleaningOf(file, after) }];
    const keptBytes = kept?.image.dataEnd ?? 0;
    if (kept !== undefined && keptBytes >= file.image.dataEnd) return [];
    const { batches } = batchesIn(file);
    const firstIndex = kept === undefined ? 0 : Math.min(batches.length, batchesIn(kept).batches.length);
    const first = firstIndex < batches.length ? batchAt(batches, firstIndex) : null;
    // A power cut can undo the cleaner's renames, which leaves the batches in other files.
    if (first !== null && counterpartOf(first, after) !== null) return [];
    const offsets = first && { from: first.baseOffset, end: batchAt(batches, batches.length - 1).lastOffset + 1 };
    const fate = kept === undefined ? 'removed' : 'cut';
    return [{ ...step, file, fate, keptBytes, firstIndex, cleaned: null, offsets }];
  });
}

function cleaningOf(file: SegmentFile, after: readonly SegmentFile[]): Omit<SegmentRemoval, 'atUs' | 'cause'> {
  const { batches } = batchesIn(file);
  const cleaned = Array.from({ length: batches.length }, (_, i): Tile['removed'] => {
    const batch = batchAt(batches, i);
    const kept = counterpartOf(batch, after);
    if (kept !== null && recordCount(kept.bytes) === recordCount(batch.bytes)) return 'none';
    return kept === null || recordCount(kept.bytes) === 0 ? 'all' : 'some';
  });
  const [first, last] = [cleaned.findIndex((one) => one !== 'none'), cleaned.findLastIndex((one) => one !== 'none')];
  const offsets =
    first < 0 ? null : { from: batchAt(batches, first).baseOffset, end: batchAt(batches, last).lastOffset + 1 };
  return { file, fate: 'replaced', keptBytes: 0, firstIndex: 0, cleaned, offsets };
}

/** A batch keeps its base offset when the cleaner removes some of its records. */
function counterpartOf({ baseOffset }: BatchEntry, files: readonly SegmentFile[]): BatchEntry | null {
  const found = batchFrom(files, baseOffset)?.batch;
  return found?.baseOffset === baseOffset ? found : null;
}
