import type { ClientsView, ClientsWatch } from '../../projection/clients/panel-view.ts';
import type { MetricsDelta } from '../../projection/metrics/metrics-view.ts';
import type { AccumulatorView, BatchView } from '../../projection/producer/producer-view.ts';

const SAMPLES = 48;
const NOW_US = 24_000_000;

function batch(id: number, recordCount: number, baseSequence: number | null): BatchView {
  return {
    id,
    recordCount,
    sizeBytes: 61 + recordCount * 40,
    bufferBytes: 400,
    createdUs: NOW_US - 200_000,
    attempts: 0,
    notBeforeUs: 0,
    baseSequence,
  };
}

function accumulator(key: string, leader: number, batches: readonly BatchView[]): AccumulatorView {
  const sequences = { next: 18, lastAcked: 16, lastAckedOffset: 16, isUnresolved: false };
  return { key, leader, batches, isSticky: key === 'orders-1', isMuted: false, sequences };
}

/** A producer in the midst of its work, and a record on its way. */
export function fixtureClientsPanel({ producer, record }: ClientsWatch): ClientsView {
  return {
    producer:
      producer === null
        ? null
        : {
            host: producer,
            batchSizeBytes: 400,
            lingerMs: 400,
            memoryBytes: 33_554_432,
            usedBytes: 1200,
            maxInFlight: 5,
            blockedCount: 0,
            blockedSinceUs: null,
            partitions: [
              accumulator('orders-0', 2, [batch(9, 2, null)]),
              accumulator('orders-1', 3, [batch(8, 7, null), batch(10, 1, null)]),
              accumulator('orders-2', 2, []),
            ],
            requests: [{ brokerId: 2, batches: [{ key: 'orders-0', ...batch(7, 1, 17) }] }],
            producerId: { producerId: 1000, producerEpoch: 0 },
            transaction: null,
          },
    workload: producer === null ? null : { topic: 'orders', recordsPerSecond: 2, keyCount: 6, valueBytes: 24 },
    rebalance: null,
    delivery: null,
    journey:
      record === null
        ? null
        : {
            key: 'orders-0',
            offset: 16,
            steps: [
              { type: 'handedOver', client: 'producer-1', atUs: 20_000_000 },
              { type: 'sent', client: 'producer-1', broker: 'b2', recordCount: 1, attempt: 0, atUs: 20_100_000 },
              { type: 'appended', broker: 'b2', role: 'leader', atUs: 20_400_000 },
            ],
            isForgotten: false,
            transaction: null,
          },
  };
}

/** Each series a gentle wave of its own. */
export function fixtureMetrics(series: readonly string[]): MetricsDelta {
  const timesUs = Array.from({ length: SAMPLES }, (_, i) => NOW_US - (SAMPLES - 1 - i) * 500_000);
  const wave = (name: string): number[] =>
    timesUs.map((_, i) => 4 + (name.length % 5) + Math.round(3 * Math.sin((i + name.length) / 5)));
  return { first: 0, from: 0, timesUs, series: Object.fromEntries(series.map((name) => [name, wave(name)])) };
}
