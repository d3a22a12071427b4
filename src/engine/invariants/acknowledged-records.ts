import { cleanedBelow } from './cleaned-below.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type CheckerState, type Invariant, type Loss } from './invariant.ts';
import { lossCause } from './lost-tails.ts';
import { lostToLegacyTruncation } from './legacy-truncation.ts';
import { batchAt, shadowLog, type ShadowBatch } from './shadow-logs.ts';

/**
 * Checks that every later leader has each record acknowledged with acks=all. If an unclean election, a power cut or
 * disk corruption explains a missing record, it is recorded as a loss instead and no longer expected.
 */
export function acknowledgedRecords(): Invariant {
  return {
    id: 'acknowledged-records',
    onTrace(record, checkerState) {
      const { event } = record;
      switch (event.type) {
        case 'RecordsAcknowledged':
          if (event.acks === -1) remember(checkerState, event, record);
          return;
        case 'LeaderElected':
          if (event.strategy !== 'unclean') return;
          checkerState.unclean.add(partitionKey(event));
          return dropMissing(
            checkerState,
            { ...event, brokerId: event.leader },
            { record, kind: () => 'unclean election' },
          );
        case 'BecameLeader':
          // A stale LeaderAndIsr can still make a broker the leader of an old epoch, which is not checked.
          if (event.leaderEpoch < (checkerState.isr.get(partitionKey(event))?.leaderEpoch ?? 0)) return;
          return dropMissing(checkerState, event, { record, kind: (batch) => explain(checkerState, event, batch) });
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
  checkerState: CheckerState,
  event: { topic: string; partition: number; baseOffset: number },
  record: TraceRecord,
): void {
  const key = partitionKey(event);
  const batch =
    batchAt(checkerState.committed.get(key) ?? [], event.baseOffset) ??
    checkerState.committedLate
      .get(key)
      ?.find((one) => one.baseOffset <= event.baseOffset && event.baseOffset < one.endOffset);
  if (batch !== undefined) {
    const list = checkerState.acknowledged.get(key);
    if (list === undefined) checkerState.acknowledged.set(key, [batch]);
    else list.push(batch);
  } else if (!checkerState.unclean.has(key) && !isTrimmed(checkerState, key, event.baseOffset)) {
    checkerState.violations.push({
      invariant: 'acknowledged-records',
      at: record.id,
      detail: `${key}: the record at offset ${event.baseOffset} was acknowledged with acks=all, and no leader had committed it`,
    });
  }
}

function isTrimmed({ committed }: CheckerState, key: string, offset: number): boolean {
  return offset < (committed.get(key)?.[0]?.baseOffset ?? 0);
}

/**
 * Records the acknowledged batches that a leader lacks as a loss, or as a violation if no fault explains it. Its log is
 * the reference from then on.
 */
function dropMissing(
  checkerState: CheckerState,
  leader: Replica,
  cause: { readonly record: TraceRecord; readonly kind: (batch: ShadowBatch) => Loss['kind'] | null },
): void {
  const key = partitionKey(leader);
  const log = shadowLog(checkerState.logs, leader.brokerId, leader.topic, leader.partition);
  const from = cleanedBelow(checkerState, key);
  const isHeld = (batch: ShadowBatch): boolean =>
    batch.baseOffset < from || batchAt(log, batch.baseOffset)?.crc === batch.crc;
  const expected = checkerState.acknowledged.get(key) ?? [];
  const missing = expected.filter((batch) => !isHeld(batch));
  const lost = new Map<Loss['kind'], Loss>();
  for (const batch of missing) {
    const kind = cause.kind(batch);
    if (kind === null) {
      checkerState.violations.push({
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
  checkerState.losses.push(...lost.values());
  if (missing.length > 0) checkerState.acknowledged.set(key, expected.filter(isHeld));
  const committed = checkerState.committed.get(key);
  if (committed?.every(isHeld) === false)
    checkerState.committed.set(
      key,
      committed.slice(
        0,
        committed.findIndex((batch) => !isHeld(batch)),
      ),
    );
}

/** Returns the fault that explains why a leader elected from the ISR lacks an acknowledged batch, or null. */
function explain(checkerState: CheckerState, leader: Replica, batch: ShadowBatch): Loss['kind'] | null {
  const key = partitionKey(leader);
  if (lostToLegacyTruncation(checkerState, key, leader.brokerId, batch)) return 'truncation by an older rule';
  const cause = lossCause(checkerState.lostTails, key, leader.brokerId, batch);
  if (cause === null) return null;
  if (cause === 'corruption') return 'corruption on disk';
  const others = (checkerState.isr.get(key)?.isr ?? []).filter((id) => id !== leader.brokerId);
  const held = others.some(
    (id) =>
      batchAt(shadowLog(checkerState.logs, id, leader.topic, leader.partition), batch.baseOffset)?.crc === batch.crc,
  );
  return held ? 'power cut of a replica counted in sync' : 'power cut of every in-sync copy';
}
