import { inEachLanguage, inOneLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import { isObject } from '../../scenario/format/schema.ts';
import { EMPTY_PARTS, sortedJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { parseLessonFields } from '../parse-lesson.ts';
import { mapLocalized } from './languages.ts';

export interface DraftError {
  readonly ok: false;
  readonly kind: 'notJson' | 'otherFormat' | 'invalid';
  /** The format's number, or the parser's message. */
  readonly detail: string;
}

/** Parses a stored draft. It is a lesson in format 1 that may lack steps and goals, and whose texts may be any strings. */
export function parseDraft(source: string): { readonly ok: true; readonly lesson: Lesson } | DraftError {
  let stored: unknown;
  try {
    stored = JSON.parse(source);
  } catch (error) {
    return { ok: false, kind: 'notJson', detail: String(error) };
  }
  const fields = isObject(stored) ? stored : {};
  const { format } = fields;
  if (typeof format === 'number' && format !== 1) return { ok: false, kind: 'otherFormat', detail: String(format) };
  const empty: Readonly<Record<string, unknown>> = EMPTY_PARTS;
  const parts = Object.entries(fields).filter(([name, part]) => sortedJson(part) !== sortedJson(empty[name]));
  // The lesson's parser sees a valid placeholder for each text.
  const texts = new Map<string, LocalizedText>();
  const parsed = parseLessonFields(
    mapLocalized(Object.fromEntries(parts), (text) => {
      const placeholder = `\0${texts.size}`;
      texts.set(
        placeholder,
        inEachLanguage((language) => text[language]),
      );
      return inOneLanguage(placeholder);
    }),
  );
  return parsed.ok
    ? { ok: true, lesson: mapLocalized(parsed.lesson, (text) => texts.get(text.en) ?? text) }
    : {
        ok: false,
        kind: 'invalid',
        detail: parsed.problems.map(({ place, reason }) => `${place} ${reason}`).join('; '),
      };
}
