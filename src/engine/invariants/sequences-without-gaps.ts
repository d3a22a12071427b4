import { incrementSequence } from '../protocol/record-batch.ts';
import { partitionKey, type Invariant } from './invariant.ts';
import { shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { exemptCleaned } from './cleaned-below.ts';

/**
 * Checks that an idempotent producer's batches have contiguous sequences without duplicates in a leader's log. A new
 * epoch starts at 0, and an older one is fenced. An unknown producer may start anywhere, as in Kafka.
 */
export function sequencesWithoutGaps(): Invariant {
  return {
    id: 'sequences-without-gaps',
    events: ['RecordsAppended'],
    onTrace(record, checkerState) {
      const { event } = record;
      if (
        event.type !== 'RecordsAppended' ||
        event.role !== 'leader' ||
        event.producer === null ||
        event.producer.marker !== null
      )
        return;
      const { producerId, producerEpoch, baseSequence } = event.producer;
      // The coordinator writes transactional offsets with sequence 0, which is not validated
      // (AppendOrigin.COORDINATOR).
      if (baseSequence < 0 || event.topic === '__consumer_offsets') return;
      const log = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition);
      const last = lastOf(log, producerId);
      const key = partitionKey(event);
      if (last === null || last.producer === null) return;
      const count = last.endOffset - last.baseOffset;
      const expected =
        last.producer.producerEpoch === producerEpoch && last.producer.marker === null
          ? incrementSequence(last.producer.baseSequence, count)
          : 0;
      const isAfterMarker = last.producer.marker !== null && last.producer.producerEpoch === producerEpoch;
      const isFenced = producerEpoch < last.producer.producerEpoch;
      if (!isFenced && (baseSequence === expected || isAfterMarker)) return;
      // The broker may have no producer state for cleaned records.
      if (exemptCleaned(checkerState, key, last.baseOffset)) return;
      const detail = isFenced
        ? `${key}: producer ${producerId} wrote offset ${event.baseOffset} in epoch ${producerEpoch}, after epoch ${last.producer.producerEpoch}`
        : `${key}: producer ${producerId} in epoch ${producerEpoch} wrote sequence ${baseSequence} at offset ${event.baseOffset}, expected ${expected}`;
      checkerState.violations.push({ invariant: 'sequences-without-gaps', at: record.id, detail });
    },
  };
}

/** Returns the producer's batch before the one that was just appended. */
function lastOf(log: readonly ShadowBatch[], producerId: number): ShadowBatch | null {
  for (let i = log.length - 2; i >= 0; i--) {
    const batch = log[i];
    if (batch?.producer?.producerId === producerId) return batch;
  }
  return null;
}
