import type { LaneRecord } from '../focus/lanes-view.ts';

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
