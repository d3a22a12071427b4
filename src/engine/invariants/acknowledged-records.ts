import { cleanedBelow } from './cleaned-below.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type Ghosts, type Invariant, type Loss } from './invariant.ts';
import { lostTo } from './lost-tails.ts';
import { lostToOlderRule } from './older-rules.ts';
import { batchAt, shadowLog, type ShadowBatch } from './shadow-logs.ts';

/**
 * Checks that every later leader has each record acknowledged with acks=all. If an unclean election, a power cut or
 * disk corruption explains a missing record, it is recorded as a loss instead and no longer expected.
 */
export function acknowledgedRecords(): Invariant {
  return {
    id: 'acknowledged-records',
    onTrace(record, ghosts) {
      const { event } = record;
      switch (event.type) {
        case 'RecordsAcknowledged':
          if (event.acks === -1) remember(ghosts, event, record);
          return;
        case 'LeaderElected':
          if (event.strategy !== 'unclean') return;
          ghosts.unclean.add(partitionKey(event));
          return dropMissing(ghosts, { ...event, brokerId: event.leader }, { record, kind: () => 'unclean election' });
        case 'BecameLeader':
          // A stale LeaderAndIsr can still make a broker the leader of an old epoch, which is not checked.
          if (event.leaderEpoch < (ghosts.isr.get(partitionKey(event))?.leaderEpoch ?? 0)) return;
          return dropMissing(ghosts, event, { record, kind: (batch) => explain(ghosts, event, batch) });
        default:
          return;
      }
    },
  };
}

interface Replica {
  readonly brokerId: number;
  readonly topic: string;
  readonly partition: number;
}

function remember(
  ghosts: Ghosts,
  event: { topic: string; partition: number; baseOffset: number },
  record: TraceRecord,
): void {
  const key = partitionKey(event);
  const batch =
    batchAt(ghosts.committed.get(key) ?? [], event.baseOffset) ??
    ghosts.committedLate
      .get(key)
      ?.find((one) => one.baseOffset <= event.baseOffset && event.baseOffset < one.endOffset);
  if (batch !== undefined) {
    const list = ghosts.acknowledged.get(key);
    if (list === undefined) ghosts.acknowledged.set(key, [batch]);
    else list.push(batch);
  } else if (!ghosts.unclean.has(key)) {
    ghosts.breaches.push({
      invariant: 'acknowledged-records',
      at: record.id,
      detail: `${key}: the record at offset ${event.baseOffset} was acknowledged with acks=all, and no leader had committed it`,
    });
  }
}

/**
 * Records the acknowledged batches that a leader lacks as a loss, or as a violation if no fault explains it. Its log is
 * the reference from then on.
 */
function dropMissing(
  ghosts: Ghosts,
  leader: Replica,
  cause: { readonly record: TraceRecord; readonly kind: (batch: ShadowBatch) => Loss['kind'] | null },
): void {
  const key = partitionKey(leader);
  const log = shadowLog(ghosts.logs, leader.brokerId, leader.topic, leader.partition);
  const from = cleanedBelow(ghosts, key);
  const isHeld = (batch: ShadowBatch): boolean =>
    batch.baseOffset < from || batchAt(log, batch.baseOffset)?.crc === batch.crc;
  const promised = ghosts.acknowledged.get(key) ?? [];
  const missing = promised.filter((batch) => !isHeld(batch));
  const lost = new Map<Loss['kind'], Loss>();
  for (const batch of missing) {
    const kind = cause.kind(batch);
    if (kind === null) {
      ghosts.breaches.push({
        invariant: 'acknowledged-records',
        at: cause.record.id,
        detail: `${key}: leader ${leader.brokerId} lacks the acknowledged record at offset ${batch.baseOffset}`,
      });
      break;
    }
    const { fromOffset, recordCount } = lost.get(kind) ?? { fromOffset: batch.baseOffset, recordCount: 0 };
    lost.set(kind, {
      at: cause.record.id,
      kind,
      partition: key,
      fromOffset,
      recordCount: recordCount + batch.endOffset - batch.baseOffset,
    });
  }
  ghosts.losses.push(...lost.values());
  if (missing.length > 0) ghosts.acknowledged.set(key, promised.filter(isHeld));
  const committed = ghosts.committed.get(key);
  if (committed?.every(isHeld) === false)
    ghosts.committed.set(
      key,
      committed.slice(
        0,
        committed.findIndex((batch) => !isHeld(batch)),
      ),
    );
}

/** Returns the fault that explains why a leader elected from the ISR lacks an acknowledged batch, or null. */
function explain(ghosts: Ghosts, leader: Replica, batch: ShadowBatch): Loss['kind'] | null {
  const key = partitionKey(leader);
  if (lostToOlderRule(ghosts, key, leader.brokerId, batch)) return 'truncation by an older rule';
  const cause = lostTo(ghosts.lostTails, key, leader.brokerId, batch);
  if (cause === null) return null;
  if (cause === 'corruption') return 'corruption on disk';
  const others = (ghosts.isr.get(key)?.isr ?? []).filter((id) => id !== leader.brokerId);
  const held = others.some(
    (id) => batchAt(shadowLog(ghosts.logs, id, leader.topic, leader.partition), batch.baseOffset)?.crc === batch.crc,
  );
  return held ? 'power cut of a replica counted in sync' : 'power cut of every in-sync copy';
}
