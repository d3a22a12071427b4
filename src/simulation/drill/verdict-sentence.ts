import type { Language } from '../../engine/kernel/language.ts';
import { decideVerdict } from '../../scenario/verdict.ts';
import { shortList } from '../topic-settings.ts';
import { drillChecks, replicatedProgress, type DrillProgress } from './drill-checks.ts';
import type { DrillPlan, DrillRow } from './drill-result.ts';
import type { AssumedTopics, Survival } from './drill-words-en.ts';
import { DRILL_WORDS } from './drill-words.ts';

/** Returns the verdict of a finished or cancelled drill as one sentence, which names the assumed topics that it rests on. */
export function verdictSentence(progress: DrillProgress, language: Language): string {
  const { plan } = progress;
  const words = DRILL_WORDS[language].verdict;
  const survival = survivalOf(progress);
  if (survival.kind === 'undecided') return words.undecided(survival.unplayedCount, plan.failures.length);
  const subject = plan.isClusterAssumed ? words.assumedCluster : words.ownCluster;
  const topics = topicsOf(plan, language);
  const replicated = replicatedProgress(progress);
  const other = replicated === null ? null : survivalOf(replicated);
  if (other !== null && other.kind !== 'undecided' && plan.replicatedFactor !== null) {
    const comparison = { subject, topics, factor: plan.replicatedFactor };
    return JSON.stringify(other) === JSON.stringify(survival)
      ? words.sameIfReplicated(comparison, survival)
      : words.otherIfReplicated(comparison, other, survival);
  }
  const restsOnTopics = survival.kind === 'broken' ? hasUnwritableAssumedTopic(plan) : plan.assumedTopics.length > 0;
  return words.sentence(subject, survival, restsOnTopics ? topics : null);
}

function survivalOf(
  progress: DrillProgress,
): Survival | { readonly kind: 'undecided'; readonly unplayedCount: number } {
  const checks = drillChecks(progress.plan, progress);
  const verdict = decideVerdict(checks);
  if (verdict.outcome === 'passed') return { kind: 'all', count: failureCount(verdict.checked) };
  if (verdict.outcome === 'inconclusive') return { kind: 'undecided', unplayedCount: verdict.unchecked.length };
  if (verdict.failed.some(({ kind }) => kind === 'none')) return { kind: 'broken' };
  const survivedCount = failureCount(checks.checked);
  const playedCount = survivedCount + verdict.failed.length;
  return { kind: 'some', survivedCount, playedCount, isComplete: checks.unchecked.length === 0 };
}

function hasUnwritableAssumedTopic({ assumedTopics, unwritableTopics, findings }: DrillPlan): boolean {
  const broken = findings.flatMap(({ kind, topic }) => (kind === 'broken' ? (topic ?? []) : []));
  return [...unwritableTopics, ...broken].some((topic) => assumedTopics.includes(topic));
}

function failureCount(rows: readonly DrillRow[]): number {
  return rows.filter(({ kind }) => kind !== 'none').length;
}

function topicsOf({ assumedTopics, settings }: DrillPlan, language: Language): AssumedTopics {
  const factors = settings.flatMap(({ topic, replicationFactor }) =>
    assumedTopics.includes(topic) ? replicationFactor : [],
  );
  return { names: shortList(assumedTopics, language), count: assumedTopics.length, factors: [...new Set(factors)] };
}
