import { findConfig } from '../../engine/configs/config-tables.ts';
import { validateConfigValue } from '../../engine/configs/validate-config-value.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import {
  isInternalTopic,
  type DescribedGroup,
  type DescribedPartition,
  type DescribedTopic,
} from './described-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import type { Release } from '../../engine/kernel/release.ts';

type TopicSpec = ClusterSpec['topics'][number];

interface TopicImportOptions {
  readonly brokerCount: number;
  readonly release: Release;
  readonly note: (one: ImportNote) => void;
}

/**
 * Returns the described topics with each partition's leader first, and the topics that only groups mention. A topic
 * without described partitions is placed by Kafka.
 */
export function topicsFor(
  topics: readonly DescribedTopic[],
  groups: readonly DescribedGroup[],
  options: TopicImportOptions,
): TopicSpec[] {
  const all = new Map(topics.map((topic) => [topic.topic, topic]));
  for (const { topic, partitionCount } of groups.flatMap((group) => group.topics)) {
    if (isInternalTopic(topic)) continue;
    const known = all.get(topic) ?? { topic, configs: {}, partitions: [] };
    all.set(topic, { ...known, partitionCount: Math.max(partitionCount, known.partitionCount ?? 0) });
  }
  return [...all.values()].map((topic) => ({
    topic: topic.topic,
    ...placementOf(topic, options),
    ...supportedConfigs(topic, options),
  }));
}

function placementOf(described: DescribedTopic, { brokerCount, note }: TopicImportOptions): Omit<TopicSpec, 'topic'> {
  const { topic, partitions, replicationFactor = 3 } = described;
  const partitionCount = Math.max(described.partitionCount ?? 0, (partitions.at(-1)?.partition ?? 0) + 1);
  const [first] = partitions;
  if (first === undefined) {
    note({ type: 'placedByKafka', topic });
    return { partitionCount, replicationFactor: Math.max(1, Math.min(replicationFactor, brokerCount)) };
  }
  const fewest = minReplicaCount(partitions);
  const rows = new Map(partitions.map((row) => [row.partition, row]));
  const numbers = Array.from({ length: partitionCount }, (_, partition) => partition);
  const added = numbers.filter((partition) => !rows.has(partition));
  if (added.length > 0) note({ type: 'partitionsAdded', topic, partitions: added });
  const replicas = numbers.map((partition) => leaderFirst(rows.get(partition) ?? first).slice(0, fewest));
  return { partitionCount, replicationFactor: fewest, assignment: Object.fromEntries(replicas.entries()) };
}

function supportedConfigs(
  { topic, configs }: DescribedTopic,
  { release, note }: TopicImportOptions,
): Pick<TopicSpec, 'configs'> {
  const retained = Object.entries(configs).filter(([name, value]) => {
    const definition = findConfig('topic', name, release);
    const reason = definition === undefined ? null : validateConfigValue(definition, value);
    const isTaken = definition !== undefined && reason === null;
    if (!isTaken) note({ type: 'configLeftOut', topic, name, reason, release });
    return isTaken;
  });
  return retained.length === 0 ? {} : { configs: Object.fromEntries(retained) };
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

/** Adds the `min.insync.replicas` that a topic's ELRs imply, if the output does not include that config. */
export function withImpliedMinIsr(described: DescribedTopic, note: (one: ImportNote) => void): DescribedTopic {
  const { topic, configs, partitions } = described;
  const count = Math.max(1, ...partitions.map(({ isr, elr = [] }) => (elr.length === 0 ? 1 : isr.length + elr.length)));
  if (count === 1 || 'min.insync.replicas' in configs) return described;
  note({ type: 'minIsrInferred', topic, count });
  return { ...described, configs: { ...configs, 'min.insync.replicas': String(count) } };
}
