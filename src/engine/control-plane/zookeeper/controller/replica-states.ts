import { mapDelete, mapGet, mapSet } from '../../../kernel/persistent-map.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { withoutReplica } from '../../../protocol/assignment.ts';
import { canTransition } from '../../../kernel/transition-table.ts';
import { REPLICA_TRANSITIONS, REPLICA_EVENTS, type ReplicaState } from './transitions.ts';
import { addLeaderAndIsr, addMetadata, addStop, sendBatch } from './request-batch.ts';
import {
  partitionOf,
  putPartition,
  registeredIds,
  replicaKey,
  replicasOn,
  runFirst,
  updateActive,
  type ActiveController,
  type ControlledPartition,
  type Work,
} from './state.ts';
import type { PartitionReplica, Task } from './steps.ts';

/**
 * Moves replicas to a state (ReplicaStateMachine) and sends the resulting requests as one batch. Invalid transitions
 * are skipped, as in Kafka, which only logs them.
 */
export function transitionReplicas(work: Work, { replicas, state }: Extract<Task, { type: 'replicasTo' }>): void {
  const { active } = work.state;
  if (active === null || replicas.length === 0) return;
  if (state === 'OfflineReplica') return runFirst(work, [...offlineTasksByBroker(replicas), { type: 'sendBatch' }]);
  for (const replica of replicas) {
    if (work.state.active !== null && isValidTransition(work.state.active, replica, state))
      transitionReplica(work, work.state.active, replica, state);
  }
  sendBatch(work);
}

/**
 * Moves all replicas on these brokers online or offline. Replicas of topics that are being deleted are not taken
 * offline here.
 */
export function transitionHostedReplicas(work: Work, { brokers, state }: Extract<Task, { type: 'hostedTo' }>): void {
  const { active } = work.state;
  if (active === null) return;
  const replicas = replicasOn(active, brokers).filter(
    (replica) => state === 'OnlineReplica' || !active.deleting.includes(topicOf(active, replica)),
  );
  transitionReplicas(work, { type: 'replicasTo', replicas, state });
}

function topicOf(active: ActiveController, replica: PartitionReplica): string {
  return partitionOf(active, replica.key)?.topic ?? '';
}

export function replicaStateOf(active: ActiveController, replica: PartitionReplica): ReplicaState {
  return mapGet(active.replicas, replicaKey(replica)) ?? 'NonExistentReplica';
}

function isValidTransition(active: ActiveController, replica: PartitionReplica, state: ReplicaState): boolean {
  return canTransition(REPLICA_TRANSITIONS, replicaStateOf(active, replica), REPLICA_EVENTS[state]);
}

function setReplicaState(work: Work, replica: PartitionReplica, state: ReplicaState): void {
  const { active } = work.state;
  if (active !== null) updateActive(work, { replicas: mapSet(active.replicas, replicaKey(replica), state) });
}

function transitionReplica(work: Work, active: ActiveController, replica: PartitionReplica, state: ReplicaState): void {
  const part = partitionOf(active, replica.key);
  if (part === undefined) return;
  const { brokerId } = replica;
  switch (state) {
    case 'NewReplica':
      // The current leader cannot move to NewReplica.
      if (part.leaderAndIsr?.leader === brokerId) return;
      if (part.leaderAndIsr !== null) addLeaderAndIsr(work, part, { brokers: [brokerId], isNew: true });
      return setReplicaState(work, replica, state);
    case 'OnlineReplica':
      if (replicaStateOf(active, replica) !== 'NewReplica')
        addLeaderAndIsr(work, part, { brokers: [brokerId], isNew: false });
      return setReplicaState(work, replica, state);
    case 'ReplicaDeletionStarted':
      addStop(work, brokerId, part, true);
      return setReplicaState(work, replica, state);
    case 'NonExistentReplica':
      return removeReplica(work, active, part, replica);
    default:
      return setReplicaState(work, replica, state);
  }
}

/** Removes a replica from the controller's state. */
function removeReplica(
  work: Work,
  active: ActiveController,
  part: ControlledPartition,
  replica: PartitionReplica,
): void {
  updateActive(work, { replicas: mapDelete(active.replicas, replicaKey(replica)) });
  putPartition(work, { ...part, ...withoutReplica(part, replica.brokerId) });
}

function offlineTasksByBroker(replicas: readonly PartitionReplica[]): Task[] {
  const brokers = [...new Set(replicas.map((replica) => replica.brokerId))].sort((a, b) => a - b);
  return brokers.map((brokerId) => ({
    type: 'takeOffline',
    brokerId,
    keys: replicas.filter((replica) => replica.brokerId === brokerId).map((replica) => replica.key),
  }));
}

/**
 * Stops one broker's replicas and removes them from their ISRs. Partitions that have no state yet only get an
 * UpdateMetadata.
 */
export function takeOffline(work: Work, brokerId: BrokerId, keys: readonly string[]): void {
  const { active } = work.state;
  if (active === null) return;
  const parts = keys.flatMap((key) =>
    isValidTransition(active, { key, brokerId }, 'OfflineReplica') ? (partitionOf(active, key) ?? []) : [],
  );
  for (const part of parts) addStop(work, brokerId, part, false);
  const stateless = parts.filter((part) => part.leaderAndIsr === null);
  addMetadata(work, stateless.length > 0 ? registeredIds(active) : [], stateless);
  for (const part of stateless)
    setReplicaState(work, { key: `${part.topic}-${part.partition}`, brokerId }, 'OfflineReplica');
  const others = parts.filter((part) => part.leaderAndIsr !== null).map((part) => `${part.topic}-${part.partition}`);
  if (others.length > 0)
    runFirst(work, [{ type: 'changeStates', keys: others, change: { type: 'removeReplica', brokerId } }]);
}
