import { CONFIG_SOURCES } from '../../configs/describe-configs.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import type { DescribeConfigsResponse } from '../../protocol/generated/describe-configs-response.ts';
import type { ListPartitionReassignmentsResponse } from '../../protocol/generated/list-partition-reassignments-response.ts';
import { topicOf, type ClientMetadata, type PartitionMetadata } from '../shared/metadata.ts';
import type { DescribeTopicPartitionsResponse } from '../../protocol/generated/describe-topic-partitions-response.ts';
import type { Release } from '../../kernel/release.ts';

/** A partition filter. Without one, all partitions are listed after a topic summary line. */
export type TopicReport = 'underReplicated' | 'unavailable' | 'underMinIsr' | 'atMinIsr';

/** The metadata and the responses from which a topic description is built. */
export interface TopicDescriptionInput {
  readonly metadata: ClientMetadata;
  readonly configs: DescribeConfigsResponse;
  readonly reassignments: ListPartitionReassignmentsResponse;
  /** The partitions with their ELR. There are no pages if the broker lacks DescribeTopicPartitions. */
  readonly pages: readonly DescribeTopicPartitionsResponse[];
}

interface DescribedPartition extends Pick<PartitionMetadata, 'partition' | 'leader' | 'replicas' | 'isr'> {
  readonly elr?: readonly number[];
  readonly lastKnownElr?: readonly number[];
}

/** Returns the error of `kafka-topics` for a topic that does not exist. */
export function missingTopicMessage(topic: string, release: Release): string {
  return `Topic '${release === '3.9' ? `Optional[${topic}]` : topic}' does not exist as expected`;
}

function partitionsOf({ metadata, pages }: TopicDescriptionInput, topic: string): readonly DescribedPartition[] {
  if (pages.length === 0) return topicOf(metadata, topic)?.partitions ?? [];
  return pages
    .flatMap(({ topics }) => topics.filter(({ name }) => name === topic))
    .flatMap(({ partitions }) => partitions)
    .map((one) => ({
      partition: one.partitionIndex,
      leader: one.leaderId,
      replicas: one.replicaNodes,
      isr: one.isrNodes,
      elr: one.eligibleLeaderReplicas ?? [],
      lastKnownElr: one.lastKnownElr ?? [],
    }));
}

interface Reassignment {
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

/** Formats a topic like `kafka-topics --describe` (TopicCommand). Returns null for an unknown topic. */
export function describeTopic(params: TopicDescriptionInput, topic: string, report: TopicReport | null): string | null {
  const known = topicOf(params.metadata, topic);
  const partitions = partitionsOf(params, topic);
  const [first] = partitions;
  if (known === undefined || first === undefined) return null;
  const configs = params.configs.results.find((result) => result.resourceName === topic)?.configs ?? [];
  const minIsr = Number(configs.find((config) => config.name === 'min.insync.replicas')?.value ?? '1');
  const moving = (partition: number): Reassignment | null => findReassignment(params.reassignments, topic, partition);
  const lines: string[] = [];
  if (report === null) {
    const set = configs
      .filter((config) => CONFIG_SOURCES[config.configSource] !== 'DEFAULT_CONFIG')
      .map((config) => `${config.name}=${config.value}`);
    const id = `TopicId: ${uuidToBase64(known.topicId)}\tPartitionCount: ${partitions.length}`;
    lines.push(
      `Topic: ${topic}\t${id}\tReplicationFactor: ${replicationFactor(first, moving(first.partition))}\tConfigs: ${set.join(',')}`,
    );
  }
  for (const part of partitions) {
    const move = moving(part.partition);
    if (report === null || isReported(report, part, { minIsr, replicas: replicationFactor(part, move), facts: params }))
      lines.push(partitionLine(topic, part, move));
  }
  return lines.join('\n');
}

function findReassignment(
  reassignments: ListPartitionReassignmentsResponse,
  topic: string,
  partition: number,
): Reassignment | null {
  const found = reassignments.topics
    .find((one) => one.name === topic)
    ?.partitions.find((one) => one.partitionIndex === partition);
  return found === undefined ? null : { adding: found.addingReplicas, removing: found.removingReplicas };
}

/** Returns the replication factor, excluding replicas that a reassignment is adding. */
function replicationFactor({ replicas }: DescribedPartition, move: Reassignment | null): number {
  return replicas.length - (move?.adding.length ?? 0);
}

interface PartitionContext {
  readonly minIsr: number;
  readonly replicas: number;
  readonly facts: TopicDescriptionInput;
}

function isReported(
  report: TopicReport,
  { leader, isr }: DescribedPartition,
  { minIsr, replicas, facts: params }: PartitionContext,
): boolean {
  switch (report) {
    case 'underReplicated':
      return replicas > isr.length;
    case 'unavailable':
      return !params.metadata.brokers.some((broker) => broker.nodeId === leader);
    case 'underMinIsr':
      return leader < 0 || isr.length < minIsr;
    case 'atMinIsr':
      return isr.length === minIsr;
  }
}

function partitionLine(topic: string, part: DescribedPartition, move: Reassignment | null): string {
  const moving =
    move === null ? '' : `\tAdding Replicas: ${move.adding.join(',')}\tRemoving Replicas: ${move.removing.join(',')}`;
  const replicas = `Replicas: ${part.replicas.join(',')}\tIsr: ${part.isr.join(',')}${moving}`;
  return `\tTopic: ${topic}\tPartition: ${part.partition}\tLeader: ${part.leader < 0 ? 'none' : part.leader}\t${replicas}\tElr: ${part.elr?.join(',') ?? 'N/A'}\tLastKnownElr: ${part.lastKnownElr?.join(',') ?? 'N/A'}`;
}
