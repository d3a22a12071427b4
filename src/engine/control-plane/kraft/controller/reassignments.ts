import { type ControllerOperation, type ApiError, apiError, NO_API_ERROR } from './controller-state.ts';
import type {
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsRequestReassignablePartition,
} from '../../../protocol/generated/alter-partition-reassignments-request.ts';
import {
  type AlterPartitionReassignmentsResponse,
  alterPartitionReassignmentsResponse,
} from '../../../protocol/generated/alter-partition-reassignments-response.ts';
import {
  topicNamed,
  findPartitionState,
  type TopicPartitionState,
  isReassigning,
  partitionsWhere,
} from '../image/metadata-image.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { manualAssignmentError } from './placement.ts';
import { changePartition, electionForTopic } from './partition-change.ts';
import type { ListPartitionReassignmentsRequest } from '../../../protocol/generated/list-partition-reassignments-request.ts';
import {
  type ListPartitionReassignmentsResponse,
  listPartitionReassignmentsResponse,
} from '../../../protocol/generated/list-partition-reassignments-response.ts';

/** Starts or cancels reassignments. The AlterPartition request that brings the last new replica in sync completes one. */
export function alterReassignments(
  operation: ControllerOperation,
  { topics, allowReplicationFactorChange }: AlterPartitionReassignmentsRequest,
): AlterPartitionReassignmentsResponse {
  const alter = (
    name: string,
    { partitionIndex, replicas }: AlterPartitionReassignmentsRequestReassignablePartition,
  ): ApiError => {
    const topic = topicNamed(operation.image, name);
    const partition = findPartitionState(topic, partitionIndex);
    if (partition === undefined)
      return apiError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        topic === undefined
          ? `Unable to find a topic named ${name}.`
          : `Unable to find partition ${name}:${partitionIndex}.`,
      );
    if (replicas === null) return cancelReassignment(operation, partition);
    const problem = manualAssignmentError(operation.image, replicas, null);
    if (problem !== null) return problem;
    const replicationFactor = partition.state.replicas.length - partition.state.removingReplicas.length;
    if (!allowReplicationFactorChange && replicas.length !== replicationFactor)
      return apiError(
        'INVALID_REPLICATION_FACTOR',
        `The replication factor is changed from ${replicationFactor} to ${replicas.length}`,
      );
    return startReassignment(operation, partition, replicas);
  };
  const responses = topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map((target) => ({ partitionIndex: target.partitionIndex, ...alter(name, target) })),
  }));
  return alterPartitionReassignmentsResponse({ errorMessage: null, allowReplicationFactorChange, responses });
}

function startReassignment(
  operation: ControllerOperation,
  partition: TopicPartitionState,
  target: readonly BrokerId[],
): ApiError {
  const { state } = partition;
  const difference = (a: readonly BrokerId[], b: readonly BrokerId[]): BrokerId[] =>
    a.filter((replica) => !b.includes(replica)).sort((x, y) => x - y);
  const removingReplicas = difference(state.replicas, target);
  const added = difference(target, state.replicas);
  // `Simplified:` when a reassignment replaces another, Kafka keeps the old list of replicas to remove if there are no new ones.
  const addingReplicas = added.length > 0 ? added : state.addingReplicas.filter((replica) => target.includes(replica));
  changePartition(operation, partition, {
    replicas: [...target, ...removingReplicas],
    addingReplicas,
    removingReplicas,
  });
  return NO_API_ERROR;
}

/** Drops the replicas that were being added. The others keep the order that the reassignment gave them (PartitionReassignmentRevert). */
function cancelReassignment(operation: ControllerOperation, partition: TopicPartitionState): ApiError {
  const { state, topic } = partition;
  if (!isReassigning(state)) return apiError('NO_REASSIGNMENT_IN_PROGRESS', null);
  const isOriginal = (replica: BrokerId): boolean => !state.addingReplicas.includes(replica);
  const replicas = state.replicas.filter(isOriginal);
  const isr = state.isr.filter(isOriginal);
  const election = electionForTopic(operation, topic.name);
  if (isr.length === 0 && election !== 'unclean')
    return apiError(
      'INVALID_REPLICA_ASSIGNMENT',
      `Unable to revert partition assignment for ${topic.name}:${partition.partition} because it would require an unclean leader election.`,
    );
  changePartition(operation, partition, {
    replicas,
    isr: isr.length === 0 ? replicas.slice(0, 1) : isr,
    addingReplicas: [],
    removingReplicas: [],
    election,
  });
  return NO_API_ERROR;
}

export function listOngoingReassignments(
  { image }: ControllerOperation,
  request: ListPartitionReassignmentsRequest,
): ListPartitionReassignmentsResponse {
  const isRequested = ({ topic, partition }: TopicPartitionState): boolean =>
    request.topics?.some(({ name, partitionIndexes }) => name === topic.name && partitionIndexes.includes(partition)) ??
    true;
  const ongoing = partitionsWhere(image, isReassigning).filter(isRequested);
  const topics = [...new Set(ongoing.map(({ topic }) => topic))].map((topic) => ({
    name: topic.name,
    partitions: ongoing
      .filter((partition) => partition.topic === topic)
      .map(({ partition, state: { replicas, addingReplicas, removingReplicas } }) => ({
        partitionIndex: partition,
        replicas,
        addingReplicas,
        removingReplicas,
      })),
  }));
  return listPartitionReassignmentsResponse({ errorMessage: null, topics });
}
