import { LANGUAGES, inOneLanguage, type Language, type LocalizedText } from '../../engine/kernel/language.ts';
import { isObject } from '../../scenario/format/schema.ts';
import type { Lesson } from '../format/lesson.ts';
import { textsOf } from '../texts.ts';

/** Replaces each text in a JSON value. `field` is the name under which the text is stored. */
export function mapLocalized<T>(whole: T, replace: (text: LocalizedText, field: string) => LocalizedText): T {
  return JSON.parse(JSON.stringify(whole), (field, part: unknown) =>
    isObject(part) && LANGUAGES.every((language) => typeof part[language] === 'string')
      ? { ...part, ...replace(part as LocalizedText, field) }
      : part,
  ) as T;
}

/** Drops the translations, so that edited and copied texts are in one language. Only the teacher sees a step's label. */
export function onlyIn(language: Language, lesson: Lesson): Lesson {
  return mapLocalized(lesson, (text, field) => (field === 'label' ? text : inOneLanguage(text[language])));
}

/** Returns whether some sentences of a lesson have a translation and others do not. */
export function mixesLanguages(lesson: Lesson): boolean {
  const texts = [
    ...textsOf(lesson).map(({ words }) => words),
    ...(lesson.script ?? []).flatMap((step) => (step.kind === 'action' ? [] : step.text)),
  ];
  return texts.some(({ en, ko }) => en !== ko) && texts.some(({ en, ko }) => en === ko && /\p{L} \p{L}/u.test(en));
}
