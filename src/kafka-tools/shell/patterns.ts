import { ShellError } from './process.ts';

const CHARACTER_CLASSES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    digit: '0-9',
    alpha: 'A-Za-z',
    alnum: '0-9A-Za-z',
    upper: 'A-Z',
    lower: 'a-z',
    space: '\t-\r ',
    blank: '\t ',
  }),
);

/** Replaces POSIX character classes such as `[:digit:]` with their ranges. */
export function withRanges(pattern: string): string {
  return pattern.replaceAll(/\[:(\w+):\]/g, (text, name: string) => {
    const ranges = CHARACTER_CLASSES.get(name);
    if (ranges === undefined) throw new ShellError(`${text} is not supported`);
    return ranges;
  });
}

/** Escapes text for a shell pattern or a regular expression. */
export function literally(text: string): string {
  return text.replaceAll(/[^\w\s]/g, '\\$&');
}

/** Compiles a shell pattern with `*`, `?` and brackets, which must match a whole text. */
export function compileGlob(pattern: string): RegExp {
  const source = withRanges(pattern).replaceAll(/\\.|\*+|\[[^\]]+\]|\W/gs, (part) => {
    if (part.startsWith('*')) return '.*';
    if (part === '?') return '.';
    return /^\[./.test(part) ? part.replace('[!', '[^') : literally(part.slice(-1));
  });
  try {
    return new RegExp(`^${source}$`, 's');
  } catch (error) {
    throw new ShellError(`invalid pattern: ${pattern}`, { cause: error });
  }
}
