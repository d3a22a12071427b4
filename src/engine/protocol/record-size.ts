import { utf8Length } from '../kernel/bytes.ts';
import { sizeOfVarint, sizeOfVarlong } from './varint.ts';

/** The fields that determine a record's uncompressed size (DefaultRecord). */
interface RecordContent {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

/** The maximum size of a record's length, attributes, timestamp and offset. */
const MAX_RECORD_OVERHEAD_BYTES = 21;

/** Upper bound of what one record adds to a batch (DefaultRecord.recordSizeUpperBound). */
export function recordSizeUpperBound(record: RecordContent): number {
  return MAX_RECORD_OVERHEAD_BYTES + sizeOfKeyAndValue(record);
}

/** Returns a record's exact uncompressed size, given its upper bound (DefaultRecord.sizeInBytes). */
export function exactRecordSize(
  upperBound: number,
  deltas: { readonly timestampDelta: number; readonly offsetDelta: number },
): number {
  const body =
    upperBound -
    MAX_RECORD_OVERHEAD_BYTES +
    1 +
    sizeOfVarlong(deltas.timestampDelta) +
    sizeOfVarint(deltas.offsetDelta);
  return sizeOfVarint(body) + body;
}

/** Returns a record's size without its length prefix. */
export function sizeOfRecordBody(
  record: RecordContent,
  deltas: { timestampDelta: number; offsetDelta: number },
): number {
  return 1 + sizeOfVarlong(deltas.timestampDelta) + sizeOfVarint(deltas.offsetDelta) + sizeOfKeyAndValue(record);
}

function sizeOfKeyAndValue(record: RecordContent): number {
  let sizeBytes = sizeOfField(record.key) + sizeOfField(record.value) + sizeOfVarint(record.headers.length);
  for (const header of record.headers) sizeBytes += sizeOfLength(utf8Length(header.key)) + sizeOfField(header.value);
  return sizeBytes;
}

function sizeOfField(value: Uint8Array | null): number {
  return value === null ? 1 : sizeOfLength(value.length);
}

function sizeOfLength(length: number): number {
  return sizeOfVarint(length) + length;
}
