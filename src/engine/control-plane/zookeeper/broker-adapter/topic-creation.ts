import { effectiveBrokerConfigs } from '../../../configs/broker-sources.ts';
import { validateTopicConfigs } from '../../../log/log-config.ts';
import { uuidToBase64 } from '../../../log/partition-metadata.ts';
import type {
  CreateTopicsRequest,
  CreateTopicsRequestCreatableTopic,
} from '../../../protocol/generated/create-topics-request.ts';
import { validatePlacement, placeReplicas } from '../../../protocol/replica-placement.ts';
import { configZnode } from '../../../protocol/znode-json.ts';
import { topicConfigPath, topicPath } from '../../../protocol/znodes.ts';
import { duplicateNames, topicError, topicData, type TopicResult, type AdminWork } from './admin-work.ts';
import { collides, validateTopicName } from '../../../broker/metadata/topic-name.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';

/** The topics that exist in ZooKeeper and those marked for deletion. */
export interface KnownTopics {
  readonly existing: readonly string[];
  readonly marked: readonly string[];
}

type Replicas = readonly (readonly number[])[];

/** Validates the topics to create, in the same order of checks as ZkAdminManager.createTopics. */
export function validateTopics(work: AdminWork, body: CreateTopicsRequest, known: KnownTopics): TopicResult[] {
  const prechecked = precheckTopics(work, body);
  return body.topics.map((topic, i) => prechecked[i] ?? validateTopic(work, topic, known));
}

/** Runs the checks that do not need ZooKeeper. Returns each topic's error, or null if it passes them. */
export function precheckTopics(work: AdminWork, body: CreateTopicsRequest): (TopicResult | null)[] {
  const duplicates = duplicateNames(body.topics);
  return body.topics.map((topic) => {
    const { name } = topic;
    if (name === METADATA_TOPIC)
      return topicError(name, 'INVALID_REQUEST', `Creation of internal topic ${METADATA_TOPIC} is prohibited.`);
    if (duplicates.has(name)) return topicError(name, 'INVALID_REQUEST', 'Found multiple entries for this topic.');
    return precheckTopic(work, topic);
  });
}

