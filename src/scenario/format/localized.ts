import * as v from 'valibot';
import { object, optional, refine, type Parser } from './schema.ts';

type InBothLanguages = Readonly<Record<'en' | 'ko', string>>;

/** A text in English, Korean or both, with further fields. A single language is shown to readers of either. */
export function localized<Entries extends v.ObjectEntries>(
  words: Parser<string>,
  entries: Entries,
): Parser<InBothLanguages & Readonly<v.InferOutput<v.StrictObjectSchema<Entries, string>>>> {
  const given = object({ en: optional(words), ko: optional(words), ...entries }) as Parser<Partial<InBothLanguages>>;
  return v.pipe(
    refine(given, ({ en, ko }) =>
      (en ?? ko) === undefined ? { path: 'en', reason: 'is missing; give the text in "en", "ko" or both' } : null,
    ),
    v.transform(({ en, ko, ...rest }) => ({ en: en || (ko ?? ''), ko: ko || (en ?? ''), ...rest })),
  ) as Parser<unknown> as Parser<never>;
}

/** Returns a text that its author wrote in one language. */
export function inOneLanguage(text: string): InBothLanguages {
  return { en: text, ko: text };
}
