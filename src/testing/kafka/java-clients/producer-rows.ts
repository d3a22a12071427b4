import type { ProducerSpec } from '../../../engine/world/command-fields.ts';
import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { eventsOf, type ClientEvent, type Row } from './row.ts';

/** Adds the producer `p`, which writes to the topic `t`. It has no workload unless one is given. */
function producer(configs: ProducerSpec['configs'], workload: Partial<ProducerSpec> = {}): TimedCommand {
  const config = { configs, topic: 't', recordsPerSecond: 0, keyCount: 0, valueBytes: 0, ...workload };
  return { atMs: 0, command: { type: 'addProducer', name: 'p', config } };
}

/** Returns how many records each partition has acknowledged. */
function countsByPartition(events: readonly ClientEvent[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { partition, values } of eventsOf(events, 'RecordsAcknowledged'))
    counts[partition] = (counts[partition] ?? 0) + values.length;
  return counts;
}

export const PRODUCER_ROWS: readonly Row[] = [
  {
    name: 'producer: records with one key go to one partition',
    topics: [{ topic: 't', partitionCount: 4 }],
    script: [producer({}, { recordsPerSecond: 10, recordCount: 8, keyCount: 1 })],
    untilMs: 6000,
    outcome: countsByPartition,
    expected: { 1: 8 },
  },
];
