import type { CheckedLesson } from './check-lesson.ts';
import type { AlertName, Lesson } from './format/lesson.ts';
import { runOfLesson } from './lesson-run.ts';
import { NEW_ATTEMPT } from './on-call/attempt.ts';
import { isSameDiagnosis } from './on-call/diagnoses.ts';
import { performRepair } from './on-call/intended-repair.ts';
import { OnCallRun } from './on-call/on-call-run.ts';
import { concludeRun } from './on-call/outcome.ts';
import { planCase } from './on-call/plan-case.ts';
import type { CaseKey } from './on-call/seeds.ts';
import type { KindPlayer } from './playable-kind.ts';
import { listRemarks, markOutcome, type Origin, type SubmittedWork, type Verdict } from './verdict.ts';

/** Checks and verifies an on-call case. */
export function caseKind(lesson: Lesson, alert: AlertName): KindPlayer {
  return {
    check: (seed) => checkCase({ alert, seed }),
    verify: (work, origin) => verifyAttempt(lesson, alert, work, origin),
  };
}

/** Checks, for a teacher, that the alert of a case fires and that its own repair is accepted. */
function checkCase(key: CaseKey): CheckedLesson {
  const run = new OnCallRun(planCase(key));
  run.open(NEW_ATTEMPT);
  performRepair(run, run.plan.cause);
  const { verdict, endMs } = concludeRun(run);
  return verdict.outcome === 'passed'
    ? { problems: [], solvedS: (endMs - run.openedMs) / 1000 }
    : { problems: [{ place: 'onCall', reason: 'has a cause whose repair is not accepted' }], solvedS: null };
}

function verifyAttempt(lesson: Lesson, alert: AlertName, { attempt, seed }: SubmittedWork, origin: Origin): Verdict {
  if (attempt === undefined) return { kind: 'failed', message: 'The result has no attempt.' };
  const run = new OnCallRun(planCase({ alert, seed }));
  const rejectedCount = run.open(attempt);
  const { verdict, changes, scenario, endMs } = concludeRun(run);
  const isNamed = isSameDiagnosis(attempt.diagnosis, run.plan.cause.diagnosis);
  return {
    kind: 'replayed',
    goals: [markOutcome(isNamed ? 'passed' : 'failed', origin), markOutcome(verdict.outcome, origin)],
    moves: changes.length,
    truePrediction: null,
    remarks: listRemarks({
      ...origin,
      // Every seed is a fair case.
      otherSeed: false,
      rejected: rejectedCount > 0,
      undecided: verdict.outcome === 'inconclusive',
    }),
    values: {},
    run: runOfLesson(lesson, seed, { ...scenario, openMs: endMs }),
  };
}
