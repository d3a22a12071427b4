import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, RecordClaim } from '../../engine/world/claim.ts';
import { recordsOfReplica, type StoredRecord } from '../../projection/world-queries.ts';
import { withParticle } from '../../projection/narration/particles.ts';
import type { PartitionView } from '../../projection/view.ts';
import { bilingual, untranslated, type Bilingual } from './bilingual.ts';
import { eventsWithin, keyOf, partitionOf, replicaOf, type ClaimContext } from './claim-context.ts';
import type { ClaimResult } from './claim-result.ts';
import { noPartition } from './evaluate-partition-claims.ts';
import { inBounds } from './values.ts';

/** Evaluates claims about log contents, acknowledgments and consumed records. */
export function evaluateRecordClaim(claim: RecordClaim, evidence: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'logEquals':
      return evaluateLogEquals(claim, evidence);
    case 'logsAgree':
      return evaluateLogsAgree(claim, evidence);
    case 'recordLost':
      return evaluateRecordLost(claim, evidence);
    case 'acknowledged': {
      const { client, topic, partition, acks } = claim;
      const acknowledged = eventsWithin(evidence, claim, 'RecordsAcknowledged').filter(
        (event) =>
          (client === undefined || event.client === client) &&
          (topic === undefined || event.topic === topic) &&
          (partition === undefined || event.partition === partition) &&
          (acks === undefined || event.acks === acks),
      );
      const count = acknowledged.reduce((sum, event) => sum + event.recordCount, 0);
      return {
        holds: inBounds(count, claim),
        found: bilingual(`${count} acknowledged`, `ack를 받은 레코드 ${count}개`),
      };
    }
    case 'consumed': {
      const position =
        evidence.view.consumers
          .find((one) => one.name === claim.client)
          ?.positions.find((one) => one.key === keyOf(claim))?.position ?? null;
      if (position === null)
        return {
          holds: false,
          found: bilingual(`${claim.client} has no position yet`, `${claim.client}에 아직 위치가 없습니다`),
        };
      return { holds: inBounds(position, claim), found: bilingual(`position ${position}`, `위치 ${position}`) };
    }
    default:
      return unreachable(claim);
  }
}

function evaluateLogEquals(claim: ClaimOf<'logEquals'>, evidence: ClaimContext): ClaimResult {
  const part = partitionOf(evidence.view, claim);
  if (part === undefined) return { holds: false, found: noPartition(claim) };
  const brokerIds = claim.brokerId === undefined ? part.replicas : [claim.brokerId];
  const logs = brokerIds.map((brokerId) => ({
    brokerId,
    records: recordsOfReplica(evidence.world, brokerId, part.key),
  }));
  const wrong = logs.filter(({ records }) => records === null || !sameValues(records, claim.records));
  return {
    holds: wrong.length === 0,
    found: joinBilingual(wrong.map(({ brokerId, records }) => logText(brokerId, records))),
  };
}

function sameValues(records: readonly StoredRecord[], values: readonly string[]): boolean {
  return records.length === values.length && values.every((value, i) => records[i]?.value === value);
}

const MAX_SHOWN = 12;

function logText(brokerId: number, records: readonly StoredRecord[] | null): Bilingual {
  if (records === null)
    return bilingual(`broker ${brokerId} has no such log`, `브로커 ${brokerId}에는 그 로그가 없습니다`);
  const values = records.slice(-MAX_SHOWN).map((record) => record.value ?? 'null');
  const shown = values.length === 0 ? '–' : `${records.length > MAX_SHOWN ? '…, ' : ''}${values.join(', ')}`;
  return bilingual(`broker ${brokerId} has ${shown}`, `브로커 ${brokerId}: ${shown}`);
}

function evaluateLogsAgree(claim: ClaimOf<'logsAgree'>, evidence: ClaimContext): ClaimResult {
  const part = partitionOf(evidence.view, claim);
  if (part === undefined) return { holds: false, found: noPartition(claim) };
  const problems = part.replicas.flatMap((brokerId) => lacksCommitted(part, brokerId, evidence));
  const difference = firstDifference(part, evidence);
  if (difference !== null) problems.push(difference);
  return { holds: problems.length === 0, found: joinBilingual(problems) };
}

/** Reports a replica that is not running or is behind the leader's high watermark. */
function lacksCommitted(part: PartitionView, brokerId: number, { view }: ClaimContext): Bilingual[] {
  if (view.brokers.find((broker) => broker.brokerId === brokerId)?.process !== 'running')
    return [
      bilingual(
        `broker ${brokerId} is not running`,
        `${withParticle(`브로커 ${brokerId}`, '(이)가')} 실행 중이 아닙니다`,
      ),
    ];
  const committed = replicaOf(view, part.leader ?? -1, part.key)?.highWatermark;
  if (committed === undefined) return [bilingual('no leader', '리더 없음')];
  const end = replicaOf(view, brokerId, part.key)?.logEndOffset ?? 0;
  return end >= committed
    ? []
    : [
        bilingual(
          `broker ${brokerId} has log end offset ${end}, but the high watermark is ${committed}`,
          `브로커 ${brokerId}의 로그 끝 오프셋 ${end}, 하이워터마크 ${committed}`,
        ),
      ];
}

function firstDifference(part: PartitionView, { world }: ClaimContext): Bilingual | null {
  const seen = new Map<number, { readonly brokerId: number; readonly record: StoredRecord }>();
  for (const brokerId of part.replicas) {
    for (const record of recordsOfReplica(world, brokerId, part.key) ?? []) {
      const other = seen.get(record.offset);
      if (other === undefined) seen.set(record.offset, { brokerId, record });
      else if (other.record.value !== record.value || other.record.leaderEpoch !== record.leaderEpoch)
        return bilingual(
          `brokers ${other.brokerId} and ${brokerId} diverge at offset ${record.offset}`,
          `브로커 ${other.brokerId}, ${brokerId}의 ${withParticle(`오프셋 ${record.offset}`, '(이)가')} 다릅니다`,
        );
    }
  }
  return null;
}

function evaluateRecordLost(claim: ClaimOf<'recordLost'>, evidence: ClaimContext): ClaimResult {
  const part = partitionOf(evidence.view, claim);
  if (part === undefined) return { holds: false, found: noPartition(claim) };
  const acknowledged = eventsWithin(evidence, claim, 'RecordsAcknowledged').some(
    (event) =>
      event.acks !== 0 &&
      event.topic === claim.topic &&
      event.partition === claim.partition &&
      event.values.includes(claim.value),
  );
  if (!acknowledged) return { holds: false, found: bilingual('it was never acknowledged', 'ack를 받은 적이 없습니다') };
  const holders = part.replicas.filter(
    (brokerId) =>
      recordsOfReplica(evidence.world, brokerId, part.key)?.some((record) => record.value === claim.value) === true,
  );
  return {
    holds: holders.length === 0,
    found:
      holders.length === 0
        ? bilingual('no broker has it', '가진 브로커가 없습니다')
        : bilingual(`broker ${holders.join(', ')} has it`, `브로커 ${holders.join(', ')}에 있습니다`),
  };
}

function joinBilingual(parts: readonly Bilingual[]): Bilingual {
  return parts.length === 0
    ? untranslated('–')
    : bilingual(parts.map((part) => part.en).join('; '), parts.map((part) => part.ko).join('; '));
}
