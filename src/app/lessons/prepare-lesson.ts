import type { Lesson } from '../../lessons/format/lesson.ts';
import { runOfLesson, scriptOfLesson } from '../../lessons/lesson-run.ts';
import { replaceCues } from '../../scenario/format/cue.ts';
import { hasCues } from '../../scenario/format/has-cues.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { resolveInWorker } from './resolve-in-worker.ts';

/** Returns the run at a lesson's opening, as `resolveLesson` does, but plays the script in a Worker. */
export async function prepareLesson(lesson: Lesson, seed: number, signal?: AbortSignal): Promise<Parsed<SharedRun>> {
  const script = scriptOfLesson(lesson);
  if (!hasCues(script))
    return {
      ok: true,
      value: runOfLesson(
        lesson,
        seed,
        replaceCues(script, () => 0),
      ),
    };
  const resolved = await resolveInWorker({ script, seed }, signal);
  return resolved.ok ? { ok: true, value: runOfLesson(lesson, seed, resolved.value) } : resolved;
}
