import type { ClusterSpec, Scenario } from '../engine/world/scenario.ts';
import { inOneLanguage } from '../engine/kernel/language.ts';

/** Returns a scenario with Kafka's timing and no topics, clients or commands. `cluster` overrides its fields. */
export function idleScenario(name: string, cluster: Partial<ClusterSpec>): Scenario {
  return {
    format: 1,
    name,
    title: inOneLanguage(name),
    seed: 1,
    cluster: {
      mode: 'zookeeper',
      zookeeperServers: 1,
      brokers: [],
      brokerConfigs: {},
      timing: 'kafka',
      epochMs: 1_700_000_000_000,
      topics: [],
      producers: [],
      consumers: [],
      ...cluster,
    },
    commands: [],
    claims: [],
    untilMs: 0,
  };
}
