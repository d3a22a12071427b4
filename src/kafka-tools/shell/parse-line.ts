import { forEachChild, parse, type HereDoc, type ParsedScript, type SyntaxNode } from 'unbash';
import { ShellError } from './process.ts';

/**
 * Matches prompts such as `$`, `me@host:~$`, `[root@host kafka]#`, `bash-5.1$` and `PS C:\kafka>`, and those of Oh My
 * Zsh and Bitnami's containers.
 */
const PROMPT =
  /^\s*(?:\(\w+\) )?(?:[$%❯]\s+|➜ {2}\S+ (?:git:\(\S+\) (?:✗ )?)?(?!\s*-)|➜\s+|\$$|>\s*|(?:\[[^\]]*\]|(?:[\w.-]+|I have no name!)@[\w.-]+(?:[: ][^\s$#%]*)? ?|(?:ba|z)?sh-[\d.]+|[~/][^\s$#]* ?)[$#%]\s+|(?:PS )?[A-Za-z]:\\[^>]*>\s*)/;

/** Matches `\` (sh), `^` (cmd) or a backtick (PowerShell) at the end of a line. */
const CONTINUATION = /(?:(?<!\\)\\|(?<=\s)[\^`])\s*$/;
const QUOTED = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"/g;

/** The syntax that the shell rejects, with its name. */
const UNSUPPORTED: Readonly<Partial<Record<SyntaxNode['type'], string>>> = {
  Select: 'select: loops are',
  If: 'if: conditionals are',
  Case: 'case: conditionals are',
  TestCommand: '[[: conditionals are',
  Subshell: '(: subshells are',
  BraceGroup: '{: command groups are',
  Coproc: 'coproc is',
  ArithmeticCommand: '((: arithmetic commands are',
  ProcessSubstitution: '<(: process substitution is',
  ArrayValue: 'arrays are',
};

export function withoutPrompt(line: string): string {
  return line.replace(PROMPT, '');
}

/** Returns whether the text starts a `for` loop. */
export function isLoop(text: string): boolean {
  return /^\s*(time\s+)?for\s/.test(text);
}

/** Joins the lines of a loop with semicolons, as a shell's history does. */
export function asOneLine(text: string): string {
  if (!isLoop(text)) return text;
  const code = text.replaceAll(new RegExp(`${QUOTED.source}|(?<=^|\\s)#.*`, 'g'), (part) =>
    part.startsWith('#') ? '' : part,
  );
  return code.replaceAll(new RegExp(`${QUOTED.source}|(\\bdo|;)?\\s*\\n\\s*`, 'g'), (part, end?: string) =>
    /^['"\\]/.test(part) ? part : `${end ?? ';'} `,
  );
}

/** Returns the text without the character that continues its last line, or null if it has none. */
export function withoutContinuation(text: string): string | null {
  const bare = text
    .trimEnd()
    .replaceAll(QUOTED, '_')
    .replaceAll(/(^|\s)#.*/g, '');
  return !/['"]/.test(bare) && CONTINUATION.test(bare) ? text.replace(CONTINUATION, '') : null;
}

/** Returns what the text needs to be a complete command: the body of a here-document, another line, or nothing. */
export function missingPart(text: string): HereDoc | 'line' | null {
  const script = parse(text);
  for (const node of nodesOf(script))
    if (node.type === 'HereDoc' && node.delimiter !== undefined && node.closing === undefined) return node;
  const isOpen = script.errors?.some(
    ({ message, pos }) =>
      message.startsWith('unterminated') ||
      (pos >= text.trimEnd().length && /^expected (command|compound|')/.test(message)),
  );
  return isOpen === true ? 'line' : null;
}

/** Parses complete commands. Throws `ShellError` if any of them has syntax that the shell does not support. */
export function parseScript(text: string): ParsedScript {
  const script = parse(text);
  const nodes = nodesOf(script);
  for (const node of nodes) {
    if (node.type === 'Statement' && node.background === true)
      throw new ShellError('& is not supported. Run the command without it, or in another session.');
    if (node.type === 'ArithmeticFor' || (node.type === 'For' && node.wordlist === undefined))
      throw new ShellError('for: a loop needs a list of words or a range, as in for i in {1..5}');
    const name =
      node.type === 'While'
        ? `${node.kind}: loops are`
        : node.type === 'Function'
          ? `${node.name.text}(): functions are`
          : UNSUPPORTED[node.type];
    if (name !== undefined) throw new ShellError(`${name} not supported. Type help to see what this terminal runs.`);
  }
  const [error] = nodes.flatMap((node) => (node.type === 'Script' ? (node.errors ?? []) : []));
  if (error === undefined) return script;
  throw new ShellError(
    `${missingPart(text) === 'line' ? 'unexpected end of input' : 'syntax error'}: ${error.message}`,
  );
}

function nodesOf(script: ParsedScript): readonly SyntaxNode[] {
  const nodes: SyntaxNode[] = [script];
  for (const node of nodes) forEachChild(node, (child) => void nodes.push(child));
  return nodes;
}