/** Runs the local checks for one topic, including the metadata cache, replica placement and name. */
function precheckTopic(work: AdminWork, topic: CreateTopicsRequestCreatableTopic): TopicResult | null {
  const { name } = topic;
  if (work.facts.knowsTopic(name)) return topicError(name, 'TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists.`);
  const nulls = topic.configs.filter((config) => config.value === null).map((config) => config.name);
  if (nulls.length > 0)
    return topicError(name, 'INVALID_CONFIG', `Null value not supported for topic configs: ${nulls.join(',')}`);
  if (topic.assignments.length > 0 && (topic.numPartitions !== -1 || topic.replicationFactor !== -1)) {
    const both =
      'Both numPartitions or replicationFactor and replicasAssignments were set. Both cannot be used at the same time.';
    return topicError(name, 'INVALID_REQUEST', both);
  }
  const error =
    topic.assignments.length > 0
      ? null
      : validatePlacement({ brokers: work.facts.liveBrokers, ...countsOf(work, topic) });
  if (error !== null) return topicError(name, error.error, error.message);
  const nameProblem = validateTopicName(name);
  return nameProblem === null ? null : topicError(name, 'INVALID_TOPIC_EXCEPTION', nameProblem);
}

/** Validates a topic against ZooKeeper (AdminZkClient.validateTopicCreate) and returns the znodes to write. */
function validateTopic(
  work: AdminWork,
  topic: CreateTopicsRequestCreatableTopic,
  { existing, marked }: KnownTopics,
): TopicResult {
  const { name } = topic;
  if (marked.includes(name)) return topicError(name, 'TOPIC_ALREADY_EXISTS', `Topic '${name}' is marked for deletion.`);
  if (existing.includes(name)) return topicError(name, 'TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists.`);
  const colliding = existing.filter((other) => collides(other, name));
  if (colliding.length > 0)
    return topicError(
      name,
      'INVALID_TOPIC_EXCEPTION',
      `Topic '${name}' collides with existing topics: ${colliding.join(', ')}`,
    );
  const error = validateAssignment(topic);
  if (error !== null) return topicError(name, 'INVALID_REPLICA_ASSIGNMENT', error);
  const configs: Record<string, string> = {};
  for (const config of topic.configs) configs[config.name] = config.value ?? '';
  const configProblem = validateTopicConfigs(configs, effectiveBrokerConfigs(work.facts.brokerConfigs));
  if (configProblem !== null) return topicError(name, configProblem.error, configProblem.message);
  return newTopic(
    work,
    name,
    configs,
    topic.assignments.length > 0 ? explicitAssignment(topic) : automaticAssignment(work, topic),
  );
}

function newTopic(
  work: AdminWork,
  name: string,
  configs: Readonly<Record<string, string>>,
  partitions: Replicas,
): TopicResult {
  const topicId = uuidToBase64(randomUuid(work));
  const persistent = { ephemeral: false, sequential: false } as const;
  return {
    name,
    error: 'NONE',
    message: null,
    topicId,
    partitionCount: partitions.length,
    replicationFactor: partitions[0]?.length ?? 0,
    configs,
    operations: [
      { op: 'create', path: topicConfigPath(name), data: configZnode(configs), ...persistent },
      { op: 'create', path: topicPath(name), data: topicData(topicId, partitions), ...persistent },
    ],
  };
}

function randomUuid(work: AdminWork): string {
  let hex = '';
  for (let i = 0; i < 4; i++) hex += work.scope.context.draw('topic-id').toString(16).padStart(8, '0');
  return hex;
}

/**
 * Returns the error in an explicit replica assignment, or null. Unlike in CreatePartitions, unknown brokers are allowed
 * and count as offline replicas.
 */
function validateAssignment({ assignments }: CreateTopicsRequestCreatableTopic): string | null {
  if (assignments.length === 0) return null;
  const partitions = new Map(assignments.map((part) => [part.partitionIndex, part.brokerIds]));
  const all = [...partitions.values()];
  if (all.some((replicas) => replicas.length !== all[0]?.length))
    return 'All partitions should have the same number of replicas';
  if (all.some((replicas) => new Set(replicas).size !== replicas.length)) {
    const shown = [...partitions]
      .sort(([a], [b]) => a - b)
      .map(([partition, replicas]) => `${partition} -> ArrayBuffer(${replicas.join(', ')})`);
    return `Duplicate replica assignment found: HashMap(${shown.join(', ')})`;
  }
  const isSequence = all.every((_, partition) => partitions.has(partition));
  return isSequence ? null : 'partitions should be a consecutive 0-based integer sequence';
}

function explicitAssignment({ assignments }: CreateTopicsRequestCreatableTopic): Replicas {
  const partitions: (readonly number[])[] = [];
  for (const part of assignments) partitions[part.partitionIndex] = part.brokerIds;
  return partitions;
}

function countsOf(
  work: AdminWork,
  topic: CreateTopicsRequestCreatableTopic,
): { readonly partitionCount: number; readonly replicationFactor: number } {
  const { numPartitions, replicationFactor } = topic;
  const { defaultPartitionCount, defaultReplicationFactor } = work.facts;
  return {
    partitionCount: numPartitions === -1 ? defaultPartitionCount : numPartitions,
    replicationFactor: replicationFactor === -1 ? defaultReplicationFactor : replicationFactor,
  };
}

/** Places replicas from a random start broker with a random shift. The placement must already have been validated. */
function automaticAssignment(work: AdminWork, topic: CreateTopicsRequestCreatableTopic): Replicas {
  const { facts: params, scope } = work;
  const brokers = params.liveBrokers;
  const startIndex = scope.context.draw('placement') % brokers.length;
  const startShift = scope.context.draw('placement') % brokers.length;
  return [
    ...placeReplicas({ brokers, ...countsOf(work, topic), startIndex, startShift, startPartitionId: 0 }).values(),
  ];
}
