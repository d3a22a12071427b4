import { findConfig } from '../../engine/configs/config-tables.ts';
import { validateConfigValue } from '../../engine/configs/validate-config-value.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import {
  isInternalTopic,
  type DescribedCluster,
  type DescribedPartition,
  type DescribedTopic,
  type TrafficChoice,
} from './described-cluster.ts';
import { noteSome, type ImportNote } from './import-notes.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { NOTES } from './config-notes.ts';
import type { DeclaredTopic } from './declared-cluster.ts';
import { isSecret } from './imported-configs.ts';
import { UNSET } from './variables.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';

type TopicSpec = ClusterSpec['topics'][number];

interface TopicImportOptions {
  /** The brokers in the order in which replicas are placed on them, unless Kafka places them. */
  readonly placement: readonly number[] | null;
  readonly release: Release;
  /** The release that would reject a topic's configs, or null if the topics already exist. */
  readonly realRelease: Release | null;
  readonly note: (one: ImportNote) => void;
}

/** The name of the topic that a cluster without any gets. */
const ASSUMED_TOPIC = 'events';

/** Merges the topics of tool output, config files and clients. The output shows what exists, so its replicas win. */
export function allTopics(
  { topics, groups, declared }: DescribedCluster,
  { addsTopic }: TrafficChoice,
): readonly DescribedTopic[] {
  const all = new Map(topics.map((topic) => [topic.topic, topic]));
  const used = [
    ...declared.producers.map(({ config }) => config.topic),
    ...declared.consumers.flatMap(({ config }) => [config.topic, ...(config.moreTopics ?? [])]),
    ...declared.applications.flatMap(({ clients }) => clients.flatMap((client) => client.topics)),
  ];
  const isEmpty = [topics, groups, declared.topics, used].every(({ length }) => length === 0);
  const implied = (isEmpty && addsTopic ? [ASSUMED_TOPIC] : used).map((topic): DeclaredTopic => ({
    topic,
    configs: {},
  }));
  for (const { topic, configs, partitionCount, replicationFactor, assignment = [] } of [...declared.topics, ...implied])
    all.set(topic, {
      topic,
      ...(partitionCount === undefined ? {} : { partitionCount }),
      ...(replicationFactor === undefined ? {} : { replicationFactor }),
      partitions: assignment.map((replicas, partition) => ({
        partition,
        replicas,
        leader: replicas[0] ?? null,
        isr: replicas,
      })),
      ...all.get(topic),
      configs: { ...all.get(topic)?.configs, ...configs },
    });
  for (const { topic, partitionCount } of groups.flatMap((group) => group.topics)) {
    if (isInternalTopic(topic)) continue;
    const known = all.get(topic) ?? { topic, configs: {}, partitions: [] };
    all.set(topic, { ...known, partitionCount: Math.max(partitionCount, known.partitionCount ?? 0) });
  }
  return [...all.values()];
}

export function partitionCountOf({ partitionCount = 0, partitions }: DescribedTopic): number {
  return Math.max(partitionCount, (partitions.at(-1)?.partition ?? 0) + 1);
}

/** Returns the topics with each partition's leader first. A topic without described partitions is placed by Kafka. */
export function topicsFor(topics: readonly DescribedTopic[], options: TopicImportOptions): TopicSpec[] {
  const { note } = options;
  const unplaced = topics.filter(({ partitions }) => partitions.length === 0);
  noteSome(
    unplaced.map(({ topic }) => ({ type: 'placedByKafka', topic })),
    note,
  );
  return topics.map((topic) => ({
    topic: topic.topic,
    ...placementOf(topic, options),
    ...supportedConfigs(topic, options),
  }));
}

function placementOf(described: DescribedTopic, { placement, note }: TopicImportOptions): Omit<TopicSpec, 'topic'> {
  const { topic, partitions, replicationFactor = 3 } = described;
  const partitionCount = partitionCountOf(described);
  const [first] = partitions;
  if (first === undefined) {
    const size = { partitionCount, replicationFactor: Math.max(1, Math.min(replicationFactor, LIMITS.replicas)) };
    if (placement === null || replicationFactor > placement.length) return size;
    const from = (start: number): number[] => [...placement, ...placement].slice(start, start + size.replicationFactor);
    const assignment = Array.from({ length: partitionCount }, (_, partition) => from(partition % placement.length));
    return { ...size, assignment: Object.fromEntries(assignment.entries()) };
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
  { release, realRelease, note }: TopicImportOptions,
): Pick<TopicSpec, 'configs'> {
  const retained = Object.entries(configs).filter(([name, value]) => {
    if (isSecret(name, value) || value.includes(UNSET)) {
      note(isSecret(name, value) ? NOTES.security() : NOTES.unset(name));
      return false;
    }
    const refusal = realRelease === null ? null : refusalOf(name, value, realRelease);
    if (refusal !== null) note(NOTES.invalidTopic(topic, refusal));
    const definition = findConfig('topic', name, release);
    const reason = definition === undefined ? null : validateConfigValue(definition, value);
    const isTaken = definition !== undefined && reason === null;
    if (!isTaken) note({ type: 'configLeftOut', topic, name, reason, release });
    return isTaken;
  });
  return retained.length === 0 ? {} : { configs: Object.fromEntries(retained) };
}

/** Returns the error with which Kafka refuses to create a topic with this config. Vendors add configs of their own. */
function refusalOf(name: string, value: string, release: Release): string | null {
  const definition = findConfig('topic', name, release);
  if (definition !== undefined) return validateConfigValue(definition, value);
  const isUnknown = findConfig('topic', name) === undefined && /^(?!confluent\.)[a-z]+(?:\.[a-z]+)+$/.test(name);
  return isUnknown ? `Unknown topic config name: ${name}` : null;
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
