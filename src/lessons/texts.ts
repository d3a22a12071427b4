import type { Lesson, Statement } from './format/lesson.ts';
import { expressionsIn, renderTemplate } from '../runtime/expressions/template.ts';
import { isList, type Value } from '../runtime/expressions/value.ts';
import { LANGUAGES, inEachLanguage, type Language, type LocalizedText } from '../engine/kernel/language.ts';
import { languageByAlphabet } from './format/lesson-json.ts';

/**
 * The time that a text refers to: the opening, or when the goals are reached. `never` means that it does not refer to
 * the run.
 */
export type TextTime = 'opening' | 'end' | 'never';

export interface LessonText extends Pick<Statement, 'holds' | 'at' | 'reveals' | 'look' | 'teaches' | 'replay'> {
  /** A path such as `explanation[1]`. */
  readonly place: string;
  readonly words: LocalizedText;
  readonly refersTo: TextTime;
}

/** Returns the texts of a lesson in its cluster's mode, in reading order. */
export function textsOf(lesson: Lesson): readonly LessonText[] {
  const { prediction, task, run } = lesson;
  const statements = (part: 'situation' | 'explanation', refersTo: TextTime): readonly LessonText[] =>
    lesson[part].flatMap((one, i) =>
      (one.mode ?? run.cluster.mode) === run.cluster.mode ? [statement(`${part}[${i}]`, one, refersTo)] : [],
    );
  const verdict = prediction.replay === undefined ? {} : { replay: prediction.replay };
  return [
    { place: 'title', words: lesson.title, refersTo: 'never' },
    { place: 'question', words: lesson.question, refersTo: 'never' },
    ...statements('situation', 'opening'),
    { place: 'prediction.question', words: prediction.question, refersTo: 'opening' },
    ...prediction.answers.flatMap((answer, i): LessonText[] => [
      { place: `prediction.answers[${i}]`, words: answer, refersTo: 'opening' },
      statement(`prediction.answers[${i}].reply`, { ...answer.reply, ...verdict }, 'end'),
    ]),
    { place: 'task', words: task, refersTo: 'opening' },
    ...task.goals.map((goal, i): LessonText => ({ place: `task.goals[${i}]`, words: goal, refersTo: 'opening' })),
    ...task.hints.map((words, i): LessonText => ({ place: `task.hints[${i}]`, words, refersTo: 'opening' })),
    ...statements('explanation', 'end'),
    { place: 'remember', words: lesson.remember, refersTo: 'never' },
    ...(['production', 'simplified'] as const).flatMap((place): LessonText[] => {
      const words = lesson[place];
      return words === undefined ? [] : [{ place, words, refersTo: 'never' }];
    }),
  ];
}

function statement(place: string, text: Statement, refersTo: TextTime): LessonText {
  return { ...text, place, words: inEachLanguage((language) => text[language]), refersTo };
}

/** Wraps an expression in `opening()` if its text refers to the opening, so that the value does not change later. */
function expressionAt(source: string, refersTo: TextTime): string {
  return refersTo === 'opening' ? `opening(${source})` : source;
}

/** Returns the expressions needed to render a text. */
export function textExpressions({ words, refersTo, holds, at, replay }: LessonText): readonly string[] {
  if (refersTo === 'never') return [];
  const sources = [
    ...LANGUAGES.flatMap((language) => expressionsIn(words[language])),
    ...expressionsIn(at ?? ''),
    ...[holds, replay?.from, replay?.until].filter((source) => source !== undefined),
  ];
  return sources.map((source) => expressionAt(source, refersTo));
}

/** Returns whether a text holds in the learner's run, and has a value for each expression in its words. */
export function isShowable(text: LessonText, values: Readonly<Record<string, Value>>): boolean {
  const shown = expressionsIn(LANGUAGES.map((language) => text.words[language]).join('')).map(
    (source) => values[expressionAt(source, text.refersTo)] ?? null,
  );
  return (
    renderLessonText(text, 'en', values) !== null &&
    shown.every((value) => value !== null && !(isList(value) && value.length === 0))
  );
}

/** Renders a text, or returns null if its condition does not hold. */
export function renderLessonText(
  text: LessonText,
  language: Language,
  values: Readonly<Record<string, Value>>,
): string | null {
  const read = (source: string): Value => values[expressionAt(source, text.refersTo)] ?? null;
  // A text that was written in one language lists its values in that language.
  const written = languageByAlphabet(text.words[language]) ?? language;
  return text.holds === undefined || read(text.holds) === true
    ? renderTemplate(text.words[language], written, read)
    : null;
}

/** Returns a text's target with its expressions resolved, or null if it has none. */
export function renderTarget(text: LessonText, values: Readonly<Record<string, Value>>): string | null {
  return text.at === undefined
    ? null
    : renderTemplate(text.at, 'en', (source) => values[expressionAt(source, text.refersTo)] ?? null);
}
