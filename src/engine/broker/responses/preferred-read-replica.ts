import type { BrokerId, Offset } from '../../kernel/units.ts';
import type { BrokerState } from '../state/broker-state.ts';
import { findBroker } from '../metadata/metadata-cache.ts';
import { lastCaughtUpMs, type FollowerReplica } from '../partition/follower-replica.ts';
import type { Partition } from '../partition/partition.ts';

export const NO_PREFERRED_REPLICA = -1;

/**
 * Returns the most caught-up in-sync replica in the consumer's rack that has the fetch offset. Returns -1 if there is
 * none or the leader is in that rack (ReplicaManager.findPreferredReadReplica, RackAwareReplicaSelector).
 */
export function findPreferredReadReplica(
  state: BrokerState,
  partition: Partition,
  consumer: { readonly rackId: string; readonly fetchOffset: Offset },
): BrokerId {
  const { role } = partition;
  const { rackId, fetchOffset } = consumer;
  if (role.kind !== 'leader' || rackId === '' || state.identity.rack === rackId) return NO_PREFERRED_REPLICA;
  let best: FollowerReplica | null = null;
  for (const follower of role.followers) {
    if (
      !role.committedIsr.includes(follower.brokerId) ||
      follower.logEndOffset < fetchOffset ||
      follower.logStartOffset > fetchOffset
    )
      continue;
    if (findBroker(state.metadata, follower.brokerId)?.rack !== rackId) continue;
    if (best === null || compareProgress(state, follower, best) > 0) best = follower;
  }
  return best === null ? NO_PREFERRED_REPLICA : best.brokerId;
}

/** Compares replicas by log end offset, then last caught-up time, then id (ReplicaView.comparator). */
function compareProgress(state: BrokerState, a: FollowerReplica, b: FollowerReplica): number {
  return (
    a.logEndOffset - b.logEndOffset ||
    lastCaughtUpMs(a, state.fetchSessions) - lastCaughtUpMs(b, state.fetchSessions) ||
    a.brokerId - b.brokerId
  );
}
