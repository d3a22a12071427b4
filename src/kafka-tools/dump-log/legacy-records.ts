import type { BatchHeader } from './batch-header.ts';
import { crc32 } from '../../engine/kernel/crc32.ts';
import { invalidRecord } from './java-exception.ts';

const MAGIC_POSITION = 16;
const LOG_OVERHEAD_BYTES = 12;

/** A message in format v0 or v1 (LegacyRecord), with its offset in the log. */
interface LegacyMessage {
  readonly offset: bigint;
  readonly timestamp: bigint;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly crc: number;
  readonly isValid: boolean;
}

/** Returns the header of a v0 or v1 batch, which is a single message that may wrap compressed ones. */
export function legacyHeader(view: DataView, position: number, sizeBytes: number): BatchHeader {
  const magic = view.getInt8(position + MAGIC_POSITION);
  const offset = view.getBigInt64(position);
  const timestamp = magic < 1 ? -1n : view.getBigInt64(position + MAGIC_POSITION + 2);
  return {
    position,
    sizeBytes,
    magic,
    baseOffset: offset,
    lastOffset: offset,
    lastOffsetDelta: 0,
    partitionLeaderEpoch: -1,
    crc: view.getUint32(position + LOG_OVERHEAD_BYTES),
    // The codec and the timestamp type. The higher bits have a meaning only from v2 on.
    attributes: view.getInt8(position + MAGIC_POSITION + 1) & (magic < 1 ? 0x07 : 0x0f),
    baseTimestamp: timestamp,
    maxTimestamp: timestamp,
    producerId: -1n,
    producerEpoch: -1,
    baseSequence: -1,
    count: -1,
  };
}

/** Checks the CRC-32 of a message that starts with its offset and size. */
export function hasValidCrc(entry: Uint8Array): boolean {
  const view = new DataView(entry.buffer, entry.byteOffset, entry.length);
  return crc32(entry.subarray(MAGIC_POSITION)) === view.getUint32(LOG_OVERHEAD_BYTES);
}

/** Parses consecutive messages, such as the decompressed value of a wrapper (AbstractLegacyRecordBatch). */
export function readMessages(bytes: Uint8Array): LegacyMessage[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const messages: LegacyMessage[] = [];
  for (let at = 0; at + MAGIC_POSITION + 2 <= bytes.length;) {
    const end = at + LOG_OVERHEAD_BYTES + view.getInt32(at + 8);
    let cursor = at + MAGIC_POSITION + 2 + (view.getInt8(at + MAGIC_POSITION) < 1 ? 0 : 8);
    const readField = (): Uint8Array | null => {
      const size = cursor + 4 <= end && end <= bytes.length ? view.getInt32(cursor) : Infinity;
      cursor += 4 + Math.max(0, size);
      if (cursor > end) throw invalidRecord('Found invalid record structure');
      return size < 0 ? null : bytes.subarray(cursor - size, cursor);
    };
    const [key, value] = [readField(), readField()];
    const { baseOffset: offset, maxTimestamp: timestamp, crc } = legacyHeader(view, at, end - at);
    messages.push({ offset, timestamp, key, value, crc, isValid: hasValidCrc(bytes.subarray(at, end)) });
    at = end;
  }
  return messages;
}
