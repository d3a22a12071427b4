import type { Codecs } from '../../engine/protocol/compression.ts';
import { invalidRecord, JavaException } from './java-exception.ts';
import { codecOf, HEADER_BYTES, incrementSequence, isLogAppendTime, type LogFile, type DumpCodec } from './log-file.ts';
import type { BatchHeader } from './batch-header.ts';
import { readMessages } from './legacy-records.ts';

/** A record as Kafka's tool reads it (DefaultRecord). */
export interface DumpRecord {
  readonly offset: bigint;
  readonly timestamp: bigint;
  readonly sequence: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headerKeys: readonly string[];
  /** The checksum of a v0 or v1 message. In v2 only the batch has one. */
  readonly checksum?: { readonly crc: number; readonly isValid: boolean };
}

/** Larger batches are not decoded, which bounds the memory that a small file can take. */
const MAX_DECOMPRESSED_BYTES = 256 * 1024 * 1024;
const PREMATURE_END = 'Incorrect declared batch size, premature EOF reached';
const INVALID_STRUCTURE = 'Found invalid record structure';

interface Cursor {
  readonly bytes: Uint8Array;
  at: number;
  /** The position where reading must stop. */
  end: number;
}

/**
 * Yields the records of a batch without checking its CRC (DefaultRecordBatch.iterator). A compressed batch is fully
 * parsed before its first record is yielded. An uncompressed one is parsed lazily, so records before a corrupt one are
 * still yielded.
 */
export function* readRecords(log: LogFile, batch: BatchHeader, codecs: Codecs): Generator<DumpRecord> {
  if (batch.magic < 2) return yield* readLegacyRecords(log, batch, codecs);
  if (batch.sizeBytes < HEADER_BYTES) throw new JavaException('java.lang.IndexOutOfBoundsException', null);
  if (batch.count === 0) return;
  const area = log.bytes.subarray(batch.position + HEADER_BYTES, batch.position + batch.sizeBytes);
  const codec = codecOf(batch);
  if (codec === 'none') yield* walk(area, batch, false);
  else {
    const decompressed = decompress(codec, area, codecs);
    // Parse twice instead of keeping the records, of which a small batch can have millions.
    for (const _ of walk(decompressed, batch, true));
    yield* walk(decompressed, batch, true);
  }
}

function decompress(codec: Exclude<DumpCodec, 'none'>, bytes: Uint8Array, codecs: Codecs): Uint8Array {
  const decompressed = codecs.decompress(codec, bytes, MAX_DECOMPRESSED_BYTES);
  if (decompressed !== null) return decompressed;
  const limit = `${MAX_DECOMPRESSED_BYTES / 2 ** 20} MiB`;
  // A gzip stream ends with its decompressed size. The other codecs do not always state theirs.
  const isTooLarge =
    codec === 'gzip' &&
    bytes.length >= 4 &&
    new DataView(bytes.buffer, bytes.byteOffset).getUint32(bytes.length - 4, true) > MAX_DECOMPRESSED_BYTES;
  const reason = isTooLarge
    ? `: the batch is too large. It declares more than the ${limit} that Highwater decodes.`
    : '';
  throw new JavaException(
    'org.apache.kafka.common.KafkaException',
    `Failed to decompress record stream (${codec})${reason}`,
  );
}

/** Returns a v0 or v1 message, or those that it wraps. In v1 their offsets are relative, and end at the wrapper's. */
function readLegacyRecords(log: LogFile, batch: BatchHeader, codecs: Codecs): DumpRecord[] {
  const outer = readMessages(log.bytes.subarray(batch.position, batch.position + batch.sizeBytes));
  const codec = codecOf(batch);
  const messages =
    codec === 'none' ? outer : readMessages(decompress(codec, outer[0]?.value ?? new Uint8Array(), codecs));
  const isRelative = codec !== 'none' && batch.magic === 1 && batch.lastOffset !== 0n;
  const shift = isRelative ? batch.lastOffset - (messages.at(-1)?.offset ?? 0n) : 0n;
  return messages.map(({ offset, timestamp, key, value, ...checksum }) => ({
    offset: offset + shift,
    timestamp: isLogAppendTime(batch) ? batch.maxTimestamp : timestamp,
    sequence: -1,
    key,
    value,
    headerKeys: [],
    checksum,
  }));
}

function* walk(bytes: Uint8Array, batch: BatchHeader, wasCompressed: boolean): Generator<DumpRecord> {
  if (batch.count < 0) throw invalidRecord(`Found invalid record count ${batch.count} in magic v${batch.magic} batch`);
  const cursor: Cursor = { bytes, at: 0, end: bytes.length };
  for (let i = 0; i < batch.count; i++) {
    const record = readRecord(cursor, batch, wasCompressed);
    if (i === batch.count - 1 && cursor.at < bytes.length)
      throw invalidRecord('Incorrect declared batch size, records still remaining in file');
    yield record;
  }
}

