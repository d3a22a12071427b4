import type { Language } from '../../projection/narration/sentence.ts';

/** A text in English and Korean. */
export type Bilingual = Readonly<Record<Language, string>>;

export function bilingual(en: string, ko: string): Bilingual {
  return { en, ko };
}

/** Uses the same text for both languages, for ids, values and names. */
export function untranslated(text: string): Bilingual {
  return { en: text, ko: text };
}
