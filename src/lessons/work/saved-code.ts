import { startingCode, validateCode } from '../code/exercise-code.ts';
import type { Code, CodeExercise } from '../format/code-exercise.ts';
import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { fingerprintOf } from '../results/fingerprint.ts';
import type { ContentOf } from './entries.ts';
import { contentsOf, hasUnreadable, type Work } from './work.ts';

interface SavedCode {
  readonly code: Code;
  readonly hints: number;
  /** Whether the learner has saved code of which none fits the exercise. That code stays in the record. */
  readonly isRejected: boolean;
}

/** Returns the learner's newest code that fits an exercise, or else the starting code. */
export function savedCode(work: Work, lessonId: string, exercise: CodeExercise): SavedCode {
  const saved = codeEntries(work, lessonId, exercise);
  const fitting = saved.findLast(({ code }) => validateCode(exercise, code) === null);
  return {
    code: fitting?.code ?? startingCode(exercise),
    hints: Math.min(savedHints(work, lessonId), exercise.hints.length),
    isRejected: fitting === undefined && (saved.length > 0 || hasUnreadable(work, lessonId)),
  };
}

/** Returns the learner's code for each version of an exercise, oldest first. */
export function codeEntries(work: Work, lessonId: string, exercise: CodeExercise): readonly ContentOf<'code'>[] {
  // Earlier releases saved the starting code with a hint, and that must not hide code from another browser.
  const isUntouched = ({ code, origin }: ContentOf<'code'>): boolean =>
    origin === undefined && sortedJson(code) === sortedJson(startingCode(exercise));
  return contentsOf(work, 'code').filter((saved) => saved.lesson === lessonId && !isUntouched(saved));
}

export function savedHints(work: Work, lessonId: string): number {
  return contentsOf(work, 'hints').find(({ lesson }) => lesson === lessonId)?.count ?? 0;
}

export function codeEntry(lesson: Lesson, seed: number, code: Code): ContentOf<'code'> {
  const origin = { fingerprint: fingerprintOf(lesson), seed, mode: lesson.run.cluster.mode };
  return { kind: 'code', lesson: lesson.id, code, origin };
}
