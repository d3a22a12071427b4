import { mapGet, mapHas } from '../kernel/persistent-map.ts';
import { assignTopicId } from '../log/close.ts';
import type { LogState } from '../log/log-state.ts';
import { ZERO_UUID } from '../protocol/codec.ts';
import type { ErrorName } from '../protocol/errors.ts';
import {
  getPartition,
  isOffline,
  enqueueCoordinatorEvent,
  partitionKey,
  putPartition,
  requirePartition,
  type BrokerState,
} from './state/broker-state.ts';
import type { BrokerScope } from './contract/contract.ts';
import { isCoordinatorTopic, SHARE_STATE_TOPIC } from './metadata/internal-topics.ts';
import { refreshFetchers } from './fetcher/replica-fetcher.ts';
import { markOffline } from './replication/log-dir-failure.ts';
import { openLog } from './logs/log-manager.ts';
import { startHighWatermarkCheckpoint } from './tasks.ts';
import { becomeFollower } from './replication/become-follower.ts';
import { becomeLeader } from './replication/become-leader.ts';
import { newPartition, type Partition, NO_LEADER } from './partition/partition.ts';
import type { PartitionStateChange, MetadataDelta } from '../metadata/metadata-delta.ts';
import { updateWithinEpoch, becomeLeaderless } from './replication/update-role.ts';

/** Returns whether applying the change would create a log, for which the broker needs the topic's configs. */
export function needsNewLog(state: BrokerState, { topic, partition, replicas }: PartitionStateChange): boolean {
  const key = partitionKey(topic, partition);
  return (
    replicas.includes(state.identity.brokerId) &&
    !mapHas(state.partitions, key) &&
    !mapHas(state.idleLogs, key) &&
    !isOffline(state, key)
  );
}

/**
 * Applies new partition states and returns one error for each (ReplicaManager.becomeLeaderOrFollower). Unless the delta
 * has all changes, a state whose leader epoch is not new is rejected. All new leaders are set up first, then all new followers, and then idle fetchers
 * stop.
 */
export function applyPartitionStates(
  state: BrokerState,
  { partitionStates: changes = [], hasAllChanges = false }: MetadataDelta,
  scope: BrokerScope,
): { readonly state: BrokerState; readonly errors: readonly ErrorName[] } {
  const work: RoleChanges = { leaders: [], followers: [], hasAllChanges };
  let next = state;
  const errors = changes.map((change) => {
    let error = validatePartitionState(next, change, work);
    if (error === null) ({ state: next, error } = hostReplica(next, change, work, scope));
    return error ?? 'NONE';
  });
  next = changeRoles(next, work, scope);
  return { state: refreshFetchers(startHighWatermarkCheckpoint(next, scope), scope), errors };
}

interface RoleChanges {
  readonly hasAllChanges: boolean;
  readonly leaders: { readonly key: string; readonly change: PartitionStateChange }[];
  readonly followers: { readonly key: string; readonly change: PartitionStateChange }[];
}

/** Returns the error for one partition's state, or null if it is a valid update for a replica on this broker. */
function validatePartitionState(
  state: BrokerState,
  change: PartitionStateChange,
  { hasAllChanges }: RoleChanges,
): ErrorName | null {
  const { topic, topicId } = change;
  const key = partitionKey(topic, change.partition);
  if (isOffline(state, key)) return 'KAFKA_STORAGE_ERROR';
  const partition = getPartition(state, key);
  // A log left over from a deleted topic does not belong to the recreated one (Partition.topicId also checks
  // LogManager).
  const knownId = (partition?.log ?? mapGet(state.idleLogs, key))?.topicId ?? null;
  if (knownId !== null && topicId !== ZERO_UUID && knownId !== topicId) return 'INCONSISTENT_TOPIC_ID';
  if (partition !== null && !hasAllChanges && change.leaderEpoch <= partition.leaderEpoch)
    return 'STALE_CONTROLLER_EPOCH';
  return change.replicas.includes(state.identity.brokerId) ? null : 'UNKNOWN_TOPIC_OR_PARTITION';
}

/**
 * Opens the log of a newly hosted replica and assigns its topic id. This fails if the log may be in a failed log dir.
 */
function hostReplica(
  state: BrokerState,
  change: PartitionStateChange,
  work: RoleChanges,
  scope: BrokerScope,
): { readonly state: BrokerState; readonly error: ErrorName | null } {
  const { topic, topicId } = change;
  const key = partitionKey(topic, change.partition);
  const hosted = getPartition(state, key);
  const opened =
    hosted === null
      ? openLog(state, { topic, partition: change.partition, isNew: change.isNew }, scope)
      : { state, log: hosted.log };
  if (opened === null) return { state: markOffline(state, key), error: 'KAFKA_STORAGE_ERROR' };
  const partition: Partition = {
    ...(hosted ?? newPartition(opened.log)),
    log: withTopicId(opened.log, topicId, scope),
  };
  (change.leader === state.identity.brokerId ? work.leaders : work.followers).push({ key, change });
  return { state: putPartition(opened.state, partition), error: null };
}

function withTopicId(log: LogState, topicId: string, scope: BrokerScope): LogState {
  return topicId === ZERO_UUID ? log : assignTopicId(log, topicId, scope).log;
}

function changeRoles(
  state: BrokerState,
  { leaders, followers, hasAllChanges }: RoleChanges,
  scope: BrokerScope,
): BrokerState {
  let next = state;
  for (const { key, change } of [...leaders, ...followers]) {
    const partition = getPartition(next, key);
    if (partition === null) continue;
    let changeRole = change.leader === state.identity.brokerId ? becomeLeader : becomeFollower;
    if (hasAllChanges && change.leaderEpoch === partition.leaderEpoch) changeRole = updateWithinEpoch;
    else if (hasAllChanges && change.leader === NO_LEADER) changeRole = becomeLeaderless;
    next = notifyRoleChange(changeRole(next, partition, change, scope), partition, hasAllChanges);
  }
  return next;
}

/**
 * Notifies the coordinators when this broker gains or loses leadership of a coordinator partition
 * (RequestHandlerHelper.onLeadershipChange). A delta with all changes may span another broker's leadership, so there a new
 * leader epoch makes the coordinator load the partition again.
 */
function notifyRoleChange(state: BrokerState, before: Partition, hasAllChanges: boolean): BrokerState {
  const { key, topic, partition } = before;
  if (!isCoordinatorTopic(topic) || (topic === SHARE_STATE_TOPIC && state.features.release === '3.9')) return state;
  const { role, leaderEpoch } = requirePartition(state, key);
  if (role.kind === before.role.kind && !(hasAllChanges && leaderEpoch !== before.leaderEpoch)) return state;
  const resigned =
    before.role.kind === 'leader'
      ? enqueueCoordinatorEvent(state, { type: 'resigned', topic, partition, leaderEpoch })
      : state;
  return role.kind === 'leader'
    ? enqueueCoordinatorEvent(resigned, { type: 'elected', topic, partition, leaderEpoch })
    : resigned;
}
