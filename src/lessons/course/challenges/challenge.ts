import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { groupMemberOf, ordersTopic, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';
import { cityOrders } from '../../format/city-orders.ts';

interface Setting {
  readonly topic?: Partial<ClusterSpec['topics'][number]>;
  readonly producerConfigs?: Readonly<Record<string, string>>;
  readonly consumer?: Partial<ConsumerSpec>;
}

export const partition = 'orders-0';
export const group = 'billing';

/** Returns a challenge on three brokers. It has only parts that the Script panel edits, so a copy is a good start. */
export function challenge(
  parts: Pick<Lesson, 'id' | 'title' | 'question' | 'task' | 'solution' | 'remember' | 'look' | 'assumes'>,
  { topic = {}, producerConfigs = { acks: 'all' }, consumer = {} }: Setting = {},
): Lesson {
  const cluster = threeBrokers({
    mode: 'kraft',
    topics: [{ ...ordersTopic(1), ...topic }],
    producers: [{ name: 'producer-1', config: { ...cityOrders(1), configs: producerConfigs } }],
    consumers: [{ name: 'consumer-1', config: { ...groupMemberOf('orders', group), ...consumer } }],
  });
  return {
    format: 1,
    ...EMPTY_PARTS,
    ...parts,
    run: { seed: 1, cluster, commands: [], open: READING },
    reveals: ['producers', 'consumers', 'controlPlane', 'brokers'],
  };
}
