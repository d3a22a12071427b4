import { FIELDS, type FieldId, type FieldValues, type Reason, type SpanKind } from './fields.ts';

/** A field id paired with a value of the matching type. */
export type FieldWithValue<F extends FieldId = FieldId> = {
  readonly [K in F]: { readonly field: K; readonly value: FieldValues[K] };
}[F];

export interface ByteRange {
  readonly from: number;
  readonly to: number;
}

/**
 * A decoded byte range [from, to). Siblings are contiguous and do not overlap, and children lie within their parent.
 */
export type FileSpan = ByteRange &
  FieldWithValue & {
    readonly kind: SpanKind;
    readonly children: readonly FileSpan[];
    /** Set if the children were decompressed. Each then has the same range as this span. */
    readonly decompressed?: true;
  };

/** A decoding error, with Kafka's error name and the byte position where it starts. */
export interface FileDecodeError {
  readonly error: string;
  readonly reason: Reason;
  readonly at: number;
  /** The exact message that Kafka logs for this error, or null if it has none. */
  readonly kafkaMessage: string | null;
}

export interface Decoded {
  readonly spans: readonly FileSpan[];
  /** The first error. The rest of the file is decoded as far as possible. */
  readonly problem: FileDecodeError | null;
}

export interface DecodedFile extends Decoded {
  readonly kind: FileKind;
}

export type FileKind =
  | 'log'
  | 'index'
  | 'timeindex'
  | 'txnindex'
  | 'snapshot'
  | 'offsetCheckpoint'
  | 'epochCheckpoint'
  | 'metadata'
  | 'properties'
  | 'json'
  | 'unknown';

const NO_CHILDREN: readonly FileSpan[] = [];

export function span<F extends FieldId>(
  place: ByteRange,
  field: F,
  value: FieldValues[F],
  children = NO_CHILDREN,
): FileSpan {
  // TypeScript cannot correlate a generic field with its value type.
  return { from: place.from, to: place.to, field, value, kind: FIELDS[field].kind, children } as unknown as FileSpan;
}

export function brokenSpan(place: ByteRange, reason: Reason): FileSpan {
  return span(place, 'broken', reason);
}

/** Reads consecutive big-endian numbers and records their spans. 64-bit values are read as bigint. */
export class FieldReader {
  readonly spans: FileSpan[] = [];
  private readonly view: DataView;
  private readonly origin: number;
  private fieldStart: number;
  private at: number;

  constructor(bytes: Uint8Array, from: number, origin: number) {
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.origin = origin;
    this.fieldStart = from;
    this.at = from;
  }

  int8(): number {
    return this.view.getInt8(this.take(1));
  }
  int16(): number {
    return this.view.getInt16(this.take(2));
  }
  int32(): number {
    return this.view.getInt32(this.take(4));
  }
  uint32(): number {
    return this.view.getUint32(this.take(4));
  }
  int64(): bigint {
    return this.view.getBigInt64(this.take(8));
  }

  /** Adds a span for the bytes read since the last field, as in `field('magic', reader.int8())`. */
  field<F extends FieldId>(field: F, value: FieldValues[F]): FieldValues[F] {
    this.spans.push(span({ from: this.origin + this.fieldStart, to: this.origin + this.at }, field, value));
    this.fieldStart = this.at;
    return value;
  }

  private take(sizeBytes: number): number {
    this.at += sizeBytes;
    return this.at - sizeBytes;
  }
}
