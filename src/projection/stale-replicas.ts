import { isDown, type ReplicaRow } from './leading-replica.ts';
import type { PartitionView } from './view.ts';

/** Returns whether a running replica acts on an older leader epoch, in which another broker was the leader. */
export function isStaleReplica({ broker, replica }: ReplicaRow, partition: PartitionView): boolean {
  const hasRole = replica.role === 'leader' || replica.role === 'follower';
  return (
    hasRole && !isDown(broker) && replica.leaderEpoch < partition.leaderEpoch && replica.leader !== partition.leader
  );
}

/** Returns whether a member of a stale leader's own ISR is in a later leader epoch, and so never fetches from it again. */
export function isAbandonedLeader({ replica: stale }: ReplicaRow, rows: readonly ReplicaRow[]): boolean {
  return rows.some(
    ({ broker, replica }) => stale.isr.includes(broker.brokerId) && replica.leaderEpoch > stale.leaderEpoch,
  );
}
