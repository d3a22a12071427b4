import type { Lesson } from './format/lesson.ts';
import { expressionsIn } from '../runtime/expressions/template.ts';
import { textsOf } from './texts.ts';
import { kindOf, type LessonClaim } from './kind.ts';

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
  return [...said.filter(({ holds }) => holds.length > 0), ...answers, ...goals, ...kindOf(lesson).ownClaims];
}
