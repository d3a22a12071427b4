/**
 * Decodes a text file, or returns null if it is binary. It reads UTF-8, UTF-16 with or without a byte order mark, and
 * the code pages in which Korean and Western Windows save "ANSI" text.
 */
export function decodeText(bytes: Uint8Array): string | null {
  const utf16 = detectUtf16(bytes);
  const text = utf16 === null ? (decodeAs('utf-8', bytes) ?? decodeCodePage(bytes)) : decodeAs(utf16, bytes);
  // Some programs end a file with NUL padding or Ctrl-Z.
  let end = text?.length ?? 0;
  while (end > 0 && (text?.[end - 1] === '\0' || text?.[end - 1] === '\u001A')) end--;
  const content = text?.slice(0, end) ?? null;
  return content === null || content.includes('\0') ? null : content;
}

/** Without a byte order mark, UTF-16 shows in the zero bytes of its ASCII characters. */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const start = bytes.subarray(0, 400);
  const isMostlyZero = (parity: number): boolean =>
    start.filter((byte, i) => i % 2 === parity && byte === 0).length > start.length / 4;
  if (isMostlyZero(0) === isMostlyZero(1)) return null;
  return isMostlyZero(1) ? 'utf-16le' : 'utf-16be';
}

function decodeCodePage(bytes: Uint8Array): string | null {
  const ESCAPE = 0x1b;
  if (bytes.some((byte) => byte < 9 || (byte > 13 && byte < 32 && byte !== ESCAPE))) return null;
  const korean = decodeAs('euc-kr', bytes);
  return korean !== null && /[가-힣]{2}/.test(korean) ? korean : decodeAs('windows-1252', bytes);
}

function decodeAs(encoding: string, bytes: Uint8Array): string | null {
  try {
    // Node decodes Windows-1252 as Latin-1 unless it streams.
    const decoder = new TextDecoder(encoding, { fatal: true });
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** Matches a line that opens or closes a Markdown or Jira code block. */
export const CODE_FENCE = /^\s*(?:(?:`{3,}|~{3,})[\w -]*|\{(?:code|noformat)(?::[^}]*)?\})\s*$/;

/** Splits text at any kind of line end, and drops byte order marks at the start of a line. */
export function splitLines(text: string): string[] {
  return text.split(/\r{0,2}\n|\r/).map((line) => line.replace(/^\uFEFF+/, ''));
}

/**
 * Returns the JSON document in pasted or saved text, without a code fence, the prose around that fence, quote markers
 * and no-break spaces between tokens. Every line keeps its number.
 */
export function unwrapJson(text: string): string {
  const lines = splitLines(text).map((line) => line.replace(/^\s*>[> ]*/, ''));
  const fences = lines.flatMap((line, i) => (CODE_FENCE.test(line) ? [i] : []));
  const block = fences.findIndex((line, i) => i % 2 === 0 && lines[line + 1]?.trimStart().startsWith('{'));
  const [start = -1, end = lines.length] = block < 0 ? [] : fences.slice(block);
  return lines
    .map((line, i) => (i <= start || i >= end || CODE_FENCE.test(line) ? '' : line))
    .join('\n')
    .replaceAll(/("(?:[^"\\\n]|\\.)*"?)|[\p{Zs}\u200B]/gu, (_, string?: string) => string ?? ' ');
}
