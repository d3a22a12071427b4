import parse from 'shell-quote/parse';

/** A word of a command line, or an operator such as `|`. */
export type Word = string | { readonly op: string };

/** Replaces the `$` of a variable, because none is ever set. */
export const UNSET_VARIABLE = '\u{E000}';

/** Matches a Windows path to a batch file, a quoted or escaped part, or unquoted text that `adapt` changes. */
const SPECIAL =
  /(?<=^|\s)[^\s'"]*\\[\w-]+\.bat(?=\s|$)|(?<=-json-file\s)\{[^\s']*|\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|(?<=\S)#/g;

/** Splits a command line into words and operators as a POSIX shell does. Patterns such as `a*` stay as they are. */
export function splitWords(line: string): readonly Word[] {
  const entries = parse(line.replaceAll(SPECIAL, adapt), (name) => (name === '' ? '$' : `${UNSET_VARIABLE}{${name}}`));
  return entries.flatMap((entry): Word[] => {
    if (typeof entry === 'string') return [entry];
    if ('comment' in entry) return [];
    return ['pattern' in entry ? entry.pattern : entry];
  });
}

/** Rewrites one part of a pasted line so that shell-quote reads it as its author meant it. */
function adapt(part: string, at: number, line: string): string {
  // shell-quote would start a comment in the middle of a word.
  if (part === '#') return '\\#';
  if (part.startsWith('{')) return `'${part}'`;
  if (part.endsWith('.bat')) return part.replaceAll('\\', '/');
  // A line continuation whose line break was lost in pasting.
  return part === '\\ ' && line[at - 1] === ' ' ? ' ' : part;
}
