import { ROUNDED_NUMBER, roundedNumberIn, toHalfWidth } from './student-number.ts';

/** What the text beside a link says about who sent it. */
export interface Sender {
  /** The text before the link, or else the cells after it, without dates, times and rounded numbers. */
  readonly text: string;
  /** The word with the most digits, if one looks like a student number. */
  readonly studentNumber: string;
  /** What is left of a number that a spreadsheet has rounded, such as `2.02E+09`, if there is one. */
  readonly roundedNumber: string;
}

const MAX_SENDER_CHARS = 60;
const TIME = /(?:오[전후] ?)?\b\d{1,2}:\d\d(?::\d\d(?:\.\d+)?)?(?:\s?[AP]M\b|Z\b)?(?: (?:GMT|UTC)[+\d:-]*)?/gi;
const DATES = [
  /\b\d{4}(?:[-/.] ?\d{1,2}){2}(?:T|\b\.?)/g,
  /\b\d{1,2}[-/.]\d{1,2}[-/.]\d{2,4}\b/g,
  /\d{4}년 ?\d+월 ?\d+일/g,
  /\b(?:\d{1,2} )?(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*(?: \d{1,2},?)? 20\d\d\b(?!-)/g,
];
const STUDENT_NUMBER = /(?<![a-z\d-])[a-z]{0,4}\d{4,}(?:-\d+)*[a-z]?(?![a-z\d-])/gi;

/** Reads the sender from the text before and after a link on its line. */
export function senderOf(before: string, after: string): Sender {
  const numbers = `${wordsOf(before)} ${wordsOf(after)}`.match(STUDENT_NUMBER) ?? [];
  const text = wordsOf(before) || (/^"?[\t,;]/.test(after) ? wordsOf(after) : '');
  return {
    text: text.slice(0, MAX_SENDER_CHARS),
    studentNumber: numbers.toSorted((a, b) => countDigits(b) - countDigits(a))[0] ?? '',
    roundedNumber: roundedNumberIn(`${withoutAddress(before)} ${withoutAddress(after)}`),
  };
}

/** Returns whether a sender has a name or a number as whole words, in any case and with any punctuation. */
export function mentions(sender: Sender, words: string): boolean {
  const spaced = (text: string): string =>
    ` ${text.normalize('NFKC').toLowerCase()} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ');
  return spaced(words) !== ' ' && spaced(`${sender.text} ${sender.studentNumber}`).includes(spaced(words));
}

function countDigits(text: string): number {
  return text.replaceAll(/\D/g, '').length;
}

function withoutAddress(text: string): string {
  return text.split(/https?:\/\//, 1)[0] ?? '';
}

function wordsOf(text: string): string {
  return [ROUNDED_NUMBER, ...DATES, TIME]
    .reduce((rest, pattern) => rest.replaceAll(pattern, ' '), toHalfWidth(withoutAddress(text)))
    .replaceAll(/(?:[\s",;:|<>()[\]*`]|\B'|'\B|\b_|_\b|(?<= )-(?= ))+/g, ' ')
    .trim();
}
