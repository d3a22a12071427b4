import type { Language } from '../../projection/narration/sentence.ts';
import type { Dictionary } from './en.ts';

const FETCH: Readonly<Record<Language, () => Promise<Dictionary>>> = {
  en: async () => (await import('./en.ts')).en,
  ko: async () => (await import('./ko.ts')).ko,
};
const fetched = new Map<Language, Dictionary>();

/** Loads and caches a language's dictionary. */
export async function loadStrings(language: Language): Promise<Dictionary> {
  const words = fetched.get(language) ?? (await FETCH[language]());
  fetched.set(language, words);
  return words;
}

/** Returns a language's dictionary. Until it has loaded, returns the other language's, or null if there is none. */
export function stringsOf(language: Language): Dictionary | null {
  return fetched.get(language) ?? Array.from(fetched.values())[0] ?? null;
}

/** Returns the language of a loaded dictionary. */
export function languageOf(words: Dictionary): Language {
  return words.language === fetched.get('ko')?.language ? 'ko' : 'en';
}

const SECOND_US = 1_000_000;
const MINUTE_S = 60;

/** Formats an elapsed time compactly, such as `4.1 s`, `12 s` or `3 min`. */
export function agoText(words: Dictionary, elapsedUs: number): string {
  const seconds = Math.max(0, elapsedUs) / SECOND_US;
  if (seconds < 10) return words.ago.seconds(String(Number(seconds.toFixed(1))));
  if (seconds < 2 * MINUTE_S) return words.ago.seconds(String(Math.floor(seconds)));
  return words.ago.minutes(String(Math.floor(seconds / MINUTE_S)));
}
