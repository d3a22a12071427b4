import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { LocalizedText } from '../../../engine/kernel/language.ts';

/** Returns three controllers and three brokers, with a producer that writes to `orders-0` on broker 1. */
export function kraftCluster(parts: Partial<ClusterSpec> = {}): ClusterSpec {
  return threeBrokers({
    mode: 'kraft',
    topics: [ordersTopic(1)],
    producers: [{ name: 'producer-1', config: { ...orderProducer(1), keyCount: 0 } }],
    consumers: [],
    ...parts,
  });
}

export const ACKNOWLEDGED = '"RecordsAcknowledged topic=orders"';

export const SLOW_MOTION_TIMEOUTS: LocalizedText = {
  en: 'In slow motion, controller.quorum.fetch.timeout.ms is 4 seconds and broker.session.timeout.ms is 6. The defaults are 2 and 9.',
  ko: '슬로 모션에서는 controller.quorum.fetch.timeout.ms가 4초, broker.session.timeout.ms가 6초입니다. 기본값은 각각 2초와 9초입니다.',
};
