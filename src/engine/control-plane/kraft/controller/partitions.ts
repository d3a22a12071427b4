import { type ControllerOperation, type ApiError, apiError, NO_API_ERROR } from './controller-state.ts';
import type {
  AlterPartitionRequest,
  AlterPartitionRequestPartitionData,
  AlterPartitionRequestBrokerState,
} from '../../../protocol/generated/alter-partition-request.ts';
import {
  type AlterPartitionResponse,
  alterPartitionResponse,
  alterPartitionResponseTopicData,
  type AlterPartitionResponsePartitionData,
  alterPartitionResponsePartitionData,
} from '../../../protocol/generated/alter-partition-response.ts';
import { brokerEpochError } from './brokers.ts';
import { type BrokerId, type Uuid, type PartitionId, NO_EPOCH } from '../../../kernel/units.ts';
import { type ErrorName, errorCode } from '../../../protocol/errors.ts';
import {
  type TopicPartitionState,
  findPartitionState,
  type MetadataImage,
  type PartitionRegistration,
  isActiveBroker,
  registrationOf,
  topicsInOrder,
  topicNamed,
  partitionsWhere,
} from '../image/metadata-image.ts';
import { mapGet, mapHas } from '../../../kernel/persistent-map.ts';
import { changePartition, electionForTopic } from './partition-change.ts';
import { required } from '../../../kernel/assert.ts';
import type { ElectLeadersRequest } from '../../../protocol/generated/elect-leaders-request.ts';
import { type ElectLeadersResponse, electLeadersResponse } from '../../../protocol/generated/elect-leaders-response.ts';
import { arrayToList } from '../../../kernel/persistent-array.ts';
import { NO_LEADER } from '../../../broker/partition/partition.ts';

/** Applies the ISR changes that a leader proposes (ReplicationControlManager.alterPartition). */
export function alterPartitions(
  operation: ControllerOperation,
  request: AlterPartitionRequest,
): AlterPartitionResponse {
  const staleError = brokerEpochError(operation, request);
  if (staleError !== 0) return alterPartitionResponse({ errorCode: staleError });
  const topics = request.topics.map(({ topicId, partitions }) =>
    alterPartitionResponseTopicData({
      topicId,
      partitions: partitions.map((proposal) =>
        alterOnePartition(operation, { brokerId: request.brokerId, topicId }, proposal),
      ),
    }),
  );
  return alterPartitionResponse({ topics });
}

function alterOnePartition(
  operation: ControllerOperation,
  { brokerId, topicId }: { readonly brokerId: BrokerId; readonly topicId: Uuid },
  proposal: AlterPartitionRequestPartitionData,
): AlterPartitionResponsePartitionData {
  const { partitionIndex, leaderRecoveryState } = proposal;
  const refuse = (error: ErrorName): AlterPartitionResponsePartitionData =>
    alterPartitionResponsePartitionData({ partitionIndex, errorCode: errorCode(error) });
  const find = (): TopicPartitionState | undefined =>
    findPartitionState(mapGet(operation.image.topics, topicId), partitionIndex);
  const partition = find();
  if (partition === undefined)
    return refuse(mapHas(operation.image.topics, topicId) ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'UNKNOWN_TOPIC_ID');
  const error = validateProposal(operation.image, partition.state, brokerId, proposal);
  if (error !== null) return refuse(error);
  const proposed = proposal.newIsrWithEpochs.map((replica) => replica.brokerId);
  changePartition(operation, partition, {
    isr: proposed,
    leaderRecoveryState,
    election: electionForTopic(operation, partition.topic.name),
  });
  const { leader, isr, leaderEpoch, partitionEpoch } = required(find(), 'the partition that was changed').state;
  // The change may have completed a reassignment that removes the leader.
  if (leader !== brokerId) return refuse('NEW_LEADER_ELECTED');
  return alterPartitionResponsePartitionData({
    partitionIndex,
    leaderId: leader,
    isr,
    leaderEpoch,
    partitionEpoch,
    leaderRecoveryState,
  });
}

