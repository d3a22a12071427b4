import type { ExerciseWork } from '../../app/code/exercise-session.ts';
import { startingCode, validateCode } from '../../lessons/code/exercise-code.ts';
import { codeParser } from '../../lessons/parse-exercise.ts';
import type { CodeExercise } from '../../lessons/format/code-exercise.ts';
import { integer, object, parseWith } from '../../scenario/format/schema.ts';
import { readStored, readStoredJson, writeStored } from './local-storage.ts';

const KEY_PREFIX = 'highwater.code.';
const workParser = object({ code: codeParser, hints: integer({ min: 0, max: Number.MAX_SAFE_INTEGER }) });

/** Returns a learner's stored work, or the starting code. Work that does not fit the exercise is rejected. */
export function readWork(
  lessonId: string,
  exercise: CodeExercise,
): { readonly work: ExerciseWork; readonly isRejected: boolean } {
  const key = KEY_PREFIX + lessonId;
  const parsed = parseWith(workParser, readStoredJson(key));
  if (!parsed.ok || validateCode(exercise, parsed.value.code) !== null)
    return { work: { code: startingCode(exercise), hints: 0 }, isRejected: readStored(key) !== null };
  const { code, hints } = parsed.value;
  return { work: { code, hints: Math.min(hints, exercise.hints.length) }, isRejected: false };
}

/** Returns false if the browser denies storage. */
export function saveWork(lessonId: string, work: ExerciseWork): boolean {
  return writeStored(KEY_PREFIX + lessonId, JSON.stringify(work));
}
