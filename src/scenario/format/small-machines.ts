import type { Hardware } from '../../engine/kernel/hardware.ts';
import type { ConsumerSpec, ProducerSpec } from '../../engine/world/command-fields.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { threeBrokers } from './building-blocks.ts';

type Configs = Readonly<Record<string, string>>;

/** Machines that a few hundred records per second fill, so that a browser can play them under load. */
export const SMALL_MACHINES = {
  networkBytesPerSecond: 100_000,
  diskBytesPerSecond: 200_000,
  diskSeekMs: 800,
  pageCacheBytes: 800_000,
  requestMs: 25,
  compressionNsPerByte: { gzip: 8000, snappy: 2500, lz4: 2000, zstd: 4000 },
} as const satisfies Hardware;

export const SMALL_BROKER_CONFIGS: Configs = {
  'num.io.threads': '1',
  'replica.fetch.max.bytes': '131072',
  'offsets.topic.num.partitions': '1',
  'group.initial.rebalance.delay.ms': '0',
};

/** Small machines carry this many records per second with any settings. */
export const LIGHT_LOAD = 3;

/** Returns a cluster of small machines with Kafka's timing. It has a producer, the group `billing` and the topic `orders`. */
export function smallMachines({
  assignment,
  producer,
}: {
  /** The replicas of each partition. The cluster has the brokers that these name. */
  readonly assignment: readonly (readonly number[])[];
  readonly producer: ProducerSpec;
}): ClusterSpec {
  return threeBrokers({
    timing: 'kafka',
    hardware: SMALL_MACHINES,
    brokers: [...new Set(assignment.flat())].toSorted((a, b) => a - b).map((brokerId) => ({ brokerId })),
    brokerConfigs: SMALL_BROKER_CONFIGS,
    topics: [
      {
        topic: 'orders',
        partitionCount: assignment.length,
        replicationFactor: 3,
        configs: { 'min.insync.replicas': '2' },
        assignment: Object.fromEntries(assignment.entries()),
      },
    ],
    producers: [{ name: 'producer-1', config: producer }],
    consumers: [{ name: 'billing', config: smallConsumer('billing') }],
  });
}

/** Returns a producer of 1 kB records. Its many keys spread them evenly, so that one slow leader holds back all partitions. */
export function smallProducer(recordsPerSecond: number, configs: Configs = {}): ProducerSpec {
  return {
    configs: {
      acks: 'all',
      'batch.size': '16384',
      'linger.ms': '1000',
      'buffer.memory': '147456',
      'max.in.flight.requests.per.connection': '2',
      'metadata.max.age.ms': '2000',
      ...configs,
    },
    topic: 'orders',
    recordsPerSecond,
    keyCount: 1000,
    valueBytes: 1000,
    jsonPadding: true,
  };
}

/** Returns the only member of a group, which reads `orders` from its beginning. */
export function smallConsumer(group: string): ConsumerSpec {
  const configs = {
    'auto.offset.reset': 'earliest',
    'max.partition.fetch.bytes': '16384',
    'metadata.max.age.ms': '2000',
  };
  return { topic: 'orders', group, configs };
}
