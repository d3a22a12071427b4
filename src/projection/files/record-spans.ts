import { DecodeError } from '../../engine/protocol/codec.ts';
import { isControlBatch, recordCount } from '../../engine/protocol/record-batch.ts';
import { readVarint, readVarlong, type Cursor } from '../../engine/protocol/varint.ts';
import { contentOf } from './content.ts';
import type { FieldId, FieldValues, Reason, RecordText } from './fields.ts';
import { span, type FileSpan, type ByteRange } from './span.ts';
import { readInt16 } from '../../engine/log/big-endian.ts';

const CONTROL_TYPES = [
  'ABORT',
  'COMMIT',
  'LEADER_CHANGE',
  'SNAPSHOT_HEADER',
  'SNAPSHOT_FOOTER',
  'KRAFT_VERSION',
  'KRAFT_VOTERS',
];
const CONTROL_KEY_BYTES = 4;
const MARKER_BYTES = 6;

/**
 * How to position record spans: relative to `origin` in the file, or all at the range of the compressed data that they
 * came from.
 */
export type RecordsPosition = { readonly origin: number } | { readonly place: ByteRange };

export type RecordSpans =
  | { readonly ok: true; readonly spans: readonly FileSpan[] }
  | { readonly ok: false; readonly reason: Reason };

/** Decodes a batch's records from `cursor` to the end of its bytes. */
export function recordSpans(batch: Uint8Array, cursor: Cursor, where: RecordsPosition): RecordSpans {
  const reader = new RecordReader(cursor, where, batchInfoOf(batch));
  const spans: FileSpan[] = [];
  try {
    for (let i = 0; i < recordCount(batch); i++) spans.push(reader.record());
  } catch (error) {
    if (error instanceof CorruptRecordError) return { ok: false, reason: error.reason };
    if (error instanceof DecodeError) return { ok: false, reason: { reason: 'endlessNumber', values: null } };
    throw error;
  }
  const leftBytes = cursor.bytes.length - cursor.at;
  return leftBytes === 0
    ? { ok: true, spans }
    : { ok: false, reason: { reason: 'bytesAfterLast', values: { leftBytes } } };
}

/** Used only for control flow within this file. */
class CorruptRecordError extends Error {
  readonly reason: Reason;

  constructor(reason: Reason) {
    super(reason.reason);
    this.reason = reason;
  }
}

interface BatchInfo {
  readonly baseOffset: bigint;
  readonly baseTimestamp: bigint;
  readonly appendTime: bigint | null;
  readonly isControl: boolean;
}

function batchInfoOf(batch: Uint8Array): BatchInfo {
  const view = new DataView(batch.buffer, batch.byteOffset, batch.byteLength);
  const isAppendTime = (view.getInt16(21) & 0x08) !== 0;
  return {
    baseOffset: view.getBigInt64(0),
    baseTimestamp: view.getBigInt64(27),
    appendTime: isAppendTime ? view.getBigInt64(35) : null,
    isControl: isControlBatch(batch),
  };
}

class RecordReader {
  private readonly cursor: Cursor;
  private readonly where: RecordsPosition;
  private readonly facts: BatchInfo;
  /** The spans of the current record. */
  private parts: FileSpan[] = [];

  constructor(cursor: Cursor, where: RecordsPosition, facts: BatchInfo) {
    this.cursor = cursor;
    this.where = where;
    this.facts = facts;
  }

  record(): FileSpan {
    const { cursor, facts } = this;
    this.parts = [];
    const start = cursor.at;
    const sizeBytes = readVarint(cursor);
    const end = cursor.at + sizeBytes;
    if (sizeBytes < 0 || end > cursor.bytes.length)
      throw new CorruptRecordError({ reason: 'recordSize', values: { sizeBytes, at: start } });
    this.put(start, 'recordLength', sizeBytes);
    const attributesAt = cursor.at;
    cursor.at += 1;
    this.put(attributesAt, 'recordAttributes', cursor.bytes[attributesAt] ?? 0);
    const timeAt = cursor.at;
    const timeDelta = readVarlong(cursor);
    this.put(timeAt, 'timestampDelta', {
      delta: timeDelta,
      time: { epochMs: facts.appendTime ?? facts.baseTimestamp + BigInt(timeDelta) },
    });
    const offsetAt = cursor.at;
    const delta = readVarint(cursor);
    const offset = facts.baseOffset + BigInt(delta);
    this.put(offsetAt, 'offsetDelta', { delta, offset });
    const text = facts.isControl ? this.controlContent() : this.content();
    this.headers();
    if (cursor.at !== end) throw new CorruptRecordError({ reason: 'recordSize', values: { sizeBytes, at: start } });
    return span(this.placeOf(start), 'record', { offset, text }, this.parts);
  }

