import type { TraceRecord } from '../machine/contract.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { partitionKey, type Ghosts, type LeaderOnly } from './invariant.ts';
import { presentTopic } from './own-topics.ts';
import { batchAt, firstWithin, shadowLog, type ShadowBatch } from './shadow-logs.ts';

type Part = { readonly topic: string; readonly partition: number };
type EventOf<Type> = Extract<TraceRecord['event'], { readonly type: Type }>;

/**
 * Counts acks=1 records that a later leader lacks. This breaks no guarantee and relaxes no invariant, so they are
 * tracked separately from losses, and both are shown to the user. It must run before the shadow logs are updated,
 * because it saves the batches that they drop.
 */
export function noteForfeits(ghosts: Ghosts, record: TraceRecord): void {
  const { event } = record;
  switch (event.type) {
    case 'BecameLeader':
      return onLeader(ghosts, event, record);
    case 'RecordsAcknowledged':
      return event.acks === 1 ? onAcknowledged(ghosts, event, record) : undefined;
    case 'LogTruncated':
      return keepCutOff(ghosts, event, event.to);
    case 'LogRecovered':
      return keepCutOff(ghosts, event, event.logEndOffset);
    case 'ReplicaStopped':
      return event.deleted ? keepCutOff(ghosts, event, 0) : undefined;
    case 'TopicDeletionQueued':
      return forgetTopic(ghosts, event.topic);
    default:
      return;
  }
}

function onLeader(ghosts: Ghosts, event: EventOf<'BecameLeader'>, record: TraceRecord): void {
  const { brokerId: leader, leaderEpoch } = event;
  const key = partitionKey(event);
  const before: LeaderOnly = ghosts.leaderOnly.get(key) ?? {
    leader,
    leaderEpoch: 0,
    reigns: new Map(),
    kept: new Set(),
    cutOff: new Map(),
  };
  if (!before.reigns.has(leaderEpoch)) before.reigns.set(leaderEpoch, { leader, startOffset: event.logEndOffset });
  if (leaderEpoch < before.leaderEpoch) return;
  ghosts.leaderOnly.set(key, { ...before, leader, leaderEpoch });
  const log = shadowLog(ghosts.logs, leader, event.topic, event.partition);
  const from = cleanedBelow(ghosts, key);
  let [recordCount, fromOffset] = [0, Infinity];
  for (const batch of before.kept) {
    if (batch.baseOffset < from || batchAt(log, batch.baseOffset)?.crc === batch.crc) continue;
    before.kept.delete(batch);
    fromOffset = Math.min(fromOffset, batch.baseOffset);
    recordCount += sizeOf(batch);
  }
  if (recordCount > 0) ghosts.forfeits.push({ at: record.id, partition: key, fromOffset, recordCount });
}

function onAcknowledged(ghosts: Ghosts, told: EventOf<'RecordsAcknowledged'>, record: TraceRecord): void {
  // An acknowledgement that precedes the commit can be misattributed to an earlier topic with the same name, so use the
  // current one.
  const topic = presentTopic(ghosts, told.topic);
  const event = topic === told.topic ? told : { ...told, topic };
  const known = ghosts.leaderOnly.get(partitionKey(event));
  const batch = known === undefined ? null : takeAcknowledged(ghosts, known, event);
  if (known === undefined || batch === null) return;
  if (isMissing(ghosts, { part: event, known }, batch))
    ghosts.forfeits.push({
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
  ghosts: Ghosts,
  known: LeaderOnly,
  event: EventOf<'RecordsAcknowledged'>,
): ShadowBatch | null {
  const { nodeId, baseOffset, sentCrc } = event;
  const inLog = batchAt(shadowLog(ghosts.logs, nodeId, event.topic, event.partition), baseOffset);
  if (inLog?.baseOffset === baseOffset && inLog.sentCrc === sentCrc && isOpen(known, inLog, nodeId)) return inLog;
  const name = cutName(nodeId, event);
  const cut = known.cutOff.get(name) ?? null;
  known.cutOff.delete(name);
  return cut;
}

function cutName(brokerId: number, { baseOffset, sentCrc }: Pick<ShadowBatch, 'baseOffset' | 'sentCrc'>): string {
  return `${brokerId} ${baseOffset} ${sentCrc}`;
}

/**
 * Returns whether the leader lacks a batch. In a compacted or deleted range, the batch counts as missing if a later
 * leader's epoch began before it.
 */
function isMissing(
  ghosts: Ghosts,
  { part, known }: { readonly part: Part; readonly known: LeaderOnly },
  batch: ShadowBatch,
): boolean {
  const there = batchAt(shadowLog(ghosts.logs, known.leader, part.topic, part.partition), batch.baseOffset);
  if (there?.crc === batch.crc) return false;
  if (batch.baseOffset >= cleanedBelow(ghosts, partitionKey(part))) return true;
  if (there?.leaderEpoch === batch.leaderEpoch) return false;
  return Array.from(known.reigns).some(
    ([leaderEpoch, { startOffset }]) => leaderEpoch > batch.leaderEpoch && startOffset <= batch.baseOffset,
  );
}

function keepCutOff(ghosts: Ghosts, replica: Part & { readonly brokerId: number }, endOffset: number): void {
  const known = ghosts.leaderOnly.get(partitionKey(replica));
  if (known === undefined) return;
  const { brokerId, topic, partition } = replica;
  const log = shadowLog(ghosts.logs, brokerId, topic, partition);
  for (const batch of log.slice(firstWithin(log, endOffset)))
    if (isOpen(known, batch, brokerId)) known.cutOff.set(cutName(brokerId, batch), batch);
}

/** Stops tracking a deleted topic, whose records do not count as lost. */
function forgetTopic({ leaderOnly }: Ghosts, topic: string): void {
  for (const key of leaderOnly.keys()) if (key.slice(0, key.lastIndexOf('-')) === topic) leaderOnly.delete(key);
}

/** Returns whether this broker may still acknowledge a batch. */
function isOpen({ reigns, kept }: LeaderOnly, batch: ShadowBatch, brokerId: number): boolean {
  return reigns.get(batch.leaderEpoch)?.leader === brokerId && !kept.has(batch);
}

function sizeOf({ baseOffset, endOffset }: ShadowBatch): number {
  return endOffset - baseOffset;
}
