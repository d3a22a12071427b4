import { resolveFeatures, type Features } from '../protocol/features.ts';
import type { Scenario, ClusterMode, ClusterSpec } from './scenario.ts';
import type { Release } from '../kernel/release.ts';
import type { ConfigTexts } from '../configs/config-def.ts';

/** Returns the features of a scenario's servers and clients. */
export function scenarioFeatures({ cluster }: Pick<Scenario, 'cluster'>): Features {
  return resolveFeatures(cluster.features ?? {}, cluster.mode);
}

/** Returns the Kafka release that a mode implements. */
export function releaseOfMode(mode: ClusterMode): Release {
  return resolveFeatures({}, mode).release;
}

/** Returns the defaults that let `__share_group_state` fit a cluster whose `__consumer_offsets` has under three replicas. */
export function shareStateDefaults({ mode, brokerConfigs }: Pick<ClusterSpec, 'mode' | 'brokerConfigs'>): ConfigTexts {
  const factor = brokerConfigs['offsets.topic.replication.factor'] ?? '3';
  return mode === 'kraft' && Number(factor) < 3
    ? { 'share.coordinator.state.topic.replication.factor': factor, 'share.coordinator.state.topic.min.isr': '1' }
    : {};
}
