import { incrementSequence } from '../protocol/record-batch.ts';
import { partitionKey, type Invariant } from './invariant.ts';
import { replicaKey, type ShadowBatch } from './shadow-logs.ts';

/**
 * K4: in a leader's log the batches of an idempotent producer follow one another by their sequences, and none is there twice. A producer that the log does not
 * have may begin anywhere, as Kafka's broker takes what it cannot judge; a new epoch begins at 0.
 */
export function sequencesWithoutGaps(): Invariant {
  return {
    id: 'sequences-without-gaps',
    onTrace(record, ghosts) {
      const { event } = record;
      if (
        event.type !== 'RecordsAppended' ||
        event.role !== 'leader' ||
        event.producer === null ||
        event.producer.marker !== null
      )
        return;
      const { producerId, producerEpoch, baseSequence } = event.producer;
      // Offsets of a transaction are written by the coordinator, always with sequence 0, and nobody checks it (AppendOrigin.COORDINATOR).
      if (baseSequence < 0 || event.topic === '__consumer_offsets') return;
      const log = ghosts.logs.replicas.get(replicaKey(event.brokerId, event.topic, event.partition)) ?? [];
      const last = lastOf(log, producerId);
      const key = partitionKey(event);
      // What a cleaner has taken, the broker may have forgotten.
      if (last === null || last.producer === null || last.baseOffset < (ghosts.cleanedBelow.get(key) ?? 0)) return;
      const count = last.endOffset - last.baseOffset;
      const expected =
        last.producer.producerEpoch === producerEpoch && last.producer.marker === null
          ? incrementSequence(last.producer.baseSequence, count)
          : 0;
      const isAfterMarker = last.producer.marker !== null && last.producer.producerEpoch === producerEpoch;
      if (baseSequence === expected || isAfterMarker) return;
      const detail = `${key}: producer ${producerId} in epoch ${producerEpoch} wrote sequence ${baseSequence} at offset ${event.baseOffset}, expected ${expected}`;
      ghosts.breaches.push({ invariant: 'sequences-without-gaps', at: record.id, detail });
    },
  };
}

/** The producer's batch before the one that was just appended. */
function lastOf(log: readonly ShadowBatch[], producerId: number): ShadowBatch | null {
  for (let i = log.length - 2; i >= 0; i--) {
    const batch = log[i];
    if (batch?.producer?.producerId === producerId) return batch;
  }
  return null;
}
