import { cached } from './cached.ts';
import type { CheckedLesson, LessonError } from './check-lesson.ts';
import { checkCode, prepareCheck } from './code/check-code.ts';
import type { CaseResult } from './code/check-result.ts';
import { CHECK_TEXTS } from './code/check-texts.ts';
import { runWithCode, startingCode, validateCode } from './code/exercise-code.ts';
import type { Code, CodeExercise } from './format/code-exercise.ts';
import type { Lesson } from './format/lesson.ts';
import type { ResolvedLesson } from './lesson-run.ts';
import type { KindPlayer } from './playable-kind.ts';
import { resolveLesson, resolveOrThrow } from './resolve-lesson.ts';
import { listRemarks, markOutcome, type Origin, type SubmittedWork, type Verdict } from './verdict.ts';

/** Checks and verifies a code exercise. */
export function exerciseKind(lesson: Lesson, exercise: CodeExercise): KindPlayer {
  const runs = new Map<number, ResolvedLesson>();
  return {
    check: (seed) => {
      const run = resolveLesson(lesson, seed);
      if (!run.ok) return { problems: [{ place: run.path, reason: run.reason }], solvedS: null };
      return checkExercise(exercise, run.value);
    },
    verify: (work, origin) => {
      const run = cached(runs, work.seed, () => resolveOrThrow(lesson, work.seed));
      return verifyCode(exercise, run, work, origin);
    },
  };
}

/** Checks, for an exercise's author, that the starting code fails and that the solution passes. */
function checkExercise(exercise: CodeExercise, run: ResolvedLesson): CheckedLesson {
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

/** Checks a learner's code again. The verdict's run is its shortest failure, if it has one. */
function verifyCode(
  exercise: CodeExercise,
  resolved: ResolvedLesson,
  { code }: SubmittedWork,
  origin: Origin,
): Verdict {
  if (code === undefined) return { kind: 'failed', message: 'The result has no code.' };
  const invalid = validateCode(exercise, code);
  if (invalid !== null && origin.changedLesson) return { kind: 'otherVersion' };
  if (invalid !== null) return { kind: 'failed', message: `${invalid.path}: ${invalid.reason}` };
  const { outcome, example } = checkCode({ exercise, code, run: resolved });
  const run = runWithCode(resolved, exercise, code);
  return {
    kind: 'replayed',
    goals: [markOutcome(outcome, origin)],
    moves: 0,
    truePrediction: null,
    remarks: listRemarks({ ...origin, undecided: outcome === 'inconclusive' }),
    values: {},
    run: example === null ? run : { ...run, commands: example.commands, momentUs: example.endUs },
  };
}
