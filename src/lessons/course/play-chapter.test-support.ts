import { describe, expect, test } from 'vitest';
import type { Chapter, Lesson } from '../format/lesson.ts';
import { checkLesson, seedsOf } from '../check-lesson.ts';
import { inEachMode, inMode } from '../modes.ts';
import { parseLesson } from '../parse-lesson.ts';
import { lessonJson } from '../format/lesson-json.ts';
import { IS_SWEEP, seedCount } from '../../testing/sweep/seeds.ts';
import { CORRECT_ANSWERS } from './variants/correct-answers.test-support.ts';
import { required } from '../../engine/kernel/assert.ts';

/** Defines tests that verify each lesson of a chapter against its run. The sweep adds a slow learner and outages. */
export function playChapter({ id, lessons }: Chapter): void {
  describe(`chapter ${id}`, () => {
    test('every lesson is one by the format that lessons from outside must have', () => {
      expect(lessons.flatMap((lesson) => [parseLesson(JSON.parse(JSON.stringify(lessonJson(lesson))))])).toEqual(
        lessons.map((lesson) => ({ ok: true, lesson })),
      );
    });
    for (const lesson of lessons.map((one) => inMode(one, 'kraft'))) {
      test.each(seedsOf(lesson, seedCount({ ci: 1, sweep: 5 })))(
        `${lesson.id}: what it says is true, its solution reaches its goals, and doing nothing reaches none, on seed %i`,
        (seed) => {
          const isOwnSeed = seed === lesson.run.seed;
          const depth = isOwnSeed && IS_SWEEP ? 'full' : 'basic';
          expect(checkLesson(isOwnSeed ? expectingKnownAnswer(lesson) : lesson, seed, depth).problems).toEqual([]);
        },
      );
      for (const other of inEachMode(lesson).slice(1))
        test(`${lesson.id}: the same holds in ${other.run.cluster.mode} mode`, () => {
          expect(checkLesson(other, other.run.seed, 'basic').problems).toEqual([]);
        });
    }
  });
}

/** Returns a lesson whose check fails unless the answer in `CORRECT_ANSWERS` holds. */
function expectingKnownAnswer(lesson: Lesson): Lesson {
  const { answers, expects = 'true' } = lesson.prediction;
  if (answers.length === 0) return lesson;
  const { holds } = required(answers[CORRECT_ANSWERS[lesson.id] ?? -1], `a correct answer for ${lesson.id}`);
  return { ...lesson, prediction: { ...lesson.prediction, expects: `(${expects}) && (${holds})` } };
}
