import type { ExitStatus } from '../output.ts';
import { queueOf } from './line-queue.ts';
import { readFile, ShellError, type Process } from './process.ts';

const MAX_SEQUENCE_LENGTH = 10_000;

interface Flags {
  /** The value of each flag that was specified, or an empty string for a flag without one. */
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** Parses short options. `known` lists their letters as getopt does, with a colon after those that take a value. */
function parseFlags({ name, args }: Pick<Process, 'name' | 'args'>, known: string): Flags {
  const flags = new Map<string, string>();
  const operands: string[] = [];
  const words = args.values();
  for (const word of words) {
    if (word === '--') operands.push(...words);
    else if (!/^-./.test(word)) operands.push(word);
    else
      for (let at = 1; at < word.length; at++) {
        const letter = word.charAt(at);
        if (letter === ':' || !known.includes(letter))
          throw new ShellError(`${name}: ${letter === '-' ? word : `-${letter}`} is not supported. See help.`);
        const takesValue = known.includes(`${letter}:`);
        const value = !takesValue ? '' : at + 1 < word.length ? word.slice(at + 1) : words.next().value;
        if (value === undefined) throw new ShellError(`${name}: -${letter} needs a value`);
        if (takesValue && flags.has(letter)) throw new ShellError(`${name}: -${letter} is supported only once`);
        flags.set(letter, value);
        if (takesValue) break;
      }
  }
  return { flags, operands };
}

function parseCount({ name }: Process, text: string): number {
  if (!/^\+?\d{1,9}$/.test(text)) throw new ShellError(`${name}: invalid number: ${text}`);
  return Number(text);
}

/** Yields the lines of the named files, or of standard input if there are none. */
async function* linesOf(process: Process, paths: readonly string[]): AsyncGenerator<string> {
  const source = paths.length === 0 ? process : queueOf(paths.flatMap((path) => readFile(process, path)));
  for (let line = await source.read(); line !== null; line = await source.read()) yield line;
}

async function allLines(process: Process, paths: readonly string[]): Promise<string[]> {
  const lines: string[] = [];
  for await (const line of linesOf(process, paths)) lines.push(line);
  return lines;
}

function printAll(process: Process, lines: readonly string[]): ExitStatus {
  for (const line of lines) process.out(line);
  return 0;
}

export function echo(process: Process): ExitStatus {
  const [first = ''] = process.args;
  const hasFlags = /^-[neE]+$/.test(first);
  const text = process.args.slice(hasFlags ? 1 : 0).join(' ');
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '\\': '\\' };
  const expanded = text.replaceAll(/\\([nt\\])/g, (escape, letter: string) => escapes[letter] ?? escape);
  return printAll(process, (hasFlags && first.includes('e') ? expanded : text).split('\n'));
}

export function seq(process: Process): ExitStatus {
  const numbers = process.args.map((word) => parseCount(process, word));
  const [first = 1, last] = numbers.length === 1 ? [1, ...numbers] : numbers;
  if (last === undefined || numbers.length > 2) throw new ShellError('seq: expected LAST, or FIRST and LAST');
  if (last - first >= MAX_SEQUENCE_LENGTH) throw new ShellError(`seq: at most ${MAX_SEQUENCE_LENGTH} numbers`);
  for (let number = first; number <= last; number++) process.out(String(number));
  return 0;
}

export async function cat(process: Process): Promise<ExitStatus> {
  for await (const line of linesOf(process, parseFlags(process, '').operands)) process.out(line);
  return 0;
}

export async function grep(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'ivcwoEFe:A:');
  const [pattern, ...paths] = flags.has('e') ? [flags.get('e') ?? '', ...operands] : operands;
  if (pattern === undefined) throw new ShellError('grep: a pattern is missing');
  const expression = compilePattern(pattern, flags);
  const afterCount = parseCount(process, flags.get('A') ?? '0');
  let count = 0;
  let sinceMatch = Infinity;
  for await (const line of linesOf(process, paths)) {
    const found = line.match(expression);
    const isSelected = (found === null) === flags.has('v');
    if (isSelected && count > 0 && flags.has('A') && !flags.has('c') && sinceMatch > afterCount) process.out('--');
    sinceMatch = isSelected ? 0 : sinceMatch + 1;
    if (isSelected) count++;
    if (sinceMatch <= afterCount && !flags.has('c'))
      printAll(process, flags.has('o') ? (found ?? []).filter((part) => part !== '') : [line]);
  }
  if (flags.has('c')) process.out(String(count));
  return count > 0 ? 0 : 1;
}

