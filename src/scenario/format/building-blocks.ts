import type { ClusterSpec } from '../../engine/world/scenario.ts';
import type { ConsumerSpec, ProducerSpec } from '../../engine/world/command-fields.ts';
import type { ShareConsumerSpec } from '../../engine/client/share-consumer/share-consumer-state.ts';

/** 14 November 2023, 22:13:20 UTC, as in the recorded timelines. */
/** The wall clock time at virtual time zero. */
export const EPOCH_MS = 1_700_000_000_000;

/** Returns a cluster that defaults to three ZooKeeper servers, brokers 1 to 3 and `classroom` timing. */
export function threeBrokers(
  parts: Pick<ClusterSpec, 'topics' | 'producers' | 'consumers'> & Partial<ClusterSpec>,
): ClusterSpec {
  return {
    mode: 'zookeeper',
    zookeeperServers: 3,
    brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
    brokerConfigs: {},
    timing: 'classroom',
    epochMs: EPOCH_MS,
    ...parts,
  };
}

/** Returns brokers of which the first becomes the controller on every seed, because the others start later. */
export function controllerFirst(controller: number, ...others: readonly number[]): ClusterSpec['brokers'] {
  return [{ brokerId: controller }, ...others.map((brokerId) => ({ brokerId, startMs: 6000 }))].toSorted(
    (a, b) => a.brokerId - b.brokerId,
  );
}

/** Returns a cluster that defaults to one broker and one ZooKeeper server. */
export function oneBroker(parts: Parameters<typeof threeBrokers>[0]): ClusterSpec {
  return threeBrokers({
    zookeeperServers: 1,
    brokers: [{ brokerId: 1 }],
    brokerConfigs: { 'offsets.topic.replication.factor': '1' },
    ...parts,
  });
}

/** Returns the topic `orders` with preferred leaders 1, 2 and 3 in turn, so that lessons can name them. */
export function ordersTopic(partitionCount: 1 | 2 | 3): ClusterSpec['topics'][number] {
  const assignment: Record<string, readonly number[]> = {};
  for (let partition = 0; partition < partitionCount; partition++)
    assignment[partition] = [0, 1, 2].map((i) => ((partition + i) % 3) + 1);
  return { topic: 'orders', partitionCount, replicationFactor: 3, configs: { 'min.insync.replicas': '2' }, assignment };
}

/** Returns a producer that sends keyed records to `orders` at a constant rate. */
export function steadyProducer(recordsPerSecond: number): ProducerSpec {
  return { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond, keyCount: 12, valueBytes: 24 };
}

/** Like `steadyProducer`, with readable values such as `order #1042`. */
export function orderProducer(recordsPerSecond: number): ProducerSpec {
  return { ...steadyProducer(recordsPerSecond), valueLabel: 'order' };
}

/** Returns a producer that sends only on command, without lingering. */
export function manualProducer(topic: string, configs: Readonly<Record<string, string>>): ProducerSpec {
  return { configs: { 'linger.ms': '0', ...configs }, topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
}

export function consumerOf(topic: string): ConsumerSpec {
  return { configs: { 'auto.offset.reset': 'earliest' }, topic };
}

/** With Kafka's default, a client would notice a new partition only after five minutes. */
export const QUICK_METADATA = { 'metadata.max.age.ms': '4000' } as const;

/** With three partitions, the default partitioner sends two of these keys to each. */
export const CITY_KEYS = { keys: ['seoul', 'tokyo', 'cairo', 'dubai', 'paris', 'lima'], keyCount: 6 } as const;

/** Returns a member of a group that notices new partitions within seconds. */
export function groupMemberOf(topic: string, group: string): ConsumerSpec {
  return { topic, group, configs: { ...consumerOf(topic).configs, ...QUICK_METADATA } };
}

/** Returns a share consumer that takes one record at a time, and always fails on the value `poison`. */
export function shareConsumerSpec(topic: string, group: string): ShareConsumerSpec & { readonly processingMs: number } {
  const configs = { 'max.poll.records': '1', 'share.acquire.mode': 'record_limit' };
  return { topic, group, configs, processingMs: 1000, poisonValue: 'poison' };
}
