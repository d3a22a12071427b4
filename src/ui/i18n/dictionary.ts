import type { Language } from '../../projection/narration/sentence.ts';
import type { Dictionary } from './en.ts';

const FETCH: Readonly<Record<Language, () => Promise<Dictionary>>> = {
  en: async () => (await import('./en.ts')).en,
  ko: async () => (await import('./ko.ts')).ko,
};
const fetched = new Map<Language, Dictionary>();

/** Fetches the words of a language, once. */
export async function fetchWords(language: Language): Promise<Dictionary> {
  const words = fetched.get(language) ?? (await FETCH[language]());
  fetched.set(language, words);
  return words;
}

/** The words of a language; until they have been fetched those of the other one, and null before there are any. */
export function wordsOf(language: Language): Dictionary | null {
  return fetched.get(language) ?? Array.from(fetched.values())[0] ?? null;
}

/** The language that fetched words are in. */
export function languageOf(words: Dictionary): Language {
  return words === fetched.get('ko') ? 'ko' : 'en';
}

const SECOND_US = 1_000_000;
const MINUTE_S = 60;

/** How long ago, in a few letters: `4.1 s`, `12 s`, `3 min`. */
export function agoText(words: Dictionary, elapsedUs: number): string {
  const seconds = Math.max(0, elapsedUs) / SECOND_US;
  if (seconds < 10) return words.ago.seconds(seconds.toFixed(1));
  if (seconds < 2 * MINUTE_S) return words.ago.seconds(String(Math.floor(seconds)));
  return words.ago.minutes(String(Math.floor(seconds / MINUTE_S)));
}
