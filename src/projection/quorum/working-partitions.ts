import { diagnosisOf } from '../diagnosis/diagnose.ts';
import { brokerById, replicaOn, shownPartitions } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import type { MetadataView, PartitionKey, PartitionView, View } from '../view.ts';

/** Returns the user's partitions by whether they acknowledge writes with acks=all. */
export function workingPartitionsOf(view: View): Readonly<Record<'writable' | 'failing', readonly PartitionKey[]>> {
  const rows = shownPartitions(view.partitions, null).filter(({ leader }) => leader !== null);
  const keys = (wanted: boolean): PartitionKey[] =>
    rows.filter((row) => isWritable(view, row) === wanted).map(({ key }) => key);
  return { writable: keys(true), failing: keys(false) };
}

/** A restarted member of the ISR fetches nothing until a controller has told it who the leader is. */
function isWritable(view: View, partition: PartitionView): boolean {
  const { key, isr, leader } = partition;
  const diagnosis = diagnosisOf(partition, view);
  return (
    (diagnosis.kind === 'healthy' || diagnosis.kind === 'underReplicated') &&
    diagnosis.acceptsWrites &&
    [...isr, ...(replicaOn(brokerById(view, leader), key)?.isr ?? [])].every(
      (id) => id === leader || replicaOn(brokerById(view, id), key)?.leader === leader,
    )
  );
}

/** Returns the number of partitions, including internal ones, whose stored leader is not a live broker. */
export const leaderlessCountOf = memoize(
  (partitions: View['partitions'], { liveBrokers }: MetadataView): number =>
    partitions.filter(({ leader }) => !liveBrokers.includes(leader ?? -1)).length,
);
