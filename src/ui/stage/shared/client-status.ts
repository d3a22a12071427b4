import type { PositionView, ConsumerView } from '../../../projection/machines-view.ts';
import { idRanges } from '../../../projection/narration/format.ts';
import type { View, ProcessView } from '../../../projection/view.ts';

/**
 * Returns ever shorter labels for a consumer's partitions: `orders-0–2,5`, `P0–2,5` (single topic only), `×4`. The list
 * is empty if it has none.
 */
export function partitionTexts(positions: readonly Pick<PositionView, 'key'>[]): readonly string[] {
  const keys = positions.map(({ key }) => key).sort(BY_NUMBER.compare);
  const topic = keys[0]?.replace(/\d+$/, '');
  if (topic === undefined) return [];
  const numbers = keys.map((key) => Number(key.replace(topic, '')));
  const ranges = idRanges(numbers).replaceAll(' ', '');
  return [...(numbers.includes(NaN) ? [keys.join(', ')] : [topic + ranges, `P${ranges}`]), `×${keys.length}`];
}

const BY_NUMBER = new Intl.Collator('en', { numeric: true });
/** Longer than a producer's retry backoff. */
const RECENT_US = 3_000_000;

/** Returns the Kafka error with which a producer's records were recently rejected or failed, or null. */
export function recentProduceError(
  { events, nowUs }: Pick<View, 'events' | 'nowUs'>,
  producer: string,
  acks = -1,
): string | null {
  for (let i = events.length - 1; i >= 0; i--) {
    const entry = events[i];
    if (entry === undefined || entry.atUs < nowUs - RECENT_US) break;
    const { event } = entry;
    // With acks=0, no response tells the producer of a rejection.
    if (acks !== 0 && event.type === 'RequestRefused' && event.api === 'Produce' && event.from === producer)
      return event.error;
    // A timeout is no rejection. The card counts the records that it made fail.
    if (event.type === 'RecordsFailed' && event.client === producer && event.error !== 'TimeoutException')
      return event.error;
  }
  return null;
}

/** Checks whether the group is rebalancing, according to its coordinator. */
export function rebalances({ groups }: Pick<View, 'groups'>, group: string | null): boolean {
  return groups.some(
    ({ groupId, state }) => groupId === group && state !== 'Stable' && state !== 'Empty' && state !== 'Dead',
  );
}

/** Returns a consumer's process state. It counts as paused or stopping once its application has called pause() or close(). */
export function consumerStateOf({ process, application }: ConsumerView): ProcessView {
  if (process !== 'running') return process;
  return application.status === 'closing' ? 'stopping' : application.isPaused ? 'paused' : process;
}
