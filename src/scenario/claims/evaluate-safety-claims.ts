import { cleanedBelow } from '../../engine/invariants/cleaned-below.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, SafetyClaim } from '../../engine/world/claim.ts';
import { recordsOfReplica } from '../../projection/world-queries.ts';
import type { View } from '../../projection/view.ts';
import { eventsWithin, keyOf, partitionOf, replicaOf, type ClaimContext } from './claim-context.ts';
import { type ClaimResult, finding } from './claim-result.ts';
import { findViolation } from './guarantees.ts';
import { describeViolation } from './describe-guarantee.ts';
import { type LocalizedText, inEachLanguage, inOneLanguage } from '../../engine/kernel/language.ts';

/** Evaluates claims about safety properties and guarantees voided by faults. */
export function evaluateSafetyClaim(claim: SafetyClaim, evidence: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'noAcknowledgedRecordLost':
      return evaluateNothingLost(claim, evidence);
    case 'promiseVoided': {
      const { losses } = evidence.checkerState;
      const found = losses.map((loss) => `${loss.partition}: ${loss.kind}`).join('; ');
      return {
        holds: losses.some((loss) => loss.partition === keyOf(claim) && loss.kind === claim.kind),
        found: found === '' ? finding((words) => words.noGuaranteeLost) : inOneLanguage(found),
      };
    }
    case 'guaranteeHolds': {
      const { guarantee, group } = claim;
      if (group !== undefined && !evidence.view.processing.some(({ groupId }) => groupId === group))
        return { holds: false, found: finding((words) => words.noGroup(group)) };
      const violation = findViolation(guarantee, evidence, group);
      return violation === null
        ? { holds: true, found: finding((words) => words.noViolation) }
        : { holds: false, found: inEachLanguage((language) => describeViolation(violation, language)) };
    }
    case 'invariantsHold': {
      const [first] = evidence.checkerState.violations;
      return {
        holds: first === undefined,
        found:
          first === undefined
            ? finding((words) => words.allHold)
            : inOneLanguage(`${first.invariant}: ${first.detail}`),
      };
    }
    default:
      return unreachable(claim);
  }
}

/** Checks the logs directly, independently of the equivalent invariant. */
function evaluateNothingLost(claim: ClaimOf<'noAcknowledgedRecordLost'>, evidence: ClaimContext): ClaimResult {
  const acknowledged = eventsWithin(evidence, claim, 'RecordsAcknowledged').filter(
    (event) =>
      event.acks !== 0 &&
      (claim.topic === undefined || event.topic === claim.topic) &&
      (claim.acks === undefined || event.acks === claim.acks),
  );
  const logs = new Map<string, AuthoritativeLog | LocalizedText>();
  for (const event of acknowledged) {
    const key = keyOf(event);
    const log = logs.get(key) ?? authoritativeLog(evidence, event);
    logs.set(key, log);
    if ('en' in log) return { holds: false, found: log };
    const lost = event.values.findIndex((value, i) => isLost(log, event.baseOffset + i, value));
    if (lost >= 0) {
      const what = `${key}, ${event.baseOffset + lost}: ${event.values[lost] ?? ''}`;
      return { holds: false, found: finding((words) => words.lost(what)) };
    }
  }
  // The claim must not hold vacuously.
  return acknowledged.length === 0
    ? { holds: false, found: finding((words) => words.nothingAcknowledged) }
    : { holds: true, found: finding((words) => words.allPresent) };
}

/**
 * A different record at the offset is always a loss. A missing record is not, if retention or compaction removed it.
 */
function isLost(log: AuthoritativeLog, offset: number, value: string): boolean {
  const held = log.values.get(offset);
  return held === undefined ? offset >= Math.max(log.startOffset, log.cleanedBelow) : (held ?? '') !== value;
}

interface AuthoritativeLog {
  readonly startOffset: number;
  readonly cleanedBelow: number;
  readonly values: ReadonlyMap<number, string | null>;
}

/** Returns the authoritative log: the leader's or, without a leader, that of the first ISR member. */
function authoritativeLog(
  { world, view, checkerState }: ClaimContext,
  where: { readonly topic: string; readonly partition: number },
): AuthoritativeLog | LocalizedText {
  const holder = holderOf(view, where);
  const records = holder === null ? null : recordsOfReplica(world, holder, keyOf(where));
  if (holder === null || records === null) return finding((words) => words.leaderless(keyOf(where)));
  return {
    startOffset: replicaOf(view, holder, keyOf(where))?.logStartOffset ?? 0,
    cleanedBelow: cleanedBelow(checkerState, keyOf(where)),
    values: new Map(records.map((record) => [record.offset, record.value])),
  };
}

function holderOf(view: View, where: { readonly topic: string; readonly partition: number }): number | null {
  const part = partitionOf(view, where);
  const leader = part?.leader ?? -1;
  return leader >= 0 ? leader : (part?.isr[0] ?? null);
}
