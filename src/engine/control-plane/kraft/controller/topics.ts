import type { BrokerId, PartitionId, Uuid } from '../../../kernel/units.ts';
import {
  type ControllerOperation,
  apiError,
  writeRecord,
  type ApiError,
  clusterConfigs,
  NO_API_ERROR,
} from './controller-state.ts';
import type {
  CreateTopicsRequest,
  CreateTopicsRequestCreatableTopic,
} from '../../../protocol/generated/create-topics-request.ts';
import {
  type CreateTopicsResponse,
  createTopicsResponseCreatableTopicResult,
  createTopicsResponse,
} from '../../../protocol/generated/create-topics-response.ts';
import { randomUuid } from '../../../kernel/random.ts';
import { newRecord } from '../records/metadata-record.ts';
import { writeConfigChanges } from './configs.ts';
import { TOPIC_RESOURCE } from '../../../broker/configs/alter-configs.ts';
import {
  brokerConfigSources,
  type MetadataImage,
  isActiveBroker,
  topicNamed,
  type TopicRegistration,
} from '../image/metadata-image.ts';
import { describeTopicConfigs, CONFIG_SOURCES } from '../../../configs/describe-configs.ts';
import type { ConfigTexts } from '../../../configs/config-def.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';
import { mapHas, mapKeys, mapGet } from '../../../kernel/persistent-map.ts';
import { validateTopicName, collides, hasCollisionChars } from '../../../broker/metadata/topic-name.ts';
import { validateTopicConfigs } from '../../../log/log-config.ts';
import { placeStriped, manualAssignmentError } from './placement.ts';
import { required } from '../../../kernel/assert.ts';
import { defaultDirectory } from './partition-change.ts';
import type {
  CreatePartitionsRequest,
  CreatePartitionsRequestCreatePartitionsTopic,
} from '../../../protocol/generated/create-partitions-request.ts';
import {
  type CreatePartitionsResponse,
  createPartitionsResponse,
} from '../../../protocol/generated/create-partitions-response.ts';
import { arrayGet } from '../../../kernel/persistent-array.ts';
import type { DeleteTopicsRequest } from '../../../protocol/generated/delete-topics-request.ts';
import { type DeleteTopicsResponse, deleteTopicsResponse } from '../../../protocol/generated/delete-topics-response.ts';
import { flagConfig } from '../../../configs/effective-configs.ts';
import { ZERO_UUID } from '../../../protocol/codec.ts';
import { distinctBy, duplicatesOf } from '../../../kernel/duplicates.ts';
import { partitionLimitError } from '../../../protocol/replica-placement.ts';

type Placement = readonly (readonly BrokerId[])[];

const MAX_PARTITIONS_PER_REQUEST = 10_000;

/** Creates topics with their configs and partitions (ReplicationControlManager.createTopics). */
export function createRequestedTopics(
  operation: ControllerOperation,
  request: CreateTopicsRequest,
): CreateTopicsResponse {
  const { topics, validateOnly } = request;
  const requestError = creationRequestError(operation, request);
  // Kafka compares each name with the topics that existed before the request.
  const before = { ...operation };
  const duplicates = duplicatesOf(topics.map(({ name }) => name));
  const results = distinctBy(topics, ({ name }) => name).map((topic) => {
    const { name } = topic;
    const configs = Object.fromEntries(topic.configs.map((config) => [config.name, config.value ?? '']));
    const placement = duplicates.has(name)
      ? apiError('INVALID_REQUEST', 'Duplicate topic name.')
      : (requestError ?? newTopicError(before, topic, configs) ?? placeNewTopic(operation, topic));
    if ('errorCode' in placement) return createTopicsResponseCreatableTopicResult({ name, ...placement });
    const topicId = randomUuid(() => operation.scope.context.draw('topic-id'));
    if (!validateOnly) {
      writeRecord(operation, newRecord('TopicRecord', { name, topicId }));
      writeConfigChanges(operation, { resourceType: TOPIC_RESOURCE, resourceName: name }, Object.entries(configs));
      writeNewPartitions(operation, topicId, placement);
    }
    const sources = brokerConfigSources(operation.image, '', operation.config.config.texts);
    return createTopicsResponseCreatableTopicResult({
      name,
      topicId,
      errorMessage: null,
      numPartitions: placement.length,
      replicationFactor: placement[0]?.length ?? 0,
      configs: describeTopicConfigs(configs, sources).map((config) => ({
        name: config.name,
        value: config.value,
        readOnly: config.readOnly,
        configSource: CONFIG_SOURCES.indexOf(config.source),
        isSensitive: config.sensitive,
      })),
    });
  });
  return createTopicsResponse({ topics: results });
}

