import type { Anomaly } from './anomaly.ts';
import type { SentBatch } from './sent-batch.ts';

/** Returns a batch with one record that was stored and acknowledged at once, unless `fields` say otherwise. */
export function sentBatch(index: number, fields: Partial<SentBatch> = {}): SentBatch {
  const { contents = [index] } = fields;
  return {
    index,
    clientId: 'shop',
    restartCount: 0,
    connection: 1,
    correlationId: index,
    brokerId: 1,
    topic: 'orders',
    partition: 'orders-0',
    acks: -1,
    producer: null,
    baseSequence: -1,
    transaction: null,
    keys: fields.keyValues ?? contents,
    keyValues: contents,
    contents,
    timestamps: contents,
    dateOffsetUs: 0,
    sentUs: 10 * index,
    endedUs: 10 * index + 5,
    error: 'NONE',
    append: { offset: 10 * index, leaderEpoch: 0, leaderships: [] },
    ...fields,
  };
}

/** Returns the number of records by kind of anomaly. */
export function countByKind(anomalies: readonly Anomaly[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { kind, count } of anomalies) counts[kind] = (counts[kind] ?? 0) + count;
  return counts;
}
