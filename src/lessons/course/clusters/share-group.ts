import type { ShareConsumerSpec } from '../../../engine/client/share-consumer/share-consumer-state.ts';
import type { ConsumerSpec, ProducerSpec } from '../../../engine/world/command-fields.ts';
import { shareConsumerSpec } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { APPLICATION_LESSON, ordersCluster } from './orders.ts';

export const SHARE_LESSON: typeof APPLICATION_LESSON = {
  ...APPLICATION_LESSON,
  modes: ['kraft'],
  look: { stage: 'partitions', group: 'packing' },
};

export const HOLDERS = 'lockHolders("packing", "orders-0")';

/** Returns a member of the share group `packing`. */
export function packer(processingMs: number): ShareConsumerSpec {
  return { ...shareConsumerSpec('orders', 'packing'), processingMs };
}

/** Returns a run with one partition. A new share group starts at the end of the log, so the producer waits for it. */
export function packingRun(
  producer: ProducerSpec,
  packers: readonly ShareConsumerSpec[],
  consumers: readonly ConsumerSpec[] = [],
): Pick<Lesson['run'], 'cluster' | 'commands'> {
  const cluster = ordersCluster(1, { ...producer, recordsPerSecond: 0 }, consumers);
  return {
    cluster: {
      ...cluster,
      brokerConfigs: {
        ...cluster.brokerConfigs,
        'share.coordinator.state.topic.num.partitions': '1',
        'share.coordinator.state.topic.replication.factor': '1',
        'share.coordinator.state.topic.min.isr': '1',
        'group.share.record.lock.duration.ms': '15000',
      },
      shareConsumers: packers.map((config, i) => ({ name: `consumer-${consumers.length + i + 1}`, config })),
    },
    commands: [
      {
        at: { event: 'SharePartitionLoaded' },
        command: {
          type: 'alterProducer',
          client: 'producer-1',
          workload: { recordsPerSecond: producer.recordsPerSecond },
        },
      },
    ],
  };
}
