import { innerMap } from './inner-map.ts';
import { exemptRewritten } from './client-view.ts';
import { partitionKey, type CheckerState, type Invariant } from './invariant.ts';
import { firstWithin, type ShadowBatch } from './shadow-logs.ts';
import { newTransactionOffsets, checkTransactionOffsets } from './transaction-offsets.ts';
import { newAtomicityState, checkAtomicity } from './transaction-atomicity.ts';
import { exempt } from './exemptions.ts';
import { exemptCleaned } from './cleaned-below.ts';

/**
 * Checks that a `read_committed` consumer receives exactly the non-transactional and committed records in its offset
 * range. A restarted broker treats a transaction as ended if its log has the marker, even above the high watermark,
 * because the producer snapshot does not track unreplicated transactions. Exactly-once delivery also needs correct
 * markers, so this checks transaction atomicity and transactional offsets too.
 */
export function readCommitted(): Invariant {
  /** The log end offset of each replica when its broker last started. */
  const endAtStart = new Map<string, Map<number, number>>();
  const atomicity = newAtomicityState();
  const offsets = newTransactionOffsets();
  return {
    id: 'read-committed',
    partitionTables: [endAtStart, atomicity.markerEnds],
    events: [
      'GroupDeleted',
      'OffsetsRemoved',
      'LeaderElected',
      'BecameLeader',
      'ProcessStarting',
      'BrokerStarting',
      'ProducerReplaced',
      'MetadataUpdated',
      'TransactionBegun',
      'TransactionCommitted',
      'TransactionAborted',
      'TransactionOffsetsSent',
      'TransactionStateChanged',
      'RecordsAcknowledged',
      'RecordsFailed',
      'RecordsAppended',
      'RecordsConsumed',
      'HighWatermarkAdvanced',
      'OffsetsCommitted',
      'GroupLoaded',
    ],
    onTrace(record, checkerState) {
      const { event } = record;
      const torn = checkAtomicity(atomicity, record, checkerState);
      const uncounted = checkTransactionOffsets(offsets, event, checkerState);
      if (torn !== null) checkerState.violations.push({ invariant: 'read-committed', at: record.id, detail: torn });
      // A coordinator that has lost records may abort what was committed, or assign an epoch again. A partition where
      // that epoch has an open transaction is not added to the new one, and gets no marker (UnifiedLog.hasOngoingTransaction).
      if (uncounted !== null && !exempt(checkerState, { 'lost-commits': atomicity.hasLostDecisions }))
        checkerState.violations.push({ invariant: 'read-committed', at: record.id, detail: uncounted });
      if (event.type === 'BrokerStarting') recordStart(endAtStart, event.brokerId, checkerState);
      if (event.type !== 'RecordsConsumed' || event.isolation !== 'read_committed') return;
      const key = partitionKey(event);
      const committed = checkerState.committed.get(key) ?? [];
      // A deposed leader can still commit a marker, which the current leader may not have committed yet.
      const beyond = (): readonly ShadowBatch[] => [
        ...(checkerState.committedLate.get(key) ?? []).slice().sort((a, b) => a.baseOffset - b.baseOffset),
        ...loadedAtStart(endAtStart, key, checkerState),
      ];
      const visible = visibleCount(committed, event, beyond);
      if (visible === null || event.values.length === visible) return;
      if (exemptCleaned(checkerState, key, event.baseOffset) || exemptRewritten(checkerState, event)) return;
      const detail = `${event.client} was given ${event.values.length} records of ${key} between ${event.baseOffset} and ${event.nextOffset}, of which ${visible} are committed`;
      checkerState.violations.push({ invariant: 'read-committed', at: record.id, detail });
    },
  };
}

function recordStart(endAtStart: Map<string, Map<number, number>>, brokerId: number, checkerState: CheckerState): void {
  for (const [key, replicas] of checkerState.logs.partitions) {
    const log = replicas.get(brokerId);
    if (log !== undefined) innerMap(endAtStart, key).set(brokerId, log.at(-1)?.endOffset ?? 0);
  }
}

/** Returns the batches that any replica had at its broker's start and still has. */
function loadedAtStart(
  endAtStart: ReadonlyMap<string, ReadonlyMap<number, number>>,
  partition: string,
  { logs }: CheckerState,
): readonly ShadowBatch[] {
  return [...(endAtStart.get(partition) ?? [])].flatMap(([brokerId, end]) =>
    (logs.partitions.get(partition)?.get(brokerId) ?? []).filter((batch) => batch.endOffset <= end),
  );
}

/**
 * Counts the records visible to `read_committed` in a range, or returns null if the checker lacks part of it. `beyond`
 * returns the batches outside the committed log whose markers also count.
 */
function visibleCount(
  log: readonly ShadowBatch[],
  range: { readonly baseOffset: number; readonly nextOffset: number },
  beyond: () => readonly ShadowBatch[],
): number | null {
  let count = 0;
  let covered = range.baseOffset;
  const first = firstWithin(log, range.baseOffset);
  for (let i = first; i < log.length; i++) {
    const batch = log[i] as ShadowBatch;
    if (batch.baseOffset >= range.nextOffset) break;
    if (batch.baseOffset > covered) return null;
    const end = Math.min(batch.endOffset, range.nextOffset);
    const isMarker = batch.producer !== null && batch.producer.marker !== null;
    if (
      !isMarker &&
      (batch.producer === null ||
        !batch.producer.isTransactional ||
        (outcomeOf(log, i) ??
          outcomeOf([batch, ...beyond().filter((other) => other.baseOffset >= batch.endOffset)], 0)) === 'COMMIT')
    )
      count += end - covered;
    covered = end;
  }
  return covered < range.nextOffset ? null : count;
}

/** Returns the outcome of a batch's transaction from its producer's next marker, or null. */
export function outcomeOf(log: readonly ShadowBatch[], at: number): 'COMMIT' | 'ABORT' | null {
  const producerId = log[at]?.producer?.producerId;
  for (let i = at + 1; i < log.length; i++) {
    const other = log[i]?.producer ?? null;
    if (other !== null && other.producerId === producerId && other.marker !== null) return other.marker;
  }
  return null;
}
