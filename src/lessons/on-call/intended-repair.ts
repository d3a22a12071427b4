import { NEW_ATTEMPT } from './attempt.ts';
import type { Cause } from './cause.ts';
import { readGuarantees, type Guarantee } from './guarantees.ts';
import { OnCallRun } from './on-call-run.ts';
import { DAMAGE_KINDS, type DamageKind, type Impact } from './order-ledger.ts';
import type { CasePlan } from './plan-case.ts';
import { SETTLE_MS } from './recovery.ts';
import { readConfigs, type ShopConfig } from './shop-configs.ts';

/** The same case, in which nothing is done but the cause's own repair. */
export interface IntendedRepair {
  /** The time at which the repair begins. */
  readonly atMs: number;
  readonly guarantees: readonly Guarantee[];
  readonly configs: readonly ShopConfig[];
  /** The impact when the repair begins, and in the end. */
  readonly impactBefore: Impact;
  readonly impact: Impact;
  /** How many more orders a learner may damage, because another repair has another timing. */
  readonly margin: Readonly<Record<DamageKind, number>>;
}

/** More orders were damaged in one way than the intended repair accepts. */
export interface AvoidableDamage {
  readonly kind: 'damage';
  readonly damage: DamageKind;
}

/** The margin includes what the incident does in its worst interval of this length. */
const MARGIN_MS = 10_000;
/** Any action shifts the timing, so two runs may differ by this share of their damage before the repair. */
const DRIFT_SHARE = 0.1;
/** The alerts need this long to show the effect of a repair's last step. */
const ALERT_DELAY_MS = 30_000;
/** Restarting a client may cost this much: a second of orders, and the batch that billing was working on. */
const RESTART_MARGIN: IntendedRepair['margin'] = { lost: 0, failed: 3, repeated: 10 };

export function performRepair(run: OnCallRun, { repair }: Cause): void {
  const committedOffset = (partition: number): number => run.monitor.ledger.committedOffset(partition);
  for (const step of repair)
    run.perform(
      step.type === 'terminal' ? { type: step.type, line: step.line, command: step.request(committedOffset) } : step,
    );
}

/** Plays a case with its own repair at a time. Returns null if that does not clear the alerts. */
export function playIntendedRepair(plan: CasePlan, atMs: number): IntendedRepair | null {
  const run = new OnCallRun(plan);
  const { monitor } = run;
  run.open(NEW_ATTEMPT);
  run.runUntil(atMs);
  performRepair(run, plan.cause);
  run.runUntil(run.nowMs + ALERT_DELAY_MS);
  run.runUntil(run.nowMs + SETTLE_MS, () => monitor.quietSinceMs !== null);
  if (monitor.quietSinceMs === null) return null;
  const marginOf = (kind: DamageKind): number => RESTART_MARGIN[kind] + monitor.steepestRise(kind, MARGIN_MS);
  const view = run.project();
  return {
    atMs,
    guarantees: readGuarantees(run, view),
    configs: readConfigs(run.world, view),
    impactBefore: monitor.impactAt(atMs),
    impact: monitor.impactAt(run.nowMs),
    margin: { lost: marginOf('lost'), failed: marginOf('failed'), repeated: marginOf('repeated') },
  };
}

/**
 * Returns the kinds of damage that exceed those of the intended repair. Orders that were spared a worse kind may suffer a
 * milder one: a learner who rescues 100 missing orders by moving the offsets back may bill up to 100 others again.
 */
export function avoidableDamage(
  { impactBefore, impact }: Pick<IntendedRepair, 'impactBefore' | 'impact'>,
  intended: Pick<IntendedRepair, 'impactBefore' | 'impact' | 'margin'>,
): AvoidableDamage[] {
  const found: AvoidableDamage[] = [];
  let sparedCount = 0;
  for (const damage of DAMAGE_KINDS) {
    const earlierExcess = Math.max(0, impactBefore[damage] - intended.impactBefore[damage]);
    const driftCount = Math.min(earlierExcess, DRIFT_SHARE * intended.impactBefore[damage]);
    const allowedCount = intended.impact[damage] + intended.margin[damage] + driftCount + sparedCount;
    if (impact[damage] > allowedCount) found.push({ kind: 'damage', damage });
    sparedCount = Math.max(0, sparedCount + intended.impact[damage] - impact[damage]);
  }
  return found;
}
