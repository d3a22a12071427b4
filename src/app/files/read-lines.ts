import type { GivenFile } from './dropped-file.ts';

/** Of lines that a producer replays. They are part of a command, which the run keeps and its links carry: a link has room for so much even where it does not compress. */
export const LINE_LIMITS = { bytes: 32 * 1024, count: 1000 } as const;

export type LinesRefusal = 'tooLarge' | 'tooMany' | 'notText' | 'unreadable';
export type LinesRead =
  { readonly ok: true; readonly lines: readonly string[] } | { readonly ok: false; readonly reason: LinesRefusal };
export type TextRead =
  { readonly ok: true; readonly text: string } | { readonly ok: false; readonly reason: LinesRefusal };

/** Lines as kafka-console-producer reads them: ended by LF, CR or both; an empty one is a record with an empty value, but nothing follows the last end. */
export function readLines(text: string): LinesRead {
  if (text.length > LINE_LIMITS.bytes || new TextEncoder().encode(text).length > LINE_LIMITS.bytes)
    return { ok: false, reason: 'tooLarge' };
  if (text.includes('\0')) return { ok: false, reason: 'notText' };
  const lines = text.split(/\r\n|\n|\r/);
  if (lines.at(-1) === '') lines.pop();
  return lines.length > LINE_LIMITS.count ? { ok: false, reason: 'tooMany' } : { ok: true, lines };
}

/** The text of a file that was chosen or dropped, if its lines can be replayed. A file that is too large is not even read. */
export async function readTextFile(given: GivenFile): Promise<TextRead> {
  if (given.size > LINE_LIMITS.bytes) return { ok: false, reason: 'tooLarge' };
  let bytes: ArrayBuffer;
  try {
    bytes = await given.arrayBuffer();
  } catch {
    // A folder, or a file that went meanwhile.
    return { ok: false, reason: 'unreadable' };
  }
  const text = textOf(bytes);
  if (text === null) return { ok: false, reason: 'notText' };
  const read = readLines(text);
  return read.ok ? { ok: true, text } : read;
}

function textOf(bytes: ArrayBuffer): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
