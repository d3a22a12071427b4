import { inEachLanguage, inOneLanguage, type Language } from '../../engine/kernel/language.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { WITH_PARTICLE } from '../../runtime/expressions/template.ts';
import type { Value } from '../../runtime/expressions/value.ts';
import type { Lesson, ScriptStep, Statement } from '../format/lesson.ts';
import { templateOfTyped } from '../format/typed-text.ts';
import { atTime } from '../script/edit-script.ts';
import { isShowable, renderLessonText, textsOf, type LessonText } from '../texts.ts';
import { pathOf, updateAt } from './paths.ts';

type Values = Readonly<Record<string, Value>>;

/** Returns a text as a learner would read it, whether or not its condition holds. */
export function readableText(conditional: LessonText, language: Language, values: Values): string {
  const { holds: _, ...text } = conditional;
  return text.refersTo === 'never' ? text.words[language] : (renderLessonText(text, language, values) ?? '');
}

/** Returns the template for a readable text that was changed to `typed`. Values outside the change stay expressions. */
export function editedTemplate(text: LessonText, language: Language, values: Values, typed: string): string {
  if (text.refersTo === 'never') return typed;
  const template = text.words[language];
  const shown = readableText(text, language, values);
  const positionOf = (index: number): number => {
    // The rest follows a marker, because the whole text decides in which language a list is written.
    const marked = inEachLanguage((one) =>
      text.words[one] === template ? `${template.slice(0, index)}\0${template.slice(index)}` : text.words[one],
    );
    return readableText({ ...text, words: marked }, language, values).indexOf('\0');
  };
  const shorter = Math.min(shown.length, typed.length);
  let [head, tail] = [0, 0];
  while (head < shorter && shown[head] === typed[head]) head++;
  while (head + tail < shorter && shown.at(-1 - tail) === typed.at(-1 - tail)) tail++;
  let [edited, copied] = ['', 0];
  for (const { 0: match, 1: source, index } of template.matchAll(WITH_PARTICLE)) {
    if (source === undefined) continue;
    const [from, to] = [positionOf(index), positionOf(index + match.length)];
    if (to > head && from < shown.length - tail) continue;
    const shift = to <= head ? 0 : typed.length - shown.length;
    edited += templateOfTyped(typed.slice(copied, from + shift)) + match;
    copied = to + shift;
  }
  return edited + templateOfTyped(typed.slice(copied));
}

/** Replaces a text and its translation, which would no longer say the same. */
export function withText(lesson: Lesson, place: string, template: string): Lesson {
  return updateAt(lesson, pathOf(place), (before) => ({ ...(before as object), ...inOneLanguage(template) }));
}

/** Frees a statement from the run that it was written for, so that every learner sees it. */
export function withConfirmedText(lesson: Lesson, place: string): Lesson {
  return updateAt(lesson, pathOf(place), (before) => {
    const { holds: _holds, at: _at, replay: _replay, ...statement } = before as Statement;
    return statement;
  });
}

/** Turns the introduction into captions ahead of a new last step, because a learner reads it only after the script. */
export function withIntroductionFirst(lesson: Lesson, values: Values, openedUs: InstantUs): Lesson {
  const { script = [], situation } = lesson;
  const texts = textsOf(lesson).filter(
    (text) => text.place.startsWith('situation') && text.words.en.trim() !== '' && isShowable(text, values),
  );
  if (texts.length === 0) return lesson;
  const captions = texts.map((text): ScriptStep => ({
    kind: 'caption',
    at: script.length === 1 ? atTime(openedUs) : {},
    text: inEachLanguage((language) => readableText(text, language, values)),
    pauses: true,
  }));
  const reveals = [...new Set([lesson, ...texts].flatMap((one) => one.reveals ?? []))];
  return {
    ...lesson,
    ...(reveals.length === 0 ? {} : { reveals }),
    script: script.toSpliced(-1, 0, ...captions),
    situation: situation.filter((_, i) => texts.every(({ place }) => place !== `situation[${i}]`)),
  };
}
