import { partitionKey, type Invariant } from './invariant.ts';

/**
 * Checks that a consumer never receives a record at or above the response's high watermark, or above the highest that
 * any leader reached.
 */
export function consumersBelowHighWatermark(): Invariant {
  return {
    id: 'consumers-below-high-watermark',
    events: ['HighWatermarkAdvanced', 'BecameLeader', 'RecordsConsumed'],
    onTrace(record, checkerState) {
      const { event } = record;
      if (event.type === 'HighWatermarkAdvanced' || event.type === 'BecameLeader') {
        const key = partitionKey(event);
        checkerState.highWatermarks.set(key, Math.max(checkerState.highWatermarks.get(key) ?? 0, event.highWatermark));
      }
      if (event.type !== 'RecordsConsumed') return;
      const key = partitionKey(event);
      const bound = checkerState.highWatermarks.get(key) ?? 0;
      if (event.nextOffset > event.highWatermark || event.nextOffset > bound) {
        checkerState.violations.push({
          invariant: 'consumers-below-high-watermark',
          at: record.id,
          detail: `${event.client} was given ${key} up to ${event.nextOffset}, high watermark ${Math.min(event.highWatermark, bound)}`,
        });
      }
    },
  };
}
