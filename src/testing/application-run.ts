import type { ConsumerSpec } from '../engine/world/command-fields.ts';
import type { ClusterSpec, Scenario } from '../engine/world/scenario.ts';
import { oneBroker, orderProducer } from '../scenario/format/building-blocks.ts';

/** Returns a member of the group `billing` that reads `orders` and has a short session. */
export function billingConsumer(spec: Partial<ConsumerSpec> = {}): ConsumerSpec {
  const configs = { 'auto.offset.reset': 'earliest', 'session.timeout.ms': '6000', 'heartbeat.interval.ms': '1000' };
  return { topic: 'orders', group: 'billing', ...spec, configs: { ...configs, ...spec.configs } };
}

/** Returns a scenario that is cheap to play. It defaults to one broker, partition, producer and group member. */
export function applicationScenario(parts: Partial<ClusterSpec> = {}, seed = 1): Scenario {
  const cluster = oneBroker({
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, configs: {} }],
    producers: [{ name: 'producer-1', config: orderProducer(2) }],
    consumers: [{ name: 'consumer-1', config: billingConsumer() }],
    ...parts,
    brokerConfigs: {
      'offsets.topic.replication.factor': '1',
      'offsets.topic.num.partitions': '1',
      'transaction.state.log.replication.factor': '1',
      'transaction.state.log.num.partitions': '1',
      'transaction.state.log.min.isr': '1',
      ...parts.brokerConfigs,
    },
  });
  return {
    format: 1,
    name: 'application',
    title: { en: 'Application', ko: '애플리케이션' },
    seed,
    cluster,
    commands: [],
    claims: [],
    untilMs: 600_000,
  };
}
