import type { Attempt } from './attempt.ts';
import { findClearingChange } from './clearing-change.ts';
import { OnCallRun, type Change } from './on-call-run.ts';
import { DAMAGE_KINDS, type Impact, type ImpactKind } from './order-ledger.ts';
import { checkShop, weaknessesOf, type Outcome } from './outcome.ts';
import { planCase } from './plan-case.ts';
import { awaitRecovery } from './recovery.ts';
import type { CaseKey } from './seeds.ts';

export interface FinishedCase {
  readonly key: CaseKey;
  readonly attempt: Attempt;
  readonly outcome: Outcome;
}

/** What an action did, compared with a replay without it. */
export interface Effect {
  /** Without a `needed` action the alerts do not clear. `restored` and `weakened` compare the weaknesses that are left. */
  readonly verdict: 'needed' | 'restored' | 'weakened' | 'worse' | 'helped' | 'none';
  /**
   * The number of orders that the action added to a kind of impact, or took from it. A needed action has none, because the
   * steps of a repair depend on each other. The debrief compares the whole repair with the intended one instead.
   */
  readonly difference: { readonly kind: ImpactKind; readonly count: number } | null;
  /** How much sooner the shop recovered with the action. It is negative if the action delayed that. */
  readonly soonerMs: number;
}

/** Any action shifts the timing a little, so smaller differences than these are not its doing. */
const NOISE = { orders: 3, share: 0.05, recoveryMs: 15_000 };

export const NEEDED: Effect = { verdict: 'needed', difference: null, soonerMs: 0 };

export function effectOf({ key, attempt, outcome }: FinishedCase, change: Change): Effect {
  const run = new OnCallRun(planCase(key));
  run.open({ ...attempt, steps: attempt.steps.filter((_, i) => !change.steps.includes(i)) });
  const recoveryMs = awaitRecovery(run) ? run.monitor.quietSinceMs : null;
  if (recoveryMs === null && outcome.recoveryMs !== null) return NEEDED;
  run.runUntil(outcome.countedMs);
  const without = run.monitor.impactAt(outcome.countedMs);
  const difference =
    differenceIn(DAMAGE_KINDS, outcome.impact, without) ?? differenceIn(['delayed'], outcome.impact, without);
  if (recoveryMs !== null && outcome.recoveryMs === null) return { verdict: 'worse', difference, soonerMs: 0 };
  const addedCount = addedWeaknessCount(outcome, run);
  if (addedCount !== 0) return { verdict: addedCount > 0 ? 'weakened' : 'restored', difference: null, soonerMs: 0 };
  const gainMs = recoveryMs === null || outcome.recoveryMs === null ? 0 : recoveryMs - outcome.recoveryMs;
  const soonerMs = Math.abs(gainMs) < NOISE.recoveryMs ? 0 : gainMs;
  const harm = difference?.count ?? -soonerMs;
  return { verdict: harm > 0 ? 'worse' : harm < 0 ? 'helped' : 'none', difference, soonerMs };
}

/** Returns the index of the first change that cleared the alerts. With two repairs, neither is needed alone. */
export function findFirstRepair({ key, attempt: { steps }, outcome: { changes } }: FinishedCase): number {
  return findClearingChange({ key, steps, changes });
}

/** Returns how many more weaknesses the learner's shop has than that of a replay, if both have recovered. */
function addedWeaknessCount(outcome: Outcome, replay: OnCallRun): number {
  return outcome.intended === null
    ? 0
    : weaknessesOf(outcome).length - checkShop(replay, outcome.intended).failed.length;
}

/** Compares the sums of some kinds of impact. Returns the kind that adds most to the difference, or null if that is noise. */
function differenceIn(kinds: readonly ImpactKind[], actual: Impact, without: Impact): Effect['difference'] {
  const sum = (impact: Impact): number => kinds.reduce((total, kind) => total + impact[kind], 0);
  const total = sum(actual) - sum(without);
  if (Math.abs(total) < Math.max(NOISE.orders, NOISE.share * sum(without))) return null;
  const differences = kinds.map((kind) => ({ kind, count: actual[kind] - without[kind] }));
  return differences.sort((a, b) => total * (b.count - a.count))[0] ?? null;
}
