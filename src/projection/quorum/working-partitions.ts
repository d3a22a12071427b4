import { diagnosisOf } from '../diagnosis/diagnose.ts';
import { shownPartitions } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import type { MetadataView, PartitionKey, View } from '../view.ts';

/** Returns the user's partitions by whether they acknowledge writes with acks=all. */
export function workingPartitionsOf(view: View): Readonly<Record<'writable' | 'failing', readonly PartitionKey[]>> {
  const rows = shownPartitions(view.partitions, null).filter(({ leader }) => leader !== null);
  const keys = (isWritable: boolean): PartitionKey[] =>
    rows
      .filter((row) => ['healthy', 'underReplicated'].includes(diagnosisOf(row, view).kind) === isWritable)
      .map(({ key }) => key);
  return { writable: keys(true), failing: keys(false) };
}

/** Returns the number of partitions, including internal ones, whose stored leader is not a live broker. */
export const leaderlessCountOf = memoize(
  (partitions: View['partitions'], { liveBrokers }: MetadataView): number =>
    partitions.filter(({ leader }) => !liveBrokers.includes(leader ?? -1)).length,
);
