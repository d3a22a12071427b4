import { resolveCues } from '../runtime/cues/resolve-cues.ts';
import { parseFailure, type Parsed } from '../scenario/format/schema.ts';
import type { Lesson } from './format/lesson.ts';
import { runOfLesson, scriptOfLesson, type ResolvedLesson } from './lesson-run.ts';
import { ScriptPlayer } from './script/play-script.ts';
import { timeOf } from './script/step-outcome.ts';
import { MAX_WAIT_S } from '../scenario/format/cue.ts';

/** Returns the run at a lesson's start, or the cue or step that does not happen on this seed. */
export function resolveLesson(lesson: Lesson, seed: number): Parsed<ResolvedLesson> {
  const resolved = resolveCues(scriptOfLesson(lesson), seed);
  if (!resolved.ok) return parseFailure(`run.${resolved.path}`, resolved.reason);
  const outcomes = lesson.script === undefined ? [] : new ScriptPlayer(resolved.value, seed).play(lesson.script);
  for (const [i, outcome] of outcomes.entries())
    if (!outcome.ok)
      return parseFailure(
        `script[${i}]`,
        outcome.rejection === null
          ? `waits for something that does not happen within ${MAX_WAIT_S} s`
          : `is rejected: ${outcome.rejection}`,
      );
  return { ok: true, value: runOfLesson(lesson, seed, resolved.value, outcomes.map(timeOf)) };
}

/** Like `resolveLesson`, but throws the error. */
export function resolveOrThrow(lesson: Lesson, seed: number): ResolvedLesson {
  const resolved = resolveLesson(lesson, seed);
  if (!resolved.ok) throw new Error(`${resolved.path} ${resolved.reason}`);
  return resolved.value;
}
