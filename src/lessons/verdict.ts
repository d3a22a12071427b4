import type { Value } from '../runtime/expressions/value.ts';
import type { SharedCommand, SharedRun } from '../scenario/links/shared-run.ts';
import type { VerdictOutcome } from '../scenario/verdict.ts';
import type { Code } from './format/code-exercise.ts';
import type { Attempt } from './on-call/attempt.ts';

/** The part of a result that is replayed. `results/result-link.ts` describes the fields. */
export interface SubmittedWork {
  readonly seed: number;
  readonly commands: readonly SharedCommand[];
  readonly goalsUs: readonly number[];
  readonly endUs: number;
  readonly truePrediction?: number | null;
  readonly code?: Code;
  readonly attempt?: Attempt;
}

/** How the learner's lesson, engine and seed differ from the teacher's. */
export type Origin = Readonly<Record<'changedLesson' | 'otherEngine' | 'otherSeed', boolean>>;

/** What a teacher should know about a result, besides its goals. */
export type Remark = keyof Origin | 'notAllowed' | 'rejected' | 'notConfirmed' | 'replaysDifferently' | 'undecided';

export type Verdict =
  | Replayed
  /** The code was written for another version of the exercise, and does not fit this one. */
  | { readonly kind: 'otherVersion' }
  | { readonly kind: 'failed'; readonly message: string };

/** Whether a goal was reached, or null if that cannot be verified. */
export type GoalMark = boolean | null;

export interface Replayed {
  readonly kind: 'replayed';
  readonly goals: readonly GoalMark[];
  readonly moves: number;
  /** The answer to the prediction that came true in this run, if the goals were reached and it can be verified. */
  readonly truePrediction: number | null;
  readonly remarks: readonly Remark[];
  /** The values that the lesson's goals and answers mention. */
  readonly values: Readonly<Record<string, Value>>;
  readonly run: SharedRun;
}

/** Returns whether a replay is certain to be the run that the learner saw. */
export function isExactReplay({ changedLesson, otherEngine }: Origin): boolean {
  return !changedLesson && !otherEngine;
}

/** Marks a goal of an exercise or a case. Their results claim no goals, so only an exact replay proves a failure. */
export function markOutcome(outcome: VerdictOutcome, origin: Origin): GoalMark {
  return { passed: true, failed: isExactReplay(origin) ? false : null, inconclusive: null }[outcome];
}

export function listRemarks(applies: Readonly<Partial<Record<Remark, boolean>>>): readonly Remark[] {
  return (Object.keys(applies) as Remark[]).filter((remark) => applies[remark] === true);
}
