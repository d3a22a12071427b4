import { assignFields } from '../../kernel/mutable.ts';
import { mapDelete, mapGet } from '../../kernel/persistent-map.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import {
  copyBroker,
  getPartition,
  isOffline,
  enqueueCoordinatorEvent,
  partitionKey,
  type BrokerState,
} from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { isCoordinatorTopic } from '../metadata/internal-topics.ts';
import { removeFromFetchers } from '../fetcher/replica-fetcher.ts';
import { removeFromCleaner } from '../logs/log-cleaner.ts';
import { deleteLogLater } from '../logs/log-deletion.ts';
import { rewriteCheckpoints } from '../logs/checkpoints.ts';
import { completeAfterRoleChange } from '../purgatory/completion.ts';
import type { StoppedReplica } from '../../metadata/metadata-delta.ts';

/**
 * Stops fetching for the replicas, completes their delayed operations and deletes the logs that are marked
 * (ReplicaManager.stopReplicas). Returns one error for each replica.
 */
export function stopReplicas(
  state: BrokerState,
  replicas: readonly StoppedReplica[],
  scope: BrokerScope,
): { readonly state: BrokerState; readonly errors: readonly ErrorName[] } {
  const accepted = replicas.filter((replica) => validateStop(state, replica) === null);
  let next = removeFromFetchers(
    state,
    accepted.map(({ topic, partition }) => partitionKey(topic, partition)),
  );
  let anyDeleted = false;
  const errors = replicas.map((replica) => {
    const error = validateStop(next, replica);
    if (error !== null) return error;
    next = stopPartition(next, replica, scope);
    const { topic, partition, leaderEpoch, deleted } = replica;
    if (deleted && isCoordinatorTopic(topic))
      next = enqueueCoordinatorEvent(next, { type: 'resigned', topic, partition, leaderEpoch });
    anyDeleted ||= deleted;
    return 'NONE';
  });
  return { state: anyDeleted ? rewriteCheckpoints(next, scope) : next, errors };
}

function validateStop(state: BrokerState, { topic, partition, leaderEpoch }: StoppedReplica): ErrorName | null {
  const key = partitionKey(topic, partition);
  if (isOffline(state, key)) return 'KAFKA_STORAGE_ERROR';
  const hosted = getPartition(state, key);
  return hosted !== null && leaderEpoch !== null && leaderEpoch < hosted.leaderEpoch ? 'FENCED_LEADER_EPOCH' : null;
}

function stopPartition(state: BrokerState, stop: StoppedReplica, scope: BrokerScope): BrokerState {
  const { topic, partition, deleted } = stop;
  const key = partitionKey(topic, partition);
  const hosted = getPartition(state, key);
  const log = hosted?.log ?? mapGet(state.idleLogs, key);
  if (log !== undefined)
    scope.effects.push({
      type: 'trace',
      event: { type: 'ReplicaStopped', brokerId: state.identity.brokerId, topic, partition, deleted },
    });
  let next = deleted ? removeFromCleaner(state, key, scope) : state;
  if (deleted)
    next = assignFields(copyBroker(next), {
      partitions: mapDelete(next.partitions, key),
      idleLogs: mapDelete(next.idleLogs, key),
    });
  next = completeAfterRoleChange(next, key, scope);
  if (!deleted || log === undefined) return next;
  next = deleteLogLater(next, log, scope);
  return assignFields(copyBroker(next), { logsById: mapDelete(next.logsById, String(log.logId)) });
}
