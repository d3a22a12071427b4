import { isBeingReassigned } from '../../../protocol/assignment.ts';
import type {
  CreatePartitionsRequest,
  CreatePartitionsRequestCreatePartitionsTopic,
} from '../../../protocol/generated/create-partitions-request.ts';
import {
  hasPartialRacks,
  validatePlacement,
  placeReplicas,
  type PlacementError,
} from '../../../protocol/replica-placement.ts';
import { decodeTopic, topicPath } from '../../../protocol/znodes.ts';
import type { ZkOperation, ZkResult } from '../client/contract.ts';
import { duplicateNames, topicError, topicData, type TopicResult, type AdminWork } from './admin-work.ts';

type Replicas = readonly (readonly number[])[];
type NewAssignmentResult = { readonly ok: true; readonly added: Replicas } | ({ readonly ok: false } & PlacementError);

/**
 * Runs the checks of KafkaApis.handleCreatePartitionsRequest that do not need ZooKeeper. If only some brokers have a
 * rack, the entire request fails (AdminZkClient.getBrokerMetadatas), even with an explicit assignment. `Simplified:`
 * brokers come from the metadata cache, as for CreateTopics; Kafka reads their znodes.
 */
export function precheckCreatePartitions(work: AdminWork, { topics }: CreatePartitionsRequest): TopicResult[] {
  if (hasPartialRacks(work.facts.liveBrokers))
    return topics.map(({ name }) => topicError(name, 'UNKNOWN_SERVER_ERROR', null));
  const duplicates = duplicateNames(topics);
  const queued = topics.filter(({ name }) => !duplicates.has(name) && work.facts.isQueuedForDeletion(name));
  return [
    ...[...duplicates].map((name) => topicError(name, 'INVALID_REQUEST', 'Duplicate topic in request.')),
    ...queued.map(({ name }) => topicError(name, 'INVALID_TOPIC_EXCEPTION', 'The topic is queued for deletion.')),
  ];
}

/** Returns the requested topics that passed the local checks. */
function remainingTopics(
  body: CreatePartitionsRequest,
  rejections: readonly TopicResult[],
): readonly CreatePartitionsRequestCreatePartitionsTopic[] {
  return body.topics.filter((topic) => !rejections.some((rejection) => rejection.name === topic.name));
}

export function createPartitionsReads(
  body: CreatePartitionsRequest,
  rejections: readonly TopicResult[],
): ZkOperation[] {
  return remainingTopics(body, rejections).map((topic) => ({
    op: 'getData',
    path: topicPath(topic.name),
    watch: false,
  }));
}

/**
 * Validates new partitions in the same order of checks as ZkAdminManager.createPartitions. `stored` holds the topic
 * znodes that were read.
 */
export function validateCreatePartitions(
  work: AdminWork,
  body: CreatePartitionsRequest,
  rejections: readonly TopicResult[],
  stored: readonly ZkResult[],
): TopicResult[] {
  return [...remainingTopics(body, rejections).map((topic, i) => validateTopic(work, topic, stored[i])), ...rejections];
}

function validateTopic(
  work: AdminWork,
  topic: CreatePartitionsRequestCreatePartitionsTopic,
  result: ZkResult | undefined,
): TopicResult {
  const { name, count } = topic;
  // As in Kafka, a topic with an unreadable znode has no partitions and is treated as nonexistent.
  const stored = result?.ok === true && result.op === 'getData' ? decodeTopic(result.data) : null;
  if (stored === null || stored.partitions.length === 0)
    return topicError(name, 'UNKNOWN_TOPIC_OR_PARTITION', `The topic '${name}' does not exist.`);
  const { topicId, partitions } = stored;
  if (partitions.some(isBeingReassigned))
    return topicError(
      name,
      'REASSIGNMENT_IN_PROGRESS',
      `A partition reassignment is in progress for the topic '${name}'.`,
    );
  const present = partitions.map(({ replicas }) => replicas);
  if (count < present.length)
    return topicError(
      name,
      'INVALID_PARTITIONS',
      `Topic currently has ${present.length} partitions, which is higher than the requested ${count}.`,
    );
  if (count === present.length)
    return topicError(name, 'INVALID_PARTITIONS', `Topic already has ${present.length} partitions.`);
  const growth =
    topic.assignments === null ? automaticAssignment(work, present, count) : explicitAssignment(work, present, topic);
  if (!growth.ok) return topicError(name, growth.error, growth.message);
  const extended = [...present, ...growth.added];
  return {
    name,
    error: 'NONE',
    message: null,
    topicId,
    partitionCount: extended.length,
    replicationFactor: present[0]?.length ?? 0,
    // Match any version (ZkVersion.MatchAnyVersion), so that a retry after a lost connection succeeds.
    operations: [{ op: 'setData', path: topicPath(name), data: topicData(topicId, extended), version: -1 }],
  };
}

/**
 * Validates an explicit assignment with one replica list per new partition (AdminZkClient.validateReplicaAssignment).
 */
function explicitAssignment(
  work: AdminWork,
  present: Replicas,
  { count, assignments }: CreatePartitionsRequestCreatePartitionsTopic,
): NewAssignmentResult {
  const invalid = (message: string): NewAssignmentResult => ({
    ok: false,
    error: 'INVALID_REPLICA_ASSIGNMENT',
    message,
  });
  const added = (assignments ?? []).map((part) => part.brokerIds);
  const unknown = new Set(added.flat().filter((id) => !work.facts.liveBrokers.some((broker) => broker.id === id)));
  if (unknown.size > 0) return invalid(`Unknown broker(s) in replica assignment: ${[...unknown].join(', ')}.`);
  const increment = count - present.length;
  if (added.length !== increment)
    return invalid(`Increasing the number of partitions by ${increment} but ${added.length} assignments provided.`);
  for (const [i, replicas] of added.entries()) {
    const partition = present.length + i;
    if (replicas.length === 0) return invalid(`Cannot have replication factor of 0 for partition id ${partition}.`);
    if (new Set(replicas).size !== replicas.length)
      return invalid(
        `Duplicate brokers not allowed in replica assignment: ${replicas.join(', ')} for partition id ${partition}.`,
      );
  }
  const replicationFactor = present[0]?.length ?? 0;
  const odd = added.flatMap((replicas, i) =>
    replicas.length === replicationFactor ? [] : [{ partition: present.length + i, factor: replicas.length }],
  );
  if (odd.length === 0) return { ok: true, added };
  return invalid(
    `Inconsistent replication factor between partitions, partition 0 has ${replicationFactor} while partitions [${odd.map((one) => one.partition).join(', ')}] ` +
      `have replication factors [${odd.map((one) => one.factor).join(', ')}], respectively.`,
  );
}

/**
 * Places new partitions, continuing from the first replica of partition 0
 * (AdminZkClient.createNewPartitionsAssignment).
 */
function automaticAssignment(work: AdminWork, present: Replicas, count: number): NewAssignmentResult {
  const brokers = work.facts.liveBrokers.slice().sort((a, b) => a.id - b.id);
  const first = present[0] ?? [];
  const wanted = { brokers, partitionCount: count - present.length, replicationFactor: first.length };
  const error = validatePlacement(wanted);
  if (error !== null) return { ok: false, ...error };
  const startIndex = Math.max(
    0,
    brokers.findIndex((broker) => broker.id >= (first[0] ?? 0)),
  );
  return {
    ok: true,
    added: [
      ...placeReplicas({ ...wanted, startIndex, startShift: startIndex, startPartitionId: present.length }).values(),
    ],
  };
}
