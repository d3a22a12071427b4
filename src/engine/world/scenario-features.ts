import { resolveFeatures, type Features } from '../protocol/features.ts';
import type { Scenario, ClusterMode } from './scenario.ts';
import type { Release } from '../kernel/release.ts';

/** Returns the features of a scenario's servers and clients. */
export function scenarioFeatures({ cluster }: Pick<Scenario, 'cluster'>): Features {
  return resolveFeatures(cluster.features ?? {}, cluster.mode);
}

/** Returns the Kafka release that a mode implements. */
export function releaseOfMode(mode: ClusterMode): Release {
  return resolveFeatures({}, mode).release;
}
