import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import type { Lesson } from './format/lesson.ts';
import { resolveLesson } from './resolve-lesson.ts';
import type { ResolvedLesson } from './lesson-run.ts';
import type { Parsed } from '../scenario/format/schema.ts';

const RUNS = new Map<string, Parsed<ResolvedLesson>>();
const OPENINGS = new Map<string, EvaluatedRun>();

/** Returns the run that a lesson opens, and throws if one of its cues does not happen. */
export function lessonRun(lesson: Lesson, seed: number = lesson.run.seed): ResolvedLesson {
  const key = JSON.stringify([lesson, seed]);
  const run = RUNS.get(key) ?? resolveLesson(lesson, seed);
  RUNS.set(key, run);
  if (!run.ok) throw new Error(`${lesson.id}: ${run.path} ${run.reason}`);
  return run.value;
}

/** Returns a run at the lesson's opening. The cluster boots once, and later calls start from a checkpoint. */
export function playToOpening(lesson: Lesson, seed: number): EvaluatedRun {
  const key = JSON.stringify([lesson.run, seed]);
  const known = OPENINGS.get(key);
  if (known !== undefined) return known.fork();
  const { scenario, openedUs } = lessonRun(lesson, seed);
  const opened = EvaluatedRun.start(scenario, seed, openedUs);
  OPENINGS.set(key, opened);
  return opened.fork();
}
