import { type Invariant, partitionKey } from './invariant.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { batchAt, shadowLog } from './shadow-logs.ts';
import { lossCause } from './lost-tails.ts';

/**
 * Checks that each eligible leader replica has the last committed batch, and by log matching all others (KIP-966). It is
 * checked when the ELR changes, and when the high watermark advances. A batch that a disk has lost is exempt.
 */
export function elrHasCommittedRecords(): Invariant {
  const elrs = new Map<string, readonly number[]>();
  return {
    id: 'elr-has-committed-records',
    onTrace({ id, event }, checkerState) {
      if (event.type === 'TopicDeleted')
        for (const key of elrs.keys()) if (key.slice(0, key.lastIndexOf('-')) === event.topic) elrs.delete(key);
      if (event.type === 'ElrChanged') {
        if (event.elr.length === 0) elrs.delete(partitionKey(event));
        else elrs.set(partitionKey(event), event.elr);
      } else if (elrs.size === 0 || event.type !== 'HighWatermarkAdvanced' || event.role !== 'leader') return;
      const key = partitionKey(event);
      const batch = checkerState.committed.get(key)?.at(-1);
      if (batch === undefined || batch.baseOffset < cleanedBelow(checkerState, key)) return;
      for (const brokerId of elrs.get(key) ?? []) {
        if (
          batchAt(shadowLog(checkerState.logs, brokerId, event.topic, event.partition), batch.baseOffset)?.crc ===
          batch.crc
        )
          continue;
        if (lossCause(checkerState.lostTails, key, brokerId, batch) !== null) continue;
        const detail = `${key}: broker ${brokerId} is in the ELR but lacks the committed record at offset ${batch.baseOffset}`;
        checkerState.violations.push({ invariant: 'elr-has-committed-records', at: id, detail });
      }
    },
  };
}
