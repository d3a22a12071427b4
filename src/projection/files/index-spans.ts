import { brokenSpan, FieldReader, span, type Decoded, type FileDecodeError, type FileSpan } from './span.ts';

interface Row {
  readonly span: FileSpan;
  /** Entries must be in ascending order of this value, or the index is corrupt. */
  readonly order: bigint;
}

interface Table {
  readonly bytes: Uint8Array;
  readonly origin: number;
  readonly entryBytes: number;
  /** The file is preallocated, so trailing zeros are not entries. */
  readonly isPreallocated?: true;
  readonly readRow: (reader: FieldReader, place: { readonly from: number; readonly to: number }) => Row;
}

/** Decodes an `.index` file, whose entries map relative offsets to positions. `baseOffset` comes from the file name. */
export function offsetIndexSpans(bytes: Uint8Array, origin: number, baseOffset: bigint): Decoded {
  return tableSpans({
    bytes,
    origin,
    entryBytes: 8,
    isPreallocated: true,
    readRow: (reader, place) => {
      const { offset } = reader.field('relativeOffset', relative(reader.int32(), baseOffset));
      const position = reader.field('position', reader.int32());
      return { span: span(place, 'indexEntry', { offset, position }, reader.spans), order: offset };
    },
  });
}

/** Decodes a `.timeindex` file, whose entries hold the largest timestamp so far and its offset. */
export function timeIndexSpans(bytes: Uint8Array, origin: number, baseOffset: bigint): Decoded {
  return tableSpans({
    bytes,
    origin,
    entryBytes: 12,
    isPreallocated: true,
    readRow: (reader, place) => {
      const time = reader.field('indexedTimestamp', { epochMs: reader.int64() });
      const { offset } = reader.field('timestampOffset', relative(reader.int32(), baseOffset));
      return { span: span(place, 'timeIndexEntry', { time, offset }, reader.spans), order: time.epochMs };
    },
  });
}

function relative(delta: number, baseOffset: bigint): { readonly delta: number; readonly offset: bigint } {
  return { delta, offset: baseOffset + BigInt(delta) };
}

/** Decodes a `.txnindex` file, which has one entry per aborted transaction (AbortedTxn). */
export function txnIndexSpans(bytes: Uint8Array, origin: number): Decoded {
  return tableSpans({
    bytes,
    origin,
    entryBytes: 34,
    readRow: (reader, place) => {
      reader.field('abortedTxnVersion', reader.int16());
      const producerId = reader.field('abortedProducerId', reader.int64());
      const first = reader.field('firstOffset', reader.int64());
      const last = reader.field('lastOffset', reader.int64());
      reader.field('lastStableOffset', reader.int64());
      return { span: span(place, 'abortedTxn', { producerId, first, last }, reader.spans), order: last };
    },
  });
}

function tableSpans({ bytes, origin, entryBytes, isPreallocated, readRow }: Table): Decoded {
  const spans: FileSpan[] = [];
  let error: FileDecodeError | null = null;
  let before: bigint | null = null;
  let at = 0;
  const wholeBytes = bytes.length - (bytes.length % entryBytes);
  const usedBytes = isPreallocated === true ? lastNonZero(bytes.subarray(0, wholeBytes)) : wholeBytes;
  for (; at < usedBytes; at += entryBytes) {
    const from = origin + at;
    const row = readRow(new FieldReader(bytes, at, origin), { from, to: from + entryBytes });
    const isBack = before !== null && row.order <= before;
    // Truncation leaves stale entries in an active index until new ones overwrite them.
    if (isBack && usedBytes + entryBytes <= wholeBytes) {
      const end = Math.ceil(usedBytes / entryBytes) * entryBytes;
      spans.push(span({ from, to: origin + end }, 'leftover', { sizeBytes: end - at }));
      at = end;
      break;
    }
    if (isBack) error ??= corrupt({ reason: 'entryNotAscending', values: { entry: at / entryBytes } }, from);
    spans.push(isBack ? { ...row.span, kind: 'broken' } : row.span);
    before = row.order;
  }
  if (at < wholeBytes) {
    spans.push(span({ from: origin + at, to: origin + wholeBytes }, 'preallocated', { sizeBytes: wholeBytes - at }));
    at = wholeBytes;
  }
  if (at < bytes.length) {
    const reason = { reason: 'partOfEntry', values: { entryBytes, leftBytes: bytes.length - at } } as const;
    const kafkaMessage = `found ${bytes.length} bytes which is neither positive nor a multiple of ${entryBytes}`;
    error ??= corrupt(reason, origin + at, kafkaMessage);
    spans.push(brokenSpan({ from: origin + at, to: origin + bytes.length }, reason));
  }
  return { spans, problem: error };
}

function corrupt(reason: FileDecodeError['reason'], at: number, kafkaMessage: string | null = null): FileDecodeError {
  return { error: 'CorruptIndexException', reason, at, kafkaMessage };
}

/** Returns the position after the last nonzero byte. */
function lastNonZero(bytes: Uint8Array): number {
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end -= 1;
  return end;
}
