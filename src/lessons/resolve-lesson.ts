import { resolveCues } from '../runtime/cues/resolve-cues.ts';
import { parseFailure, type Parsed } from '../scenario/format/schema.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import type { Lesson } from './format/lesson.ts';
import { runOfLesson, scriptOfLesson } from './lesson-run.ts';

/** Returns the run at a lesson's opening, or the cue that does not happen on this seed. */
export function resolveLesson(lesson: Lesson, seed: number): Parsed<SharedRun> {
  const resolved = resolveCues(scriptOfLesson(lesson), seed);
  return resolved.ok
    ? { ok: true, value: runOfLesson(lesson, seed, resolved.value) }
    : parseFailure(`run.${resolved.path}`, resolved.reason);
}
