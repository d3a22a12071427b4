import { splitLines } from '../../scenario/format/saved-text.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { decodeResultLink, RESULT_HEAD, type LessonResult } from './result-link.ts';

/** A link in pasted text. */
export interface Submission {
  /** The line of the link, counting from 1. */
  readonly line: number;
  /** The text before the link on its line, which often names the sender. */
  readonly sender: string;
  /** Null for a link to a lesson or a run, which a learner may have sent by mistake. */
  readonly result: Parsed<LessonResult> | null;
}

const LINK = /#\/1\/([\w/~-]*)/g;
const MAX_SENDER_CHARS = 60;

/** Finds the links in a chat log, an email or a spreadsheet column. A link that is repeated counts once. */
export function findResults(text: string): readonly Submission[] {
  const lines = splitLines(text).map(unescapeLinks);
  const found = new Map<string, Submission>();
  for (const [i, line] of lines.entries()) {
    let from = 0;
    for (const { 0: link, index } of line.matchAll(LINK)) {
      const [before = ''] = line.slice(from, index).split(/https?:\/\//);
      const sender = before
        .replaceAll(/[\s"',;:|<>()[\]]+/g, ' ')
        .trim()
        .slice(0, MAX_SENDER_CHARS);
      from = index + link.length;
      const isResult = link.startsWith(RESULT_HEAD) || RESULT_HEAD.startsWith(link);
      const result = isResult ? decodeWrapped(link, lines.slice(i + 1, i + 200)) : null;
      // Two learners who give no name can have the same result.
      const key = result?.ok === true && result.value.name !== '' ? JSON.stringify(result) : `${i} ${link}`;
      if (!found.has(key)) found.set(key, { line: i + 1, sender, result });
    }
  }
  return [...found.values()];
}

/** Undoes what Markdown, link scanners and word processors do to a link, and separates links that touch. */
function unescapeLinks(line: string): string {
  return line
    .replaceAll(/%2[3F]/gi, decodeURIComponent)
    .replaceAll(/\\(?=[_#/-])|[\u00AD\u200B\u2060\uFEFF]/g, '')
    .replaceAll(/https?:\/\//g, ' $&');
}

/** Decodes a link, with as many of the following lines as an email program has wrapped it into. */
function decodeWrapped(start: string, following: readonly string[]): Parsed<LessonResult> {
  let link = start;
  const unwrapped = decodeResultLink(link);
  for (const line of unwrapped.ok ? [] : following) {
    const [, rest] = /^[>\s]*([\w/-]+)/.exec(line) ?? [];
    if (rest === undefined || line.includes('#/')) break;
    link += rest;
    const result = decodeResultLink(link);
    if (result.ok) return result;
  }
  return unwrapped;
}
