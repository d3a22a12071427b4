import { assignFields } from '../../kernel/mutable.ts';
import { NO_EPOCH, type BrokerId } from '../../kernel/units.ts';
import { putPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { addToFetcher, removeFromFetchers } from '../fetcher/replica-fetcher.ts';
import { truncateReplica } from '../fetcher/truncation.ts';
import { nodeOf } from '../metadata/metadata-cache.ts';
import { completeAfterRoleChange } from '../purgatory/completion.ts';
import { assignmentOf } from './become-leader.ts';
import { copyPartition, leaderOf, replicaTraceFields, topicIdText, type Partition } from '../partition/partition.ts';
import type { PartitionStateChange } from '../../metadata/metadata-delta.ts';

/**
 * Makes the replica a follower, completes its delayed operations and starts fetching, even if only the leader epoch
 * changed (Partition.makeFollower, ReplicaManager.makeFollowers). If the leader is -1 or not alive in the metadata
 * cache, nothing changes, but the log exists so that its high watermark is checkpointed.
 */
export function becomeFollower(
  state: BrokerState,
  partition: Partition,
  partitionState: PartitionStateChange,
  scope: BrokerScope,
): BrokerState {
  const source = nodeOf(state.metadata, partitionState.leader);
  if (source === null || partitionState.partitionEpoch < partition.partitionEpoch) return state;
  const { brokerId } = state.identity;
  const following: Partition = assignFields(copyPartition(partition), {
    ...assignmentOf(partitionState),
    role: { kind: 'follower', leader: partitionState.leader },
  });
  const { logEndOffset } = partition.log;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'BecameFollower',
      ...replicaTraceFields(following, brokerId),
      topicId: topicIdText(following),
      leader: partitionState.leader,
      leaderEpoch: partitionState.leaderEpoch,
      logEndOffset,
    },
  });
  const updated = putPartition(state, following);
  // A new replica is in no fetcher, and searching them for each replica of a new topic would take quadratic time.
  const stopped = partition.leaderEpoch === NO_EPOCH ? updated : removeFromFetchers(updated, [partition.key]);
  const settled = completeAfterRoleChange(
    truncateForNewLeader(stopped, partition, partitionState.leader, scope),
    partition.key,
    scope,
  );
  return state.shuttingDown ? settled : addToFetcher(settled, requirePartition(settled, partition.key), source);
}

/**
 * Truncates to the high watermark on a leader change, as before KIP-101. This can drop committed records, because a
 * follower's high watermark lags the leader's by one fetch.
 */
function truncateForNewLeader(
  state: BrokerState,
  before: Partition,
  leader: BrokerId,
  scope: BrokerScope,
): BrokerState {
  if (state.features.truncation !== 'highWatermark' || leaderOf(before, state.identity.brokerId) === leader)
    return state;
  return truncateReplica(state, before.key, { to: before.log.highWatermark, reason: 'highWatermark' }, scope);
}