const CHARACTER_CLASSES: Readonly<Record<string, string>> = {
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
};

/** Translates a fixed string or a basic or extended POSIX expression. In a basic one, `\|` is the operator. */
function compilePattern(pattern: string, flags: Flags['flags']): RegExp {
  const extended = flags.has('E')
    ? pattern
    : pattern.replaceAll(/\\.|[|(){}+?]/g, (part) =>
        part.length === 1 ? `\\${part}` : /[|(){}+?]/.test(part) ? part.slice(1) : part,
      );
  const source = flags.has('F')
    ? pattern.replaceAll(/[^\w\s]/g, '\\$&')
    : extended.replaceAll(/\\[<>]/g, '\\b').replaceAll(/\[:(\w+):\]/g, (text, name: string) => {
        if (!Object.hasOwn(CHARACTER_CLASSES, name)) throw new ShellError(`grep: ${text} is not supported`);
        return CHARACTER_CLASSES[name] ?? '';
      });
  try {
    return new RegExp(flags.has('w') ? `(?<!\\w)(?:${source})(?!\\w)` : source, flags.has('i') ? 'gi' : 'g');
  } catch (error) {
    throw new ShellError(`grep: invalid pattern: ${pattern}`, { cause: error });
  }
}

/** Parses the options of `head` and `tail`, for which `-5` means `-n 5`. */
function parseLineCount({ name, args }: Process): { readonly count: string; readonly paths: readonly string[] } {
  const spelled = args.map((word, i) => (args[i - 1] === '-n' ? word : word.replace(/^-(?=\d+$)/, '-n')));
  const { flags, operands } = parseFlags({ name, args: spelled }, 'n:');
  return { count: flags.get('n') ?? '10', paths: operands };
}

export async function head(process: Process): Promise<ExitStatus> {
  const { count, paths } = parseLineCount(process);
  let remaining = parseCount(process, count);
  if (remaining === 0) return 0;
  for await (const line of linesOf(process, paths)) {
    process.out(line);
    if (--remaining === 0) break;
  }
  return 0;
}

export async function tail(process: Process): Promise<ExitStatus> {
  const { count, paths } = parseLineCount(process);
  const number = parseCount(process, count);
  const lines = await allLines(process, paths);
  return printAll(process, lines.slice(Math.max(0, count.startsWith('+') ? number - 1 : lines.length - number)));
}

export async function wc(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'lwc');
  const lines = await allLines(process, operands);
  const text = lines.map((line) => `${line}\n`).join('');
  const counts = Object.entries({
    l: lines.length,
    w: text.match(/\S+/g)?.length ?? 0,
    c: new TextEncoder().encode(text).length,
  }).filter(([flag]) => flags.size === 0 || flags.has(flag));
  const columns = counts.map(([, count]) => String(count).padStart(counts.length === 1 ? 0 : 7));
  return printAll(process, [[...columns, ...operands].join(' ')]);
}

export async function sort(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'nruk:t:');
  const key = /^([1-9]\d*)(?:,([1-9]\d*))?([nr]*)$/.exec(flags.get('k') ?? '1');
  if (key === null) throw new ShellError(`sort: -k ${flags.get('k')} is not supported. Use -k FIELD or -k FIRST,LAST.`);
  const [, first = '1', last, modifiers = ''] = key;
  const has = (flag: string): boolean => flags.has(flag) || modifiers.includes(flag);
  const separator = flags.get('t');
  const keyOf = (line: string): string | number => {
    const fields = separator === undefined ? line.split(/(?<=\S)(?=\s)/) : line.split(separator);
    const text = fields.slice(Number(first) - 1, last === undefined ? undefined : Number(last)).join(separator ?? '');
    return has('n') ? Number(/^\s*-?\d+(\.\d+)?/.exec(text)?.[0] ?? 0) : text;
  };
  const rows = (await allLines(process, operands)).map((line) => ({ line, key: keyOf(line) }));
  rows.sort((a, b) => (has('r') ? -1 : 1) * (compare(a.key, b.key) || compare(a.line, b.line)));
  const printed = has('u') ? rows.filter((row, i) => row.key !== rows[i - 1]?.key) : rows;
  return printAll(
    process,
    printed.map((row) => row.line),
  );
}

function compare(a: string | number, b: string | number): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
