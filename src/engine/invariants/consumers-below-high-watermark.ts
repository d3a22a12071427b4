import { partitionKey, type Invariant } from './invariant.ts';

/**
 * Checks that a consumer never receives a record at or above the response's high watermark, or above the highest that
 * any leader reached.
 */
export function consumersBelowHighWatermark(): Invariant {
  return {
    id: 'consumers-below-high-watermark',
    onTrace(record, ghosts) {
      const { event } = record;
      if (event.type === 'HighWatermarkAdvanced' || event.type === 'BecameLeader') {
        const key = partitionKey(event);
        ghosts.highWatermarks.set(key, Math.max(ghosts.highWatermarks.get(key) ?? 0, event.highWatermark));
      }
      if (event.type !== 'RecordsConsumed') return;
      const key = partitionKey(event);
      const bound = ghosts.highWatermarks.get(key) ?? 0;
      if (event.nextOffset > event.highWatermark || event.nextOffset > bound) {
        ghosts.breaches.push({
          invariant: 'consumers-below-high-watermark',
          at: record.id,
          detail: `${event.client} was given ${key} up to ${event.nextOffset}, high watermark ${Math.min(event.highWatermark, bound)}`,
        });
      }
    },
  };
}
