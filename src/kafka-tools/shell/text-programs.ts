import type { ExitStatus } from '../output.ts';
import { bytesOf, textOf } from './bytes.ts';
import { openFile } from './files.ts';
import { literally, withRanges } from './patterns.ts';
import { withEscapes } from './print-programs.ts';
import { ShellError, type Process } from './process.ts';
import { collect, linesOf, parseCount, parseFlags, rawLinesOf, readText, type Flags } from './text-input.ts';

export function printAll(process: Process, lines: readonly string[]): ExitStatus {
  for (const line of lines) process.out(line);
  return 0;
}

export async function cat(process: Process): Promise<ExitStatus> {
  for await (const line of rawLinesOf(process, parseFlags(process, '').operands)) process.write(line);
  return 0;
}

/** Implements `more` and `less`. The terminal scrolls, so they print everything, as they do into a pipe. */
export async function pager(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'FNRSXir');
  let count = 0;
  for await (const line of rawLinesOf(process, operands))
    process.write(flags.has('N') ? `${String(++count).padStart(7)} ${line}` : line);
  return 0;
}

export async function tee(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'a');
  const writers = operands.map((path) => openFile(process, path, flags.has('a') ? 'append' : 'truncate'));
  for await (const line of rawLinesOf(process, [])) {
    for (const write of writers) write(line);
    process.write(line);
  }
  return 0;
}

export async function cut(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'b:c:f:d:s');
  const [list, another] = ['b', 'c', 'f'].flatMap((flag) => flags.get(flag) ?? []);
  if (list === undefined || another !== undefined) throw new ShellError('cut: specify one list, with -b, -c or -f');
  const delimiter = flags.get('d') ?? '\t';
  if (delimiter.length !== 1) throw new ShellError('cut: the delimiter must be a single character');
  const ranges = list.split(/[, ]/).map((text) => {
    const [from = '', to = from] = text.split('-');
    const range = { first: Number(from || 1), last: Number(to || Infinity) };
    if (/^(\d+|\d+-\d*|-\d+)$/.test(text) && range.first >= 1 && range.first <= range.last) return range;
    throw new ShellError(`cut: invalid range: ${text}. Positions are numbered from 1.`);
  });
  const isListed = (_item: unknown, i: number): boolean => ranges.some(({ first, last }) => i + 1 >= first && i < last);
  for await (const line of linesOf(process, operands))
    if (flags.has('b')) process.out(textOf(bytesOf(line).filter(isListed)));
    else if (flags.has('c')) process.out(Array.from(line).filter(isListed).join(''));
    else if (line.includes(delimiter)) process.out(line.split(delimiter).filter(isListed).join(delimiter));
    else if (!flags.has('s')) process.out(line);
  return 0;
}

export async function uniq(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'cduif:s:');
  if (operands.length > 1) throw new ShellError('uniq: an output file is not supported. Use > instead.');
  const [fieldCount, charCount] = ['f', 's'].map((flag) => parseCount(process, flags.get(flag) ?? '0'));
  const runs: { readonly line: string; readonly key: string; count: number }[] = [];
  for await (const line of linesOf(process, operands)) {
    const key = fieldsOf(flags.has('i') ? line.toLowerCase() : line)
      .slice(fieldCount)
      .join('')
      .slice(charCount);
    const last = runs.at(-1);
    if (last?.key === key) last.count++;
    else runs.push({ line, key, count: 1 });
  }
  for (const { line, count } of runs)
    if (!flags.has(count === 1 ? 'd' : 'u'))
      process.out(flags.has('c') ? `${String(count).padStart(7)} ${line}` : line);
  return 0;
}

/** Splits a line into fields, each with the blanks before it. */
function fieldsOf(line: string): readonly string[] {
  return line.split(/(?<=\S)(?=\s)/);
}

export async function tr(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'ds');
  const [from, to] = operands.map((set) =>
    Array.from(
      withRanges(withEscapes(set)).replaceAll(/[^]-[^]/g, (range) =>
        Array.from({ length: range.charCodeAt(2) - range.charCodeAt(0) + 1 }, (_, i) =>
          String.fromCharCode(range.charCodeAt(0) + i),
        ).join(''),
      ),
    ),
  );
  if (from === undefined || (to === undefined && flags.size === 0))
    throw new ShellError('tr: a set of characters is missing');
  const replacements = new Map(from.map((char, i) => [char, flags.has('d') ? '' : (to?.[i] ?? to?.at(-1) ?? char)]));
  let last = '';
  for await (const line of rawLinesOf(process, [])) {
    let text = '';
    for (const char of Array.from(line, (one) => replacements.get(one) ?? one))
      if (char !== '' && !(flags.has('s') && char === last && (to ?? from).includes(char))) text += last = char;
    process.write(text);
  }
  return 0;
}

