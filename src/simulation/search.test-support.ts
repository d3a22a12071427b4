import type { FeatureSwitches } from '../engine/protocol/features.ts';
import type { ClusterMode, Scenario } from '../engine/world/scenario.ts';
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

/** Returns the first counterexample of the first seeds for which `accepts` is true, or null. */
export function firstCounterexample(
  request: SearchRequest,
  seedCount: number,
  accepts: (found: Counterexample) => boolean = () => true,
): Counterexample | null {
  const search = prepareSearch(request);
  for (let seed = 1; seed <= seedCount; seed++) {
    const found = trySchedule(search, seed);
    if (found !== null && accepts(found)) return found;
  }
  return null;
}