  private content(): RecordText {
    const key = this.bytes('keyLength', 'key');
    const value = this.bytes('valueLength', 'value');
    return { key: contentOf(key), value: contentOf(value) };
  }

  /** Decodes the fields inside the key and value of a control record. */
  private controlContent(): RecordText {
    const key = this.bytes('keyLength', null);
    const keyAt = this.cursor.at - (key?.length ?? 0);
    const type = key !== null && key.length >= CONTROL_KEY_BYTES ? readInt16(key, 2) : -1;
    const control = CONTROL_TYPES[type] ?? String(type);
    if (key?.length === CONTROL_KEY_BYTES) {
      this.put(keyAt, 'controlVersion', readInt16(key, 0), keyAt + 2);
      this.put(keyAt + 2, 'controlType', control);
    } else if (key !== null && key.length > 0) this.put(keyAt, 'key', contentOf(key));
    const value = this.bytes('valueLength', null);
    const valueAt = this.cursor.at - (value?.length ?? 0);
    if (value?.length === MARKER_BYTES) {
      this.put(valueAt, 'markerVersion', readInt16(value, 0), valueAt + 2);
      this.put(valueAt + 2, 'coordinatorEpoch', (readInt16(value, 2) << 16) | (readInt16(value, 4) & 0xffff));
    } else if (value !== null && value.length > 0) this.put(valueAt, 'value', contentOf(value));
    return { control };
  }

  private headers(): void {
    const { cursor } = this;
    const countAt = cursor.at;
    const count = readVarint(cursor);
    if (count < 0 || count > cursor.bytes.length - cursor.at)
      throw new CorruptRecordError({ reason: 'headerCount', values: { count } });
    this.put(countAt, 'headersCount', count);
    for (let i = 0; i < count; i++) {
      if (this.bytes('headerKeyLength', 'headerKey') === null)
        throw new CorruptRecordError({ reason: 'headerWithoutKey', values: null });
      this.bytes('headerValueLength', 'headerValue');
    }
  }

  /**
   * Reads length-prefixed bytes, where a length of -1 means null. If `field` is null, the caller adds the content's
   * spans.
   */
  private bytes(lengthField: LengthField, field: ContentField | null): Uint8Array | null {
    const { cursor } = this;
    const at = cursor.at;
    const sizeBytes = readVarint(cursor);
    this.put(at, lengthField, sizeBytes);
    if (sizeBytes === -1) return null;
    if (sizeBytes < 0 || cursor.at + sizeBytes > cursor.bytes.length) {
      throw new CorruptRecordError({ reason: 'fieldSize', values: { field: lengthField, sizeBytes, at } });
    }
    const contentAt = cursor.at;
    cursor.at += sizeBytes;
    const content = cursor.bytes.subarray(contentAt, cursor.at);
    if (sizeBytes > 0 && field !== null) this.put(contentAt, field, contentOf(content));
    return content;
  }

  private put<F extends FieldId>(from: number, field: F, value: FieldValues[F], to = this.cursor.at): void {
    this.parts.push(span(this.placeOf(from, to), field, value));
  }

  private placeOf(from: number, to = this.cursor.at): ByteRange {
    return 'place' in this.where ? this.where.place : { from: this.where.origin + from, to: this.where.origin + to };
  }
}

type LengthField = 'keyLength' | 'valueLength' | 'headerKeyLength' | 'headerValueLength';
type ContentField = 'key' | 'value' | 'headerKey' | 'headerValue';
