import type { ClaimOf, LoadClaim } from '../../engine/world/claim.ts';
import { findBottleneck } from '../../projection/load/bottleneck.ts';
import { measureLoad, type LoadMeasurement } from '../../projection/load/measure-load.ts';
import { eventsWithin, type ClaimContext } from './claim-context.ts';
import { finding, type ClaimResult } from './claim-result.ts';
import type { LoadSample } from '../../projection/load/load-sample.ts';
import { compareStrings } from '../../engine/kernel/order.ts';

/** A rate that changes by at most this part counts as unchanged. */
const UNCHANGED = 0.1;
const MS_PER_SECOND = 1000;

/** Evaluates claims about the throughput and what limits it. */
export function evaluateLoadClaim(claim: LoadClaim, evidence: ClaimContext): ClaimResult {
  return claim.type === 'bottleneck' ? evaluateBottleneck(claim, evidence) : evaluateThroughput(claim, evidence);
}

function evaluateBottleneck(claim: ClaimOf<'bottleneck'>, { loadAt }: ClaimContext): ClaimResult {
  const [before, after] = [loadAt(claim.sinceMs), loadAt(claim.atMs)];
  const load = measureLoad(before, after);
  const measuredCount = clientCount(load);
  // A client that was not measured may have been held back.
  if (measuredCount === 0 || measuredCount < Math.max(clientCount(before), clientCount(after)))
    return { holds: false, found: finding((words) => words.noSteadyClient) };
  const { limit, hosts } = findBottleneck(load) ?? { limit: 'none', hosts: [] };
  const { is, machines } = claim;
  const isNamed = is === 'network' ? limit === 'networkIn' || limit === 'networkOut' : is === limit;
  return {
    holds:
      isNamed &&
      (machines === undefined || machines.toSorted(compareStrings).join() === hosts.toSorted(compareStrings).join()),
    found: finding((words) => words.bottleneck(limit, hosts.join(', '))),
  };
}

function clientCount({ producers, consumers }: LoadSample | LoadMeasurement): number {
  return producers.length + consumers.length;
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
