import { crc32c } from '../../engine/protocol/crc32c.ts';
import type { Reason } from './fields.ts';
import { brokenSpan, FieldReader, span, type Decoded, type FileDecodeError, type FileSpan } from './span.ts';

const HEADER_BYTES = 10;
const ENTRY_BYTES = 46;
const CRC_FROM = 6;
const VERSION = 1;

/** Decodes a `.snapshot` file, which lists each producer's last batch as of an offset (ProducerStateManager). */
export function snapshotSpans(bytes: Uint8Array, origin: number): Decoded {
  if (bytes.length < HEADER_BYTES) {
    const reason: Reason = { reason: 'snapshotTooShort', values: { sizeBytes: bytes.length } };
    return { spans: brokenRest(bytes, origin, 0, reason), problem: corrupt(reason, origin) };
  }
  const read = new FieldReader(bytes, 0, origin);
  const version = read.field('snapshotVersion', read.int16());
  const crc = read.field('snapshotCrc', { stored: read.uint32(), computed: crc32c(bytes, CRC_FROM) >>> 0 });
  const count = read.field('producerCount', read.int32());
  const reason = validateHeader({ version, crc, count, sizeBytes: bytes.length });
  if (reason !== null)
    return {
      spans: [...read.spans, ...brokenRest(bytes, origin, HEADER_BYTES, reason)],
      problem: corrupt(reason, origin),
    };
  const entries = Array.from({ length: count }, (_, i) => entrySpan(bytes, HEADER_BYTES + i * ENTRY_BYTES, origin));
  return { spans: [...read.spans, ...entries], problem: null };
}

interface Header {
  readonly version: number;
  readonly crc: { readonly stored: number; readonly computed: number };
  readonly count: number;
  readonly sizeBytes: number;
}

function validateHeader({ version, crc, count, sizeBytes }: Header): Reason | null {
  if (version !== VERSION) return { reason: 'snapshotVersion', values: { version } };
  if (crc.stored !== crc.computed) return { reason: 'wrongCrc', values: crc };
  return count * ENTRY_BYTES === sizeBytes - HEADER_BYTES
    ? null
    : { reason: 'snapshotCount', values: { count, sizeBytes } };
}

function corrupt(reason: Reason, at: number): FileDecodeError {
  return { error: 'CorruptSnapshotException', reason, at, kafkaMessage: kafkaMessageOf(reason) };
}

function kafkaMessageOf(reason: Reason): string | null {
  if (reason.reason === 'snapshotVersion') return `Snapshot contained an unknown file version ${reason.values.version}`;
  if (reason.reason !== 'wrongCrc') return null;
  return `Snapshot is corrupt (CRC is no longer valid). Stored crc: ${reason.values.stored}. Computed crc: ${reason.values.computed}`;
}

function entrySpan(bytes: Uint8Array, at: number, origin: number): FileSpan {
  const read = new FieldReader(bytes, at, origin);
  const producerId = read.field('snapshotProducerId', read.int64());
  const epoch = read.field('snapshotEpoch', read.int16());
  read.field('lastSequence', read.int32());
  const lastOffset = read.field('snapshotLastOffset', read.int64());
  read.field('snapshotOffsetDelta', read.int32());
  read.field('lastTimestamp', { epochMs: read.int64() });
  read.field('snapshotCoordinatorEpoch', read.int32());
  read.field('currentTxnFirstOffset', read.int64());
  return span(
    { from: origin + at, to: origin + at + ENTRY_BYTES },
    'producerEntry',
    { producerId, epoch, lastOffset },
    read.spans,
  );
}

function brokenRest(bytes: Uint8Array, origin: number, at: number, reason: Reason): readonly FileSpan[] {
  return bytes.length === at ? [] : [brokenSpan({ from: origin + at, to: origin + bytes.length }, reason)];
}
