import { CODE_FENCE, splitLines } from '../../scenario/format/saved-text.ts';

/** A line of pasted text without the decoration that terminals, mail and chat add. */
export interface PastedLine {
  /** The 1-based position in the text. */
  readonly number: number;
  readonly text: string;
  /** Whether the line followed a prompt, quote or comment marker. Such a line need not be output. */
  readonly isMarked: boolean;
}

/** Matches colour codes, which start with a control character, and zero-width characters and Markdown emphasis. */
const INVISIBLE = /(?!\s)\p{Cc}\[[\d;?]*[A-Za-z]|[\u200B-\u200F\u2060\uFEFF]|\*\*|`/gu;
/** Matches the `service-1  | ` of Docker Compose logs and the time stamp of a CI log. */
const LOG_PREFIX = /^(?:[\w.-]+ +\| (?!.*\|$))?(?:\[?\d{4}-\d\d-\d\d[T ][\d:.,]+Z?\]? )?/;
const MARKERS = /^(?:\s*(?:>|#(?![A-Z]{7})|\/\/|\$ ))+ ?/;

export function pastedLines(source: string): readonly PastedLine[] {
  const lines = splitLines(source).map((raw, i): PastedLine => {
    const plain = (CODE_FENCE.test(raw) ? '' : raw)
      .replaceAll(INVISIBLE, '')
      .replaceAll(/\p{Zs}/gu, ' ')
      .replaceAll(/[“”]/g, '"')
      .replaceAll(/[‘’]/g, "'")
      .replace(LOG_PREFIX, '');
    const text = plain.replace(MARKERS, '');
    return { number: i + 1, text, isMarked: text !== plain };
  });
  return joinWrappedTables(lines);
}

/** Rejoins lines that a terminal wrapped. A group table whose header continues on the next line reveals the width. */
function joinWrappedTables(lines: readonly PastedLine[]): readonly PastedLine[] {
  const width = lines.find(
    ({ text }, i) =>
      /^(GROUP|TOPIC|CONSUMER-ID) [A-Z#() -]{40,}$/.test(text) &&
      /^ *[A-Z#-][A-Z#() -]*$/.test(lines[i + 1]?.text ?? ''),
  )?.text.length;
  if (width === undefined) return lines;
  const joined: PastedLine[] = [];
  for (const [i, line] of lines.entries()) {
    const start = lines[i - 1]?.text.length === width ? joined.pop() : undefined;
    joined.push(start === undefined ? line : { ...start, text: start.text + line.text });
  }
  return joined;
}
