import { smallConsumer, smallMachines, smallProducer } from '../src/scenario/format/small-machines.ts';
import type { Scenario } from '../src/engine/world/scenario.ts';

/**
 * Returns the benchmark cluster: three brokers, 12 partitions replicated on all three, 100 records per second and one
 * consumer.
 */
export function benchScenario(timing: 'classroom' | 'kafka'): Scenario {
  return {
    format: 1,
    name: `bench-${timing}`,
    title: { en: `Bench, ${timing} timing`, ko: `벤치마크, ${timing} 타이밍` },
    seed: 1,
    cluster: {
      mode: 'zookeeper',
      zookeeperServers: 3,
      brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
      brokerConfigs: {},
      timing,
      epochMs: 1_700_000_000_000,
      topics: [{ topic: 'orders', partitionCount: 12, replicationFactor: 3, configs: { 'min.insync.replicas': '2' } }],
      producers: [
        {
          name: 'producer-1',
          config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 100, keyCount: 200, valueBytes: 100 },
        },
      ],
      consumers: [{ name: 'consumer-1', config: { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders' } }],
    },
    commands: [],
    claims: [],
    untilMs: 60_000,
  };
}

const LARGE_CLUSTER_TOPICS = ['orders', 'clicks', 'payments', 'audit'];

/**
 * Returns the largest cluster that the stage is designed for: 12 brokers with 200 replicas each, and over 300 messages
 * in flight.
 */
export function largeClusterScenario(): Scenario {
  const small = benchScenario('classroom');
  return {
    ...small,
    name: 'bench-large-cluster',
    cluster: {
      ...small.cluster,
      brokers: Array.from({ length: 12 }, (_, i) => ({ brokerId: i + 1 })),
      // With Kafka's default of 10, creating the partitions takes minutes in classroom timing.
      brokerConfigs: { 'zookeeper.max.in.flight.requests': '200' },
      topics: LARGE_CLUSTER_TOPICS.map((topic) => ({ topic, partitionCount: 200, replicationFactor: 3 })),
      producers: [...LARGE_CLUSTER_TOPICS, ...LARGE_CLUSTER_TOPICS].map((topic, i) => ({
        name: `producer-${i + 1}`,
        config: { configs: { acks: 'all' }, topic, recordsPerSecond: 16, keyCount: 1000, valueBytes: 100 },
      })),
      consumers: [...LARGE_CLUSTER_TOPICS, ...LARGE_CLUSTER_TOPICS, ...LARGE_CLUSTER_TOPICS].map((topic, i) => ({
        name: `consumer-${i + 1}`,
        config: { configs: { 'auto.offset.reset': 'earliest' }, topic },
      })),
    },
  };
}

/** Returns the heaviest load of a lesson: 240 records per second to 12 partitions on 4 brokers, and two groups. */
export function heaviestLessonScenario(): Scenario {
  const cluster = smallMachines({
    assignment: Array.from({ length: 12 }, (_, partition) => [0, 1, 2].map((i) => ((partition + i) % 4) + 1)),
    producer: smallProducer(200, { 'compression.type': 'lz4', 'batch.size': '8192', 'buffer.memory': '327680' }),
  });
  const consumers = [...cluster.consumers, { name: 'audit', config: smallConsumer('audit') }];
  return {
    ...benchScenario('kafka'),
    cluster: { ...cluster, mode: 'kraft', consumers },
    // An action starts a story, which a level must replay.
    commands: [
      { atMs: 5000, command: { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 240 } } },
    ],
  };
}
