import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, RecordClaim } from '../../engine/world/claim.ts';
import { recordsOfReplica, type StoredRecord } from '../../projection/world-queries.ts';
import type { PartitionView } from '../../projection/view.ts';
import { eventsWithin, keyOf, partitionOf, replicaOf, type ClaimContext } from './claim-context.ts';
import { type ClaimResult, finding } from './claim-result.ts';
import { noPartition } from './evaluate-partition-claims.ts';
import { inBounds } from './values.ts';
import { type LocalizedText, inEachLanguage } from '../../engine/kernel/language.ts';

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
        found: finding((words) => words.acknowledged(count)),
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
          found: finding((words) => words.noPosition(claim.client)),
        };
      return { holds: inBounds(position, claim), found: finding((words) => words.position(position)) };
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
    found: joinFindings(wrong.map(({ brokerId, records }) => logText(brokerId, records))),
  };
}

function sameValues(records: readonly StoredRecord[], values: readonly string[]): boolean {
  return records.length === values.length && values.every((value, i) => records[i]?.value === value);
}

const MAX_SHOWN = 12;

function logText(brokerId: number, records: readonly StoredRecord[] | null): LocalizedText {
  if (records === null) return finding((words) => words.noLog(brokerId));
  const values = records.slice(-MAX_SHOWN).map((record) => record.value ?? 'null');
  const shown = values.length === 0 ? '–' : `${records.length > MAX_SHOWN ? '…, ' : ''}${values.join(', ')}`;
  return finding((words) => words.log(brokerId, shown));
}

function evaluateLogsAgree(claim: ClaimOf<'logsAgree'>, evidence: ClaimContext): ClaimResult {
  const part = partitionOf(evidence.view, claim);
  if (part === undefined) return { holds: false, found: noPartition(claim) };
  const problems = part.replicas.flatMap((brokerId) => lacksCommitted(part, brokerId, evidence));
  const difference = firstDifference(part, evidence);
  if (difference !== null) problems.push(difference);
  return { holds: problems.length === 0, found: joinFindings(problems) };
}

/** Reports a replica that is not running or is behind the leader's high watermark. */
function lacksCommitted(part: PartitionView, brokerId: number, { view }: ClaimContext): LocalizedText[] {
  if (view.brokers.find((broker) => broker.brokerId === brokerId)?.process !== 'running')
    return [finding((words) => words.notRunning(brokerId))];
  const committed = replicaOf(view, part.leader ?? -1, part.key)?.highWatermark;
  if (committed === undefined) return [finding((words) => words.noLeader)];
  const end = replicaOf(view, brokerId, part.key)?.logEndOffset ?? 0;
  return end >= committed ? [] : [finding((words) => words.behind(brokerId, end, committed))];
}

function firstDifference(part: PartitionView, { world }: ClaimContext): LocalizedText | null {
  const seen = new Map<number, { readonly brokerId: number; readonly record: StoredRecord }>();
  for (const brokerId of part.replicas) {
    for (const record of recordsOfReplica(world, brokerId, part.key) ?? []) {
      const other = seen.get(record.offset);
      if (other === undefined) seen.set(record.offset, { brokerId, record });
      else if (other.record.value !== record.value || other.record.leaderEpoch !== record.leaderEpoch)
        return finding((words) => words.diverge(other.brokerId, brokerId, record.offset));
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
  if (!acknowledged) return { holds: false, found: finding((words) => words.neverAcknowledged) };
  const holders = part.replicas.filter(
    (brokerId) =>
      recordsOfReplica(evidence.world, brokerId, part.key)?.some((record) => record.value === claim.value) === true,
  );
  return {
    holds: holders.length === 0,
    found: holders.length === 0 ? finding((words) => words.noHolder) : finding((words) => words.holders(holders)),
  };
}

function joinFindings(parts: readonly LocalizedText[]): LocalizedText {
  return inEachLanguage((language) => parts.map((part) => part[language]).join('; ') || '–');
}
