import * as v from 'valibot';
import { object, optional, refine, type Parser } from './schema.ts';
import { LANGUAGES, type LocalizedText, inEachLanguage } from '../../engine/kernel/language.ts';

/** A text in one or more languages, with further fields. The first of them stands in for the others. */
export function localized<Entries extends v.ObjectEntries>(
  words: Parser<string>,
  entries: Entries,
): Parser<LocalizedText & Readonly<v.InferOutput<v.StrictObjectSchema<Entries, string>>>> {
  const given = object({ ...inEachLanguage(() => optional(words)), ...entries }) as Parser<Partial<LocalizedText>>;
  return v.pipe(
    refine(given, (text) =>
      LANGUAGES.some((language) => language in text)
        ? null
        : { path: 'en', reason: `is missing; give the text in at least one of "${LANGUAGES.join('", "')}"` },
    ),
    v.transform((text) => {
      const fallback = LANGUAGES.map((language) => text[language]).find(Boolean) ?? '';
      const filled = inEachLanguage((language) => text[language] || fallback);
      // The languages come first, because a lesson's JSON is compared and shown.
      return Object.assign({ ...filled }, text, filled);
    }),
  ) as Parser<unknown> as Parser<never>;
}
