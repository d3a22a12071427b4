import { CONFIG_SOURCES } from '../../configs/describe-configs.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import type { DescribeConfigsResponse } from '../../protocol/generated/describe-configs-response.ts';
import type { ListPartitionReassignmentsResponse } from '../../protocol/generated/list-partition-reassignments-response.ts';
import { topicOf, type ClientMetadata, type PartitionMetadata } from '../shared/metadata.ts';
import type { DescribeTopicPartitionsResponse } from '../../protocol/generated/describe-topic-partitions-response.ts';
import type { Release } from '../../kernel/release.ts';
import type { CommandOutput, OngoingReassignment, PartitionDescription } from '../command-result.ts';
import { configTable } from '../../configs/config-tables.ts';
import { hashOrderBy } from '../../protocol/znode-json.ts';
import { javaHashCode } from '../../protocol/murmur2.ts';

/** A partition filter. Without one, all partitions are listed after a topic summary line. */
export type TopicReport = 'underReplicated' | 'unavailable' | 'underMinIsr' | 'atMinIsr';

/** The metadata and the responses from which a topic description is built. */
export interface TopicDescriptionInput {
  readonly metadata: ClientMetadata;
  readonly configs: DescribeConfigsResponse;
  readonly reassignments: readonly OngoingReassignment[];
  readonly release: Release;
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

/** Formats topics like `kafka-topics --describe` (TopicCommand). With a report, each line is one of the result's partitions. */
export function topicsOutput(
  params: TopicDescriptionInput,
  topics: readonly string[],
  report: TopicReport | null,
): CommandOutput {
  const lines = topics.flatMap((topic) => topicLines(params, topic, report));
  const partitions = lines.flatMap(({ partition }) => partition ?? []);
  return { text: lines.map(({ text }) => text).join('\n'), result: { kind: 'partitions', partitions } };
}

interface Line {
  readonly text: string;
  readonly partition?: PartitionDescription;
}

function topicLines(params: TopicDescriptionInput, topic: string, report: TopicReport | null): readonly Line[] {
  const known = topicOf(params.metadata, topic);
  const partitions = partitionsOf(params, topic);
  const [first] = partitions;
  if (known === undefined || first === undefined) return [];
  const configs = params.configs.results.find((result) => result.resourceName === topic)?.configs ?? [];
  const minIsr = Number(configs.find((config) => config.name === 'min.insync.replicas')?.value ?? '1');
  const moving = (partition: number): OngoingReassignment | null =>
    params.reassignments.find((one) => one.topic === topic && one.partition === partition) ?? null;
  const lines: Line[] = [];
  if (report === null) {
    // Kafka's tool iterates over a hash map of all the topic's configs.
    const order = hashOrderBy(
      configTable('topic', params.release).map(({ name }) => name),
      javaHashCode,
    );
    const set = configs
      .filter((config) => CONFIG_SOURCES[config.configSource] !== 'DEFAULT_CONFIG')
      .sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
      .map((config) => `${config.name}=${config.value}`);
    const id = `TopicId: ${uuidToBase64(known.topicId)}\tPartitionCount: ${partitions.length}`;
    lines.push({
      text: `Topic: ${topic}\t${id}\tReplicationFactor: ${replicationFactor(first, moving(first.partition))}\tConfigs: ${set.join(',')}`,
    });
  }
  for (const part of partitions) {
    const move = moving(part.partition);
    if (report === null || isReported(report, part, { minIsr, replicas: replicationFactor(part, move), facts: params }))
      lines.push({
        text: partitionLine(topic, part, move),
        partition: { topic, partition: part.partition, replicas: part.replicas, leader: part.leader, isr: part.isr },
      });
  }
  return lines;
}

export function reassignmentsIn({ topics }: ListPartitionReassignmentsResponse): readonly OngoingReassignment[] {
  return topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, replicas, addingReplicas: adding, removingReplicas: removing }) => ({
      topic,
      partition,
      replicas,
      adding,
      removing,
    })),
  );
}

/** Returns the replication factor, excluding replicas that a reassignment is adding. */
function replicationFactor({ replicas }: DescribedPartition, move: OngoingReassignment | null): number {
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

function partitionLine(topic: string, part: DescribedPartition, move: OngoingReassignment | null): string {
  const moving =
    move === null ? '' : `\tAdding Replicas: ${move.adding.join(',')}\tRemoving Replicas: ${move.removing.join(',')}`;
  const replicas = `Replicas: ${part.replicas.join(',')}\tIsr: ${part.isr.join(',')}${moving}`;
  return `\tTopic: ${topic}\tPartition: ${part.partition}\tLeader: ${part.leader < 0 ? 'none' : part.leader}\t${replicas}\tElr: ${part.elr?.join(',') ?? 'N/A'}\tLastKnownElr: ${part.lastKnownElr?.join(',') ?? 'N/A'}`;
}
