import { findConfig } from '../../engine/configs/config-tables.ts';
import { validateConfigValue } from '../../engine/configs/validate-config-value.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import type { DescribedGroup, DescribedPartition, DescribedTopic } from './described-cluster.ts';
import type { ImportNote } from './import-notes.ts';

type TopicSpec = ClusterSpec['topics'][number];

interface TopicImportOptions {
  readonly brokerCount: number;
  readonly note: (one: ImportNote) => void;
}

/**
 * Returns the described topics with each partition's leader first. Topics that only groups mention are placed by Kafka.
 */
export function topicsFor(
  topics: readonly DescribedTopic[],
  groups: readonly DescribedGroup[],
  { brokerCount, note }: TopicImportOptions,
): TopicSpec[] {
  const known = new Set(topics.map(({ topic }) => topic));
  const counts = new Map<string, number>();
  for (const { topic, partitionCount } of groups.flatMap((group) => group.topics))
    if (!known.has(topic)) counts.set(topic, Math.max(partitionCount, counts.get(topic) ?? 1));
  for (const topic of counts.keys()) note({ type: 'placedByKafka', topic });
  return [
    ...topics.map((topic) => toTopicSpec(topic, note)),
    ...[...counts].map(([topic, partitionCount]) => ({
      topic,
      partitionCount,
      replicationFactor: Math.min(3, brokerCount),
    })),
  ];
}

function toTopicSpec({ topic, configs, partitions }: DescribedTopic, note: (one: ImportNote) => void): TopicSpec {
  const partitionCount = (partitions.at(-1)?.partition ?? 0) + 1;
  const fewest = minReplicaCount(partitions);
  const rows = new Map(partitions.map((row) => [row.partition, row]));
  const assignment: Record<string, readonly number[]> = {};
  const added: number[] = [];
  for (let partition = 0; partition < partitionCount; partition++) {
    const row = rows.get(partition) ?? partitions[0];
    if (!rows.has(partition)) added.push(partition);
    if (row !== undefined) assignment[partition] = leaderFirst(row).slice(0, fewest);
  }
  if (added.length > 0) note({ type: 'partitionsAdded', topic, partitions: added });
  const retained = Object.entries(configs).filter(([name, value]) => {
    const definition = findConfig('topic', name);
    const reason = definition === undefined ? null : validateConfigValue(definition, value);
    const isTaken = definition !== undefined && reason === null;
    if (!isTaken) note({ type: 'configLeftOut', topic, name, reason });
    return isTaken;
  });
  return {
    topic,
    partitionCount,
    replicationFactor: fewest,
    assignment,
    ...(retained.length === 0 ? {} : { configs: Object.fromEntries(retained) }),
  };
}

/** Returns the smallest replica count, since a new topic needs the same count for every partition. */
export function minReplicaCount(partitions: readonly DescribedPartition[]): number {
  return Math.min(...partitions.map((row) => row.replicas.length));
}

/** Moves the current or last leader to the front, since Kafka makes the first replica of a new partition its leader. */
export function leaderFirst(row: DescribedPartition): readonly number[] {
  const first = row.leader ?? row.isr[0];
  return first === undefined ? row.replicas : [first, ...row.replicas.filter((id) => id !== first)];
}
