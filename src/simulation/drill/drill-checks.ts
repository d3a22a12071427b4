import type { Finding, Scenario } from '../../engine/world/scenario.ts';
import type { Checks } from '../../scenario/verdict.ts';
import type { DrillFailure, DrillPlan, DrillRow } from './drill-result.ts';

/** A drill's plan, and the rows of the failures that were played so far. */
export interface DrillProgress {
  readonly plan: DrillPlan;
  readonly rows: readonly DrillRow[];
}

/** The rows include the baseline. What is unchecked is either input that was not read, or a failure that was not played. */
export type DrillChecks = Checks<DrillRow, DrillRow, Finding | DrillFailure>;

export function unreadFindingsOf({ findings = [] }: Pick<Scenario, 'findings'>): readonly Finding[] {
  return findings.filter(({ kind }) => kind === 'unread');
}

/** Returns what a drill has checked. Without any progress, that is nothing. */
export function drillChecks(input: Pick<Scenario, 'findings'>, progress: DrillProgress | null): DrillChecks {
  const unread = unreadFindingsOf(input);
  if (progress === null) return { checked: [], failed: [], unchecked: unread };
  const { plan, rows } = progress;
  const played = [plan.baseline, ...rows.filter(({ isPlayed }) => isPlayed)];
  const unplayed = plan.failures.filter((_, index) => !played.some((row) => row.index === index));
  return {
    checked: played.filter(({ survived }) => survived),
    failed: played.filter(({ survived }) => !survived),
    unchecked: [...unread, ...unplayed],
  };
}

/** Returns the progress of the same drill with replicated topics in place of the assumed ones, or null if it has none. */
export function replicatedProgress({ plan, rows }: DrillProgress): DrillProgress | null {
  if (plan.replicatedFactor === null) return null;
  const replicated = (row: DrillRow): DrillRow => ({
    ...row,
    survived: row.survivedIfReplicated === true,
    isPlayed: row.survivedIfReplicated !== null,
  });
  return { plan: { ...plan, baseline: replicated(plan.baseline) }, rows: rows.map(replicated) };
}
