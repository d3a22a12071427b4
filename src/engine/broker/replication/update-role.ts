import { type BrokerState, putPartition, replicationContext } from '../state/broker-state.ts';
import {
  type Partition,
  copyPartition,
  findFollower,
  type LeaderRole,
  withRole,
  replicaTraceFields,
} from '../partition/partition.ts';
import type { PartitionStateChange } from '../../metadata/metadata-delta.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { assignmentOf } from './become-leader.ts';
import { newFollowerReplica } from '../partition/follower-replica.ts';
import { onIsrConfirmed } from './isr.ts';
import { completeAllOperations, completeAfterRoleChange } from '../purgatory/completion.ts';
import { maybeIncrementLeaderHighWatermark } from '../partition/high-watermark.ts';
import { removeFromFetchers } from '../fetcher/replica-fetcher.ts';

/**
 * Applies a partition state that keeps the leader epoch, such as a new ISR or the start of a reassignment. Fetching and the
 * leader's view of its followers continue (Partition.makeLeader and makeFollower in KRaft mode).
 */
export function updateWithinEpoch(
  state: BrokerState,
  before: Partition,
  change: PartitionStateChange,
  scope: BrokerScope,
): BrokerState {
  if (change.partitionEpoch < before.partitionEpoch) return state;
  const partition: Partition = assignFields(copyPartition(before), assignmentOf(change));
  if (partition.role.kind !== 'leader') return putPartition(state, partition);
  const known = partition.role;
  const followers = change.replicas
    .filter((replica) => replica !== change.leader)
    .map((replica) => findFollower(known, replica) ?? newFollowerReplica(replica, 0));
  const role: LeaderRole = { ...known, followers };
  // The response to AlterPartition may have brought this state already, and a later proposal is then still pending.
  if (change.partitionEpoch === before.partitionEpoch) return putPartition(state, withRole(partition, role));
  const { pendingIsr } = role;
  if (pendingIsr?.isr.length === change.isr.length && pendingIsr.isr.every((replica) => change.isr.includes(replica)))
    return onIsrConfirmed(state, partition, { role, pendingIsr, confirmed: change }, scope);
  const updated = withRole(partition, { ...role, committedIsr: change.isr, pendingIsr: null });
  return completeAllOperations(
    putPartition(state, maybeIncrementLeaderHighWatermark(updated, replicationContext(state), scope)),
    partition.key,
    scope,
  );
}

/** Stops leading or fetching a partition that has no leader. */
export function becomeLeaderless(
  state: BrokerState,
  partition: Partition,
  change: PartitionStateChange,
  scope: BrokerScope,
): BrokerState {
  if (partition.role.kind !== 'offline')
    scope.effects.push({
      type: 'trace',
      event: { type: 'ReplicaStopped', ...replicaTraceFields(partition, state.identity.brokerId), deleted: false },
    });
  const stopped: Partition = assignFields(copyPartition(partition), {
    ...assignmentOf(change),
    role: { kind: 'offline' },
  });
  return completeAfterRoleChange(
    removeFromFetchers(putPartition(state, stopped), [partition.key]),
    partition.key,
    scope,
  );
}