/** Returns the error that fails all topics: a deadline that has already passed, or too many partitions in total. */
function creationRequestError(
  { config }: ControllerOperation,
  { topics, timeoutMs }: CreateTopicsRequest,
): ApiError | null {
  if (timeoutMs <= 0) return apiError('REQUEST_TIMED_OUT');
  let total = 0;
  for (const { assignments, numPartitions } of topics)
    if (assignments.length > 0) total += assignments.length;
    else total += numPartitions === -1 ? config.config.numPartitions : Math.max(0, numPartitions);
  return total > MAX_PARTITIONS_PER_REQUEST
    ? apiError('POLICY_VIOLATION', 'Excessively large number of partitions per request.')
    : null;
}

function newTopicError(
  operation: ControllerOperation,
  topic: CreateTopicsRequestCreatableTopic,
  configs: ConfigTexts,
): ApiError | null {
  const { name } = topic;
  const { topicIds } = operation.image;
  if (name === METADATA_TOPIC)
    return apiError('INVALID_REQUEST', `Creation of internal topic ${METADATA_TOPIC} is prohibited.`);
  if (mapHas(topicIds, name)) return apiError('TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists.`);
  const invalidName = validateTopicName(name);
  if (invalidName !== null) return apiError('INVALID_TOPIC_EXCEPTION', invalidName);
  const colliding = hasCollisionChars(name) ? mapKeys(topicIds).find((other) => collides(other, name)) : undefined;
  if (colliding !== undefined)
    return apiError('INVALID_TOPIC_EXCEPTION', `Topic '${name}' collides with existing topic: ${colliding}`);
  const nulls = topic.configs.filter(({ value }) => value === null).map((config) => config.name);
  if (nulls.length > 0)
    return apiError('INVALID_CONFIG', `Null value not supported for topic configs: ${nulls.join(',')}`);
  const invalid = validateTopicConfigs(configs, clusterConfigs(operation));
  return invalid === null ? null : apiError(invalid.error, invalid.message);
}

function placeNewTopic(
  operation: ControllerOperation,
  { assignments, numPartitions, replicationFactor }: CreateTopicsRequestCreatableTopic,
): Placement | ApiError {
  if (assignments.length > 0) {
    if (replicationFactor !== -1 || numPartitions !== -1)
      return apiError(
        'INVALID_REQUEST',
        `A manual partition assignment was specified, but ${replicationFactor === -1 ? 'numPartitions' : 'replication factor'} was not set to -1.`,
      );
    const sorted = assignments.slice().sort((a, b) => a.partitionIndex - b.partitionIndex);
    const placement = checkManualPlacement(operation.image, sorted, {
      firstPartition: 0,
      replicationFactor: sorted[0]?.brokerIds.length ?? 0,
    });
    if ('errorCode' in placement) return placement;
    return sorted.some(({ partitionIndex }, i) => partitionIndex !== i)
      ? apiError('INVALID_REPLICA_ASSIGNMENT', 'partitions should be a consecutive 0-based integer sequence')
      : placement;
  }
  if (replicationFactor < -1 || replicationFactor === 0)
    return apiError(
      'INVALID_REPLICATION_FACTOR',
      'Replication factor must be larger than 0, or -1 to use the default value.',
    );
  if (numPartitions < -1 || numPartitions === 0)
    return apiError('INVALID_PARTITIONS', 'Number of partitions was set to an invalid non-positive value.');
  const defaults = operation.config.config;
  return placeStriped(operation, {
    partitionCount: numPartitions === -1 ? defaults.numPartitions : numPartitions,
    replicationFactor: replicationFactor === -1 ? defaults.defaultReplicationFactor : replicationFactor,
  });
}

function checkManualPlacement(
  image: MetadataImage,
  assignments: readonly { readonly brokerIds: readonly BrokerId[] }[],
  spec: { readonly firstPartition: PartitionId; readonly replicationFactor: number },
): Placement | ApiError {
  for (const [i, { brokerIds }] of assignments.entries()) {
    const problem = manualAssignmentError(image, brokerIds, spec.replicationFactor);
    if (problem !== null) return problem;
    if (!brokerIds.some((brokerId) => isActiveBroker(image, brokerId)))
      return apiError(
        'INVALID_REPLICA_ASSIGNMENT',
        `All brokers specified in the manual partition assignment for partition ${spec.firstPartition + i} are fenced or in controlled shutdown.`,
      );
  }
  return assignments.map(({ brokerIds }) => brokerIds);
}

/** Adds partitions to a topic. Each starts with its active replicas in the ISR, of which the first leads. */
function writeNewPartitions(operation: ControllerOperation, topicId: Uuid, placement: Placement): void {
  const { image } = operation;
  const firstPartition = mapGet(image.topics, topicId)?.partitions.length ?? 0;
  placement.forEach((replicas, i) => {
    const isr = replicas.filter((replica) => isActiveBroker(image, replica));
    const leader = required(isr[0], 'an active replica');
    const directories = replicas.map((replica) => defaultDirectory(image, replica));
    const fields = {
      partitionId: firstPartition + i,
      topicId,
      replicas,
      isr,
      leader,
      leaderEpoch: 0,
      partitionEpoch: 0,
      directories,
    };
    writeRecord(operation, newRecord('PartitionRecord', fields));
  });
}

/** Raises the partition counts of topics (ReplicationControlManager.createPartitions). */
export function createRequestedPartitions(
  operation: ControllerOperation,
  { topics, validateOnly }: CreatePartitionsRequest,
): CreatePartitionsResponse {
  const duplicates = duplicatesOf(topics.map(({ name }) => name));
  const results = distinctBy(topics, ({ name }) => name).map((request) => {
    const { name } = request;
    const topic = topicNamed(operation.image, name);
    if (duplicates.has(name)) return { name, ...apiError('INVALID_REQUEST', 'Duplicate topic name.') };
    if (topic === undefined) return { name, ...apiError('UNKNOWN_TOPIC_OR_PARTITION', null) };
    const placement = placeAddedPartitions(operation, topic, request);
    if ('errorCode' in placement) return { name, ...placement };
    if (!validateOnly) writeNewPartitions(operation, topic.topicId, placement);
    return { name, ...NO_API_ERROR };
  });
  return createPartitionsResponse({ results });
}

function placeAddedPartitions(
  operation: ControllerOperation,
  { name, partitions }: TopicRegistration,
  { count, assignments }: CreatePartitionsRequestCreatePartitionsTopic,
): Placement | ApiError {
  const partitionCount = count - partitions.length;
  if (partitionCount === 0) return apiError('INVALID_PARTITIONS', `Topic already has ${count} partition(s).`);
  if (partitionCount < 0)
    return apiError(
      'INVALID_PARTITIONS',
      `The topic ${name} currently has ${partitions.length} partition(s); ${count} would not be an increase.`,
    );
  if (partitionCount > MAX_PARTITIONS_PER_REQUEST)
    return apiError('POLICY_VIOLATION', 'Excessively large number of additional partitions per request.');
  const excess = partitionLimitError(count);
  if (excess !== null) return apiError(excess.error, excess.message);
  const replicationFactor = arrayGet(partitions, 0)?.replicas.length ?? 0;
  if (assignments === null) return placeStriped(operation, { partitionCount, replicationFactor });
  if (assignments.length !== partitionCount)
    return apiError(
      'INVALID_REPLICA_ASSIGNMENT',
      `Attempted to add ${partitionCount} additional partition(s), but only ${assignments.length} assignment(s) were specified.`,
    );
  return checkManualPlacement(operation.image, assignments, { firstPartition: partitions.length, replicationFactor });
}

/** Deletes topics with one record each. Brokers delete their logs when they replay it, so nothing waits for them. */
export function deleteRequestedTopics(
  operation: ControllerOperation,
  request: DeleteTopicsRequest,
): DeleteTopicsResponse {
  const isEnabled = flagConfig('broker', 'delete.topic.enable', operation.config.config.texts);
  const malformed = request.topics.filter(({ name, topicId }) => (name === null) === (topicId === ZERO_UUID));
  const refusals = malformed.map((topic) => ({
    ...topic,
    ...apiError(
      'INVALID_REQUEST',
      topic.name === null
        ? 'Neither topic name nor id were specified.'
        : 'You may not specify both topic name and topic id.',
    ),
  }));
  const requested = [
    ...request.topics.filter((topic) => !malformed.includes(topic)),
    ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID })),
  ];
  const duplicates = duplicatesOf(requested.map(({ name, topicId }) => name ?? topicId));
  const idOf = (name: string | null): string | undefined =>
    name === null ? undefined : topicNamed(operation.image, name)?.topicId;
  const idsOfNames = new Set(requested.map(({ name }) => idOf(name)));
  const distinct = distinctBy(requested, ({ name, topicId }) => name ?? topicId).filter(
    ({ topicId }) => !idsOfNames.has(topicId),
  );
  const responses = distinct.map(({ name, topicId }) => {
    const topic = name === null ? mapGet(operation.image.topics, topicId) : topicNamed(operation.image, name);
    if (!isEnabled) return { name, topicId, ...apiError('TOPIC_DELETION_DISABLED') };
    if (duplicates.has(name ?? topicId))
      return { name, topicId, ...apiError('INVALID_REQUEST', `Duplicate topic ${name === null ? 'id' : 'name'}.`) };
    if (topic === undefined)
      return { name, topicId, ...apiError(name === null ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION') };
    if (name !== null && request.topics.some((other) => other.name === null && other.topicId === topic.topicId))
      return {
        name,
        topicId: topic.topicId,
        ...apiError('INVALID_REQUEST', 'The provided topic name maps to an ID that was already supplied.'),
      };
    writeRecord(operation, newRecord('RemoveTopicRecord', { topicId: topic.topicId }));
    return { name: topic.name, topicId: topic.topicId, ...NO_API_ERROR };
  });
  return deleteTopicsResponse({ responses: [...refusals, ...responses] });
}
