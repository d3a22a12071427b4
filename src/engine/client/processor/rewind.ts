import { assignFields } from '../../kernel/mutable.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import { copyConsumed, type Work } from '../consumer/state/consumer-state.ts';
import { putPartition, seekTo } from '../consumer/state/put-partition.ts';
import type { Batch } from './processor-state.ts';

/**
 * Moves the partitions of a failed batch back to their committed offsets. One that has none returns to its first record
 * of the batch, because `auto.offset.reset=latest` would skip it.
 */
export function rewindToCommitted(consumer: Work, { records }: Batch): void {
  const client = consumer.state.config.clientId;
  for (const part of mapValues(consumer.state.partitions)) {
    const { topic, partition } = part;
    const offset = records.find((record) => record.topic === topic && record.partition === partition)?.offset;
    if (offset === undefined) continue;
    if (part.committed === null) {
      seekTo(consumer, part, offset);
      consumer.scope.effects.push({
        type: 'trace',
        event: { type: 'PositionReset', client, topic, partition, offset, cause: 'seek', reason: 'seek' },
      });
    } else
      putPartition(
        consumer,
        assignFields(copyConsumed(part), { status: 'needsCommitted', position: null, fetched: null }),
      );
  }
}
