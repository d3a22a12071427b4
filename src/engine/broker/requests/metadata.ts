import { mapKeys } from '../../kernel/persistent-map.ts';
import { NO_EPOCH, type BrokerId } from '../../kernel/units.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type {
  MetadataRequest,
  MetadataRequestMetadataRequestTopic,
} from '../../protocol/generated/metadata-request.ts';
import {
  metadataResponse,
  metadataResponseMetadataResponseTopic,
  type MetadataResponse,
  type MetadataResponseMetadataResponsePartition,
  type MetadataResponseMetadataResponseTopic,
} from '../../protocol/generated/metadata-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import {
  creatableTopic,
  createTopics,
  endCreation,
  errorAfterCreation,
  uncreatableTopicErrors,
} from './auto-topic-creation.ts';
import { validateTopicName } from '../metadata/topic-name.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope, TopicsCreated } from '../contract/contract.ts';
import {
  findTopic,
  hasAliveBroker,
  partitionsOf,
  topicNameOf,
  type MetadataCache,
  type TopicMetadata,
} from '../metadata/metadata-cache.ts';
import { INTERNAL_TOPICS } from './internal-topics.ts';
import type { TopicErrors } from '../state/topic-creation-state.ts';
import type { PartitionMetadata } from '../../metadata/metadata-delta.ts';
import { CLUSTER_OPERATIONS, TOPIC_OPERATIONS } from '../../protocol/authorized-operations.ts';
import { distinctBy } from '../../kernel/duplicates.ts';

const NO_LEADER_ID = -1;
/** Versions 10 and 11 have the field, but Kafka rejects its use. */
const FIRST_VERSION_WITH_TOPIC_IDS = 12;
const NO_ERRORS: TopicErrors = [];

/**
 * Responds from the metadata cache, including partition errors (KafkaApis.handleTopicMetadataRequest). Missing topics
 * requested by name are created first if both client and broker allow it.
 */
export function onMetadata(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'Metadata'>,
  scope: BrokerScope,
): BrokerState {
  const requested = frame.body.topics ?? [];
  if (
    frame.version < FIRST_VERSION_WITH_TOPIC_IDS &&
    requested.some(({ name, topicId }) => name === null || topicId !== ZERO_UUID)
  ) {
    const invalid = requested.map(({ name, topicId }) => ({
      ...topicWithError(name ?? '', 'INVALID_REQUEST'),
      topicId,
    }));
    scope.effects.push({ type: 'respond', requestId, api: 'Metadata', body: metadataResponse({ topics: invalid }) });
    return state;
  }
  const missing = missingTopics(state, frame.body);
  if (missing.length === 0) return respond(state, requestId, { frame, errors: NO_ERRORS }, scope);
  const refused = uncreatableTopicErrors(state, missing);
  const topics = missing
    .filter((name) => !refused.some(({ topic }) => topic === name))
    .map((name) => creatableTopic(name, state.config));
  if (topics.length === 0) return respond(state, requestId, { frame, errors: refused }, scope);
  return createTopics(state, topics, { type: 'metadata', requestId, frame, refused }, scope);
}

/** Returns the topics that this request should auto-create. */
function missingTopics(
  { config, metadata }: BrokerState,
  { topics, allowAutoTopicCreation }: MetadataRequest,
): readonly string[] {
  if (
    topics === null ||
    !allowAutoTopicCreation ||
    !config.autoCreateTopicsEnable ||
    topics.some((topic) => topic.topicId !== ZERO_UUID)
  )
    return [];
  const missing = topics.flatMap(({ name }) => (name === null || findTopic(metadata, name) !== null ? [] : [name]));
  return missing.length < 2 ? missing : [...new Set(missing)];
}

/** Responds to the request that was waiting for a topic creation to succeed or fail. */
export function onTopicsCreated(
  state: BrokerState,
  { creation, results }: TopicsCreated,
  scope: BrokerScope,
): BrokerState {
  const { state: next, ended } = endCreation(state, creation);
  if (ended === null) return state;
  const { requester } = ended;
  if (requester.type === 'answer') scope.effects.push(requester.response);
  if (requester.type !== 'metadata') return next;
  const errors = [
    ...requester.refused,
    ...results.map(({ topic, error }) => ({ topic, error: errorAfterCreation(error) })),
  ];
  return respond(next, requester.requestId, { frame: requester.frame, errors }, scope);
}

/** Sends the Metadata response. `errors` holds the results of auto-creation. */
function respond(
  state: BrokerState,
  requestId: number,
  requested: { readonly frame: RequestFrameOf<'Metadata'>; readonly errors: TopicErrors },
  scope: BrokerScope,
): BrokerState {
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'Metadata',
    body: withOperations(metadataBody(state, requestedTopics(requested.frame), requested.errors), requested.frame.body),
  });
  return state;
}

