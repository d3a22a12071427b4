import type { StepContext } from '../kernel/machine-contract.ts';
import type { EpochMs, LeaderEpoch, Offset } from '../kernel/units.ts';
import { readControlRecord } from '../protocol/control-batch.ts';
import { crc32c } from '../protocol/crc32c.ts';
import {
  attributes,
  baseOffset,
  baseSequence,
  isControlBatch,
  isTransactional,
  lastOffsetDelta,
  maxTimestamp,
  partitionLeaderEpoch,
  producerEpoch,
  producerId,
  stampBatch,
} from '../protocol/record-batch.ts';
import type { BatchEntry } from './batch-list.ts';
import { writeInt16, writeInt32, writeInt64 } from './big-endian.ts';
import type { ProducerBatchHeader, ProducerMarker } from './producer-state.ts';

export const MAGIC_AT = 16;
const CRC_AT = 17;
const ATTRIBUTES_AT = 21;
const MAX_TIMESTAMP_AT = 35;
const LOG_APPEND_TIME = 0x08;

/** Returns the segment entry for a batch that starts at `position`. */
export function batchEntry(bytes: Uint8Array, position: number): BatchEntry {
  const firstOffset = baseOffset(bytes);
  return {
    baseOffset: firstOffset,
    lastOffset: firstOffset + lastOffsetDelta(bytes),
    position,
    sizeBytes: bytes.length,
    maxTimestampMs: maxTimestamp(bytes),
    leaderEpoch: partitionLeaderEpoch(bytes),
    bytes,
  };
}

/** Extracts the header fields that producer state needs. */
export function producerHeader(bytes: Uint8Array): ProducerBatchHeader {
  const firstOffset = baseOffset(bytes);
  return {
    producerId: producerId(bytes),
    producerEpoch: producerEpoch(bytes),
    baseSequence: baseSequence(bytes),
    baseOffset: firstOffset,
    lastOffset: firstOffset + lastOffsetDelta(bytes),
    maxTimestampMs: maxTimestamp(bytes),
    isTransactional: isTransactional(bytes),
    isControl: isControlBatch(bytes),
    marker: isControlBatch(bytes) ? markerOf(bytes) : null,
  };
}

/** Returns a control batch's transaction marker, or null if it has no readable one. */
function markerOf(bytes: Uint8Array): ProducerMarker | null {
  const control = readControlRecord(bytes);
  if (!control.ok || (control.type !== 'ABORT' && control.type !== 'COMMIT')) return null;
  // A marker has one record, so the batch's maximum timestamp is that record's.
  return {
    isAbort: control.type === 'ABORT',
    coordinatorEpoch: control.coordinatorEpoch,
    timestampMs: maxTimestamp(bytes),
  };
}

/**
 * Returns a copy with the leader's offset and epoch. Its maximum timestamp is `logAppendTimeMs`, or if that is -1 the
 * records' `maxTimestampMs`, because some clients write a wrong one (DefaultRecordBatch.setMaxTimestamp).
 */
export function stampForAppend(
  bytes: Uint8Array,
  stamp: {
    readonly baseOffset: Offset;
    readonly leaderEpoch: LeaderEpoch;
    readonly logAppendTimeMs: EpochMs;
    readonly maxTimestampMs: EpochMs;
  },
  context: Pick<StepContext, 'allocate'>,
): Uint8Array {
  const stamped = stampBatch(bytes, stamp, (sizeBytes) => context.allocate(sizeBytes));
  const usesAppendTime = stamp.logAppendTimeMs >= 0;
  if (!usesAppendTime && maxTimestamp(stamped) === stamp.maxTimestampMs) return stamped;
  if (usesAppendTime) writeInt16(stamped, ATTRIBUTES_AT, attributes(stamped) | LOG_APPEND_TIME);
  writeInt64(stamped, MAX_TIMESTAMP_AT, usesAppendTime ? stamp.logAppendTimeMs : stamp.maxTimestampMs);
  writeInt32(stamped, CRC_AT, crc32c(stamped, ATTRIBUTES_AT));
  return stamped;
}
