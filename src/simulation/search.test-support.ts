import type { FeatureSwitches } from '../engine/protocol/features.ts';
import type { Command } from '../engine/world/command.ts';
import type { ClusterMode, ClusterSpec, Scenario } from '../engine/world/scenario.ts';
import { defaultCluster } from '../scenario/built-in/default-cluster.ts';
import type { Counterexample } from './counterexample.ts';
import { prepareSearch, type SearchRequest, trySchedule } from './search.ts';

type Configs = Readonly<Record<string, string>>;

/** Returns the default cluster (acks=all, replication factor 3, min ISR 2) with some settings changed. */
export function clusterWith(
  mode: ClusterMode,
  { producer, topic, features = {} }: { producer?: Configs; topic?: Configs; features?: FeatureSwitches } = {},
): Scenario {
  const { cluster } = defaultCluster;
  const topics = cluster.topics.map((one) => ({ ...one, configs: { ...one.configs, ...topic } }));
  const producers = cluster.producers.map(({ name, config }) => ({
    name,
    config: { ...config, configs: { ...config.configs, ...producer } },
  }));
  return { ...defaultCluster, claims: [], cluster: { ...cluster, mode, features, topics, producers } };
}

/** Returns three brokers in ZooKeeper mode with these topics and producers, and one command every 3 s from 20 s on. */
export function scenarioWith(cluster: Partial<ClusterSpec>, commands: readonly Command[] = []): Scenario {
  const base = clusterWith('zookeeper');
  return {
    ...base,
    cluster: { ...base.cluster, zookeeperServers: 1, topics: [], producers: [], consumers: [], ...cluster },
    commands: commands.map((command, i) => ({ atMs: 20_000 + 3000 * i, command })),
  };
}

export function topicSpec(topic: string, configs: Configs = {}): ClusterSpec['topics'][number] {
  return { topic, partitionCount: 1, replicationFactor: 3, configs };
}

/** Returns a producer whose records have no keys. */
export function producerSpec(topic: string, configs: Configs = {}): ClusterSpec['producers'][number] {
  return { name: `to-${topic}`, config: { configs, topic, recordsPerSecond: 2, keyCount: 0, valueBytes: 0 } };
}

/** Returns the first counterexample of `seedCount` seeds for which `accepts` is true, or null. */
export function firstCounterexample(
  request: SearchRequest,
  seedCount: number,
  { firstSeed = 1, accepts = () => true }: { firstSeed?: number; accepts?: (found: Counterexample) => boolean } = {},
): Counterexample | null {
  const search = prepareSearch(request);
  for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
    const found = trySchedule(search, seed);
    if (found !== null && accepts(found)) return found;
  }
  return null;
}
