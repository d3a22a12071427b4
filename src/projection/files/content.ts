import { utf8Decode } from '../../engine/kernel/bytes.ts';
import type { Time } from './fields.ts';

/** A key, value or header prepared for display, as text or as hex if it is not printable. */
export type Content =
  | { readonly is: 'null' }
  | { readonly is: 'text' | 'hex'; readonly shown: string; readonly sizeBytes: number; readonly isCut: boolean };

const SHOWN_CHARACTERS = 200;
const SHOWN_BYTES = 64;
const MAX_BYTES_PER_CHARACTER = 4;
const NULL: Content = { is: 'null' };

export function contentOf(bytes: Uint8Array | null): Content {
  if (bytes === null) return NULL;
  const sizeBytes = bytes.length;
  const text = utf8Decode(bytes.subarray(0, SHOWN_CHARACTERS * MAX_BYTES_PER_CHARACTER));
  if (!Array.from(text).some(isUnprintable)) {
    const isCut = text.length > SHOWN_CHARACTERS;
    return { is: 'text', shown: isCut ? text.slice(0, SHOWN_CHARACTERS) : text, sizeBytes, isCut };
  }
  const shown = Array.from(bytes.subarray(0, SHOWN_BYTES), (byte) => byte.toString(16).padStart(2, '0')).join(' ');
  return { is: 'hex', shown, sizeBytes, isCut: sizeBytes > SHOWN_BYTES };
}

/** Returns whether a character is the Unicode replacement character or a control character other than tab, LF or CR. */
function isUnprintable(character: string): boolean {
  const code = character.charCodeAt(0);
  return code === 0xfffd || code === 0x7f || (code < 0x20 && code !== 9 && code !== 10 && code !== 13);
}

const MAX_DATE_MS = 8_640_000_000_000_000n;

/**
 * Formats a timestamp as `1700000000000 (2023-11-14 22:13:20.000 UTC)`. Values outside the date range, such as -1, are
 * shown as plain numbers.
 */
export function timeText({ epochMs }: Time): string {
  if (epochMs < 0n || epochMs > MAX_DATE_MS) return String(epochMs);
  return `${epochMs} (${new Date(Number(epochMs)).toISOString().replace('T', ' ').replace('Z', ' UTC')})`;
}
