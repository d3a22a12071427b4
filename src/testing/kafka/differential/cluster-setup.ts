import type { Release } from '../../../engine/kernel/release.ts';
import { FEATURES, KRAFT_FEATURES, type Features } from '../../../engine/protocol/features.ts';
import type { Request } from './transcript.ts';

export const RELEASE_FEATURES: Readonly<Record<Release, Features>> = { '3.9': FEATURES, '4.4': KRAFT_FEATURES };

/** Returns the configs of both brokers. They turn off whatever would make a response depend on the clock. */
export function brokerConfigs(release: Release): Readonly<Record<string, string>> {
  return {
    'auto.create.topics.enable': 'false',
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.replication.factor': '1',
    'transaction.state.log.min.isr': '1',
    'transaction.state.log.num.partitions': '1',
    'group.initial.rebalance.delay.ms': '0',
    'log.segment.bytes': '4194304',
    'log.segment.delete.delay.ms': '1000',
    'producer.id.expiration.check.interval.ms': '2000000000',
    'offsets.retention.check.interval.ms': '2000000000',
    'log.retention.ms': '-1',
    'log.roll.ms': '9000000000000',
    'log.index.size.max.bytes': '65536',
    'log.cleaner.dedupe.buffer.size': '2097152',
    ...(release === '4.4' && {
      'controller.quorum.append.linger.ms': '0',
      'group.consumer.assignment.interval.ms': '0',
      'group.consumer.assignor.offload.enable': 'false',
      'group.share.assignment.interval.ms': '0',
      'group.share.assignor.offload.enable': 'false',
      'share.coordinator.state.topic.num.partitions': '1',
      'share.coordinator.state.topic.replication.factor': '1',
      'share.coordinator.state.topic.min.isr': '1',
    }),
  };
}

/** These requests are repeated until they succeed, so that both coordinators are loaded and have producer ids. */
export const WARM_UP: readonly Request[] = [
  { id: 0, api: 'FindCoordinator', version: 1, body: { key: 'a', keyType: 0 } },
  { id: 0, api: 'FindCoordinator', version: 1, body: { key: 'a', keyType: 1 } },
  { id: 0, api: 'OffsetFetch', version: 2, body: { groupId: 'a' } },
  { id: 0, api: 'InitProducerId', version: 0, body: { transactionalId: 'z000-warm', transactionTimeoutMs: 1000 } },
];

/** This request creates `__share_group_state`. */
export const SHARE_WARM_UP: Request = {
  id: 0,
  api: 'FindCoordinator',
  version: 6,
  body: { keyType: 2, coordinatorKeys: [`a:${'A'.repeat(22)}:0`] },
};

/** Returns whether the response may wait for the requests of other members. */
export function mayBlock({ api }: Request): boolean {
  return api === 'JoinGroup' || api === 'SyncGroup';
}
