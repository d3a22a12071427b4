import type { LaneRecord } from '../focus/lanes-view.ts';
import type { View } from '../view.ts';

/** Matches a sample value such as `order #1042`, which no other record of its producer has. */
export const SERIAL_VALUE = /^\p{L}+ (#[\d-]+) *$/u;

/** Several producers count from the same number, so their equal values are no duplicates. */
export function hasUniqueSamples({ configs }: View): boolean {
  return configs.clients.filter(({ kind }) => kind === 'producer').length <= 1;
}

/** Maps the offset of each record that was stored again, as after a retry, to the offset of the first. */
export function duplicatesIn(records: readonly LaneRecord[]): ReadonlyMap<number, number> {
  const unique = records.filter(
    ({ value, isMine, transaction }) => (isMine || SERIAL_VALUE.test(value ?? '')) && transaction?.state !== 'aborted',
  );
  return new Map(
    unique.flatMap(({ offset, key, value }) => {
      const first = unique.find((one) => one.key === key && one.value === value)?.offset ?? offset;
      return first < offset ? [[offset, first] as const] : [];
    }),
  );
}
