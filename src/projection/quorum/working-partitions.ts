import { diagnosisOf } from '../diagnosis/diagnose.ts';
import { brokerById, replicaOn, shownPartitions } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import type { MetadataView, PartitionKey, PartitionView, View } from '../view.ts';

/** A `failing` partition can be read, but acknowledges no write with acks=all. An `offline` one has no working leader. */
type Service = 'writable' | 'failing' | 'offline';

/** Returns the user's partitions by what they can still do, without those that are still being created. */
export function workingPartitionsOf(view: View): Readonly<Record<Service, readonly PartitionKey[]>> {
  const keys: Record<Service, PartitionKey[]> = { writable: [], failing: [], offline: [] };
  for (const row of shownPartitions(view.partitions, null).filter(({ leader }) => leader !== null)) {
    const isOffline = diagnosisOf(row, view).kind === 'unavailable';
    keys[isOffline ? 'offline' : isWritable(view, row) ? 'writable' : 'failing'].push(row.key);
  }
  return keys;
}

/** A restarted member of the ISR fetches nothing until it has received the leader's id from a controller. */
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
