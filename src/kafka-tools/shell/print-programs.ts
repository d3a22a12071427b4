import type { ExitStatus } from '../output.ts';
import { limitLength } from './files.ts';
import { ShellError, type Process } from './process.ts';
import { MAX_SEQUENCE_LENGTH } from './ranges.ts';

const ESCAPES: Readonly<Record<string, string>> = {
  a: '\u{7}',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};
const RADIXES: Readonly<Record<string, number>> = { d: 10, i: 10, u: 10, o: 8, x: 16, X: 16 };

/** Replaces backslash escapes such as `\n` and `\101` with their characters. */
export function withEscapes(text: string): string {
  return text.replaceAll(
    /\\([abfnrtv\\]|[0-7]{1,3})/g,
    (_, code: string) => ESCAPES[code] ?? String.fromCharCode(Number.parseInt(code, 8)),
  );
}

/** Implements `echo` as Bash does, which replaces escapes only with `-e`. */
export function echo(process: Process): ExitStatus {
  const words = [...process.args];
  let flags = '';
  while (/^-[neE]+$/.test(words[0] ?? '')) flags += words.shift();
  process.write(
    (flags.includes('e') ? withEscapes(words.join(' ')) : words.join(' ')) + (flags.includes('n') ? '' : '\n'),
  );
  return 0;
}

export function printf(process: Process): ExitStatus {
  const [format, ...values] = process.args.slice(process.args[0] === '--' ? 1 : 0);
  if (format === undefined) throw new ShellError('printf: a format is missing');
  process.write(formatAll(format, values));
  return 0;
}

export function seq(process: Process): ExitStatus {
  const [flag, given = ''] = process.args;
  const words = process.args.slice(flag === '-f' ? 2 : flag === '-w' ? 1 : 0);
  const [first = 1, step = 1] = words.slice(0, -1).map(Number);
  if (!/^(-?\d{1,15} ){1,3}$/.test(`${words.join(' ')} `) || step === 0)
    throw new ShellError(`seq: expected the integers [FIRST [STEP]] LAST, not '${words.join(' ')}'`);
  const length = Math.floor((Number(words.at(-1)) - first) / step) + 1;
  if (length > MAX_SEQUENCE_LENGTH) throw new ShellError(`seq: at most ${MAX_SEQUENCE_LENGTH} numbers`);
  const width = flag === '-w' ? Math.max(...words.map((word) => word.length)) : 1;
  const format = flag === '-f' ? given.replace(/(%\d*)g/, '$1d') : `%0${width}d`;
  if (length > 0)
    process.write(
      formatAll(
        `${format}\n`,
        Array.from({ length }, (_, i) => String(first + i * step)),
      ),
    );
  return 0;
}

/** Repeats a format until it has used all values. */
function formatAll(format: string, values: readonly string[]): string {
  const parts = format.split(/(%[-+ \d.*]*.?)/s);
  let [text, used] = ['', 0];
  const next = (): string => values[used++] ?? '';
  for (;;) {
    for (const [i, part] of parts.entries()) {
      text += i % 2 === 0 ? withEscapes(part) : part === '%%' ? '%' : convert(part.replaceAll('*', next), next());
      limitLength('the output of printf', text.length);
    }
    if (used === 0 || used >= values.length) return text;
  }
}

function convert(directive: string, value: string): string {
  const [, flags = '', width = '', digits, letter] =
    /^%([-+ 0]*)(\d{0,6})(?:\.(\d{0,2}))?([sbcdiuoxXf])$/.exec(directive) ?? [];
  if (letter === undefined) throw new ShellError(`printf: ${directive} is not supported`);
  const precision = digits === undefined ? undefined : Number(digits);
  const pad = (text: string): string =>
    flags.includes('-') ? text.padEnd(Number(width)) : text.padStart(Number(width));
  if ('sbc'.includes(letter))
    return pad((letter === 'b' ? withEscapes(value) : value).slice(0, letter === 'c' ? 1 : precision));
  const magnitude = value.trim().replace(/^[-+]/, '');
  if (!(letter === 'f' ? /^(\d*\.)?\d*$/ : /^(\d*|0x[\da-f]+)$/i).test(magnitude))
    throw new ShellError(`printf: ${value}: invalid number`);
  const sign = Number(value) < 0 ? '-' : (/[+ ]/.exec(flags)?.[0] ?? '');
  const number =
    letter === 'f'
      ? Number(magnitude).toFixed(precision ?? 6)
      : BigInt(magnitude.replace(/^0(?=[0-7]+$)/, '0o'))
          .toString(RADIXES[letter])
          .padStart(precision ?? 0, '0');
  const zeroWidth = flags.includes('0') && !flags.includes('-') ? Number(width) - sign.length : 0;
  return pad(sign + (letter === 'X' ? number.toUpperCase() : number).padStart(zeroWidth, '0'));
}
