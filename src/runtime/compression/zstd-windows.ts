/** The default window size limit of zstd decoders, which Kafka also uses. */
const MAX_WINDOW_BYTES = 128 * 1024 * 1024;

const SKIPPABLE_MAGIC = 0x184d2a50;

/** Checks every frame's window. Kafka's streaming decoder enforces the limit, and decoding in one call does not. */
export function hasAllowedWindows(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length;) {
    const frame = bytes.subarray(at);
    if (frame.length < 8) return false;
    const view = new DataView(frame.buffer, frame.byteOffset, frame.length);
    const isSkippable = view.getUint32(0, true) >>> 4 === SKIPPABLE_MAGIC >>> 4;
    if (!isSkippable && (windowBytes(frame) ?? Infinity) > MAX_WINDOW_BYTES) return false;
    at += isSkippable ? 8 + view.getUint32(4, true) : frameBytes(frame);
  }
  return true;
}

/** Returns a frame's length from its header and block headers (RFC 8878), or Infinity if it is truncated. */
function frameBytes(frame: Uint8Array): number {
  const descriptor = frame[4] ?? 0;
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const contentSizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >> 6] ?? 0;
  let at = 5 + (isSingleSegment ? 0 : 1) + ([0, 1, 2, 4][descriptor & 3] ?? 0) + contentSizeBytes;
  while (at + 3 <= frame.length) {
    const header = (frame[at] ?? 0) | ((frame[at + 1] ?? 0) << 8) | ((frame[at + 2] ?? 0) << 16);
    const isRunLength = ((header >> 1) & 3) === 1;
    at += 3 + (isRunLength ? 1 : header >> 3);
    if ((header & 1) === 1) return at + ((descriptor & 4) === 0 ? 0 : 4);
  }
  return Infinity;
}

/** Returns the first frame's window size, or its content size if it is a single segment. */
function windowBytes(bytes: Uint8Array): number | null {
  const descriptor = bytes[4];
  const next = bytes[5];
  if (descriptor === undefined || next === undefined) return null;
  if ((descriptor & 0x20) === 0) {
    const base = 2 ** (10 + (next >> 3));
    return base + (base / 8) * (next & 7);
  }
  const at = 5 + ([0, 1, 2, 4][descriptor & 3] ?? 0);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const sizeOfSize = [1, 2, 4, 8][descriptor >> 6] ?? 1;
  if (at + sizeOfSize > bytes.length) return null;
  if (sizeOfSize === 1) return bytes[at] ?? 0;
  if (sizeOfSize === 2) return view.getUint16(at, true) + 256;
  return sizeOfSize === 4 ? view.getUint32(at, true) : Number(view.getBigUint64(at, true));
}
