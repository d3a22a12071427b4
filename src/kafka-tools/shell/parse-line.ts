import { splitWords, UNSET_VARIABLE, type Word } from '../commands/split-words.ts';
import { ShellError } from './process.ts';
import { unwrap } from './wrappers.ts';
import { toolNameOf } from '../commands/run-tool.ts';

/** One command of a pipeline. */
export interface Stage {
  /** The program's name without folder or extension, such as `kafka-topics`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly container: string | null;
}

export type Input =
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'hereDocument'; readonly delimiter: string; readonly stripsTabs: boolean };

export interface Pipeline {
  readonly stages: readonly Stage[];
  /** The standard input of the first command, or null for the keyboard. */
  readonly input: Input | null;
  /** The file that receives the output of the last command, or null for the screen. */
  readonly output: { readonly path: string; readonly appends: boolean } | null;
}

/**
 * Matches prompts such as `$`, `me@host:~$`, `[root@host kafka]#`, `bash-5.1$` and `PS C:\kafka>`, and those of Oh My
 * Zsh and Bitnami's containers.
 */
const PROMPT =
  /^\s*(?:\(\w+\) )?(?:[$%❯]\s+|➜ {2}\S+ (?:git:\(\S+\) (?:✗ )?)?(?!\s*-)|➜\s+|\$$|>\s*|(?:\[[^\]]*\]|(?:[\w.-]+|I have no name!)@[\w.-]+(?:[: ][^\s$#%]*)? ?|(?:ba|z)?sh-[\d.]+|[~/][^\s$#]* ?)[$#%]\s+|(?:PS )?[A-Za-z]:\\[^>]*>\s*)/;

/** Matches `\` (sh), `^` (cmd) or a backtick (PowerShell) at the end of a line. */
const CONTINUATION = /(?:(?<!\\)\\|(?<=\s)[\^`])\s*$/;
const QUOTED = /\\[^]|\$'(?:\\[^]|[^'\\])*'|'[^']*'|"(?:\\[^]|[^"\\])*"/g;

/** The tools that tutorials start by class name with kafka-run-class.sh. */
const SCRIPTS_BY_CLASS: ReadonlyMap<string, string> = new Map([
  ['GetOffsetShell', 'kafka-get-offsets'],
  ['DumpLogSegments', 'kafka-dump-log'],
]);

export function withoutPrompt(line: string): string {
  return line.replace(PROMPT, '');
}

/** Returns the text to which the next line must be appended, or null if the command is complete. */
export function continuedText(text: string): string | null {
  const bare = text
    .trimEnd()
    .replaceAll(QUOTED, '_')
    .replace(/(^|\s)#.*/, '');
  if (/['"]/.test(bare)) return `${text}\n`;
  if (CONTINUATION.test(bare)) return text.replace(CONTINUATION, '');
  return /(?<!\|)\|\s*$/.test(bare) ? `${text} ` : null;
}

/** Parses a complete command line. Throws `ShellError` for syntax that the shell does not support. */
export function parsePipeline(text: string): Pipeline {
  rejectExpansions(text);
  const commands: string[][] = [[]];
  let input: Input | null = null;
  let output: Pipeline['output'] = null;
  const words = wordsOf(text).values();
  for (const word of words) {
    if (typeof word === 'string') commands.at(-1)?.push(word);
    else if (word.op === '|' && output === null) commands.push([]);
    else if (word.op === '>' || word.op === '>>') {
      if (output !== null) throw new ShellError('only one > is supported in a line');
      output = { path: operandOf(word.op, words.next().value), appends: word.op === '>>' };
    } else if (['<', '<<', '<<-', '<<<'].includes(word.op)) {
      if (input !== null || commands.length > 1)
        throw new ShellError(`${word.op} is supported only once, on the first command of a pipeline`);
      input = inputOf(word.op, operandOf(word.op, words.next().value));
    } else if (word.op === '|') throw new ShellError('> is supported only on the last command of a pipeline');
    else throw new ShellError(`${word.op} is not supported. Run one command or pipeline per line.`);
  }
  if (commands.flat().length === 0 && commands.length === 1 && input === null && output === null)
    return { stages: [], input, output };
  const parts = commands.map(parseCommand);
  if (parts.some((part, i) => (part.input !== null && i > 0) || (part.output !== null && i < parts.length - 1)))
    throw new ShellError('a redirection inside sh -c is not supported in the middle of a pipeline');
  return {
    stages: parts.flatMap((part) => part.stages),
    input: parts[0]?.input ?? input,
    output: parts.at(-1)?.output ?? output,
  };
}

function wordsOf(text: string): readonly Word[] {
  try {
    return splitWords(text);
  } catch (error) {
    throw new ShellError(error instanceof Error ? error.message : String(error), { cause: error });
  }
}

/** Rejects what the word splitter would otherwise pass on as plain text. */
function rejectExpansions(text: string): void {
  const expanded = text.replaceAll(QUOTED, (part) => (part.startsWith('"') ? part.replaceAll(/\\./g, '') : '_'));
  const substitution = /\$\(|`/.exec(expanded.replace(/(^|\s)#.*/, ''))?.[0];
  if (substitution !== undefined) throw new ShellError(`command substitution with ${substitution} is not supported`);
  const bare = text.replaceAll(QUOTED, '_');
  if (/['"]/.test(bare.replace(/(^|\s)#.*/, '')))
    throw new ShellError('unexpected end of input: a quote is not closed');
  const descriptor = /\s(\d>+(?:&\d)?)/.exec(bare)?.[1];
  if (descriptor !== undefined) throw new ShellError(`${descriptor} is not supported. Errors always go to the screen.`);
}

function operandOf(operator: string, word: Word | undefined): string {
  if (typeof word !== 'string') throw new ShellError(`syntax error: ${operator} needs a word after it`);
  return withoutVariables(word);
}

function inputOf(operator: string, word: string): Input {
  if (operator === '<') return { kind: 'file', path: word };
  if (operator === '<<<') return { kind: 'text', text: word };
  return { kind: 'hereDocument', delimiter: word, stripsTabs: operator === '<<-' };
}

function parseCommand(words: readonly string[]): Pipeline {
  const { words: inner, container } = unwrap(words);
  const [path, ...rest] = inner;
  if (path === undefined) throw new ShellError('syntax error: a command is missing');
  if (/^\w+=/.test(path)) throw new ShellError(`${path.split('=')[0]}=: variables are not supported`);
  const name = withoutVariables(toolNameOf(path));
  if (name === 'sh' || name === 'bash') {
    const [flag = '', script = ''] = rest;
    if (!flag.startsWith('-') && flag !== '') return parseCommand(rest);
    if (!/^-l?c$/.test(flag) || rest.length !== 2)
      throw new ShellError(`${name} supports only a tool's script or -c 'command'. Type Kafka's commands directly.`);
    const nested = parsePipeline(script);
    return { ...nested, stages: nested.stages.map((stage) => ({ ...stage, container })) };
  }
  if (name === 'kafka-run-class') {
    const [className = '', ...options] = rest;
    const script = SCRIPTS_BY_CLASS.get(className.replace(/^.*\./, ''));
    if (script === undefined)
      throw new ShellError(
        `${[name, ...rest.slice(0, 1)].join(' ')} is not supported. Type help to list the commands.`,
      );
    const { stages } = parseCommand([script, ...options]);
    return { stages: stages.map((stage) => ({ ...stage, container })), input: null, output: null };
  }
  // Every address leads to the simulated cluster, so a variable may stand for one.
  const args = rest.map((word, i) =>
    /^--(bootstrap-server|broker-list)$/.test(rest[i - 1] ?? '') ||
    /^(--bootstrap-server|bootstrap\.servers)=/.test(word)
      ? word.replaceAll(UNSET_VARIABLE, () => '$')
      : withoutVariables(word),
  );
  return { stages: [{ name, args, container }], input: null, output: null };
}

function withoutVariables(word: string): string {
  const [, variable] = word.split(UNSET_VARIABLE);
  if (variable === undefined) return word;
  throw new ShellError(
    `$${/^\{?\w*\}?/.exec(variable)?.[0]}: variables are not supported. Type the value, or use single quotes for a literal $.`,
  );
}
