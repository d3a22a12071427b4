import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import type { Lesson } from './format/lesson.ts';
import { resolveLesson } from './resolve-lesson.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';

const OPENINGS = new Map<string, EvaluatedRun>();

/** Returns the run that a lesson opens, and throws if one of its cues does not happen. */
export function lessonRun(lesson: Lesson, seed: number = lesson.run.seed): SharedRun {
  const run = resolveLesson(lesson, seed);
  if (!run.ok) throw new Error(`${lesson.id}: ${run.path} ${run.reason}`);
  return run.value;
}

/** Returns a run at the lesson's opening. The cluster boots once, and later calls start from a checkpoint. */
export function playToOpening(lesson: Lesson, seed: number): EvaluatedRun {
  const key = JSON.stringify([lesson.run, seed]);
  const known = OPENINGS.get(key);
  if (known !== undefined) return known.fork();
  const { scenario, momentUs } = lessonRun(lesson, seed);
  const opened = EvaluatedRun.start(scenario, seed, momentUs);
  OPENINGS.set(key, opened);
  return opened.fork();
}
