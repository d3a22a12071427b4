import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import { batchAt, indexOfOffset } from '../../engine/log/batch-list.ts';
import { readControlRecord } from '../../engine/protocol/control-batch.ts';
import { isControlBatch, partitionLeaderEpoch, readRecords, recordCount } from '../../engine/protocol/record-batch.ts';
import type { LogPart } from '../log-holes.ts';
import type { OffsetRange } from '../view.ts';
import type { RecordView } from './record-view.ts';

const MAX_TEXT_CHARS = 500;
const MAX_HEX_BYTES = 64;
/** A character takes at most four bytes in UTF-8. */
const MAX_TEXT_BYTES = 4 * (MAX_TEXT_CHARS + 1);
const UTF8 = new TextDecoder();
/** Control characters other than white space, and the replacement for invalid UTF-8. */
const NOT_TEXT = /[^\P{Cc}\s]|\uFFFD/u;

/** Identifies the user's message among records with the same value. */
export interface MessageIdentity {
  readonly value: string | null;
  readonly timestampMs: number;
}

/** Returns the records of a log within a range of offsets. Batches that cannot be decoded are omitted. */
export function recordsBetween(
  parts: readonly LogPart[],
  { from, end }: OffsetRange,
  { codecs, mine }: { readonly codecs: Codecs; readonly mine: MessageIdentity | null },
): RecordView[] {
  const isInRange = (offset: Offset): boolean => from <= offset && offset < end;
  const records: RecordView[] = [];
  for (const { batches } of parts) {
    for (let i = indexOfOffset(batches, from); i < batches.length; i++) {
      const { bytes, baseOffset, lastOffset } = batchAt(batches, i);
      if (baseOffset >= end) break;
      const batch = { from: baseOffset, end: lastOffset + 1, recordCount: recordCount(bytes) };
      for (const record of recordsInBatch(bytes, codecs, { isInRange, mine }))
        records.push(batch.recordCount > 1 ? { ...record, batch } : record);
    }
  }
  return records;
}

/** Returns the records of a batch, or none if it cannot be decoded. */
export function recordsInBatch(
  bytes: Uint8Array,
  codecs: Codecs,
  only?: { readonly isInRange: (offset: Offset) => boolean; readonly mine: MessageIdentity | null },
): RecordView[] {
  const read = readRecords(bytes, codecs);
  if (!read.ok) return [];
  const marker = isControlBatch(bytes) ? readControlRecord(bytes) : null;
  const control = marker?.ok === true ? marker.type : null;
  return read.records
    .filter(({ offset }) => only?.isInRange(offset) ?? true)
    .map((record) => {
      const value = control === null ? textOf(record.value) : null;
      return {
        offset: record.offset,
        leaderEpoch: partitionLeaderEpoch(bytes),
        timestampMs: record.timestamp,
        key: control === null ? textOf(record.key) : null,
        value,
        headers: record.headers.map((header) => ({ key: header.key, value: textOf(header.value) })),
        control,
        isMine: control === null && isMessage(only?.mine ?? null, value, record.timestamp),
      };
    });
}

/** Returns whether a record is the user's message. No earlier record is, even if it has the same value. */
export function isMessage(mine: MessageIdentity | null, value: string | null, timestampMs: number): boolean {
  return mine !== null && mine.value === value && timestampMs >= mine.timestampMs;
}

/** Truncates a text that is too long to send to the page with every record. */
export function shortened(text: string): string {
  return text.length > MAX_TEXT_CHARS ? `${text.slice(0, MAX_TEXT_CHARS)}…` : text;
}

function textOf(bytes: Uint8Array | null): string | null {
  if (bytes === null) return null;
  const text = shortened(UTF8.decode(bytes.subarray(0, MAX_TEXT_BYTES)));
  if (!NOT_TEXT.test(text)) return text;
  const hex = Array.from(bytes.subarray(0, MAX_HEX_BYTES), (byte) => byte.toString(16).padStart(2, '0')).join('');
  return `0x${hex}${bytes.length > MAX_HEX_BYTES ? '…' : ''}`;
}
