import type { StepContext } from '../../kernel/machine-contract.ts';
import type { EpochMs, Offset } from '../../kernel/units.ts';
import {
  baseTimestamp,
  batchError,
  emptiedBatch,
  hasDeleteHorizon,
  isControlBatch,
  lastOffset,
  producerEpoch,
  producerId,
  readRecords,
  rebuildBatch,
  type BatchRecord,
} from '../../protocol/record-batch.ts';
import type { Producers } from '../producer-state.ts';
import { isDiscardable, type CleanedTransactions } from './cleaned-transactions.ts';
import { latestOffsetOf, type OffsetMap } from './offset-map.ts';

/** The inputs that decide which records are retained. */
export interface RecordFilter {
  readonly map: Readonly<OffsetMap>;
  readonly transactions: CleanedTransactions;
  readonly producers: Producers;
  readonly nowMs: EpochMs;
  readonly deleteRetentionMs: number;
}

/** The number of records that a pass read, retained, and retained as tombstones. */
export interface CleanerStats {
  records: number;
  kept: number;
  tombstones: number;
  /** The number of unreadable batches. */
  unreadable: number;
}

/**
 * Filters one batch (MemoryRecords.filterTo). It returns the same bytes, a batch with fewer records, a header-only
 * batch, or null.
 */
export function filterBatch(
  batch: Uint8Array,
  filter: RecordFilter,
  stats: CleanerStats,
  context: Pick<StepContext, 'codecs' | 'allocate'>,
): Uint8Array | null {
  const isControl = isControlBatch(batch);
  const canDiscard = isDiscardable(filter.transactions, batch, isControl);
  const horizonMs = hasDeleteHorizon(batch) ? baseTimestamp(batch) : null;
  const discards = canDiscard && (!isControl || (horizonMs !== null && horizonMs <= filter.nowMs));
  const keepsEmpty = isLastOfProducer(filter.producers, batch);
  if (discards && !keepsEmpty) {
    stats.records += countRecords(batch, context);
    return null;
  }
  const read = readRecords(batch, context.codecs);
  // An unreadable batch aborts the pass and discards its output. So does a bad CRC, which rebuilding the batch would
  // hide.
  if (!read.ok || batchError(batch) !== null) {
    stats.unreadable += 1;
    return batch;
  }
  const retained = discards ? [] : read.records.filter((record) => isControl || isRetained(record, horizonMs, filter));
  stats.records += read.records.length;
  stats.kept += retained.length;
  const tombstones = isControl ? 0 : retained.filter((record) => record.value === null).length;
  stats.tombstones += tombstones;
  if (retained.length === 0) return keepsEmpty ? emptiedBatch(batch, (sizeBytes) => context.allocate(sizeBytes)) : null;
  const setsHorizon = (tombstones > 0 || (canDiscard && isControl)) && horizonMs === null;
  if (retained.length === read.records.length && !setsHorizon) return batch;
  return rebuildBatch(
    batch,
    {
      records: retained,
      deleteHorizonMs: setsHorizon ? filter.nowMs + filter.deleteRetentionMs : horizonMs,
      level: null,
    },
    context,
  );
}

function countRecords(batch: Uint8Array, context: Pick<StepContext, 'codecs'>): number {
  const read = readRecords(batch, context.codecs);
  return read.ok ? read.records.length : 0;
}

/**
 * Returns whether the batch holds its producer's last sequence number or epoch (Cleaner.isBatchLastRecordOfProducer).
 */
function isLastOfProducer(producers: Producers, batch: Uint8Array): boolean {
  if (producerId(batch) < 0) return false;
  const entry = producers.find((one) => one.producerId === producerId(batch));
  if (entry === undefined) return false;
  const lastData: Offset | undefined = entry.batches[entry.batches.length - 1]?.lastOffset;
  return lastData === undefined
    ? isControlBatch(batch) && producerEpoch(batch) === entry.producerEpoch
    : lastOffset(batch) === lastData;
}

/**
 * Returns whether a record is the latest for its key and not an expired tombstone. Keyless records are dropped
 * (Cleaner.shouldRetainRecord).
 */
function isRetained(record: BatchRecord, horizonMs: EpochMs | null, { map, nowMs }: RecordFilter): boolean {
  if (record.offset > map.latestOffset) return true;
  if (record.key === null || record.offset < latestOffsetOf(map, record.key)) return false;
  return record.value !== null || horizonMs === null || nowMs < horizonMs;
}
