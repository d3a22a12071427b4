import { isBeingReassigned } from '../../../protocol/assignment.ts';
import type {
  CreatePartitionsRequest,
  CreatePartitionsRequestCreatePartitionsTopic,
} from '../../../protocol/generated/create-partitions-request.ts';
import {
  hasSomeRacks,
  placementProblem,
  placeReplicas,
  type PlacementProblem,
} from '../../../protocol/replica-placement.ts';
import { decodeTopic, topicPath } from '../../../protocol/znodes.ts';
import type { ZkOperation, ZkResult } from '../client/contract.ts';
import { duplicateNames, refused, topicData, type TopicResult, type Work } from './admin-work.ts';

type Replicas = readonly (readonly number[])[];
type Growth = { readonly ok: true; readonly added: Replicas } | ({ readonly ok: false } & PlacementProblem);

/**
 * Runs the checks of KafkaApis.handleCreatePartitionsRequest that do not need ZooKeeper. If only some brokers have a
 * rack, the entire request fails (AdminZkClient.getBrokerMetadatas), even with an explicit assignment. `Simplified:`
 * brokers come from the metadata cache, as for CreateTopics; Kafka reads their znodes.
 */
export function growthRefusedAtOnce(work: Work, { topics }: CreatePartitionsRequest): TopicResult[] {
  if (hasSomeRacks(work.facts.liveBrokers))
    return topics.map(({ name }) => refused(name, 'UNKNOWN_SERVER_ERROR', null));
  const duplicates = duplicateNames(topics);
  const queued = topics.filter(({ name }) => !duplicates.has(name) && work.facts.isQueuedForDeletion(name));
  return [
    ...[...duplicates].map((name) => refused(name, 'INVALID_REQUEST', 'Duplicate topic in request.')),
    ...queued.map(({ name }) => refused(name, 'INVALID_TOPIC_EXCEPTION', 'The topic is queued for deletion.')),
  ];
}

/** Returns the requested topics that passed the local checks. */
function growingTopics(
  body: CreatePartitionsRequest,
  refusals: readonly TopicResult[],
): readonly CreatePartitionsRequestCreatePartitionsTopic[] {
  return body.topics.filter((topic) => !refusals.some((refusal) => refusal.name === topic.name));
}

export function growthReads(body: CreatePartitionsRequest, refusals: readonly TopicResult[]): ZkOperation[] {
  return growingTopics(body, refusals).map((topic) => ({ op: 'getData', path: topicPath(topic.name), watch: false }));
}

/**
 * Validates new partitions in the same order of checks as ZkAdminManager.createPartitions. `stored` holds the topic
 * znodes that were read.
 */
export function judgeGrowth(
  work: Work,
  body: CreatePartitionsRequest,
  refusals: readonly TopicResult[],
  stored: readonly ZkResult[],
): TopicResult[] {
  return [...growingTopics(body, refusals).map((topic, i) => judgeTopic(work, topic, stored[i])), ...refusals];
}

function judgeTopic(
  work: Work,
  topic: CreatePartitionsRequestCreatePartitionsTopic,
  result: ZkResult | undefined,
): TopicResult {
  const { name, count } = topic;
  // As in Kafka, a topic with an unreadable znode has no partitions and is treated as nonexistent.
  const stored = result?.ok === true && result.op === 'getData' ? decodeTopic(result.data) : null;
  if (stored === null || stored.partitions.length === 0)
    return refused(name, 'UNKNOWN_TOPIC_OR_PARTITION', `The topic '${name}' does not exist.`);
  const { topicId, partitions } = stored;
  if (partitions.some(isBeingReassigned))
    return refused(
      name,
      'REASSIGNMENT_IN_PROGRESS',
      `A partition reassignment is in progress for the topic '${name}'.`,
    );
  const present = partitions.map(({ replicas }) => replicas);
  if (count < present.length)
    return refused(
      name,
      'INVALID_PARTITIONS',
      `Topic currently has ${present.length} partitions, which is higher than the requested ${count}.`,
    );
  if (count === present.length)
    return refused(name, 'INVALID_PARTITIONS', `Topic already has ${present.length} partitions.`);
  const growth =
    topic.assignments === null ? placedReplicas(work, present, count) : givenReplicas(work, present, topic);
  if (!growth.ok) return refused(name, growth.error, growth.message);
  const grown = [...present, ...growth.added];
  return {
    name,
    error: 'NONE',
    message: null,
    topicId,
    partitionCount: grown.length,
    replicationFactor: present[0]?.length ?? 0,
    // Match any version (ZkVersion.MatchAnyVersion), so that a retry after a lost connection succeeds.
    operations: [{ op: 'setData', path: topicPath(name), data: topicData(topicId, grown), version: -1 }],
  };
}

/**
 * Validates an explicit assignment with one replica list per new partition (AdminZkClient.validateReplicaAssignment).
 */
function givenReplicas(
  work: Work,
  present: Replicas,
  { count, assignments }: CreatePartitionsRequestCreatePartitionsTopic,
): Growth {
  const invalid = (message: string): Growth => ({ ok: false, error: 'INVALID_REPLICA_ASSIGNMENT', message });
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
function placedReplicas(work: Work, present: Replicas, count: number): Growth {
  const brokers = work.facts.liveBrokers.slice().sort((a, b) => a.id - b.id);
  const first = present[0] ?? [];
  const wanted = { brokers, partitionCount: count - present.length, replicationFactor: first.length };
  const problem = placementProblem(wanted);
  if (problem !== null) return { ok: false, ...problem };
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
