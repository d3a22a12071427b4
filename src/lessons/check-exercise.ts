import type { CheckedLesson, LessonError } from './check-lesson.ts';
import type { Code, CodeExercise } from './format/code-exercise.ts';
import type { ResolvedLesson } from './lesson-run.ts';
import { prepareCheck } from './code/check-code.ts';
import type { CaseResult } from './code/check-result.ts';
import { CHECK_TEXTS } from './code/check-texts.ts';
import { startingCode } from './code/exercise-code.ts';

/** Checks, for an exercise's author, that the starting code fails and that the solution passes. */
export function checkExercise(exercise: CodeExercise, run: ResolvedLesson): CheckedLesson {
  const texts = CHECK_TEXTS.en;
  const problems: LessonError[] = [];
  if (findCase(exercise, startingCode(exercise), run, ({ outcome }) => outcome === 'failed').found === null)
    problems.push({ place: 'code.application', reason: 'does not fail under any of the faults' });
  const { found, endUs } = findCase(exercise, exercise.solution, run, ({ outcome }) => outcome !== 'passed');
  if (found === null) return { problems, solvedS: (endUs - run.openedUs) / 1_000_000 };
  const result = found.violation === null ? texts.inconclusive(found) : texts.violation(found.violation);
  problems.push({ place: 'code.solution', reason: `does not pass. ${texts.fault(found.fault)}: ${result}` });
  return { problems, solvedS: null };
}

/** Returns the first case that matches, and the end of the run without faults. */
function findCase(
  exercise: CodeExercise,
  code: Code,
  run: ResolvedLesson,
  matches: (result: CaseResult) => boolean,
): { readonly found: CaseResult | null; readonly endUs: number } {
  const check = prepareCheck({ exercise, code, run });
  const { endUs } = check.play(0);
  for (const index of check.faults.keys()) {
    const result = check.play(index);
    if (matches(result)) return { found: result, endUs };
  }
  return { found: null, endUs };
}
