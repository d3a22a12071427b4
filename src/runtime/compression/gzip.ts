import { deflateSync, inflateSync } from 'fflate';
import { crc32 } from '../../engine/kernel/crc32.ts';

/**
 * The gzip member header (RFC 1952) that Java 17 writes: no flags, no timestamp, no extra flags and an unknown
 * operating system.
 */
const HEADER = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff] as const;
const TRAILER_BYTES = 8;
const DEFAULT_LEVEL = 6;
const FLAG_HEADER_CRC = 2;
const FLAG_EXTRA = 4;
const FLAG_NAME = 8;
const FLAG_COMMENT = 16;

/** Compresses to one gzip member. `level` is zlib's 1 to 9; null and -1 select the default, 6. */
export function compressGzip(bytes: Uint8Array, level: number | null): Uint8Array {
  const body = deflateSync(bytes, { level: levelOf(level) });
  const member = new Uint8Array(HEADER.length + body.length + TRAILER_BYTES);
  member.set(HEADER);
  member.set(body, HEADER.length);
  const view = new DataView(member.buffer);
  view.setUint32(HEADER.length + body.length, crc32(bytes), true);
  view.setUint32(HEADER.length + body.length + 4, bytes.length >>> 0, true);
  return member;
}

function levelOf(level: number | null): 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 {
  return level === null || level < 1 || level > 9 ? DEFAULT_LEVEL : (level as 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9);
}

/**
 * Decompresses one gzip member. Returns null if the header, data, checksum or size is invalid, or the size exceeds
 * `maxBytes`.
 */
export function decompressGzip(bytes: Uint8Array, maxBytes: number): Uint8Array | null {
  const bodyAt = bodyOffset(bytes);
  if (bodyAt === null || bytes.length < bodyAt + TRAILER_BYTES) return null;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const sizeBytes = view.getUint32(bytes.length - 4, true);
  if (sizeBytes > maxBytes) return null;
  // The buffer has one spare byte, so that excess data is detected.
  const decompressed = tryDecompress(() =>
    inflateSync(bytes.subarray(bodyAt, bytes.length - TRAILER_BYTES), { out: new Uint8Array(sizeBytes + 1) }),
  );
  if (
    decompressed === null ||
    decompressed.length !== sizeBytes ||
    crc32(decompressed) !== view.getUint32(bytes.length - TRAILER_BYTES, true)
  )
    return null;
  return decompressed;
}

/** Returns null if the decompression library throws on invalid input. */
function tryDecompress(open: () => Uint8Array): Uint8Array | null {
  try {
    return open();
  } catch {
    return null;
  }
}

/** Returns the offset of the deflated data, or null if the input is not a gzip member. */
function bodyOffset(bytes: Uint8Array): number | null {
  if (bytes.length < HEADER.length || HEADER.slice(0, 3).some((byte, i) => bytes[i] !== byte)) return null;
  const flags = bytes[3] ?? 0;
  if (flags > 31) return null;
  let at: number = HEADER.length;
  if ((flags & FLAG_EXTRA) !== 0) at += 2 + ((bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8));
  for (const flag of [FLAG_NAME, FLAG_COMMENT]) {
    if ((flags & flag) === 0) continue;
    const end = bytes.indexOf(0, at);
    if (end < 0) return null;
    at = end + 1;
  }
  return at + ((flags & FLAG_HEADER_CRC) === 0 ? 0 : 2);
}
