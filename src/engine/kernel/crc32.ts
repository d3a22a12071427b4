/**
 * The initial value of an incremental CRC-32 (java.util.zip.CRC32), used as `finishCrc(addX(addY(CRC_START, ...),
 * ...))`.
 */
export const CRC_START = -1;
const REVERSED_POLYNOMIAL = 0xedb88320;
const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit++) value = (value & 1) === 0 ? value >>> 1 : (value >>> 1) ^ REVERSED_POLYNOMIAL;
  return value;
});

function addByte(crc: number, byte: number): number {
  return (TABLE[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
}

export function addInt32(crc: number, value: number): number {
  return addByte(addByte(addByte(addByte(crc, value >>> 24), value >>> 16), value >>> 8), value);
}

/** Adds a non-negative long. */
export function addInt64(crc: number, value: number): number {
  return addInt32(addInt32(crc, Math.floor(value / 4294967296)), value >>> 0);
}

/** Adds a string as UTF-8. */
export function addText(crc: number, text: string): number {
  let sum = crc;
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i) ?? 0;
    if (code < 0x80) sum = addByte(sum, code);
    else if (code < 0x800) sum = addByte(addByte(sum, 0xc0 | (code >> 6)), 0x80 | (code & 0x3f));
    else if (code < 0x10000)
      sum = addByte(addByte(addByte(sum, 0xe0 | (code >> 12)), 0x80 | ((code >> 6) & 0x3f)), 0x80 | (code & 0x3f));
    else {
      sum = addByte(addByte(sum, 0xf0 | (code >> 18)), 0x80 | ((code >> 12) & 0x3f));
      sum = addByte(addByte(sum, 0x80 | ((code >> 6) & 0x3f)), 0x80 | (code & 0x3f));
      i += 1;
    }
  }
  return sum;
}

/** Returns the checksum as a uint32. */
export function finishCrc(crc: number): number {
  return ~crc >>> 0;
}

/** Returns the checksum of some bytes, as gzip and the message formats v0 and v1 use it. */
export function crc32(bytes: Uint8Array): number {
  let crc = CRC_START;
  for (const byte of bytes) crc = addByte(crc, byte);
  return finishCrc(crc);
}
