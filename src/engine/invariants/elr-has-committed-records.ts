import { type Invariant, partitionKey } from './invariant.ts';
import { missingCommittedBatch } from './isr-has-committed-records.ts';
import { parsePartitionName } from '../kernel/partition-name.ts';

/**
 * Checks that each eligible leader replica has the last committed batch, and by log matching all others (KIP-966). It is
 * checked when the ELR changes, and when the high watermark advances. A batch that a disk has lost is exempt.
 */
export function elrHasCommittedRecords(): Invariant {
  const elrs = new Map<string, readonly number[]>();
  return {
    id: 'elr-has-committed-records',
    events: ['TopicDeleted', 'ElrChanged', 'HighWatermarkAdvanced'],
    onTrace({ id, event }, checkerState) {
      if (event.type === 'TopicDeleted')
        for (const key of elrs.keys()) if (parsePartitionName(key).topic === event.topic) elrs.delete(key);
      if (event.type === 'ElrChanged') {
        if (event.elr.length === 0) elrs.delete(partitionKey(event));
        else elrs.set(partitionKey(event), event.elr);
      } else if (elrs.size === 0 || event.type !== 'HighWatermarkAdvanced' || event.role !== 'leader') return;
      const key = partitionKey(event);
      for (const brokerId of elrs.get(key) ?? []) {
        const batch = missingCommittedBatch(checkerState, event, brokerId);
        if (batch === null) continue;
        const detail = `${key}: broker ${brokerId} is in the ELR but lacks the committed record at offset ${batch.baseOffset}`;
        checkerState.violations.push({ invariant: 'elr-has-committed-records', at: id, detail });
      }
    },
  };
}
