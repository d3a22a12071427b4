import type { Offset, LeaderEpoch, EpochMs } from '../../../kernel/units.ts';
import {
  type MetadataRecord,
  encodeMetadataRecord,
  isRaftControlRecord,
  decodeMetadataRecord,
} from './metadata-record.ts';
import type { StepContext } from '../../../kernel/machine-contract.ts';
import {
  buildBatch,
  baseOffset,
  lastOffset,
  partitionLeaderEpoch,
  maxTimestamp,
  BATCH_OVERHEAD_BYTES,
  batchSizeBytes,
  batchError,
  readRecords,
} from '../../../protocol/record-batch.ts';
import { NO_CODECS } from '../../../kernel/codecs.ts';
import { assert } from '../../../kernel/assert.ts';

/** A decoded batch of the metadata log. Its records have consecutive offsets, and `endOffset` is exclusive. */
export interface MetadataBatch {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly epoch: LeaderEpoch;
  readonly timestampMs: EpochMs;
  readonly records: readonly MetadataRecord[];
}

/** Encodes records that are either all control records or all metadata records as one batch. */
export function encodeMetadataBatch(
  batch: Omit<MetadataBatch, 'endOffset'>,
  context: Pick<StepContext, 'allocate'>,
): Uint8Array {
  const { records, timestampMs: timestamp } = batch;
  return buildBatch(
    records.map(encodeMetadataRecord).map(({ key, value }) => ({ timestamp, key, value, headers: [] })),
    { baseOffset: batch.baseOffset, partitionLeaderEpoch: batch.epoch, isControl: records.some(isRaftControlRecord) },
    (sizeBytes) => context.allocate(sizeBytes),
  );
}

/** Decodes a batch whose CRC is valid. */
export function decodeMetadataBatch(bytes: Uint8Array): MetadataBatch {
  const read = readRecords(bytes, NO_CODECS);
  assert(read.ok, 'readable records in a metadata batch');
  return {
    baseOffset: baseOffset(bytes),
    endOffset: lastOffset(bytes) + 1,
    epoch: partitionLeaderEpoch(bytes),
    timestampMs: maxTimestamp(bytes),
    records: read.records.map(decodeMetadataRecord),
  };
}

/** Returns the batches of a file up to the first invalid one. */
export function validBatchesOf(file: Uint8Array): readonly Uint8Array[] {
  const batches: Uint8Array[] = [];
  for (let position = 0; position + BATCH_OVERHEAD_BYTES <= file.length;) {
    const rest = file.subarray(position);
    const batch = rest.subarray(0, Math.max(0, batchSizeBytes(rest)));
    if (batchError(batch) !== null) break;
    batches.push(batch);
    position += batch.length;
  }
  return batches;
}
