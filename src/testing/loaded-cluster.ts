import type { Hardware } from '../engine/kernel/hardware.ts';
import type { ProducerSpec } from '../engine/world/command-fields.ts';
import type { ClusterSpec, Scenario } from '../engine/world/scenario.ts';
import { EPOCH_MS } from '../scenario/format/building-blocks.ts';

export interface LoadedCluster {
  readonly hardware?: Hardware;
  /** The replicas of each partition of `orders`. */
  readonly assignment: readonly (readonly number[])[];
  readonly producer?: Partial<ProducerSpec>;
  readonly topicConfigs?: Readonly<Record<string, string>>;
  readonly cluster?: Partial<ClusterSpec>;
}

/** By this time the cluster has started and the load is steady. */
export const STEADY_MS = 10_000;

/** Returns three brokers with Kafka's timing, and the producer `p`, which offers more 1 kB records than small machines take. */
export function loadedScenario({ hardware, assignment, producer, topicConfigs, cluster }: LoadedCluster): Scenario {
  const configs = { 'batch.size': '8192', 'linger.ms': '5', 'buffer.memory': '131072', ...producer?.configs };
  const workload = { topic: 'orders', recordsPerSecond: 2000, keyCount: 0, valueBytes: 1000 };
  return {
    format: 1,
    name: 'loaded',
    title: { en: 'Under load', ko: '부하' },
    seed: 1,
    cluster: {
      mode: 'kraft',
      controllers: [{ nodeId: 101 }],
      brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
      brokerConfigs: { 'offsets.topic.num.partitions': '1' },
      timing: 'kafka',
      ...(hardware === undefined ? {} : { hardware }),
      epochMs: EPOCH_MS,
      topics: [
        {
          topic: 'orders',
          partitionCount: assignment.length,
          replicationFactor: assignment[0]?.length ?? 0,
          configs: topicConfigs ?? {},
          assignment: Object.fromEntries(assignment.entries()),
        },
      ],
      producers: [{ name: 'p', config: { ...workload, ...producer, configs } }],
      consumers: [],
      ...cluster,
    },
    commands: [],
    claims: [],
    untilMs: 60_000,
  };
}