/** Adds the authorized operations that the request asks for. An unknown topic id has none. */
function withOperations(response: MetadataResponse, request: MetadataRequest): MetadataResponse {
  const body = request.includeClusterAuthorizedOperations
    ? { ...response, clusterAuthorizedOperations: CLUSTER_OPERATIONS }
    : response;
  if (!request.includeTopicAuthorizedOperations) return body;
  const topics = body.topics.map((topic) =>
    topic.name === null ? topic : { ...topic, topicAuthorizedOperations: TOPIC_OPERATIONS },
  );
  return { ...body, topics };
}

/** Returns the requested topics, or null for all. Version 0 has no null, and asks for all with an empty list. */
function requestedTopics({ version, body }: RequestFrameOf<'Metadata'>): MetadataRequest['topics'] {
  if (body.topics === null || (version === 0 && body.topics.length === 0)) return null;
  // Names are ignored if the request also has ids.
  const byId = body.topics.filter(({ topicId }) => topicId !== ZERO_UUID);
  return distinctBy(byId.length > 0 ? byId : body.topics, ({ name, topicId }) => `${topicId}${name}`);
}

function metadataBody(
  state: BrokerState,
  requested: readonly MetadataRequestMetadataRequestTopic[] | null,
  errors: TopicErrors,
): MetadataResponse {
  const { metadata } = state;
  const topics =
    requested === null
      ? mapKeys(metadata.topics).map((name) => topicByName(metadata, name))
      : requested.map((topic) => requestedTopic(metadata, topic, errors));
  return metadataResponse({
    brokers: metadata.brokers.map((broker) => ({
      nodeId: broker.brokerId,
      host: broker.host,
      port: broker.port,
      rack: broker.rack,
    })),
    clusterId: state.identity.clusterId,
    controllerId: metadata.controllerId,
    topics: state.features.fencesLeaderEpochs ? topics : topics.map(withoutEpochs),
  });
}

/** Removes leader epochs from the response, so that clients omit them from their requests, as before KIP-320. */
function withoutEpochs(topic: MetadataResponseMetadataResponseTopic): MetadataResponseMetadataResponseTopic {
  return { ...topic, partitions: topic.partitions.map((partition) => ({ ...partition, leaderEpoch: NO_EPOCH })) };
}

function requestedTopic(
  metadata: MetadataCache,
  topic: MetadataRequestMetadataRequestTopic,
  errors: TopicErrors,
): MetadataResponseMetadataResponseTopic {
  const error = errors.find((each) => each.topic === topic.name)?.error;
  if (error !== undefined) return topicWithError(topic.name ?? '', error);
  if (topic.topicId === ZERO_UUID) return topicByName(metadata, topic.name ?? '');
  const name = topicNameOf(metadata, topic.topicId);
  if (name !== null) return topicByName(metadata, name);
  return metadataResponseMetadataResponseTopic({
    errorCode: errorCode('UNKNOWN_TOPIC_ID'),
    name: null,
    topicId: topic.topicId,
  });
}

function topicByName(metadata: MetadataCache, name: string): MetadataResponseMetadataResponseTopic {
  const topic = findTopic(metadata, name);
  if (topic === null)
    return topicWithError(
      name,
      validateTopicName(name) === null ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION',
    );
  return metadataResponseMetadataResponseTopic({
    name,
    topicId: topic.topicId,
    isInternal: INTERNAL_TOPICS.includes(name),
    partitions: partitionResponses(metadata, topic),
  });
}

function topicWithError(name: string, error: ErrorName): MetadataResponseMetadataResponseTopic {
  return metadataResponseMetadataResponseTopic({
    errorCode: errorCode(error),
    name,
    isInternal: INTERNAL_TOPICS.includes(name),
  });
}

function partitionResponses(
  metadata: MetadataCache,
  topic: TopicMetadata,
): MetadataResponseMetadataResponsePartition[] {
  return partitionsOf(topic).map((partition) => partitionResponse(metadata, partition));
}

/** Builds one partition's metadata. A leader that is not alive is reported as no leader. */
function partitionResponse(
  metadata: MetadataCache,
  partition: PartitionMetadata,
): MetadataResponseMetadataResponsePartition {
  const alive: boolean = hasAliveBroker(metadata, partition.leader);
  const leaderId: BrokerId = alive ? partition.leader : NO_LEADER_ID;
  return {
    errorCode: alive ? 0 : errorCode('LEADER_NOT_AVAILABLE'),
    partitionIndex: partition.partition,
    leaderId,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    offlineReplicas: partition.offlineReplicas,
  };
}
