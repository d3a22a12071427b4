import type { TraceRecord } from '../machine/contract.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { partitionKey, type Ghosts, type LeaderOnly } from './invariant.ts';
import { batchAt, shadowLog, type ShadowBatch } from './shadow-logs.ts';

type Part = { readonly topic: string; readonly partition: number };
type Acknowledged = Extract<TraceRecord['event'], { readonly type: 'RecordsAcknowledged' }>;

/**
 * Counts records that were acknowledged with acks=1 and that a later leader lacks. No promise is broken by that and no claim is relaxed, so they are
 * kept apart from the losses; the reader is told of both.
 *
 * `Simplified:` what a deposed leader acknowledged goes uncounted once its successor has cleaned or deleted past it, and where that leader has cut it off
 * and leads again before its answer arrives.
 */
export function noteForfeits(ghosts: Ghosts, record: TraceRecord): void {
  const { event } = record;
  if (event.type === 'BecameLeader') {
    const key = partitionKey(event);
    const before = ghosts.leaderOnly.get(key) ?? { leader: event.brokerId, leaderEpoch: 0, reigns: new Map(), kept: new Set() };
    before.reigns.set(event.leaderEpoch, event.brokerId);
    if (event.leaderEpoch < before.leaderEpoch) return;
    const now: LeaderOnly = { ...before, leader: event.brokerId, leaderEpoch: event.leaderEpoch };
    ghosts.leaderOnly.set(key, now);
    forfeitMissing(ghosts, { part: event, known: now, record }, Array.from(now.kept));
  } else if (event.type === 'RecordsAcknowledged' && event.acks === 1) {
    const known = ghosts.leaderOnly.get(partitionKey(event));
    if (known === undefined) return;
    const batch = acknowledgedIn(ghosts, known, event, event.nodeId) ?? acknowledgedIn(ghosts, known, event, known.leader);
    if (batch !== null) {
      known.kept.add(batch);
      forfeitMissing(ghosts, { part: event, known, record }, [batch]);
    } else if (event.nodeId !== known.leader && event.baseOffset >= cleanedBelow(ghosts, partitionKey(event))) {
      // The answer of a deposed leader was so long on its way that the batch is cut off already.
      ghosts.forfeits.push({ at: record.id, partition: partitionKey(event), fromOffset: event.baseOffset, recordCount: event.recordCount });
    }
  }
}

/** The batch that is meant, where this broker's log has it: it begins at that offset, and is of an epoch in which the one who answered led. */
function acknowledgedIn(ghosts: Ghosts, { reigns }: LeaderOnly, event: Acknowledged, brokerId: number): ShadowBatch | null {
  const batch = batchAt(shadowLog(ghosts.logs, brokerId, event.topic, event.partition), event.baseOffset);
  return batch?.baseOffset === event.baseOffset && reigns.get(batch.leaderEpoch) === event.nodeId ? batch : null;
}

function forfeitMissing(
  ghosts: Ghosts,
  { part, known, record }: { readonly part: Part; readonly known: LeaderOnly; readonly record: TraceRecord },
  batches: readonly ShadowBatch[],
): void {
  const log = shadowLog(ghosts.logs, known.leader, part.topic, part.partition);
  const from = cleanedBelow(ghosts, partitionKey(part));
  let recordCount = 0;
  let fromOffset = Infinity;
  for (const batch of batches) {
    if (batch.baseOffset < from || batchAt(log, batch.baseOffset)?.crc === batch.crc) continue;
    known.kept.delete(batch);
    fromOffset = Math.min(fromOffset, batch.baseOffset);
    recordCount += batch.endOffset - batch.baseOffset;
  }
  if (recordCount > 0) ghosts.forfeits.push({ at: record.id, partition: partitionKey(part), fromOffset, recordCount });
}
