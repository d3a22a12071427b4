import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TableName } from '../../engine/protocol/database-messages.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { decideVerdict, type Verdict, type VerdictOutcome } from '../../scenario/verdict.ts';
import type { FaultKind, Place } from '../format/code-exercise.ts';

/** The duration of a long outage. The longest program cannot sleep through it. */
export const OUTAGE_S = 45;

/** One case of the check: a fault at a time of the run without faults. */
export type Fault = { readonly atUs: InstantUs } & (
  | { readonly kind: 'none' }
  | { readonly kind: 'pause'; readonly line: number }
  /** With `isDuringSend`, the line's send() gets no request through, and the crash follows a few seconds later. */
  | { readonly kind: 'crash'; readonly line: number; readonly isDuringSend?: true }
  | { readonly kind: 'lostResponse'; readonly api: string }
  /** With `isUnreachable`, the leader keeps running, but the application cannot reach it for `OUTAGE_S`. */
  | {
      readonly kind: 'leaderFailure';
      readonly brokerId: number;
      readonly partition: string;
      readonly isUnreachable?: true;
    }
);

/** A `reordered` order is first stored after one that came later. The group's offset never passes an `uncommitted` one. */
export interface Violation {
  readonly kind: 'missing' | 'duplicate' | 'reordered' | 'unexpected' | 'uncommitted';
  readonly place: Place;
  readonly order: string;
}

/** Something that happened on the way to a violation. Unless it says otherwise, it concerns the violation's order. */
export type FailureStep =
  | ({ readonly client: string } & (
      | { readonly type: 'polled'; readonly firstOffset: Offset; readonly lastOffset: Offset }
      | { readonly type: 'tookFromShop' | 'foundNoBill' | 'submitted' | 'leftLoop'; readonly line: number }
      | { readonly type: 'sent'; readonly line: number; readonly topic: string }
      | { readonly type: 'inserted' | 'deleted' | 'insertedWithoutCommit'; readonly table: TableName }
      | { readonly type: 'sendFailed'; readonly error: string }
      | {
          readonly type: 'threw';
          readonly line: number;
          readonly error: string;
          readonly isCaught: boolean;
          /** The order that the line was handling, if it is another one. */
          readonly otherOrder: string | null;
          /** The exception's message, if its class does not identify the cause. */
          readonly message: string | null;
        }
      | { readonly type: 'crashed' | 'killed' | 'paused'; readonly line: number; readonly committed: Offset | null }
      | { readonly type: 'startedAt' | 'seek'; readonly offset: Offset }
      | { readonly type: 'lostResponse'; readonly api: string }
      | { readonly type: 'lostRequest' | 'retried' | 'overtaken' | 'resumed' | 'exceededPollInterval' | 'exited' }
      | { readonly type: 'didNotStart'; readonly message: string }
    ))
  | { readonly type: 'committed'; readonly offset: Offset }
  | { readonly type: 'aborted' | 'notCommitted' }
  | { readonly type: 'brokerKilled'; readonly brokerId: number; readonly leaderOf: string | null };

export interface CaseResult {
  readonly fault: Fault;
  /** A case is inconclusive if its run broke no rule but never came to rest, or if there was no order to judge. */
  readonly outcome: VerdictOutcome;
  readonly violation: Violation | null;
  readonly steps: readonly FailureStep[];
  /** The order that the application was handling last, if the check gave up on it without a verdict. */
  readonly busyWith?: string;
  /** The commands that reproduce the case on the run of `runWithCode`. */
  readonly commands: readonly SharedCommand[];
  /** The time at which the case was judged. */
  readonly endUs: InstantUs;
}

/** The cases with one kind of fault. */
export interface CheckRow {
  readonly kind: FaultKind | 'none';
  readonly caseCount: number;
  /**
   * Faults are `notTried` if the code does not pass without them. They are `notApplicable` if the program gives them no
   * occasion, such as a lost response without any write.
   */
  readonly outcome: VerdictOutcome | 'notTried' | 'notApplicable';
  /** The row's shortest failure, or else a case that could not be judged. */
  readonly example: CaseResult | null;
}

export type CheckReport = Verdict<CaseResult> & {
  /** The run without a fault, followed by the exercise's faults. */
  readonly rows: readonly CheckRow[];
  /** The shortest failure, or else a case that could not be judged. */
  readonly example: CaseResult | null;
};

/** Summarizes the results of all cases of a check. */
export function reportOf(kinds: readonly FaultKind[], results: readonly CaseResult[]): CheckReport {
  const isBaselinePassed = results.some(({ fault, outcome }) => fault.kind === 'none' && outcome === 'passed');
  const rows = (['none', ...kinds] as const).map((kind): CheckRow => {
    const cases = results.filter(({ fault }) => fault.kind === kind);
    const verdict = verdictOf(cases);
    const withoutCases = isBaselinePassed ? 'notApplicable' : 'notTried';
    const outcome = cases.length === 0 ? withoutCases : verdict.outcome;
    return { kind, caseCount: cases.length, outcome, example: exampleOf(verdict) };
  });
  const verdict = verdictOf(results);
  return { ...verdict, rows, example: exampleOf(verdict) };
}

function verdictOf(results: readonly CaseResult[]): Verdict<CaseResult> {
  const casesThat = (wanted: VerdictOutcome): CaseResult[] => results.filter(({ outcome }) => outcome === wanted);
  return decideVerdict({
    checked: casesThat('passed'),
    failed: casesThat('failed'),
    unchecked: casesThat('inconclusive'),
  });
}

function exampleOf(verdict: Verdict<CaseResult>): CaseResult | null {
  if (verdict.outcome === 'passed') return null;
  const [example] = verdict.outcome === 'failed' ? verdict.failed.toSorted(shortestFirst) : verdict.unchecked;
  return example ?? null;
}

function shortestFirst(a: CaseResult, b: CaseResult): number {
  // Among equally short failures, a duplicate says least, because a retry may be all that it takes.
  const rank = ({ violation }: CaseResult): number => (violation?.kind === 'duplicate' ? 1 : 0);
  return a.steps.length - b.steps.length || rank(a) - rank(b) || a.fault.atUs - b.fault.atUs;
}
