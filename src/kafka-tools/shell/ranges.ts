import { ShellError } from './process.ts';

/** The most values that a range or `seq` may have. */
export const MAX_SEQUENCE_LENGTH = 10_000;

/** Matches Bash's ranges, such as `{1..5}`, `{00..10..2}` and `{a..e}`. */
export const RANGE =
  /^\{(?:(-?\d{1,15})\.\.(-?\d{1,15})|([a-z])\.\.([a-z])|([A-Z])\.\.([A-Z]))(?:\.\.-?(\d{1,15}))?\}$/;

/** Returns the values of a range, or null if the text is not one. */
export function rangeValues(text: string): readonly string[] | null {
  // The groups of the alternatives that did not match are undefined.
  const [, first, last, step = '1'] = RANGE.exec(text)?.filter(Boolean) ?? [];
  if (first === undefined || last === undefined) return null;
  const isLetters = Number.isNaN(Number(first));
  const [from = 0, to = 0] = [first, last].map((end) => (isLetters ? end.charCodeAt(0) : Number(end)));
  const stride = Math.max(1, Number(step));
  const length = Math.floor(Math.abs(to - from) / stride) + 1;
  if (length > MAX_SEQUENCE_LENGTH)
    throw new ShellError(`${text}: a range may have at most ${MAX_SEQUENCE_LENGTH} values`);
  const width = [first, last].some((end) => /^-?0\d/.test(end)) ? Math.max(first.length, last.length) : 0;
  return Array.from({ length }, (_, i) => {
    const value = from + Math.sign(to - from) * i * stride;
    if (isLetters) return String.fromCharCode(value);
    return value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0');
  });
}
