import { cleanedBelow, exemptCleaned } from './cleaned-below.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type CheckerState, type EventOf, type Invariant, type Loss } from './invariant.ts';
import { lossCause, wasLostOnlyToPowerCut, wasTruncated } from './lost-tails.ts';
import { flushesEveryRecord } from './requested-configs.ts';
import { lostToLegacyTruncation, usesLegacyTruncation } from './legacy-truncation.ts';
import { isRecreated } from './topic-identities.ts';
import { trimOldest } from './trim.ts';
import { batchAt, copyOfBatch, shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { exempt } from './exemptions.ts';

/**
 * Checks that every later leader has each record acknowledged with acks=all. If an unclean election, a power cut or
 * disk corruption explains a missing record, it is recorded as a loss instead and no longer expected. With
 * `flush.messages=1`, a power cut explains nothing.
 */
export function acknowledgedRecords(): Invariant {
  /** The CRC that the producer sent, by the CRC of each batch that its leader changed. */
  const sentCrcs = new Map<number, number>();
  /** The batches that a leader acknowledged after an unclean election had deposed it, per partition. */
  const deposed = new Map<string, ShadowBatch[]>();
  return {
    id: 'acknowledged-records',
    events: ['RecordsAcknowledged', 'RecordsAppended', 'LeaderElected', 'BecameLeader', 'LogTruncated'],
    partitionTables: [deposed],
    trim: () => trimOldest(sentCrcs),
    onTrace(record, checkerState) {
      const { event } = record;
      switch (event.type) {
        case 'RecordsAcknowledged':
          if (event.acks === -1) remember(checkerState, event, { record, sentCrcs, deposed });
          return;
        case 'LogTruncated':
          return dropDeposed(checkerState, event, { record, deposed });
        case 'RecordsAppended':
          if (event.sentCrc !== event.batchCrc) sentCrcs.set(event.batchCrc, event.sentCrc);
          return;
        case 'LeaderElected':
          if (checkerState.states.election !== 'permittedUnclean') return;
          return dropMissing(
            checkerState,
            { ...event, brokerId: event.leader },
            { record, kind: () => 'unclean election' },
          );
        case 'BecameLeader':
          // A stale LeaderAndIsr can still make a broker the leader of an old epoch, which is not checked.
          if (event.leaderEpoch < (checkerState.isr.get(partitionKey(event))?.leaderEpoch ?? 0)) return;
          if (
            event.logEndOffset < (checkerState.highWatermarks.get(partitionKey(event)) ?? 0) &&
            exemptLoss(checkerState, event)
          )
            checkerState.lostCommitted.add(partitionKey(event));
          return dropMissing(checkerState, event, {
            record,
            // A replica may still truncate its log as a follower after it has been elected.
            kind: (batch) =>
              checkerState.states.election === 'permittedUnclean' ||
              checkerState.unclean.get(partitionKey(event)) === event.leaderEpoch
                ? 'unclean election'
                : explain(checkerState, event, batch),
          });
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

interface Observation {
  readonly record: TraceRecord;
  readonly deposed: Map<string, ShadowBatch[]>;
}

function remember(
  checkerState: CheckerState,
  event: EventOf<'RecordsAcknowledged'>,
  { record, sentCrcs, deposed }: Observation & { readonly sentCrcs: ReadonlyMap<number, number> },
): void {
  const key = partitionKey(event);
  const isSent = (batch: ShadowBatch | null): boolean =>
    batch?.baseOffset === event.baseOffset &&
    (batch.crc === event.sentCrc ||
      sentCrcs.get(batch.crc) === event.sentCrc ||
      (batch.producer !== null &&
        batch.producer.producerId === event.sequence?.producerId &&
        batch.producer.baseSequence === event.sequence.baseSequence));
  const committed = batchAt(checkerState.committed.get(key) ?? [], event.baseOffset);
  const batch = isSent(committed) ? committed : (checkerState.committedLate.get(key)?.find(isSent) ?? null);
  // The acknowledgement may belong to another topic with the same name.
  if (
    batch === null &&
    committed !== null &&
    exempt(checkerState, { 'recreated-topic': isRecreated(checkerState, event.topic) })
  )
    return;
  if (batch !== null) {
    const isDeposed =
      batch !== committed &&
      exempt(checkerState, { 'unclean-election': batch.leaderEpoch < (checkerState.unclean.get(key) ?? 0) });
    const lists = isDeposed ? deposed : checkerState.acknowledged;
    const list = lists.get(key);
    if (list === undefined) lists.set(key, [batch]);
    else list.push(batch);
  } else if (
    !exempt(checkerState, {
      'cleaned-offsets': isTrimmed(checkerState, key, event.baseOffset),
      'injected-error': committed?.producer?.isTransactional === true && checkerState.misledProducers.has(record.host),
    }) &&
    !exemptLoss(checkerState, event)
  ) {
    checkerState.violations.push({
      invariant: 'acknowledged-records',
      at: record.id,
      detail: `${key}: the record at offset ${event.baseOffset} was acknowledged with acks=all, and no leader had committed it`,
    });
  }
}

/** Records a loss when a deposed leader truncates what it has acknowledged. */
function dropDeposed(checkerState: CheckerState, replica: Replica, { record, deposed }: Observation): void {
  const partition = partitionKey(replica);
  const batches = deposed.get(partition) ?? [];
  const lost = batches.filter((batch) => wasTruncated(checkerState.lostTails, partition, replica.brokerId, batch));
  if (lost[0] === undefined) return;
  deposed.set(
    partition,
    batches.filter((batch) => !lost.includes(batch)),
  );
  const recordCount = lost.reduce((sum, batch) => sum + batch.endOffset - batch.baseOffset, 0);
  const fromOffset = lost[0].baseOffset;
  checkerState.losses.push({ at: record.id, kind: 'unclean election', partition, fromOffset, recordCount });
}

/** Returns whether a fault may have removed a committed batch while its acknowledgement was in flight. */
function exemptLoss(checkerState: CheckerState, part: Omit<Replica, 'brokerId'>): boolean {
  return exempt(checkerState, {
    'unclean-election': checkerState.unclean.has(partitionKey(part)),
    'lost-on-disk': checkerState.lostTails.lost.has(partitionKey(part)),
    'legacy-truncation': usesLegacyTruncation(checkerState.features),
  });
}

function isTrimmed(checkerState: CheckerState, key: string, offset: number): boolean {
  return offset < Math.max(cleanedBelow(checkerState, key), checkerState.committed.get(key)?.[0]?.baseOffset ?? 0);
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
  const isHeld = (batch: ShadowBatch): boolean => {
    const own = copyOfBatch(log, batch);
    return own === null ? exemptCleaned(checkerState, key, batch.baseOffset) : !checkerState.lostTails.inGaps.has(own);
  };
  const expected = checkerState.acknowledged.get(key) ?? [];
  const missing = expected.filter((batch) => !isHeld(batch));
  const lost = new Map<Loss['kind'], Loss>();
  for (const batch of missing) {
    const kind = cause.kind(batch);
    if (kind === null || (kind !== 'unclean election' && wasLostDespiteFlush(checkerState, leader, batch))) {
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
  exempt(checkerState, { 'lost-commits': lost.size > 0 });
  if (missing.length > 0) checkerState.acknowledged.set(key, expected.filter(isHeld));
  const committed = checkerState.committed.get(key) ?? [];
  const first = committed.find((batch) => !isHeld(batch));
  if (first === undefined) return;
  checkerState.lostCommitted.add(key);
  checkerState.committed.set(key, committed.slice(0, committed.indexOf(first)));
  if (missing.length === 0 && !exempt(checkerState, { 'lost-commits': cause.kind(first) !== null }))
    checkerState.violations.push({
      invariant: 'committed-prefix',
      at: cause.record.id,
      detail: `${key}: leader ${leader.brokerId} lacks the committed record at offset ${first.baseOffset}`,
    });
}

/** Returns whether a power cut took an acknowledged batch from a replica that had to flush it before it counted. */
function wasLostDespiteFlush({ requested, lostTails }: CheckerState, replica: Replica, batch: ShadowBatch): boolean {
  return (
    flushesEveryRecord(requested, replica.topic) &&
    wasLostOnlyToPowerCut(lostTails, partitionKey(replica), replica.brokerId, batch)
  );
}

/** Returns the fault that explains why a leader elected from the ISR lacks an acknowledged batch, or null. */
function explain(checkerState: CheckerState, leader: Replica, batch: ShadowBatch): Loss['kind'] | null {
  const key = partitionKey(leader);
  if (lostToLegacyTruncation(checkerState, key, leader.brokerId, batch)) return 'truncation by an older rule';
  const cause = lossCause(checkerState.lostTails, key, leader.brokerId, batch);
  if (cause === null || cause === 'replaced disk') return cause;
  if (cause === 'corruption') return 'corruption on disk';
  const others = (checkerState.isr.get(key)?.isr ?? []).filter((id) => id !== leader.brokerId);
  const held = others.some(
    (id) => copyOfBatch(shadowLog(checkerState.logs, id, leader.topic, leader.partition), batch) !== null,
  );
  return held ? 'power cut of a replica counted in sync' : 'power cut of every in-sync copy';
}
