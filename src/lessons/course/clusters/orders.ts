import type { ConsumerSpec, ProducerSpec } from '../../../engine/world/command-fields.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { oneBroker } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

/** The fields that the lessons of this chapter share. */
export const APPLICATION_LESSON: Pick<Lesson, 'format' | 'modes' | 'look' | 'reveals'> = {
  format: 1,
  modes: ['zookeeper', 'kraft'],
  look: { stage: 'partitions' },
  reveals: ['consumers'],
};

/** The fields of a lesson whose cluster has a network, which the stage then draws. */
export const NETWORK_LESSON: typeof APPLICATION_LESSON = {
  ...APPLICATION_LESSON,
  look: { stage: 'replicas' },
  reveals: ['producers', 'consumers'],
};

/** Returns one broker with the topic `orders`, `producer-1`, and consumers that are numbered from 1. */
export function ordersCluster(
  partitionCount: number,
  producer: ProducerSpec,
  consumers: readonly ConsumerSpec[],
  changes: Partial<ClusterSpec> = {},
): ClusterSpec {
  return oneBroker({
    mode: 'kraft',
    brokerConfigs: {
      'offsets.topic.replication.factor': '1',
      'transaction.state.log.replication.factor': '1',
      'transaction.state.log.min.isr': '1',
      'group.initial.rebalance.delay.ms': '0',
    },
    topics: [{ topic: 'orders', partitionCount, replicationFactor: 1 }],
    producers: [{ name: 'producer-1', config: producer }],
    consumers: consumers.map((config, i) => ({ name: `consumer-${i + 1}`, config })),
    ...changes,
  });
}

/** Returns a member of `billing` that commits often, and whose crash is noticed soon. */
export function member(configs: ConsumerSpec['configs'] = {}, changes: Partial<ConsumerSpec> = {}): ConsumerSpec {
  return {
    topic: 'orders',
    group: 'billing',
    configs: {
      'auto.offset.reset': 'earliest',
      'auto.commit.interval.ms': '2000',
      'session.timeout.ms': '6000',
      'heartbeat.interval.ms': '1500',
      ...configs,
    },
    ...changes,
  };
}
