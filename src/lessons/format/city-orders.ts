import type { ProducerSpec } from '../../engine/world/command-fields.ts';
import { CITY_KEYS, orderProducer } from '../../scenario/format/building-blocks.ts';

/** Returns a producer of orders whose key is a city. With a `keyCount` of 4, two partitions get equal shares. */
export function cityOrders(recordsPerSecond: number, changes: Partial<ProducerSpec> = {}): ProducerSpec {
  return { ...orderProducer(recordsPerSecond), valueBytes: 0, ...CITY_KEYS, ...changes };
}
