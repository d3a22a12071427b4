import { splitLines } from '../../scenario/format/saved-text.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { decodeResultLink, RESULT_HEAD, type LessonResult } from './result-link.ts';

/** A link in pasted text. */
export interface Submission {
  /** The line of the link, counting from 1. */
  readonly line: number;
  /** The text before the link on its line, or else the cells after it, which often name the sender. */
  readonly sender: string;
  /** Null for a link to a lesson or a run, which a learner may have sent by mistake. */
  readonly result: Parsed<LessonResult> | null;
}

/** An email program may wrap a line anywhere, and quote the rest. */
const WRAP = String.raw`(?:=?\n[>\s]*)?`;
const LINK = new RegExp(['#', '/', '1', '/([\\w/~-]*)'].join(WRAP), 'g');
const RESULT_PATH = RESULT_HEAD.slice('#/1/'.length);
const MAX_SENDER_CHARS = 60;

/** Finds the links in a chat log, an email or a spreadsheet column. A link that is repeated counts once. */
export function findResults(pasted: string): readonly Submission[] {
  const text = splitLines(pasted).map(unescapeLinks).join('\n');
  const links = [...text.matchAll(LINK)];
  const found = new Map<string, Submission & { readonly path: string }>();
  let line = 1;
  let end = 0;
  for (const [i, { 0: link, 1: path = '', index }] of links.entries()) {
    line += text.slice(links[i - 1]?.index ?? 0, index).split('\n').length - 1;
    const before = text.slice(end, index);
    end = index + link.length;
    const after = text.slice(end, links[i + 1]?.index);
    const result = path.startsWith(RESULT_PATH) || RESULT_PATH.startsWith(path) ? decodeStart(path + after) : null;
    // Two learners who give no name can have the same result.
    const key = result?.ok === true && result.value.name !== '' ? JSON.stringify(result) : `${line} ${path}`;
    const sender = wordsOf(before.slice(before.lastIndexOf('\n') + 1)) || wordsOf(/^"?[\t,;].*/.exec(after)?.[0] ?? '');
    if (!found.has(key)) found.set(key, { line, sender, result, path });
  }
  const all = [...found.values()];
  // A chat labels a long link with its beginning.
  const isLabel = (one: (typeof all)[number], i: number): boolean =>
    one.result?.ok === false &&
    [all[i - 1], all[i + 1]].some((other) => other?.line === one.line && other.path.startsWith(one.path));
  return all.flatMap((one, i) => {
    const previous = all[i - 1];
    const label = previous?.line === one.line && isLabel(previous, i - 1) ? previous : one;
    return isLabel(one, i) ? [] : [{ line: one.line, sender: label.sender, result: one.result }];
  });
}

/** Undoes what Markdown, link scanners and word processors do to a link, and separates links that touch. */
function unescapeLinks(line: string): string {
  return line
    .replaceAll(/%(?:25)*(2[3F])/gi, (_, code: string) => decodeURIComponent(`%${code}`))
    .replaceAll(/\\(?=[_#/-])|[\u00AD\u200B\u2060\uFEFF]/g, '')
    .replaceAll(/https?:\/\//g, ' $&');
}

function wordsOf(text: string): string {
  const [words = ''] = text.split(/https?:\/\//);
  return words
    .replaceAll(/(?:[\s",;:|<>()[\]*`]|\B'|'\B|\b_|_\b)+/g, ' ')
    .trim()
    .slice(0, MAX_SENDER_CHARS);
}

/**
 * Decodes the result at the start of a text, across any line breaks. Compressed data marks its own end and has a
 * checksum, so the words that follow the link do no harm.
 */
function decodeStart(text: string): Parsed<LessonResult> {
  const [packed = ''] = text
    .replaceAll(/[\s>=]/g, '')
    .slice(RESULT_PATH.length)
    .split(/[^\w-]/, 1);
  return decodeResultLink(RESULT_HEAD + packed.padEnd(Math.ceil(packed.length / 4) * 4, 'A'));
}
