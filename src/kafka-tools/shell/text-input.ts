import { textOf } from './bytes.ts';
import { missingOnDisk, readEntries } from './disk-paths.ts';
import { readFile } from './files.ts';
import { queueOf, withoutBreak } from './line-queue.ts';
import { FileError, ShellError, type Process } from './process.ts';

export interface Flags {
  /** The value of each flag that was specified, or an empty string for a flag without one. The values of a repeated flag are joined by line breaks. */
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** Parses short options. `known` lists their letters as getopt does, with a colon after those that take a value. */
export function parseFlags({ name, args }: Pick<Process, 'name' | 'args'>, known: string, repeatable = 'ek'): Flags {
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
        if (takesValue && flags.has(letter) && !repeatable.includes(letter))
          throw new ShellError(`${name}: -${letter} is supported only once`);
        flags.set(letter, takesValue && flags.has(letter) ? `${flags.get(letter)}\n${value}` : value);
        if (takesValue) break;
      }
  }
  return { flags, operands };
}

export function parseCount({ name }: Process, text: string): number {
  if (!/^\+?\d{1,9}$/.test(text)) throw new ShellError(`${name}: invalid number: ${text}`);
  return Number(text);
}

/** Yields the lines of the named files with their line breaks, or those of standard input if there are none. */
export async function* rawLinesOf(process: Process, paths: readonly string[]): AsyncGenerator<string> {
  for (const path of paths.length === 0 ? ['-'] : paths) {
    const file = path === '-' ? null : queueOf(await contentOf(process, path));
    const read = (): Promise<string | null> => file?.read() ?? process.readRaw();
    for (let line = await read(); line !== null; line = await read()) yield line;
  }
}

async function contentOf(process: Process, path: string): Promise<string> {
  const texts = (await readEntries(process, path)).flatMap(({ bytes }) => (bytes === null ? [] : [textOf(bytes)]));
  if (texts.length > 0) return texts.join('');
  const hint = missingOnDisk(process, path);
  if (hint === null) return readFile(process, path);
  throw new FileError(`${path}: No such file or directory. ${hint}`);
}

export async function* linesOf(process: Process, paths: readonly string[]): AsyncGenerator<string> {
  for await (const line of rawLinesOf(process, paths)) yield withoutBreak(line);
}

export async function collect(source: AsyncIterable<string>): Promise<string[]> {
  const lines: string[] = [];
  for await (const line of source) lines.push(line);
  return lines;
}

export async function readText(process: Process, paths: readonly string[]): Promise<string> {
  return (await collect(rawLinesOf(process, paths))).join('');
}
