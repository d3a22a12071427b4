import { FIELDS, type FieldId, type FieldValues, type Reason, type SpanKind } from './fields.ts';

/** A field with its value: what a stretch of bytes says. */
export type Told<F extends FieldId = FieldId> = {
  readonly [K in F]: { readonly field: K; readonly value: FieldValues[K] };
}[F];

export interface Place {
  readonly from: number;
  readonly to: number;
}

/** A stretch [from, to) of a file with its meaning. Siblings follow one another without gap or overlap; children lie within. */
export type FileSpan = Place &
  Told & {
    readonly kind: SpanKind;
    readonly children: readonly FileSpan[];
    /** Its children were decompressed: each has the whole stretch as its place. */
    readonly decompressed?: true;
  };

/** What is wrong with a file, with Kafka's name for it and the byte where it begins. */
export interface FileProblem {
  readonly error: string;
  readonly reason: Reason;
  readonly at: number;
  /** What Kafka writes into its log about it, word for word; null where it has no such sentence. */
  readonly kafkaSays: string | null;
}

export interface Decoded {
  readonly spans: readonly FileSpan[];
  /** The first one; the rest of the file is shown as far as it makes sense. */
  readonly problem: FileProblem | null;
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
  place: Place,
  field: F,
  value: FieldValues[F],
  children = NO_CHILDREN,
): FileSpan {
  // The compiler cannot see that a field and its own value make one of the union.
  return { from: place.from, to: place.to, field, value, kind: FIELDS[field].kind, children } as unknown as FileSpan;
}

export function brokenSpan(place: Place, reason: Reason): FileSpan {
  return span(place, 'broken', reason);
}

/** Reads big-endian numbers one after the other; `field` makes a span of what was read since the last one. Int64 are exact. */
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

  /** `field('magic', reader.int8())`. */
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
