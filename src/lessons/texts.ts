import type { Language } from '../projection/narration/sentence.ts';
import type { Lesson, Statement, Words } from './format/lesson.ts';
import { expressionsIn, fillIn } from '../runtime/expressions/words.ts';
import type { Value } from '../runtime/expressions/value.ts';

/**
 * The time that a text refers to: the opening, or when the goals are reached. `never` means that it does not refer to
 * the run.
 */
export type SaidAt = 'opening' | 'end' | 'never';

export interface LessonText {
  /** A path such as `explanation[1]`. */
  readonly place: string;
  readonly words: Words;
  readonly saidAt: SaidAt;
  readonly holds?: string;
  readonly at?: string;
}

/** Returns all texts of a lesson in reading order. */
export function textsOf(lesson: Lesson): readonly LessonText[] {
  const { prediction, task } = lesson;
  return [
    { place: 'title', words: lesson.title, saidAt: 'never' },
    { place: 'question', words: lesson.question, saidAt: 'never' },
    ...lesson.situation.map((one, i) => statement(`situation[${i}]`, one, 'opening')),
    { place: 'prediction.question', words: prediction.question, saidAt: 'opening' },
    ...prediction.answers.flatMap((answer, i): LessonText[] => [
      { place: `prediction.answers[${i}]`, words: answer, saidAt: 'opening' },
      statement(`prediction.answers[${i}].reply`, answer.reply, 'end'),
    ]),
    { place: 'task', words: task, saidAt: 'opening' },
    ...task.goals.map((goal, i): LessonText => ({ place: `task.goals[${i}]`, words: goal, saidAt: 'opening' })),
    ...task.hints.map((words, i): LessonText => ({ place: `task.hints[${i}]`, words, saidAt: 'opening' })),
    ...lesson.explanation.map((one, i) => statement(`explanation[${i}]`, one, 'end')),
    { place: 'remember', words: lesson.remember, saidAt: 'never' },
    ...(lesson.simplified === undefined
      ? []
      : [{ place: 'simplified', words: lesson.simplified, saidAt: 'never' as const }]),
  ];
}

function statement(place: string, { holds, at, en, ko }: Statement, saidAt: SaidAt): LessonText {
  return {
    place,
    words: { en, ko },
    saidAt,
    ...(holds === undefined ? {} : { holds }),
    ...(at === undefined ? {} : { at }),
  };
}

/** Wraps an expression in `opening()` if its text refers to the opening, so that the value does not change later. */
export function asked(source: string, saidAt: SaidAt): string {
  return saidAt === 'opening' ? `opening(${source})` : source;
}

/** Returns the expressions needed to render a text. */
export function neededFor({ words, saidAt, holds, at }: LessonText): readonly string[] {
  const sources = [
    ...expressionsIn(words.en),
    ...expressionsIn(words.ko),
    ...expressionsIn(at ?? ''),
    ...(holds === undefined ? [] : [holds]),
  ];
  return sources.map((source) => asked(source, saidAt));
}

/** Renders a text, or returns null if its condition does not hold. */
export function said(text: LessonText, language: Language, values: Readonly<Record<string, Value>>): string | null {
  const read = (source: string): Value => values[asked(source, text.saidAt)] ?? null;
  return text.holds === undefined || read(text.holds) === true ? fillIn(text.words[language], language, read) : null;
}

/** Returns a text's target with its expressions resolved, or null if it has none. */
export function pointedAt(text: LessonText, values: Readonly<Record<string, Value>>): string | null {
  return text.at === undefined ? null : fillIn(text.at, 'en', (source) => values[asked(source, text.saidAt)] ?? null);
}
