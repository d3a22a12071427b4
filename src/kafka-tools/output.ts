import { quoted } from '../scenario/links/readable-command.ts';

/** Where a command writes: results, and what is wrong with the way it was called. */
export interface Io {
  out(line: string): void;
  err(line: string): void;
  /** Whether lines go to a terminal, which control characters could steer. */
  readonly isTerminal?: boolean;
}

/** 0: all is well. 1: it ran, and something does not hold. 2: it could not be run as it was asked for. */
export type ExitStatus = 0 | 1 | 2;

/** What a command line or a file has wrong; its message is one plain sentence. */
export class UsageProblem extends Error {}

/** Texts of scenarios are only ever text: control characters, which could steer a terminal, are shown as a box. */
export function printable(text: string): string {
  return text.replaceAll(/\p{Cc}/gu, '\u{FFFD}');
}

/** `12.345 s`, so that points stand below one another. */
export function instant(atUs: number): string {
  return `${(atUs / 1_000_000).toFixed(3).padStart(9)} s`;
}

export function splitWords(
  words: readonly string[],
  known: { readonly withValue: readonly string[]; readonly without: readonly string[] },
): Split {
  const plain: string[] = [];
  const options = new Map<string, string>();
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    if (!word.startsWith('-') || word === '-') {
      plain.push(word);
      continue;
    }
    const equals = word.indexOf('=');
    const name = equals < 0 ? word : word.slice(0, equals);
    if (options.has(name)) throw new UsageProblem(`${name} is given twice`);
    if (known.without.includes(name)) {
      if (equals >= 0) throw new UsageProblem(`${name} takes no value`);
      options.set(name, '');
    } else if (known.withValue.includes(name)) {
      const value = equals < 0 ? words[++i] : word.slice(equals + 1);
      if (value === undefined || value === '') throw new UsageProblem(`${name} needs a value after it`);
      options.set(name, value);
    } else {
      const all = [...known.withValue, ...known.without];
      throw new UsageProblem(
        `there is no option ${quoted(name)} here${all.length === 0 ? '' : `; there are ${all.join(', ')}`}`,
      );
    }
  }
  return { plain, options };
}

interface Split {
  readonly plain: readonly string[];
  readonly options: ReadonlyMap<string, string>;
}
