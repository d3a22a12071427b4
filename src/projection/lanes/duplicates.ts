import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { LaneRecord, LanesView } from '../focus/lanes-view.ts';

/** Maps the offset of each record that was stored again to the offset of the first. Aborted records do not count. */
export function duplicatesIn(records: readonly LaneRecord[]): ReadonlyMap<number, number> {
  const live = records.filter(({ transaction }) => transaction?.state !== 'aborted');
  return new Map(
    live.flatMap(({ offset, copyOf }) => {
      const first = live.find((one) => (one.copyOf ?? one.offset) === copyOf)?.offset ?? offset;
      return first < offset ? [[offset, first] as const] : [];
    }),
  );
}

/** Counts the records of a topic that retries have stored twice. A group processes both, at different offsets. */
export function copyCountOf(lanes: LanesView | undefined, topic: string): number {
  return (lanes?.copyCounts ?? [])
    .filter(({ key }) => parsePartitionName(key).topic === topic)
    .reduce((sum, { count }) => sum + count, 0);
}
