import { assignFields } from '../../kernel/mutable.ts';
import type { BrokerId } from '../../kernel/units.ts';
import { assignEpoch } from '../../log/log-state.ts';
import { putPartition, replicationContext, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { removeFromFetchers } from '../fetcher/replica-fetcher.ts';
import { completeAllOperations } from '../purgatory/completion.ts';
import { newFollowerReplica, resetForNewEpoch, type FollowerReplica } from '../partition/follower-replica.ts';
import { maybeIncrementLeaderHighWatermark } from '../partition/high-watermark.ts';
import {
  copyPartition,
  findFollower,
  replicaTraceFields,
  topicIdText,
  type LeaderRole,
  type Partition,
} from '../partition/partition.ts';
import type { PartitionStateChange } from '../../metadata/metadata-delta.ts';

/**
 * Makes the replica the leader without truncating (Partition.makeLeader). It starts the new epoch at the log end,
 * resets follower state and may advance the high watermark, because the ISR may contain only this replica. A stale
 * partition epoch is ignored.
 */
export function becomeLeader(
  state: BrokerState,
  partition: Partition,
  partitionState: PartitionStateChange,
  scope: BrokerScope,
): BrokerState {
  const stopped = removeFromFetchers(state, [partition.key]);
  if (partitionState.partitionEpoch < partition.partitionEpoch) return stopped;
  const { brokerId } = state.identity;
  const log = assignEpoch(partition.log, partitionState.leaderEpoch, partition.log.logEndOffset, scope);
  const role: LeaderRole = {
    kind: 'leader',
    committedIsr: partitionState.isr,
    pendingIsr: null,
    epochStartOffset: log.logEndOffset,
    followers: followersOf(partition, partitionState, { brokerId, nowMs: scope.context.nowMs }),
  };
  const led: Partition = assignFields(copyPartition(partition), { ...assignmentOf(partitionState), log, role });
  const { logEndOffset, highWatermark } = led.log;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'BecameLeader',
      ...replicaTraceFields(led, brokerId),
      topicId: topicIdText(led),
      leaderEpoch: partitionState.leaderEpoch,
      isr: partitionState.isr,
      logEndOffset,
      highWatermark,
    },
  });
  const advanced = maybeIncrementLeaderHighWatermark(led, replicationContext(state), scope);
  const next = putPartition(stopped, advanced);
  return advanced === led ? next : completeAllOperations(next, partition.key, scope);
}

/**
 * Builds the follower states. A re-elected leader keeps the known log end offsets, while a new leader starts without
 * them.
 */
function followersOf(
  partition: Partition,
  partitionState: PartitionStateChange,
  at: { readonly brokerId: BrokerId; readonly nowMs: number },
): readonly FollowerReplica[] {
  const before = partition.role.kind === 'leader' ? partition.role : null;
  const leaderEndOffset = partition.log.logEndOffset;
  const followers: FollowerReplica[] = [];
  for (const replica of partitionState.replicas) {
    if (replica === at.brokerId) continue;
    const inSync = partitionState.isr.includes(replica);
    const known = before === null ? null : findFollower(before, replica);
    const epoch = { nowMs: at.nowMs, inSync, leaderEndOffset };
    if (before !== null) followers.push(resetForNewEpoch(known ?? newFollowerReplica(replica, 0), epoch));
    else followers.push(newFollowerReplica(replica, inSync ? at.nowMs : 0));
  }
  return followers;
}

/** Extracts the LeaderAndIsr fields that apply to both leaders and followers. */
export function assignmentOf(
  partitionState: PartitionStateChange,
): Pick<
  Partition,
  'replicas' | 'addingReplicas' | 'removingReplicas' | 'leaderEpoch' | 'partitionEpoch' | 'controllerEpoch'
> {
  const { replicas, addingReplicas, removingReplicas, leaderEpoch, partitionEpoch, controllerEpoch } = partitionState;
  return { replicas, addingReplicas, removingReplicas, leaderEpoch, partitionEpoch, controllerEpoch };
}
