import type { InputFile } from './dropped-file.ts';

/**
 * Limits on the lines that a producer replays. The lines are part of a command, so they must fit in a link even if they
 * are incompressible.
 */
export const LINE_LIMITS = { bytes: 32 * 1024, count: 1000 } as const;

export type LinesError = 'tooLarge' | 'tooMany' | 'notText' | 'unreadable';
export type LinesRead =
  | { readonly ok: true; readonly lines: readonly string[] }
  | { readonly ok: false; readonly reason: LinesError };
export type TextRead =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly reason: LinesError };

/**
 * Splits lines as kafka-console-producer does, on LF, CR or CRLF. An empty line is a record with an empty value, but
 * the final line ending adds none.
 */
export function readLines(text: string): LinesRead {
  if (text.length > LINE_LIMITS.bytes || new TextEncoder().encode(text).length > LINE_LIMITS.bytes)
    return { ok: false, reason: 'tooLarge' };
  if (text.includes('\0')) return { ok: false, reason: 'notText' };
  const lines = text.split(/\r\n|\n|\r/);
  if (lines.at(-1) === '') lines.pop();
  return lines.length > LINE_LIMITS.count ? { ok: false, reason: 'tooMany' } : { ok: true, lines };
}

/** Returns a file's text if its lines can be replayed. An oversized file is not read. */
export async function readTextFile(file: InputFile): Promise<TextRead> {
  if (file.size > LINE_LIMITS.bytes) return { ok: false, reason: 'tooLarge' };
  let bytes: ArrayBuffer;
  try {
    bytes = await file.arrayBuffer();
  } catch {
    // It is a folder, or the file has been removed.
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
