import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, PartitionClaim } from '../../engine/world/claim.ts';
import { withParticle } from '../../projection/narration/particles.ts';
import type { View } from '../../projection/view.ts';
import { bilingual, untranslated, type Bilingual } from './bilingual.ts';
import { eventsWithin, keyOf, partitionOf, replicaOf, type ClaimContext } from './claim-context.ts';
import type { ClaimResult } from './claim-result.ts';
import { inBounds, listOf } from './values.ts';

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
        found: untranslated(`ISR ${listOf(part.isr)}`),
      };
    case 'replica':
      return evaluateReplica(claim, evidence.view);
    case 'highWatermark': {
      const ref = highWatermarkAt(evidence.view, claim);
      return ref === null
        ? { holds: false, found: noReplica(claim) }
        : { holds: inBounds(ref, claim), found: bilingual(`high watermark ${ref}`, `하이워터마크 ${ref}`) };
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

export function noPartition(claim: { readonly topic: string; readonly partition: number }): Bilingual {
  return bilingual(`there is no partition ${keyOf(claim)}`, `파티션 ${withParticle(keyOf(claim), '(이)가')} 없습니다`);
}

function leaderText(leader: number | null, leaderEpoch: number): Bilingual {
  if (leader === null) return bilingual('no leader has been elected yet', '아직 리더가 선출되지 않았습니다');
  return leader < 0
    ? bilingual(`no leader, leader epoch ${leaderEpoch}`, `리더 없음, 리더 에포크 ${leaderEpoch}`)
    : bilingual(`leader ${leader}, leader epoch ${leaderEpoch}`, `리더 ${leader}, 리더 에포크 ${leaderEpoch}`);
}

function noReplica(claim: {
  readonly topic: string;
  readonly partition: number;
  readonly brokerId?: number;
}): Bilingual {
  const { brokerId } = claim;
  if (brokerId === undefined) return bilingual('no leader', '리더 없음');
  return bilingual(
    `broker ${brokerId} has no replica of ${keyOf(claim)}`,
    `브로커 ${brokerId}에 ${keyOf(claim)} 복제본이 없습니다`,
  );
}

const REPLICA_FIELDS = ['role', 'leader', 'leaderEpoch', 'highWatermark', 'logEndOffset'] as const;

function evaluateReplica(claim: ClaimOf<'replica'>, view: View): ClaimResult {
  const replica = replicaOf(view, claim.brokerId, keyOf(claim));
  if (replica === undefined) return { holds: false, found: noReplica(claim) };
  const asked = REPLICA_FIELDS.filter((field) => claim[field] !== undefined);
  const holds = asked.every((field) => replica[field] === claim[field]);
  return { holds, found: untranslated(asked.map((field) => `${field} ${replica[field]}`).join(', ')) };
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
  const found = bilingual(
    `from ${before} to ${after}, in ${moves.length} steps`,
    `${before}에서 ${after}까지 ${moves.length}번 움직임`,
  );
  return { holds: before === after && moves.length === 0, found };
}
