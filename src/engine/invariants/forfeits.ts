import type { TraceRecord } from '../machine/contract.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { partitionKey, type Ghosts, type LeaderOnly } from './invariant.ts';
import { batchAt, shadowLog, type ShadowBatch } from './shadow-logs.ts';

type Part = { readonly topic: string; readonly partition: number };

/**
 * Counts records that were acknowledged with acks=1 and that a later leader lacks. No promise is broken by that and no claim is relaxed, so they are
 * kept apart from the losses; the reader is told of both.
 *
 * `Simplified:` an acknowledgement does not say who gave it. It is taken for the batch at its offset of the latest leader who has one that was not yet
 * acknowledged, so what a deposed leader acknowledges may go uncounted.
 */
export function noteForfeits(ghosts: Ghosts, record: TraceRecord): void {
  const { event } = record;
  if (event.type === 'BecameLeader') {
    const key = partitionKey(event);
    const before = ghosts.leaderOnly.get(key) ?? { leaderEpoch: 0, leaders: [], kept: new Map(), gone: new Set() };
    if (event.leaderEpoch < before.leaderEpoch) return;
    const now: LeaderOnly = { ...before, leaderEpoch: event.leaderEpoch, leaders: [event.brokerId, ...before.leaders.filter((id) => id !== event.brokerId)] };
    ghosts.leaderOnly.set(key, now);
    forfeitMissing(ghosts, { part: event, known: now, record }, Array.from(now.kept.values()));
  } else if (event.type === 'RecordsAcknowledged' && event.acks === 1) {
    const known = ghosts.leaderOnly.get(partitionKey(event));
    if (known === undefined) return;
    for (const brokerId of known.leaders) {
      const batch = batchAt(shadowLog(ghosts.logs, brokerId, event.topic, event.partition), event.baseOffset);
      if (batch?.baseOffset !== event.baseOffset || known.kept.has(nameOf(batch)) || known.gone.has(nameOf(batch))) continue;
      known.kept.set(nameOf(batch), batch);
      return forfeitMissing(ghosts, { part: event, known, record }, [batch]);
    }
  }
}

function forfeitMissing(
  ghosts: Ghosts,
  { part, known, record }: { readonly part: Part; readonly known: LeaderOnly; readonly record: TraceRecord },
  batches: readonly ShadowBatch[],
): void {
  const log = shadowLog(ghosts.logs, known.leaders[0] ?? -1, part.topic, part.partition);
  const from = cleanedBelow(ghosts, partitionKey(part));
  let recordCount = 0;
  for (const batch of batches) {
    if (batch.baseOffset < from || batchAt(log, batch.baseOffset)?.crc === batch.crc) continue;
    known.kept.delete(nameOf(batch));
    known.gone.add(nameOf(batch));
    recordCount += batch.endOffset - batch.baseOffset;
  }
  if (recordCount > 0) ghosts.forfeits.push({ at: record.id, recordCount });
}

function nameOf({ baseOffset, crc }: ShadowBatch): string {
  return `${baseOffset}/${crc}`;
}
