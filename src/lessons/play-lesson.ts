import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import type { Lesson } from './format/lesson.ts';
import { openedUsOf, scenarioOf } from './lesson-run.ts';

/** Plays a lesson's cluster in this thread, up to the lesson's opening. */
export function playToOpening(lesson: Lesson, seed: number): EvaluatedRun {
  return EvaluatedRun.start(scenarioOf(lesson), seed, openedUsOf(lesson));
}
