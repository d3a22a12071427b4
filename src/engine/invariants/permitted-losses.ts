import type { TraceRecord } from '../machine/contract.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { partitionKey, type CheckerState, type EventOf, type LeaderAckState } from './invariant.ts';
import { currentTopicName } from './topic-identities.ts';
import { batchAt, copyOfBatch, firstWithin, isSameBatch, shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { parsePartitionName } from '../kernel/partition-name.ts';

type Part = { readonly topic: string; readonly partition: number };

/**
 * Counts acks=1 records that a later leader lacks. This breaks no guarantee and relaxes no invariant, so they are
 * tracked separately from losses, and both are shown to the user. It must run before the shadow logs are updated,
 * because it saves the batches that they drop.
 */
export function trackPermittedLosses(checkerState: CheckerState, record: TraceRecord): void {
  const { event } = record;
  switch (event.type) {
    case 'BecameLeader':
      return onLeader(checkerState, event, record);
    case 'RecordsAcknowledged':
      return event.acks === 1 ? onAcknowledged(checkerState, event, record) : undefined;
    case 'LogTruncated':
      return saveTruncatedBatches(checkerState, partitionKey(event), event.brokerId, event.to);
    case 'LogRecovered':
      return saveTruncatedBatches(checkerState, partitionKey(event), event.brokerId, event.logEndOffset);
    case 'ReplicaStopped':
      return event.deleted ? saveTruncatedBatches(checkerState, partitionKey(event), event.brokerId, 0) : undefined;
    case 'DiskReplaced':
      for (const key of checkerState.leaderAcks.keys())
        saveTruncatedBatches(checkerState, key, checkerState.brokerOfHost.get(record.host) ?? -1, 0);
      return;
    case 'TopicDeletionQueued':
    case 'TopicDeleted':
      return removeTopic(checkerState, event.topic);
    default:
      return;
  }
}

function onLeader(checkerState: CheckerState, event: EventOf<'BecameLeader'>, record: TraceRecord): void {
  const { brokerId: leader, leaderEpoch } = event;
  const key = partitionKey(event);
  const before: LeaderAckState = checkerState.leaderAcks.get(key) ?? {
    leader,
    leaderEpoch: 0,
    leaderships: new Map(),
    kept: new Set(),
    cutOff: new Map(),
  };
  if (!before.leaderships.has(leaderEpoch))
    before.leaderships.set(leaderEpoch, { leader, startOffset: event.logEndOffset });
  if (leaderEpoch < before.leaderEpoch) return;
  checkerState.leaderAcks.set(key, { ...before, leader, leaderEpoch });
  const log = shadowLog(checkerState.logs, leader, event.topic, event.partition);
  const from = cleanedBelow(checkerState, key);
  let [recordCount, fromOffset] = [0, Infinity];
  for (const batch of before.kept) {
    if (batch.baseOffset < from || copyOfBatch(log, batch) !== null) continue;
    before.kept.delete(batch);
    fromOffset = Math.min(fromOffset, batch.baseOffset);
    recordCount += sizeOf(batch);
  }
  if (recordCount > 0) checkerState.permittedLosses.push({ at: record.id, partition: key, fromOffset, recordCount });
}

function onAcknowledged(
  checkerState: CheckerState,
  original: EventOf<'RecordsAcknowledged'>,
  record: TraceRecord,
): void {
  // An acknowledgement that precedes the commit can be misattributed to an earlier topic with the same name, so use the
  // current one.
  const topic = currentTopicName(checkerState, original.topic);
  const event = topic === original.topic ? original : { ...original, topic };
  const known = checkerState.leaderAcks.get(partitionKey(event));
  const batch = known === undefined ? null : takeAcknowledged(checkerState, known, event);
  if (known === undefined || batch === null) return;
  if (isMissing(checkerState, { part: event, known }, batch))
    checkerState.permittedLosses.push({
      at: record.id,
      partition: partitionKey(event),
      fromOffset: batch.baseOffset,
      recordCount: sizeOf(batch),
    });
  else known.kept.add(batch);
}

/**
 * Finds the not yet acknowledged batch that the responding broker wrote as leader. The broker may since have written
 * another at that offset.
 */
function takeAcknowledged(
  checkerState: CheckerState,
  known: LeaderAckState,
  event: EventOf<'RecordsAcknowledged'>,
): ShadowBatch | null {
  const { nodeId, baseOffset, sentCrc } = event;
  const inLog = batchAt(shadowLog(checkerState.logs, nodeId, event.topic, event.partition), baseOffset);
  if (inLog?.baseOffset === baseOffset && inLog.sentCrc === sentCrc && isOpen(known, inLog, nodeId)) return inLog;
  const name = truncatedBatchKey(nodeId, event);
  const cut = known.cutOff.get(name) ?? null;
  known.cutOff.delete(name);
  return cut;
}

function truncatedBatchKey(
  brokerId: number,
  { baseOffset, sentCrc }: Pick<ShadowBatch, 'baseOffset' | 'sentCrc'>,
): string {
  return `${brokerId} ${baseOffset} ${sentCrc}`;
}

/**
 * Returns whether the leader lacks a batch. In a compacted or deleted range, the batch counts as missing if a later
 * leader's epoch began before it.
 */
function isMissing(
  checkerState: CheckerState,
  { part, known }: { readonly part: Part; readonly known: LeaderAckState },
  batch: ShadowBatch,
): boolean {
  const there = batchAt(shadowLog(checkerState.logs, known.leader, part.topic, part.partition), batch.baseOffset);
  if (there !== null && isSameBatch(there, batch)) return false;
  if (batch.baseOffset >= cleanedBelow(checkerState, partitionKey(part))) return true;
  if (there?.leaderEpoch === batch.leaderEpoch) return false;
  return Array.from(known.leaderships).some(
    ([leaderEpoch, { startOffset }]) => leaderEpoch > batch.leaderEpoch && startOffset <= batch.baseOffset,
  );
}

function saveTruncatedBatches(checkerState: CheckerState, key: string, brokerId: number, endOffset: number): void {
  const known = checkerState.leaderAcks.get(key);
  if (known === undefined) return;
  const log = checkerState.logs.partitions.get(key)?.get(brokerId) ?? [];
  for (const batch of log.slice(firstWithin(log, endOffset)))
    if (isOpen(known, batch, brokerId)) known.cutOff.set(truncatedBatchKey(brokerId, batch), batch);
}

/** Stops tracking a deleted topic, whose records do not count as lost. */
function removeTopic({ leaderAcks }: CheckerState, topic: string): void {
  for (const key of leaderAcks.keys())
    if (key.startsWith(topic) && parsePartitionName(key).topic === topic) leaderAcks.delete(key);
}

/** Returns whether this broker may still acknowledge a batch. */
function isOpen({ leaderships, kept: retained }: LeaderAckState, batch: ShadowBatch, brokerId: number): boolean {
  return leaderships.get(batch.leaderEpoch)?.leader === brokerId && !retained.has(batch);
}

function sizeOf({ baseOffset, endOffset }: ShadowBatch): number {
  return endOffset - baseOffset;
}
