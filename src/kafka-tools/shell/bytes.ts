/**
 * Pipes and files hold text. A byte that is not valid UTF-8 travels through them as a lone surrogate with this offset, as
 * with Python's `surrogateescape`, so that `cat segment | xxd` shows the segment's real bytes.
 */
const RAW_BYTE_BASE = 0xdc00;
const RAW_BYTE = /[\uDC80-\uDCFF]/gu;

const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });
const ENCODER = new TextEncoder();

/** Decodes UTF-8 without losing the bytes that are invalid. */
export function textOf(bytes: Uint8Array): string {
  const parts: string[] = [];
  let start = 0;
  for (let at = 0; at < bytes.length;) {
    const length = sequenceLength(bytes, at);
    if (length === 0) {
      parts.push(DECODER.decode(bytes.subarray(start, at)), String.fromCharCode(RAW_BYTE_BASE + (bytes[at] ?? 0)));
      start = at + 1;
    }
    at += Math.max(1, length);
  }
  return parts.join('') + DECODER.decode(bytes.subarray(start));
}

/** Returns the length of the UTF-8 sequence at a position, or 0 if it is invalid (RFC 3629). */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const [first, second] = [bytes[at] ?? 0, bytes[at + 1] ?? 0];
  if (first < 0x80) return 1;
  const lowest = first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80;
  const highest = first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf;
  if (first < 0xc2 || first > 0xf4 || second < lowest || second > highest) return 0;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  for (let i = 2; i < length; i++) if (((bytes[at + i] ?? 0) & 0xc0) !== 0x80) return 0;
  return length;
}

/** Reverses `textOf`. */
export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(3 * text.length);
  let [length, start] = [0, 0];
  for (const { index } of text.matchAll(RAW_BYTE)) {
    length += ENCODER.encodeInto(text.slice(start, index), bytes.subarray(length)).written;
    bytes[length++] = text.charCodeAt(index) - RAW_BYTE_BASE;
    start = index + 1;
  }
  return bytes.slice(0, length + ENCODER.encodeInto(text.slice(start), bytes.subarray(length)).written);
}

/** Replaces the invalid bytes with U+FFFD, for text that leaves the shell. */
export function withoutRawBytes(text: string): string {
  return text.replaceAll(RAW_BYTE, '\u{FFFD}');
}
