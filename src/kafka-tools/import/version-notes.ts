import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { numberConfig } from '../../engine/configs/effective-configs.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import type { ClusterMode, ClusterSpec } from '../../engine/world/scenario.ts';
import { NOTES } from './config-notes.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { isBefore } from './kafka-version.ts';

/** Returns the release whose rules for configs are closest to those of the real servers. */
export function realReleaseOf({ version }: DeclaredCluster, mode: ClusterMode): Release {
  return isBefore(version, [4, 0]) ? '3.9' : releaseOfMode(mode);
}

/** Returns the notes about servers whose version is not the simulated one. */
export function versionNotes({ version }: DeclaredCluster, cluster: ClusterSpec): readonly ImportNote[] {
  const release = releaseOfMode(cluster.mode);
  if (version === undefined || version.join('.') === release) return [];
  const minIsr = numberConfig('broker', 'min.insync.replicas', cluster.brokerConfigs);
  const offsets = {
    topic: GROUP_METADATA_TOPIC,
    replicationFactor: numberConfig('broker', 'offsets.topic.replication.factor', cluster.brokerConfigs),
    minIsr,
  };
  const written = cluster.topics
    .filter(
      ({ topic }) =>
        cluster.producers.every(({ config }) => config.topic !== topic) ||
        cluster.producers.some(
          ({ config }) => config.topic === topic && /^(?:all|-1)$/.test(config.configs['acks'] ?? 'all'),
        ),
    )
    .map(({ topic, replicationFactor, configs }) => ({
      topic,
      replicationFactor,
      minIsr: Number(configs?.['min.insync.replicas'] ?? minIsr),
    }));
  // Only since 3.7 is the min ISR of a partition capped at its number of replicas (Partition.effectiveMinIsr).
  const refusing = isBefore(version, [3, 7])
    ? [offsets, ...written].filter((one) => one.minIsr > one.replicationFactor)
    : [];
  return [
    NOTES.version(version.join('.'), release),
    ...refusing.slice(0, 3).map((one) => NOTES.minIsrAboveFactor(one.topic, one.replicationFactor, one.minIsr)),
  ];
}
