import type { ClusterMode, ClusterSpec, Scenario } from '../../engine/world/scenario.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { ordersTopic } from '../../scenario/format/building-blocks.ts';

/** The clusters on which learners start, as changes to the cluster of a first visit. */
const CLUSTERS = {
  default: {},
  unclean: { topics: [{ ...ordersTopic(1), configs: { 'unclean.leader.election.enable': 'true' } }] },
  spareBroker: {
    topics: [{ ...ordersTopic(2), replicationFactor: 2, configs: {}, assignment: { 0: [1, 2], 1: [2, 3] } }],
  },
} satisfies Record<string, Partial<ClusterSpec>>;

export type ClusterName = keyof typeof CLUSTERS;
export const CLUSTER_NAMES = Object.keys(CLUSTERS) as readonly ClusterName[];

const booted = new Map<string, EvaluatedRun>();

/** Returns a run at the time at which the page opens it. Each cluster boots once, and learners fork it. */
export function bootedRun(name: ClusterName, mode: ClusterMode): EvaluatedRun {
  const scenario: Scenario = { ...defaultCluster, cluster: { ...defaultCluster.cluster, ...CLUSTERS[name], mode } };
  const run = booted.get(name + mode) ?? EvaluatedRun.start(scenario, scenario.seed, (scenario.openMs ?? 0) * 1000);
  booted.set(name + mode, run);
  return run;
}
