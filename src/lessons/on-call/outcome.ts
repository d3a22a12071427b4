import type { Scenario } from '../../engine/world/scenario.ts';
import { decideVerdict, type Checks, type Verdict } from '../../scenario/verdict.ts';
import { compareConfigs, type UnknownConfig, type WeakerConfig } from './config-rules.ts';
import { readGuarantees, weakerGuarantees, type WeakerGuarantee } from './guarantees.ts';
import { avoidableDamage, playIntendedRepair, type AvoidableDamage, type IntendedRepair } from './intended-repair.ts';
import type { Change, OnCallRun } from './on-call-run.ts';
import { DAMAGE_KINDS, type Impact } from './order-ledger.ts';
import { awaitRecovery } from './recovery.ts';
import { readConfigs } from './shop-configs.ts';
import { runStressTest, type StressFailure } from './stress-test.ts';
import { findClearingChange } from './clearing-change.ts';

/** A way in which the shop that a learner leaves is weaker than after the intended repair. */
export type Weakness = WeakerGuarantee | WeakerConfig | StressFailure;

export type RepairFailure = { readonly kind: 'alerts' } | Weakness | AvoidableDamage;
export type RepairCheck = RepairFailure['kind'];
/** Billing had not caught up when the watch ended, the intended repair did not work, or a changed config cannot be judged. */
export type RepairDoubt = { readonly kind: 'backlog' | 'intendedRepair' } | UnknownConfig;

/** How an attempt ended. */
export interface Outcome {
  readonly alertMs: number;
  /** The end of the attempt, or a later recovery. */
  readonly endMs: number;
  /** The time up to which the impact is counted. After a recovery, the backlog is gone by then. */
  readonly countedMs: number;
  /** The time since which no alert has fired, or null if there was no lasting recovery. */
  readonly recoveryMs: number | null;
  readonly impact: Impact;
  readonly changes: readonly Change[];
  /** A recovery is compared with this. */
  readonly intended: IntendedRepair | null;
  /** Whether the shop is repaired, and not only silent. */
  readonly verdict: Verdict<RepairCheck, RepairFailure, RepairDoubt>;
  /** The run for the stage. It goes on to the end of the stress test if the shop fails that. */
  readonly scenario: Scenario;
}

/** Ends an attempt at the run's current time, plays on to see whether the shop recovers, and judges the repair. */
export function concludeRun(run: OnCallRun): Outcome {
  const endedMs = run.nowMs;
  awaitRecovery(run);
  return judgeRun(run, endedMs);
}

/** Judges an attempt whose recovery has been watched since `endedMs`. The stress test changes the run. */
export function judgeRun(run: OnCallRun, endedMs: number): Outcome {
  const { monitor, alertMs, changes } = run;
  const recoveryMs = monitor.quietSinceMs;
  const endMs = Math.max(endedMs, recoveryMs ?? endedMs);
  const countedMs = recoveryMs === null ? endMs : run.nowMs;
  const impact = monitor.impactAt(countedMs);
  const intended = recoveryMs === null ? null : playIntendedRepair(run.plan, repairTimeOf(run, impact));
  const checks = checkRepair(run, impact, intended);
  const untilMs = checks.failed.find((failure) => failure.kind === 'stress')?.untilMs ?? endMs;
  const commands = run.world.commands
    .map(({ atUs, command }) => ({ atMs: atUs / 1000, command }))
    .filter(({ atMs }) => atMs <= untilMs);
  const scenario = { ...run.world.scenario, commands, untilMs };
  return { alertMs, endMs, countedMs, recoveryMs, impact, changes, intended, verdict: decideVerdict(checks), scenario };
}

export function weaknessesOf({ verdict }: Outcome): readonly Weakness[] {
  const failures = verdict.outcome === 'failed' ? verdict.failed : [];
  return failures.filter((failure) => failure.kind !== 'alerts' && failure.kind !== 'damage');
}

/** Compares a shop whose alerts have cleared with the intended one, and then stresses it, which changes the run. */
export function checkShop(
  run: OnCallRun,
  intended: IntendedRepair,
): Omit<Checks<never, Weakness, RepairDoubt>, 'checked'> {
  const view = run.project();
  const guarantees = weakerGuarantees(readGuarantees(run, view), intended.guarantees);
  const configs = compareConfigs(readConfigs(run.world, view), intended.configs);
  const unchecked = [...(run.monitor.hasBacklog ? [{ kind: 'backlog' } as const] : []), ...configs.unknown];
  const stress = runStressTest(run);
  return { failed: [...guarantees, ...configs.weaker, ...(stress === null ? [] : [stress])], unchecked };
}

/**
 * Returns when the learner began the change that cleared the alerts. The intended repair begins then too, so that the
 * time spent on finding the cause is not held against them. Without damage, the time makes no difference.
 */
function repairTimeOf({ plan, steps, changes, openedMs }: OnCallRun, impact: Impact): number {
  if (DAMAGE_KINDS.every((kind) => impact[kind] === 0)) return openedMs;
  const index = findClearingChange({ key: plan, steps, changes });
  return changes[index]?.atMs ?? openedMs;
}

function checkRepair(
  run: OnCallRun,
  impact: Impact,
  intended: IntendedRepair | null,
): Checks<RepairCheck, RepairFailure, RepairDoubt> {
  if (run.monitor.quietSinceMs === null) return { checked: [], failed: [{ kind: 'alerts' }], unchecked: [] };
  if (intended === null) return { checked: ['alerts'], failed: [], unchecked: [{ kind: 'intendedRepair' }] };
  const { failed: weaknesses, unchecked } = checkShop(run, intended);
  const impactBefore = run.monitor.impactAt(intended.atMs);
  const failed = [...weaknesses, ...avoidableDamage({ impactBefore, impact }, intended)];
  const performed = ['alerts', 'guarantee', 'config', 'stress', 'damage'] as const;
  return { checked: performed.filter((check) => !failed.some(({ kind }) => kind === check)), failed, unchecked };
}
