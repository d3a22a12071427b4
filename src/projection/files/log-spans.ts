import type { Codecs } from '../../engine/protocol/compression.ts';
import { crc32c } from '../../engine/protocol/crc32c.ts';
import {
  BATCH_OVERHEAD_BYTES,
  batchSizeBytes,
  codecOf,
  isControlBatch,
  LOG_OVERHEAD_BYTES,
  recordCount,
  storedCrc,
} from '../../engine/protocol/record-batch.ts';
import type { Attributes, Reason } from './fields.ts';
import { recordSpans } from './record-spans.ts';
import { brokenSpan, FieldReader, span, type Decoded, type FileDecodeError, type FileSpan } from './span.ts';

const CODEC_NAMES = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const MIN_BATCH_BYTES = BATCH_OVERHEAD_BYTES;
/** The decompression limit. No valid batch is larger. */
const MAX_DECOMPRESSED_BYTES = 64 * 1024 * 1024;
/** The limit for one call. Each record becomes a dozen spans, and a few compressed kilobytes can hold millions. */
const MAX_DECODED_RECORDS = 20_000;
const MAGIC_AT = 16;
const CRC_FROM = 21;

/** Decodes a `.log` file, or a part that starts at a batch boundary. `origin` is the part's position in the file. */
export function logSpans(bytes: Uint8Array, origin: number, codecs: Codecs): Decoded {
  const spans: FileSpan[] = [];
  let error: FileDecodeError | null = null;
  let at = 0;
  let recordsLeft = MAX_DECODED_RECORDS;
  while (at < bytes.length) {
    const whole = readBatchSize(bytes, at);
    if (!whole.ok) {
      error ??= corrupt(whole.reason, origin + at);
      spans.push(brokenSpan({ from: origin + at, to: origin + bytes.length }, whole.reason));
      break;
    }
    const batchBytes = bytes.subarray(at, at + whole.sizeBytes);
    const fits = recordCount(batchBytes) <= recordsLeft;
    if (fits) recordsLeft -= Math.max(0, recordCount(batchBytes));
    const batch = batchSpan(batchBytes, origin + at, codecs, fits);
    spans.push(batch.span);
    error ??= batch.problem;
    at += whole.sizeBytes;
  }
  return { spans, problem: error };
}

function corrupt(reason: Reason, at: number): FileDecodeError {
  const kafkaMessage =
    reason.reason === 'wrongCrc'
      ? `Record is corrupt (stored crc = ${reason.values.stored}, computed crc = ${reason.values.computed})`
      : null;
  return { error: 'CORRUPT_MESSAGE', reason, at, kafkaMessage };
}

type BatchSizeResult =
  | { readonly ok: true; readonly sizeBytes: number }
  | { readonly ok: false; readonly reason: Reason };

function readBatchSize(bytes: Uint8Array, at: number): BatchSizeResult {
  const leftBytes = bytes.length - at;
  if (leftBytes < LOG_OVERHEAD_BYTES) return { ok: false, reason: { reason: 'tooFewForBatch', values: { leftBytes } } };
  const sizeBytes = batchSizeBytes(bytes.subarray(at, at + LOG_OVERHEAD_BYTES));
  if (sizeBytes < MIN_BATCH_BYTES)
    return { ok: false, reason: { reason: 'batchTooShort', values: { batchLength: sizeBytes - LOG_OVERHEAD_BYTES } } };
  if (sizeBytes > leftBytes)
    return { ok: false, reason: { reason: 'batchCut', values: { declaredBytes: sizeBytes, leftBytes } } };
  const magic = bytes[at + MAGIC_AT] ?? 0;
  return magic === 2 ? { ok: true, sizeBytes } : { ok: false, reason: { reason: 'otherMagic', values: { magic } } };
}

