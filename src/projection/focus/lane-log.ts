import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import { batchAt, indexOfOffset, type BatchEntry } from '../../engine/log/batch-list.ts';
import { readControlRecord } from '../../engine/protocol/control-batch.ts';
import { isControlBatch, isTransactional, producerId, recordCount } from '../../engine/protocol/record-batch.ts';
import type { LogPart } from '../log-holes.ts';
import type { OffsetRange } from '../view.ts';
import { NEWEST_RECORDS, type LaneLog, type LaneRecord, type LaneWatch } from './lanes-view.ts';
import { recordsBetween, type MessageIdentity } from './log-records.ts';

/** Reads the newest records of a log, and those around the watched offsets. */
export function readLaneLog(
  parts: readonly LogPart[],
  { key, around }: LaneWatch,
  options: { readonly codecs: Codecs; readonly mine: MessageIdentity | null },
): LaneLog {
  const newest = newestRange(parts);
  const older = around.map((offset) => ({
    from: Math.max(0, offset - NEWEST_RECORDS),
    end: Math.min(offset + NEWEST_RECORDS, newest.from),
  }));
  const windows: OffsetRange[] = [];
  for (const range of [
    ...older.filter(({ from, end }) => from < end).sort((a, b) => a.from - b.from || a.end - b.end),
    newest,
  ]) {
    const touched = (windows.at(-1)?.end ?? -1) >= range.from ? windows.pop() : undefined;
    windows.push({ from: touched?.from ?? range.from, end: range.end });
  }
  const records = windows.flatMap((range) => {
    const batches = transactionalBatches(parts, range);
    return recordsBetween(parts, range, options).map((record) => ({
      ...record,
      transaction: batches.find(({ from, end }) => from <= record.offset && record.offset < end)?.transaction ?? null,
    }));
  });
  return { key, windows, records };
}

/** Counts records and not offsets, because compaction leaves gaps. */
function newestRange(parts: readonly LogPart[]): OffsetRange {
  let [end, left] = [0, NEWEST_RECORDS];
  for (const { batches } of parts.toReversed()) {
    for (let i = batches.length - 1; i >= 0; i--) {
      const { bytes, baseOffset, lastOffset } = batchAt(batches, i);
      end = Math.max(end, lastOffset + 1);
      left -= recordCount(bytes);
      if (left <= 0) return { from: baseOffset - left, end };
    }
  }
  return { from: 0, end };
}

interface TransactionalBatch extends OffsetRange {
  transaction: LaneRecord['transaction'];
}

/** Returns the transactional batches in a range. The next marker of a batch's producer decides its outcome. */
function transactionalBatches(parts: readonly LogPart[], { from, end }: OffsetRange): readonly TransactionalBatch[] {
  const found: TransactionalBatch[] = [];
  const open = new Map<number, TransactionalBatch[]>();
  for (const { bytes, baseOffset, lastOffset } of batchesFrom(parts, from)) {
    if (baseOffset >= end && open.size === 0) break;
    if (!isTransactional(bytes)) continue;
    const producer = producerId(bytes);
    if (baseOffset < end) {
      const batch = {
        from: baseOffset,
        end: lastOffset + 1,
        transaction: { id: `${producer}`, state: 'open' },
      } as const;
      found.push(batch);
      open.set(producer, [...(open.get(producer) ?? []), batch]);
    }
    const marker = isControlBatch(bytes) ? readControlRecord(bytes) : null;
    if (marker?.ok !== true) continue;
    for (const batch of open.get(producer) ?? [])
      batch.transaction = {
        id: `${producer} ${baseOffset}`,
        state: marker.type === 'COMMIT' ? 'committed' : 'aborted',
      };
    open.delete(producer);
  }
  return found;
}

function* batchesFrom(parts: readonly LogPart[], from: Offset): Generator<BatchEntry> {
  for (const { batches } of parts)
    for (let i = indexOfOffset(batches, from); i < batches.length; i++) yield batchAt(batches, i);
}
