import { utf8Decode } from './bytes.ts';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const STANDARD = `${DIGITS}+/`;
const URL_SAFE = `${DIGITS}-_`;
const VALUES = Uint8Array.from({ length: 128 }, (_, code) =>
  Math.max(0, ...[STANDARD, URL_SAFE].map((alphabet) => alphabet.indexOf(String.fromCharCode(code)))),
);

/** Encodes base64 with padding (RFC 4648 section 4). */
export function base64Encode(bytes: Uint8Array): string {
  return encode(bytes, STANDARD).padEnd(4 * Math.ceil(bytes.length / 3), '=');
}

/** Encodes URL-safe base64 without padding (RFC 4648 section 5). */
export function base64UrlEncode(bytes: Uint8Array): string {
  return encode(bytes, URL_SAFE);
}

function encode(bytes: Uint8Array, alphabet: string): string {
  const codes = new Uint8Array(Math.ceil((bytes.length * 4) / 3));
  for (let i = 0, bit = 0; i < codes.length; i++, bit += 6) {
    const pair = ((bytes[bit >>> 3] ?? 0) << 8) | (bytes[(bit >>> 3) + 1] ?? 0);
    codes[i] = alphabet.charCodeAt((pair >> (10 - (bit & 7))) & 63);
  }
  return utf8Decode(codes);
}

/** Decodes valid base64 in either alphabet, with or without padding. */
export function base64Decode(text: string): Uint8Array {
  const length = text.length - (text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0);
  const bytes = new Uint8Array(Math.floor((length * 3) / 4));
  let [bits, bitCount, at] = [0, 0, 0];
  for (let i = 0; i < length; i++) {
    bits = (bits << 6) | (VALUES[text.charCodeAt(i)] ?? 0);
    bitCount += 6;
    if (bitCount < 8) continue;
    bitCount -= 8;
    bytes[at++] = bits >> bitCount;
  }
  return bytes;
}
