import type { FileImage } from '../kernel/files.ts';
import { arrayToList } from '../kernel/persistent-array.ts';
import { batchAt, batchesFrom, type BatchEntry, type BatchList } from './batch-list.ts';

/**
 * Repoints batches parsed from a copy of `file` at the file's own extents, so that the copy can be freed. Otherwise
 * each restart would double a log's memory. A batch that spans extents is copied.
 */
export function sharedWithFile(batches: BatchList, file: FileImage | undefined): BatchList {
  if (file === undefined || file.extents.length <= 1) return batches;
  const entries: BatchEntry[] = [];
  let start = 0;
  for (const extent of arrayToList(file.extents)) {
    const end = start + extent.length;
    while (entries.length < batches.length) {
      const entry = batchAt(batches, entries.length);
      if (entry.position >= end) break;
      entries.push(onExtent(entry, extent, entry.position - start));
    }
    start = end;
  }
  return batchesFrom(entries);
}

function onExtent(entry: BatchEntry, extent: Uint8Array, from: number): BatchEntry {
  const { baseOffset, lastOffset, position, sizeBytes, maxTimestampMs, leaderEpoch } = entry;
  const bytes =
    from + sizeBytes > extent.length
      ? entry.bytes.slice()
      : sizeBytes === extent.length
        ? extent
        : extent.subarray(from, from + sizeBytes);
  return { baseOffset, lastOffset, position, sizeBytes, maxTimestampMs, leaderEpoch, bytes };
}