function batchSpan(
  batch: Uint8Array,
  origin: number,
  codecs: Codecs,
  decodesRecords: boolean,
): { readonly span: FileSpan; readonly problem: FileDecodeError | null } {
  const crc = { stored: storedCrc(batch), computed: crc32c(batch, CRC_FROM) >>> 0 };
  const isSound = crc.stored === crc.computed;
  const header = headerFields(batch, origin, crc);
  const error = isSound ? null : corrupt({ reason: 'wrongCrc', values: crc }, origin);
  const records = isSound
    ? contentSpans(batch, origin, codecs, decodesRecords)
    : { spans: brokenRecords(batch, origin, { reason: 'behindWrongCrc', values: null }), problem: null };
  const value = {
    first: header.baseOffset,
    last: header.baseOffset + BigInt(header.lastOffsetDelta),
    recordCount: recordCount(batch),
    isControl: isControlBatch(batch),
  };
  const whole = span({ from: origin, to: origin + batch.length }, 'batch', value, [...header.spans, ...records.spans]);
  return { span: isSound ? whole : { ...whole, kind: 'broken' }, problem: error ?? records.problem };
}

interface HeaderFields {
  readonly spans: readonly FileSpan[];
  readonly baseOffset: bigint;
  readonly lastOffsetDelta: number;
}

function headerFields(
  batch: Uint8Array,
  origin: number,
  crc: { readonly stored: number; readonly computed: number },
): HeaderFields {
  const read = new FieldReader(batch, 0, origin);
  const baseOffset = read.field('baseOffset', read.int64());
  read.field('batchLength', read.int32());
  read.field('partitionLeaderEpoch', read.int32());
  read.field('magic', read.int8());
  read.field('crc', { stored: read.uint32(), computed: crc.computed });
  const { deleteHorizon } = read.field('attributes', attributesOf(read.int16()));
  const lastOffsetDelta = read.field('lastOffsetDelta', read.int32());
  read.field(deleteHorizon ? 'deleteHorizon' : 'baseTimestamp', { epochMs: read.int64() });
  read.field('maxTimestamp', { epochMs: read.int64() });
  read.field('producerId', read.int64());
  read.field('producerEpoch', read.int16());
  read.field('baseSequence', read.int32());
  read.field('recordsCount', read.int32());
  return { spans: read.spans, baseOffset, lastOffsetDelta };
}

function attributesOf(bits: number): Attributes {
  return {
    codec: CODEC_NAMES[bits & 0x07] ?? null,
    appendTime: (bits & 0x08) !== 0,
    transactional: (bits & 0x10) !== 0,
    control: (bits & 0x20) !== 0,
    deleteHorizon: (bits & 0x40) !== 0,
  };
}

function brokenRecords(batch: Uint8Array, origin: number, reason: Reason): readonly FileSpan[] {
  if (batch.length === BATCH_OVERHEAD_BYTES) return [];
  return [brokenSpan({ from: origin + BATCH_OVERHEAD_BYTES, to: origin + batch.length }, reason)];
}

/** Decodes what follows the batch header: plain records, or one compressed span that contains them. */
function contentSpans(batch: Uint8Array, origin: number, codecs: Codecs, decodesRecords: boolean): Decoded {
  const codec = codecOf(batch);
  const place = { from: origin + BATCH_OVERHEAD_BYTES, to: origin + batch.length };
  const broken = (reason: Reason): Decoded => ({
    spans: brokenRecords(batch, origin, reason),
    problem: corrupt(reason, place.from),
  });
  if (codec === null) return broken({ reason: 'unknownCodec', values: { codec: (batch[22] ?? 0) & 0x07 } });
  if (!decodesRecords)
    return {
      spans: brokenRecords(batch, origin, { reason: 'tooManyRecords', values: { count: recordCount(batch) } }),
      problem: null,
    };
  if (codec === 'none') {
    const read = recordSpans(batch, { bytes: batch, at: BATCH_OVERHEAD_BYTES }, { origin });
    return read.ok ? { spans: read.spans, problem: null } : broken(read.reason);
  }
  if (batch.length === BATCH_OVERHEAD_BYTES) return { spans: [], problem: null };
  const opened = codecs.decompress(codec, batch.subarray(BATCH_OVERHEAD_BYTES), MAX_DECOMPRESSED_BYTES);
  if (opened === null) return broken({ reason: 'notDecompressed', values: { codec } });
  const read = recordSpans(batch, { bytes: opened, at: 0 }, { place });
  if (!read.ok) return broken(read.reason);
  const value = { codec, storedBytes: place.to - place.from, openedBytes: opened.length };
  return { spans: [{ ...span(place, 'records', value, read.spans), decompressed: true }], problem: null };
}
