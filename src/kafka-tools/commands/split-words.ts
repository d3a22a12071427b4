import { parse } from 'unbash';

/** Matches a Windows path to a batch file, inline JSON, or a quoted or escaped part. */
const SPECIAL = /(?<=^|\s)[^\s'"]*\\[\w-]+\.bat(?=\s|$)|(?<=-json-file\s)\{[^\s']*|\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"/g;

/** Splits one command into its words, without expanding them. */
export function splitWords(line: string): readonly string[] {
  const command = parse(asShellSyntax(line)).commands[0]?.command;
  if (command?.type !== 'Command' || command.name === undefined) return [];
  return [command.name, ...command.args].map((word) => (word.type === 'Word' ? word.value : word.text));
}

/** Rewrites a pasted line so that a POSIX shell reads it as its author meant it. */
export function asShellSyntax(line: string): string {
  return line.replaceAll(SPECIAL, (part: string, at: number) => {
    if (part.startsWith('{')) return `'${part}'`;
    if (part.endsWith('.bat')) return part.replaceAll('\\', '/');
    // A line continuation whose line break was lost in pasting.
    return part === '\\ ' && line[at - 1] === ' ' ? ' ' : part;
  });
}
