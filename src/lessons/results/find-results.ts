import { splitLines } from '../../scenario/format/saved-text.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { cached } from '../cached.ts';
import type { HandIn } from './hand-in.ts';
import { linkReader, RESULT_PATH } from './read-link.ts';
import { mentions, senderOf, type Sender } from './sender.ts';

/** A link in pasted text. */
export interface Submission {
  /** The line of the link, counting from 1. */
  readonly line: number;
  readonly sender: Sender;
  /** Null for a link to a lesson or a run, which a learner may have sent by mistake. */
  readonly handIn: Parsed<HandIn> | null;
  /** A number that all the pastes of one link share. */
  readonly linkId: number;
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

interface FoundLink extends Omit<Submission, 'linkId' | 'repeatsLine' | 'isCopy'> {
  readonly path: string;
  readonly lineCount: number;
}

/** An email program may wrap a line anywhere, and quote the rest. */
const WRAP = String.raw`(?:=?\n[>\s]*)?`;
const LINK = new RegExp(['#', '/', '1', '/([\\w/~-]*)'].join(WRAP), 'g');

/** Finds the links in a chat log, an email or a spreadsheet column, and accounts for every line. */
export function findResults(pasted: string): PastedResults {
  const lines = splitLines(pasted);
  const links = withoutLabels(findLinks(lines.map(unescapeLinks).join('\n')));
  const taken = new Set(links.flatMap(({ line, lineCount }) => Array.from({ length: lineCount }, (_, i) => line + i)));
  return {
    submissions: submissionsOf(links),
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

/** Decides which paste of each link counts: the first one that its owner sent, or else the very first. */
function submissionsOf(links: readonly FoundLink[]): readonly Submission[] {
  const contents = new Map<HandIn, string>();
  const contentOf = ({ handIn, path }: FoundLink): string =>
    handIn?.ok === true ? cached(contents, handIn.value, () => JSON.stringify(handIn.value)) : path;
  const originals = new Map<string, { readonly linkId: number; counted: FoundLink }>();
  const pastes = links.map((link) => {
    const original = cached(originals, contentOf(link), () => ({ linkId: originals.size, counted: link }));
    if (isFromOwner(link) && !isFromOwner(original.counted)) original.counted = link;
    return { link, original };
  });
  return pastes.map(({ link, original: { linkId, counted } }) => {
    const { line, sender, handIn } = link;
    // Two learners who give no name can have the same result.
    const isRepeat = link !== counted && namesLearner(link);
    const isCopy = isRepeat && !isFromOwner(link) && !['', counted.sender.text].includes(sender.text);
    return { line, sender, handIn, linkId, repeatsLine: isRepeat ? counted.line : null, isCopy };
  });
}

function namesLearner({ handIn }: FoundLink): boolean {
  return handIn?.ok === true && handIn.value.name + handIn.value.studentNumber !== '';
}

function isFromOwner({ handIn, sender }: FoundLink): boolean {
  return handIn?.ok === true && [handIn.value.name, handIn.value.studentNumber].some((part) => mentions(sender, part));
}

function findLinks(text: string): readonly FoundLink[] {
  const links = [...text.matchAll(LINK)];
  const readLink = linkReader();
  let line = 1;
  let end = 0;
  return links.map(({ 0: link, 1: path = '', index }, i) => {
    line += text.slice(links[i - 1]?.index ?? 0, index).split('\n').length - 1;
    const before = text.slice(end, index);
    end = index + link.length;
    const after = text.slice(end, links[i + 1]?.index);
    const isResult = path.startsWith(RESULT_PATH) || RESULT_PATH.startsWith(path);
    const { handIn, wrapCount } = isResult ? readLink(path + after) : { handIn: null, wrapCount: 0 };
    const sender = senderOf(before.slice(before.lastIndexOf('\n') + 1), /^.*/.exec(after)?.[0] ?? '');
    const lineCount = link.split('\n').length + wrapCount;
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

/** Undoes what Markdown, link scanners and word processors do to a link, and separates links that touch. */
function unescapeLinks(line: string): string {
  return line
    .replaceAll(/%(?:25)*(2[3F])/gi, (_, code: string) => decodeURIComponent(`%${code}`))
    .replaceAll(/\\(?=[_#/-])|[\u00AD\u200B\u2060\uFEFF]/g, '')
    .replaceAll(/https?:\/\//g, ' $&');
}
