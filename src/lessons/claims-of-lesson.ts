import type { Lesson } from './format/lesson.ts';
import { expressionsIn } from '../runtime/expressions/template.ts';
import { textsOf } from './texts.ts';
import type { LocalizedText } from '../engine/kernel/language.ts';

/** A lesson's statement about its run, and the expressions that must hold for it. */
export interface LessonClaim {
  readonly place: string;
  readonly words: LocalizedText;
  readonly holds: readonly string[];
}

/** Returns all verifiable statements of a lesson. */
export function claimsOfLesson(lesson: Lesson): readonly LessonClaim[] {
  const { prediction, task } = lesson;
  const said = textsOf(lesson).map(({ place, words, holds }) => ({
    place,
    words,
    holds: [...(holds === undefined ? [] : [holds]), ...expressionsIn(words.en).map((source) => `{${source}}`)],
  }));
  const answers = prediction.answers.map((one, i) => ({
    place: `prediction.answers[${i}].holds`,
    words: one,
    holds: [one.holds],
  }));
  const goals = task.goals.map((one, i) => ({ place: `task.goals[${i}].when`, words: one, holds: [one.when] }));
  const { code } = lesson;
  const rules =
    code === undefined
      ? []
      : [{ place: 'code.guarantee', words: code.goal, holds: code.guarantee.map((rule) => JSON.stringify(rule)) }];
  return [...said.filter(({ holds }) => holds.length > 0), ...answers, ...goals, ...rules];
}
