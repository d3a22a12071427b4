import type { ClaimOf, LoadClaim } from '../../engine/world/claim.ts';
import { findBottleneck } from '../../projection/load/bottleneck.ts';
import { measureLoad } from '../../projection/load/measure-load.ts';
import { eventsWithin, type ClaimContext } from './claim-context.ts';
import { finding, type ClaimResult } from './claim-result.ts';

/** A rate that changes by at most this part counts as unchanged. */
const UNCHANGED = 0.1;
const MS_PER_SECOND = 1000;

/** Evaluates claims about the throughput and what limits it. */
export function evaluateLoadClaim(claim: LoadClaim, evidence: ClaimContext): ClaimResult {
  return claim.type === 'bottleneck' ? evaluateBottleneck(claim, evidence) : evaluateThroughput(claim, evidence);
}

function evaluateBottleneck(claim: ClaimOf<'bottleneck'>, { loadAt }: ClaimContext): ClaimResult {
  const load = measureLoad(loadAt(claim.sinceMs), loadAt(claim.atMs));
  if (load.producers.length + load.consumers.length === 0)
    return { holds: false, found: finding((words) => words.noSteadyClient) };
  const { limit, hosts } = findBottleneck(load) ?? { limit: 'none', hosts: [] };
  const { is, machines } = claim;
  const isNamed = is === 'network' ? limit === 'networkIn' || limit === 'networkOut' : is === limit;
  return {
    holds: isNamed && (machines === undefined || machines.toSorted().join() === hosts.toSorted().join()),
    found: finding((words) => words.bottleneck(limit, hosts.join(', '))),
  };
}

function evaluateThroughput({ fromMs, sinceMs, atMs, is }: ClaimOf<'throughput'>, evidence: ClaimContext): ClaimResult {
  const durationMs = atMs - sinceMs;
  const rateFrom = (startMs: number): number =>
    (eventsWithin(evidence, { sinceMs: startMs, atMs: startMs + durationMs }, 'RecordsAcknowledged').reduce(
      (sum, { recordCount }) => sum + recordCount,
      0,
    ) *
      MS_PER_SECOND) /
    durationMs;
  const [before, after] = [rateFrom(fromMs), rateFrom(sinceMs)];
  const direction = after > before ? 'higher' : 'lower';
  return {
    holds: before + after > 0 && is === (Math.abs(after - before) > UNCHANGED * before ? direction : 'unchanged'),
    found: finding((words) => words.rates(Math.round(before), Math.round(after))),
  };
}
