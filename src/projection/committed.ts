import type { Offset } from '../engine/kernel/units.ts';
import { brokerById, partitionsByKey, replicaOn } from './lookup.ts';
import type { PartitionKey, ReplicaView, View } from './view.ts';

/** Returns the offset below which a partition's records are committed, whether or not it has a leader. */
export function highWatermarkOf(view: Pick<View, 'commits' | 'partitions' | 'brokers'>, key: PartitionKey): Offset {
  const leader = brokerById(view, partitionsByKey(view.partitions).get(key)?.leader ?? null);
  return (view.commits.find((row) => row.key === key) ?? replicaOn(leader, key))?.highWatermark ?? 0;
}

/** Returns the offset below which a replica's records are committed, whether or not its broker knows that. */
export function committedOffsetOf(replica: Pick<ReplicaView, 'committedOffset' | 'highWatermark'>): Offset {
  return replica.committedOffset ?? replica.highWatermark;
}