function readRecord(cursor: Cursor, batch: BatchHeader, wasCompressed: boolean): DumpRecord {
  const size = Number(readVarint(cursor, 5, PREMATURE_END));
  const left = cursor.end - cursor.at;
  if (size > left && wasCompressed)
    throw invalidRecord(
      `Invalid record size: expected ${size} bytes in record payload, but the record payload reached EOF.`,
    );
  if (size > left)
    throw invalidRecord(
      `Invalid record size: expected ${size} bytes in record payload, but instead the buffer has only ${left} remaining bytes.`,
    );
  const start = cursor.at;
  const body: Cursor = { bytes: cursor.bytes, at: start, end: wasCompressed ? start + size : cursor.end };
  const record = readBody(body, batch);
  if (body.at - start !== size)
    throw invalidRecord(
      `Invalid record size: expected to read ${size} bytes in record payload, but instead read ${body.at - start}`,
    );
  cursor.at = body.at;
  return record;
}

function readBody(body: Cursor, batch: BatchHeader): DumpRecord {
  if (body.at >= body.end) throw invalidRecord(INVALID_STRUCTURE);
  body.at += 1;
  const timestampDelta = readVarint(body, 10, INVALID_STRUCTURE);
  const offsetDelta = readVarint(body, 5, INVALID_STRUCTURE);
  const key = readField(body);
  const value = readField(body);
  const headerCount = Number(readVarint(body, 5, INVALID_STRUCTURE));
  if (headerCount < 0) throw invalidRecord(`Found invalid number of record headers ${headerCount}`);
  if (headerCount > body.end - body.at)
    throw invalidRecord(
      `Found invalid number of record headers. ${headerCount} is larger than the remaining size of the buffer`,
    );
  const headerKeys: string[] = [];
  for (let i = 0; i < headerCount; i++) {
    const header = readField(body);
    if (header === null) throw invalidRecord(INVALID_STRUCTURE);
    headerKeys.push(decodeUtf8(header));
    readField(body);
  }
  return {
    offset: BigInt.asIntN(64, batch.baseOffset + offsetDelta),
    timestamp: isLogAppendTime(batch) ? batch.maxTimestamp : BigInt.asIntN(64, batch.baseTimestamp + timestampDelta),
    sequence: batch.baseSequence >= 0 ? incrementSequence(batch.baseSequence, Number(offsetDelta)) : -1,
    key,
    value,
    headerKeys,
  };
}

/** Reads a length-prefixed field. Any negative length means null (Utils.readBytes). */
function readField(cursor: Cursor): Uint8Array | null {
  const size = Number(readVarint(cursor, 5, INVALID_STRUCTURE));
  if (size < 0) return null;
  if (size > cursor.end - cursor.at) throw invalidRecord(INVALID_STRUCTURE);
  cursor.at += size;
  return cursor.bytes.subarray(cursor.at - size, cursor.at);
}

/** Reads a zig-zag varint (up to 5 bytes, 32 bits) or varlong (up to 10 bytes, 64 bits) at full precision. */
function readVarint(cursor: Cursor, maxBytes: 5 | 10, error: string): bigint {
  const start = cursor.at;
  let raw = 0n;
  for (let shift = 0n; ; shift += 7n) {
    const byte = cursor.at < cursor.end ? cursor.bytes[cursor.at] : undefined;
    if (byte === undefined || cursor.at - start >= maxBytes) throw invalidRecord(error);
    raw |= BigInt(byte & 127) << shift;
    cursor.at += 1;
    if (byte < 128) break;
  }
  raw = BigInt.asUintN(maxBytes === 5 ? 32 : 64, raw);
  return (raw >> 1n) ^ -(raw & 1n);
}

const UTF8 = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Decodes like Java's `new String(bytes, UTF_8)`: invalid bytes become U+FFFD and a byte order mark is preserved. Java
 * replaces an encoded surrogate (ED A0..BF xx) once, where TextDecoder replaces each of its bytes.
 */
export function decodeUtf8(bytes: Uint8Array): string {
  let text = '';
  let from = 0;
  for (let at = bytes.indexOf(0xed); at >= 0; at = bytes.indexOf(0xed, at + 1)) {
    if ((bytes[at + 1] ?? 0) >> 5 !== 0b101) continue;
    text += `${UTF8.decode(bytes.subarray(from, at))}\uFFFD`;
    from = at + ((bytes[at + 2] ?? 0) >> 6 === 0b10 ? 3 : 2);
  }
  return text + UTF8.decode(bytes.subarray(from));
}