function validateProposal(
  image: MetadataImage,
  state: PartitionRegistration,
  brokerId: BrokerId,
  proposal: AlterPartitionRequestPartitionData,
): ErrorName | null {
  if (proposal.leaderEpoch > state.leaderEpoch || proposal.partitionEpoch > state.partitionEpoch)
    return 'NOT_CONTROLLER';
  if (proposal.leaderEpoch < state.leaderEpoch) return 'FENCED_LEADER_EPOCH';
  if (brokerId !== state.leader) return 'INVALID_REQUEST';
  if (proposal.partitionEpoch < state.partitionEpoch) return 'INVALID_UPDATE_VERSION';
  const isr = proposal.newIsrWithEpochs.map((replica) => replica.brokerId);
  if (!isr.includes(brokerId) || isr.some((replica) => !state.replicas.includes(replica))) return 'INVALID_REQUEST';
  // A broker that has restarted since the fetch that the leader saw may have lost those records (KIP-903).
  const isEligible = (replica: AlterPartitionRequestBrokerState): boolean =>
    isActiveBroker(image, replica.brokerId) &&
    (replica.brokerEpoch === NO_EPOCH || replica.brokerEpoch === registrationOf(image, replica.brokerId)?.brokerEpoch);
  return proposal.newIsrWithEpochs.every(isEligible) ? null : 'INELIGIBLE_REPLICA';
}

/** Runs preferred or unclean elections for the named partitions, or for all that need one (ReplicationControlManager.electLeaders). */
export function electRequestedLeaders(
  operation: ControllerOperation,
  { electionType, topicPartitions }: ElectLeadersRequest,
): ElectLeadersResponse {
  const election = (['preferred', 'unclean'] as const)[electionType];
  if (election === undefined) {
    const error = apiError('INVALID_REQUEST', `Unknown election type ${electionType}`);
    return electLeadersResponse({
      errorCode: error.errorCode,
      replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({ partitionId, ...error })),
      })),
    });
  }
  const requested =
    topicPartitions ??
    topicsInOrder(operation.image).map(({ name, partitions }) => ({
      topic: name,
      partitions: arrayToList(partitions).map((_, i) => i),
    }));
  const replicaElectionResults = requested.map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions
      .map((partitionId) => ({ partitionId, ...electOneLeader(operation, { topic, partitionId }, election) }))
      .filter((result) => topicPartitions !== null || result.errorCode !== errorCode('ELECTION_NOT_NEEDED')),
  }));
  return electLeadersResponse({ replicaElectionResults });
}

function electOneLeader(
  operation: ControllerOperation,
  named: { readonly topic: string; readonly partitionId: PartitionId },
  election: 'preferred' | 'unclean',
): ApiError {
  const topic = topicNamed(operation.image, named.topic);
  const partition = findPartitionState(topic, named.partitionId);
  if (partition === undefined)
    return apiError(
      'UNKNOWN_TOPIC_OR_PARTITION',
      topic === undefined
        ? `No such topic as ${named.topic}`
        : `No such partition as ${named.topic}-${named.partitionId}`,
    );
  const { leader, replicas } = partition.state;
  if (election === 'preferred' ? leader === replicas[0] : leader !== NO_LEADER) return apiError('ELECTION_NOT_NEEDED');
  if (changePartition(operation, partition, { election })) return NO_API_ERROR;
  return apiError(election === 'preferred' ? 'PREFERRED_LEADER_NOT_AVAILABLE' : 'ELIGIBLE_LEADERS_NOT_AVAILABLE');
}

/** Returns leadership to the preferred replicas that can take it (maybeBalancePartitionLeaders). */
export function balanceLeaders(operation: ControllerOperation): void {
  for (const partition of partitionsWhere(operation.image, ({ leader, replicas }) => leader !== replicas[0]))
    changePartition(operation, partition, { election: 'preferred' });
}

/** Elects leaders for the offline partitions that allow unclean elections (maybeElectUncleanLeaders). */
export function electUncleanLeaders(operation: ControllerOperation): void {
  for (const partition of partitionsWhere(operation.image, ({ leader }) => leader === NO_LEADER))
    if (electionForTopic(operation, partition.topic.name) === 'unclean')
      changePartition(operation, partition, { election: 'unclean' });
}
