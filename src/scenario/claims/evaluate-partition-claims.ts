import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, PartitionClaim } from '../../engine/world/claim.ts';
import type { View } from '../../projection/view.ts';
import { eventsWithin, keyOf, partitionOf, replicaOf, type ClaimContext } from './claim-context.ts';
import { type ClaimResult, finding } from './claim-result.ts';
import { inBounds, listOf } from './values.ts';
import { type LocalizedText, inOneLanguage } from '../../engine/kernel/language.ts';

/** Evaluates claims about a partition's committed metadata, a replica's state and the high watermark. */
export function evaluatePartitionClaim(claim: PartitionClaim, evidence: ClaimContext): ClaimResult {
  const part = partitionOf(evidence.view, claim);
  if (part === undefined) return { holds: false, found: noPartition(claim) };
  switch (claim.type) {
    case 'leader': {
      const holds =
        part.leader === claim.leader && (claim.leaderEpoch === undefined || part.leaderEpoch === claim.leaderEpoch);
      return { holds, found: leaderText(part.leader, part.leaderEpoch) };
    }
    case 'isr':
      return {
        holds:
          claim.anyOrder === true ? ascending(part.isr) === ascending(claim.isr) : part.isr.join() === claim.isr.join(),
        found: inOneLanguage(`ISR ${listOf(part.isr)}`),
      };
    case 'replica':
      return evaluateReplica(claim, evidence.view);
    case 'highWatermark': {
      const ref = highWatermarkAt(evidence.view, claim);
      return ref === null
        ? { holds: false, found: noReplica(claim) }
        : { holds: inBounds(ref, claim), found: finding((words) => words.highWatermark(ref)) };
    }
    case 'highWatermarkUnchanged':
      return evaluateUnchanged(claim, evidence);
    default:
      return unreachable(claim);
  }
}

function ascending(ids: readonly number[]): string {
  return ids.toSorted((a, b) => a - b).join();
}

export function noPartition(claim: { readonly topic: string; readonly partition: number }): LocalizedText {
  return finding((words) => words.noPartition(keyOf(claim)));
}

function leaderText(leader: number | null, leaderEpoch: number): LocalizedText {
  if (leader === null) return finding((words) => words.noElectionYet);
  return leader < 0
    ? finding((words) => words.noLeaderInEpoch(leaderEpoch))
    : finding((words) => words.leader(leader, leaderEpoch));
}

function noReplica(claim: {
  readonly topic: string;
  readonly partition: number;
  readonly brokerId?: number;
}): LocalizedText {
  const { brokerId } = claim;
  if (brokerId === undefined) return finding((words) => words.noLeader);
  return finding((words) => words.noReplica(brokerId, keyOf(claim)));
}

const REPLICA_FIELDS = ['role', 'leader', 'leaderEpoch', 'highWatermark', 'logEndOffset'] as const;

function evaluateReplica(claim: ClaimOf<'replica'>, view: View): ClaimResult {
  const replica = replicaOf(view, claim.brokerId, keyOf(claim));
  if (replica === undefined) return { holds: false, found: noReplica(claim) };
  const asked = REPLICA_FIELDS.filter((field) => claim[field] !== undefined);
  const holds = asked.every((field) => replica[field] === claim[field]);
  return { holds, found: inOneLanguage(asked.map((field) => `${field} ${replica[field]}`).join(', ')) };
}

interface ReplicaRef {
  readonly topic: string;
  readonly partition: number;
  readonly brokerId?: number;
}

/** Returns the high watermark on the named broker, or else on the leader. Null if there is no such replica. */
function highWatermarkAt(view: View, ref: ReplicaRef): number | null {
  const brokerId = ref.brokerId ?? partitionOf(view, ref)?.leader ?? -1;
  return replicaOf(view, brokerId, keyOf(ref))?.highWatermark ?? null;
}

function evaluateUnchanged(claim: ClaimOf<'highWatermarkUnchanged'>, evidence: ClaimContext): ClaimResult {
  const before = highWatermarkAt(evidence.viewAt(claim.fromMs), claim);
  const after = highWatermarkAt(evidence.view, claim);
  if (before === null || after === null) return { holds: false, found: noReplica(claim) };
  const moves = eventsWithin(evidence, { sinceMs: claim.fromMs, atMs: claim.atMs }, 'HighWatermarkAdvanced').filter(
    (event) =>
      event.topic === claim.topic &&
      event.partition === claim.partition &&
      (claim.brokerId === undefined ? event.role === 'leader' : event.brokerId === claim.brokerId),
  );
  const found = finding((words) => words.moved(before, after, moves.length));
  return { holds: before === after && moves.length === 0, found };
}
