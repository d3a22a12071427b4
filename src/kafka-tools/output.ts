import { quoted } from '../scenario/links/readable-command.ts';

/** The standard output and standard error of a command. */
export interface Io {
  out(line: string): void;
  err(line: string): void;
  /** True if the output is a terminal, where control characters are unsafe. */
  readonly isTerminal?: boolean;
}

/** 0 means success, 1 means that a check failed, and 2 means invalid usage or input. */
export type ExitStatus = 0 | 1 | 2;

/** An error in the command line or an input file. Its message is one plain sentence. */
export class UsageError extends Error {}

/** Replaces control characters with U+FFFD so that text from a scenario cannot inject terminal escape sequences. */
export function printable(text: string): string {
  return text.replaceAll(/\p{Cc}/gu, '\u{FFFD}');
}

/** Formats a time as `12.345 s`, padded so that the decimal points line up. */
export function formatTime(atUs: number): string {
  return `${(atUs / 1_000_000).toFixed(3).padStart(9)} s`;
}

export function splitArguments(
  args: readonly string[],
  known: { readonly withValue: readonly string[]; readonly without: readonly string[] },
): SplitArguments {
  const plain: string[] = [];
  const options = new Map<string, string>();
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (!word.startsWith('-') || word === '-') {
      plain.push(word);
      continue;
    }
    const equals = word.indexOf('=');
    const name = equals < 0 ? word : word.slice(0, equals);
    if (options.has(name)) throw new UsageError(`${name} was specified more than once`);
    if (known.without.includes(name)) {
      if (equals >= 0) throw new UsageError(`${name} takes no value`);
      options.set(name, '');
    } else if (known.withValue.includes(name)) {
      const value = equals < 0 ? args[++i] : word.slice(equals + 1);
      if (value === undefined || value === '') throw new UsageError(`${name} requires a value`);
      options.set(name, value);
    } else {
      const all = [...known.withValue, ...known.without];
      throw new UsageError(
        `unknown option ${quoted(name)}${all.length === 0 ? '' : `; valid options: ${all.join(', ')}`}`,
      );
    }
  }
  return { plain, options };
}

interface SplitArguments {
  readonly plain: readonly string[];
  readonly options: ReadonlyMap<string, string>;
}

/** An error in the contents of an input, which the help cannot explain. */
export class InputError extends UsageError {}
