import type { ExitStatus } from '../output.ts';
import { bytesOf } from './bytes.ts';
import { ShellError, type Process } from './process.ts';
import { parseFlags, readText } from './text-input.ts';

const MAX_COLUMNS = 256;
/** Matches the long spellings of options, of which xxd reads only the first letter. */
const LONG_OPTION = /^--?(ps|plain|postscript|len|seek|cols|groupsize|bits)$/;

interface Layout {
  readonly columns: number;
  readonly groupBytes: number;
  readonly digitsOf: (byte: number) => string;
}

/** Prints a file or standard input as a hex dump. */
export async function xxd(process: Process): Promise<ExitStatus> {
  const args = process.args.map((word) => LONG_OPTION.exec(word)?.[1]?.replace(/^(.).*/, '-$1') ?? word);
  const { flags, operands } = parseFlags({ ...process, args }, 'bdpuc:g:l:s:');
  if (operands.length > 1) throw new ShellError('xxd: an output file is not supported. Use > instead.');
  const number = (flag: string, fallback: number): number => parseNumber(flag, flags.get(flag)) ?? fallback;
  const [isBits, isPlain] = [flags.has('b'), flags.has('p')];
  if (isBits && isPlain) throw new ShellError('xxd: -b and -p cannot be combined');
  const columns = number('c', 0) || (isPlain ? (flags.has('c') ? Infinity : 30) : isBits ? 6 : 16);
  if (columns > MAX_COLUMNS && !isPlain) throw new ShellError(`xxd: invalid number of columns (max. ${MAX_COLUMNS}).`);
  const digitsOf = (byte: number): string => {
    const digits = isBits ? byte.toString(2).padStart(8, '0') : byte.toString(16).padStart(2, '0');
    return flags.has('u') ? digits.toUpperCase() : digits;
  };
  const layout = { columns, groupBytes: Math.min(number('g', isBits ? 1 : 2) || columns, columns), digitsOf };
  const [seek, length] = [number('s', 0), number('l', Infinity)];
  const bytes = bytesOf(await readText(process, operands));
  const start = seek < 0 ? Math.max(0, bytes.length + seek) : seek;
  const end = Math.min(bytes.length, start + length);
  for (let at = start; at < end; at += columns) {
    const row = [...bytes.subarray(at, Math.min(end, at + columns))];
    const position = at.toString(flags.has('d') ? 10 : 16).padStart(8, '0');
    process.out(isPlain ? row.map(digitsOf).join('') : `${position}: ${formatRow(row, layout)}`);
  }
  return 0;
}

/** Parses a decimal, hexadecimal or octal number. Only `-s` takes a negative one, which counts from the end. */
function parseNumber(flag: string, text: string | undefined): number | null {
  if (text === undefined) return null;
  const [, sign, digits] = /^([+-]?)(0x[\da-f]{1,12}|0[0-7]{0,12}|[1-9]\d{0,12})$/i.exec(text) ?? [];
  if (digits === undefined || (sign === '-' && flag !== 's')) throw new ShellError(`xxd: invalid number: ${text}`);
  return (sign === '-' ? -1 : 1) * (/^0\d/.test(digits) ? Number.parseInt(digits, 8) : Number(digits));
}

function formatRow(row: readonly number[], { columns, groupBytes, digitsOf }: Layout): string {
  const digits = row.map((byte, i) => (i > 0 && i % groupBytes === 0 ? ' ' : '') + digitsOf(byte)).join('');
  const width = columns * digitsOf(0).length + Math.ceil(columns / groupBytes) - 1;
  const text = row.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
  return `${digits.padEnd(width)}  ${text}`;
}
