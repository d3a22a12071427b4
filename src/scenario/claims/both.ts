import type { Language } from '../../projection/narration/sentence.ts';

/** A text in English and Korean. */
export type Both = Readonly<Record<Language, string>>;

export function both(en: string, ko: string): Both {
  return { en, ko };
}

/** Uses the same text for both languages, for ids, values and names. */
export function same(text: string): Both {
  return { en: text, ko: text };
}
