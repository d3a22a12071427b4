/**
 * CRC-32C (Castagnoli, reflected 0x82F63B78), computed by slicing. Table k starts at index 256 k and holds the CRC of a
 * byte followed by k zero bytes.
 */
const POLYNOMIAL = 0x82f63b78;
const TABLES = 16;
/** Below this size, creating a DataView costs more than it saves. */
const MIN_VIEW_BYTES = 512;
const T = makeTables();

function makeTables(): Int32Array {
  const tables = new Int32Array(256 * TABLES);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? POLYNOMIAL : 0);
    tables[byte] = crc;
  }
  for (let at = 256; at < tables.length; at++) {
    const crc = tables[at - 256] as number;
    tables[at] = (crc >>> 8) ^ (tables[crc & 255] as number);
  }
  return tables;
}

/** Returns the CRC-32C of bytes [from, to) as a uint32. It reads 16 bytes at a time, then eight, then single bytes. */
export function crc32c(bytes: Uint8Array, from = 0, to: number = bytes.length): number {
  let crc = -1;
  let at = from;
  if (to - from >= MIN_VIEW_BYTES && to <= bytes.length) {
    at += (to - from) & ~15;
    crc = crcOfBlocks(new DataView(bytes.buffer, bytes.byteOffset + from, at - from));
  }
  for (; at + 8 <= to; at += 8) {
    crc ^=
      (bytes[at] as number) |
      ((bytes[at + 1] as number) << 8) |
      ((bytes[at + 2] as number) << 16) |
      ((bytes[at + 3] as number) << 24);
    crc =
      (T[1792 + (crc & 255)] as number) ^
      (T[1536 + ((crc >>> 8) & 255)] as number) ^
      (T[1280 + ((crc >>> 16) & 255)] as number) ^
      (T[1024 + (crc >>> 24)] as number) ^
      (T[768 + (bytes[at + 4] as number)] as number) ^
      (T[512 + (bytes[at + 5] as number)] as number) ^
      (T[256 + (bytes[at + 6] as number)] as number) ^
      (T[bytes[at + 7] as number] as number);
  }
  for (; at < to; at++) crc = (crc >>> 8) ^ (T[(crc ^ (bytes[at] as number)) & 255] as number);
  return ~crc >>> 0;
}

function crcOfBlocks(view: DataView): number {
  let crc = -1;
  for (let at = 0, end = view.byteLength; at < end; at += 16)
    crc =
      crcOfWord(view.getInt32(at + 12, true), 0) ^
      crcOfWord(view.getInt32(at + 8, true), 1024) ^
      crcOfWord(view.getInt32(at + 4, true), 2048) ^
      crcOfWord(view.getInt32(at, true) ^ crc, 3072);
  return crc;
}

/** Looks a little-endian word up in the four tables that start at `first`. */
const crcOfWord = (word: number, first: number): number =>
  (T[first + 768 + (word & 255)] as number) ^
  (T[first + 512 + ((word >>> 8) & 255)] as number) ^
  (T[first + 256 + ((word >>> 16) & 255)] as number) ^
  (T[first + (word >>> 24)] as number);
