import { resolveFeatures, type Features } from '../protocol/features.ts';
import type { Scenario } from './scenario.ts';

/** Returns the features of a scenario's servers and clients. */
export function scenarioFeatures({ cluster }: Pick<Scenario, 'cluster'>): Features {
  return resolveFeatures(cluster.features ?? {}, cluster.mode);
}