export async function grep(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'ivcwoqnxEFe:m:A:B:C:');
  const [pattern, ...paths] = flags.has('e') ? [flags.get('e') ?? '', ...operands] : operands;
  if (pattern === undefined) throw new ShellError('grep: a pattern is missing');
  const expression = compilePattern(pattern, flags);
  const [afterCount = 0, beforeCount = 0] = ['A', 'B'].map((flag) =>
    parseCount(process, flags.get(flag) ?? flags.get('C') ?? '0'),
  );
  const maxCount = flags.has('m') ? parseCount(process, flags.get('m') ?? '') : Infinity;
  const before: string[] = [];
  let [count, number, sinceMatch] = [0, 0, Infinity];
  for await (const line of linesOf(process, paths)) {
    const found = line.match(expression);
    const isSelected = (found === null) === flags.has('v') && count < maxCount;
    if (isSelected && flags.has('q')) return 0;
    const prefix = flags.has('n') ? `${++number}${isSelected ? ':' : '-'}` : '';
    const hasGap = count > 0 && afterCount + beforeCount > 0 && sinceMatch > afterCount + beforeCount;
    sinceMatch = isSelected ? 0 : sinceMatch + 1;
    if (isSelected) count++;
    const parts = flags.has('o') ? (found ?? []).filter((part) => part !== '') : [line];
    if (sinceMatch <= afterCount && !flags.has('c'))
      printAll(process, [...(hasGap ? ['--'] : []), ...before.splice(0), ...parts.map((part) => prefix + part)]);
    else if (before.push(prefix + line) > beforeCount) before.shift();
    if (count === maxCount && sinceMatch >= afterCount) break;
  }
  if (flags.has('c')) process.out(String(count));
  return count > 0 ? 0 : 1;
}

/** Translates a fixed string or a basic or extended POSIX expression. In a basic one, `\|` is the operator. */
function compilePattern(pattern: string, flags: Flags['flags']): RegExp {
  const extended = flags.has('E')
    ? pattern
    : pattern.replaceAll(/\\.|[|(){}+?]/g, (part) =>
        part.length === 1 ? `\\${part}` : /[|(){}+?]/.test(part) ? part.slice(1) : part,
      );
  const choices = (flags.has('F') ? literally(pattern) : withRanges(extended.replaceAll(/\\[<>]/g, '\\b'))).replaceAll(
    '\n',
    '|',
  );
  const source = flags.has('x') ? `^(?:${choices})$` : choices;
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
  for await (const line of rawLinesOf(process, paths)) {
    process.write(line);
    if (--remaining === 0) break;
  }
  return 0;
}

export async function tail(process: Process): Promise<ExitStatus> {
  const { count, paths } = parseLineCount(process);
  const number = parseCount(process, count);
  const lines = await collect(rawLinesOf(process, paths));
  process.write(lines.slice(Math.max(0, count.startsWith('+') ? number - 1 : lines.length - number)).join(''));
  return 0;
}

export async function wc(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'lwc');
  const text = await readText(process, operands);
  const counts = Object.entries({
    l: text.split('\n').length - 1,
    w: text.match(/\S+/g)?.length ?? 0,
    c: bytesOf(text).length,
  }).filter(([flag]) => flags.size === 0 || flags.has(flag));
  const columns = counts.map(([, count]) => String(count).padStart(counts.length === 1 ? 0 : 7));
  return printAll(process, [[...columns, ...operands].join(' ')]);
}

export async function sort(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'nrusk:t:');
  const separator = flags.get('t');
  const keys = (flags.get('k') ?? '1').split('\n').map((key) => {
    const [, first, last] = /^([1-9]\d*)[nr]*(?:,([1-9]\d*)[nr]*)?$/.exec(key) ?? [];
    if (first === undefined) throw new ShellError(`sort: -k ${key} is not supported. Use -k FIELD or -k FIRST,LAST.`);
    const has = (flag: string): boolean => (/[nr]/.test(key) ? key.includes(flag) : flags.has(flag));
    const valueOf = (line: string): string | number => {
      const text = (separator === undefined ? fieldsOf(line) : line.split(separator))
        .slice(Number(first) - 1, Number(last ?? Infinity))
        .join(separator ?? '');
      return has('n') ? Number(/^\s*-?\d+(\.\d+)?/.exec(text)?.[0] ?? 0) : text;
    };
    return (a: string, b: string): number => (has('r') ? -1 : 1) * compare(valueOf(a), valueOf(b));
  });
  const byKeys = (a: string, b: string): number => keys.reduce((order, key) => order || key(a, b), 0);
  const tieOrder = flags.has('u') || flags.has('s') ? 0 : flags.has('r') ? -1 : 1;
  const lines = (await collect(linesOf(process, operands))).sort((a, b) => byKeys(a, b) || tieOrder * compare(a, b));
  return printAll(
    process,
    lines.filter((line, i) => !flags.has('u') || i === 0 || byKeys(line, lines[i - 1] ?? '') !== 0),
  );
}

function compare(a: string | number, b: string | number): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
