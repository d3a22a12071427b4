import { splitLines } from '../../scenario/format/saved-text.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { decodeHandIn, type HandIn } from './hand-in.ts';
import { RESULT_HEAD } from './result-link.ts';
import { mentions, senderOf, type Sender } from './sender.ts';

/** A link in pasted text. */
export interface Submission {
  /** The line of the link, counting from 1. */
  readonly line: number;
  readonly sender: Sender;
  /** Null for a link to a lesson or a run, which a learner may have sent by mistake. */
  readonly handIn: Parsed<HandIn> | null;
  /** The line on which the same link counts, if the link names its learner. */
  readonly repeatsLine: number | null;
  /** Whether that link seems to come from a different sender on this line. */
  readonly isCopy: boolean;
}

export interface PastedResults {
  readonly submissions: readonly Submission[];
  /** The lines with text that are no part of any link. */
  readonly otherLines: readonly { readonly line: number; readonly text: string }[];
}

interface FoundLink extends Omit<Submission, 'repeatsLine' | 'isCopy'> {
  readonly path: string;
  readonly lineCount: number;
}

/** An email program may wrap a line anywhere, and quote the rest. */
const WRAP = String.raw`(?:=?\n[>\s]*)?`;
const LINK = new RegExp(['#', '/', '1', '/([\\w/~-]*)'].join(WRAP), 'g');
const RESULT_PATH = RESULT_HEAD.slice('#/1/'.length);

/** Finds the links in a chat log, an email or a spreadsheet column, and accounts for every line. */
export function findResults(pasted: string): PastedResults {
  const lines = splitLines(pasted);
  const links = withoutLabels(findLinks(lines.map(unescapeLinks).join('\n')));
  const taken = new Set(links.flatMap(({ line, lineCount }) => Array.from({ length: lineCount }, (_, i) => line + i)));
  // Two learners who give no name can have the same result.
  const keys = links.map(({ handIn }, i) =>
    handIn?.ok === true && handIn.value.name + handIn.value.studentNumber !== '' ? JSON.stringify(handIn) : i,
  );
  return {
    submissions: links.map((link, i) => {
      const { line, sender, handIn } = link;
      const same = links.filter((_, other) => keys[other] === keys[i]);
      const counted = same.find(isFromOwner) ?? same[0] ?? link;
      const isCopy = !isFromOwner(link) && !['', counted.sender.text].includes(sender.text);
      return { line, sender, handIn, repeatsLine: counted === link ? null : counted.line, isCopy };
    }),
    otherLines: lines.flatMap((text, i) =>
      taken.has(i + 1) || text.trim() === '' ? [] : [{ line: i + 1, text: text.trim() }],
    ),
  };
}

/** Joins files to one text. A file with only a link gets its name as the sender, because that often has a student number. */
export function joinResultFiles(files: readonly { readonly name: string; readonly text: string }[]): string {
  return files
    .map(({ name, text }) =>
      /^((https?:|#)\S*)?\s*$/.test(text) ? `${name.replace(/\.\w+$/, '')}\t${text.trim()}` : text.trimEnd(),
    )
    .join('\n');
}

function isFromOwner({ handIn, sender }: FoundLink): boolean {
  return handIn?.ok === true && [handIn.value.name, handIn.value.studentNumber].some((part) => mentions(sender, part));
}

function findLinks(text: string): readonly FoundLink[] {
  const links = [...text.matchAll(LINK)];
  let line = 1;
  let end = 0;
  return links.map(({ 0: link, 1: path = '', index }, i) => {
    line += text.slice(links[i - 1]?.index ?? 0, index).split('\n').length - 1;
    const before = text.slice(end, index);
    end = index + link.length;
    const after = text.slice(end, links[i + 1]?.index);
    const handIn = path.startsWith(RESULT_PATH) || RESULT_PATH.startsWith(path) ? decodeStart(path + after) : null;
    const sender = senderOf(before.slice(before.lastIndexOf('\n') + 1), /^.*/.exec(after)?.[0] ?? '');
    const lineCount = link.split('\n').length + (handIn?.ok === true ? countWraps(path + after) : 0);
    return { line, sender, handIn, path, lineCount };
  });
}

/** A chat labels a link with the link itself, or with its beginning. */
function withoutLabels(links: readonly FoundLink[]): readonly FoundLink[] {
  const kept: FoundLink[] = [];
  for (const link of links) {
    const last = kept.at(-1);
    if (last?.line !== link.line) kept.push(link);
    else if (link.path.startsWith(last.path)) kept.splice(-1, 1, { ...link, sender: last.sender });
    // The cells of one spreadsheet row have one sender.
    else if (!last.path.startsWith(link.path))
      kept.push(link.sender.text === '' ? { ...link, sender: last.sender } : link);
  }
  return kept;
}

/** Returns the number of line breaks within the valid link that a text starts with, by binary search. */
function countWraps(text: string): number {
  const lines = text.split('\n');
  let [low, high] = [0, lines.length - 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (decodeStart(lines.slice(0, middle + 1).join('')).ok) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Undoes what Markdown, link scanners and word processors do to a link, and separates links that touch. */
function unescapeLinks(line: string): string {
  return line
    .replaceAll(/%(?:25)*(2[3F])/gi, (_, code: string) => decodeURIComponent(`%${code}`))
    .replaceAll(/\\(?=[_#/-])|[\u00AD\u200B\u2060\uFEFF]/g, '')
    .replaceAll(/https?:\/\//g, ' $&');
}

/**
 * Decodes the result at the start of a text, across any line breaks. Compressed data marks its own end and has a
 * checksum, so the words that follow the link do no harm.
 */
function decodeStart(text: string): Parsed<HandIn> {
  const [packed = ''] = text
    .replaceAll(/[\s>=]/g, '')
    .slice(RESULT_PATH.length)
    .split(/[^\w-]/, 1);
  return decodeHandIn(RESULT_HEAD + packed.padEnd(Math.ceil(packed.length / 4) * 4, 'A'));
}
