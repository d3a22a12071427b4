import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import { batchAt, type BatchEntry } from '../../engine/log/batch-list.ts';
import { baseTimestamp, batchError, codecOf, readRecords, recordCount } from '../../engine/protocol/record-batch.ts';
import { exactRecordSize, recordSizeUpperBound } from '../../engine/protocol/record-size.ts';
import { recordsInBatch } from '../focus/log-records.ts';
import { memoize } from '../memoize.ts';
import type { OpenedBatch } from './replica-disk-view.ts';
import { batchesIn, batchFrom, type SegmentFile } from './segment-files.ts';

const MAX_RECORDS = 200;

/** Returns the batch that holds an offset, or null if the log has none. */
export function openBatch(files: readonly SegmentFile[], offset: Offset, codecs: Codecs): OpenedBatch | null {
  const found = batchFrom(files, offset);
  if (found === null || found.batch.baseOffset > offset) return null;
  const { file, index, batch } = found;
  const { position, sizeBytes, baseOffset, lastOffset, leaderEpoch, bytes } = batch;
  return {
    path: file.path,
    position,
    sizeBytes,
    offsets: { from: baseOffset, end: lastOffset + 1 },
    leaderEpoch,
    ...contentOf(bytes, baseOffset, codecs),
    previous: batchBefore(files.slice(0, files.indexOf(file) + 1), index)?.baseOffset ?? null,
    next: batchFrom(files, lastOffset + 1)?.batch.baseOffset ?? null,
  };
}

/** Returns the batch before the one that has this index in the last of the files. */
function batchBefore(files: readonly SegmentFile[], index: number): BatchEntry | null {
  const file = files.findLast((one, i) => (i === files.length - 1 ? index : batchesIn(one).batches.length) > 0);
  if (file === undefined) return null;
  const { batches } = batchesIn(file);
  return batchAt(batches, (index > 0 ? index : batches.length) - 1);
}

type Content = Pick<OpenedBatch, 'codec' | 'hasValidCrc' | 'recordCount' | 'records'>;

const contentOf = memoize((bytes: Uint8Array, baseOffset: Offset, codecs: Codecs): Content => {
  const read = readRecords(bytes, codecs);
  const sizes = (read.ok ? read.records : []).map((record) =>
    exactRecordSize(recordSizeUpperBound(record), {
      offsetDelta: record.offset - baseOffset,
      timestampDelta: record.timestamp - baseTimestamp(bytes),
    }),
  );
  return {
    codec: codecOf(bytes),
    hasValidCrc: batchError(bytes) === null,
    recordCount: recordCount(bytes),
    records: recordsInBatch(bytes, codecs)
      .slice(0, MAX_RECORDS)
      .map((record, i) => ({ ...record, sizeBytes: sizes[i] ?? 0 })),
  };
});
