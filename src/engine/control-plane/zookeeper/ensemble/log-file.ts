import type { Zxid } from '../../../kernel/units.ts';
import { DecodeError, newReader, newWriter } from '../../../protocol/codec.ts';
import { decodeTransaction, encodeTransaction } from '../../../protocol/zookeeper-transactions.ts';
import type { ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import { adler32 } from './adler32.ts';
import { FILE_HEADER, FILE_HEADER_BYTES, FILE_VERSION } from './snapshot-file.ts';

/** FileTxnLog's format is a header, the transactions, and zero padding. */
const FOLDER = 'version-2';
export const ACCEPTED_EPOCH_FILE = `${FOLDER}/acceptedEpoch`;
export const CURRENT_EPOCH_FILE = `${FOLDER}/currentEpoch`;
export const LOG_PREFIX = `${FOLDER}/log.`;
export const SNAPSHOT_PREFIX = `${FOLDER}/snapshot.`;

/** `ZKLG`. */
const MAGIC = 0x5a4b4c47;
/** Checksum and length of a transaction. */
const ENTRY_HEADER_BYTES = 12;
/** `B`, which follows each transaction. */
const ENTRY_END = 0x42;
/** A file grows by this much whenever fewer than 4 KiB are left (FilePadding). */
const PREALLOCATED_BYTES = 65536 * 1024;
const MIN_PADDING_BYTES = 4096;

export function logPath(firstZxid: Zxid): string {
  return LOG_PREFIX + firstZxid.toString(16);
}

export function snapshotPath(zxid: Zxid): string {
  return SNAPSHOT_PREFIX + zxid.toString(16);
}

/** The zxid in the name of a log or snapshot file. */
export function zxidOfPath(path: string): Zxid {
  return parseInt(path.slice(path.lastIndexOf('.') + 1), 16);
}

export function encodeLogHeader(): Uint8Array {
  const writer = newWriter(FILE_HEADER_BYTES);
  FILE_HEADER.write(writer, { magic: MAGIC, version: FILE_VERSION, dbid: 0 });
  return writer.bytes;
}

/** Returns the file size to use before an append at `endBytes`. It is `sizeBytes` if enough padding is left. */
export function paddedBytes(sizeBytes: number, endBytes: number): number {
  return endBytes + MIN_PADDING_BYTES < sizeBytes ? sizeBytes : sizeBytes + PREALLOCATED_BYTES;
}

export function encodeLogEntry(transaction: ZabTransaction): Uint8Array {
  const body = encodeTransaction(transaction);
  const writer = newWriter(ENTRY_HEADER_BYTES + body.length + 1);
  // The checksum is a long of which Adler-32 fills the lower half.
  writer.view.setUint32(4, adler32(body));
  writer.view.setUint32(8, body.length);
  writer.bytes.set(body, ENTRY_HEADER_BYTES);
  writer.bytes[writer.bytes.length - 1] = ENTRY_END;
  return writer.bytes;
}

export interface LogEntry {
  readonly transaction: ZabTransaction;
  /** The entry's end position in its file. */
  readonly endBytes: number;
}

export interface LogFileContent {
  /** The complete entries. Anything after them is torn or unwritten. */
  readonly entries: readonly LogEntry[];
  /** True if a complete entry fails its checksum, which a power loss cannot cause. */
  readonly isDamaged: boolean;
}

export function readLogFile(bytes: Uint8Array): LogFileContent {
  if (bytes.length < FILE_HEADER_BYTES) return { entries: [], isDamaged: false };
  const header = tryDecode(() => FILE_HEADER.read(newReader(bytes)));
  if (header === null || header.magic !== MAGIC || header.version !== FILE_VERSION)
    return { entries: [], isDamaged: true };
  const entries: LogEntry[] = [];
  for (let at = FILE_HEADER_BYTES; ;) {
    const entry = readEntry(bytes, at);
    if (entry === 'end' || entry === 'damaged') return { entries, isDamaged: entry === 'damaged' };
    entries.push(entry);
    at = entry.endBytes;
  }
}

function readEntry(bytes: Uint8Array, at: number): LogEntry | 'end' | 'damaged' {
  const bodyAt = at + ENTRY_HEADER_BYTES;
  if (bodyAt > bytes.length) return 'end';
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const bodyBytes = view.getUint32(at + 8);
  const bodyEnd = bodyAt + bodyBytes;
  if (bodyBytes === 0 || bodyEnd + 1 > bytes.length) return 'end';
  if (
    bytes[bodyEnd] !== ENTRY_END ||
    view.getUint32(at) !== 0 ||
    view.getUint32(at + 4) !== adler32(bytes, bodyAt, bodyEnd)
  )
    return 'damaged';
  const transaction = tryDecode(() => decodeTransaction(bytes.subarray(bodyAt, bodyEnd)));
  return transaction === null ? 'damaged' : { transaction, endBytes: bodyEnd + 1 };
}

function tryDecode<T>(decode: () => T): T | null {
  try {
    return decode();
  } catch (error) {
    if (error instanceof DecodeError) return null;
    throw error;
  }
}
