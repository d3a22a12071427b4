import type { CheckedLesson } from './check-lesson.ts';
import { NEW_ATTEMPT } from './on-call/attempt.ts';
import { performRepair } from './on-call/intended-repair.ts';
import { OnCallRun } from './on-call/on-call-run.ts';
import { concludeRun } from './on-call/outcome.ts';
import { planCase } from './on-call/plan-case.ts';
import type { CaseKey } from './on-call/seeds.ts';

/** Checks, for a teacher, that the alert of a case fires and that its own repair is accepted. */
export function checkOnCall(key: CaseKey): CheckedLesson {
  const run = new OnCallRun(planCase(key));
  run.open(NEW_ATTEMPT);
  performRepair(run, run.plan.cause);
  const { verdict, endMs } = concludeRun(run);
  return verdict.outcome === 'passed'
    ? { problems: [], solvedS: (endMs - run.openedMs) / 1000 }
    : { problems: [{ place: 'onCall', reason: 'has a cause whose repair is not accepted' }], solvedS: null };
}
