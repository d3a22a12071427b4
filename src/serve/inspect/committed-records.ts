import { bytesAt, indexOfOffset } from '../../engine/log/batch-list.ts';
import { segmentList, type LogState } from '../../engine/log/log-state.ts';
import { isControlBatch, readRecords } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { ClusterError, type StoredRecord } from '../run/api.ts';

/** Returns copies of at most `limit` of a log's records, from an offset up to the high watermark. */
export function committedRecords(
  world: World,
  log: LogState,
  { fromOffset, limit }: { readonly fromOffset: number; readonly limit: number },
): StoredRecord[] {
  const from = Math.max(fromOffset, log.logStartOffset);
  const copy = (bytes: Uint8Array | null): Buffer | null => (bytes === null ? null : Buffer.from(bytes));
  const records: StoredRecord[] = [];
  for (const { batches } of segmentList(log)) {
    for (let i = indexOfOffset(batches, from); i < batches.length; i++) {
      const batch = bytesAt(batches, i);
      if (isControlBatch(batch)) continue;
      const read = readRecords(batch, world.codecs);
      if (!read.ok) throw new ClusterError(`${log.dir} has a corrupt batch: ${read.detail}`);
      for (const { offset, timestamp, key, value, headers } of read.records) {
        if (offset >= log.highWatermark || records.length >= limit) return records;
        if (offset < from) continue;
        const copiedHeaders = headers.map((header) => ({ key: header.key, value: copy(header.value) }));
        records.push({ offset, timestamp, key: copy(key), value: copy(value), headers: copiedHeaders });
      }
    }
  }
  return records;
}
