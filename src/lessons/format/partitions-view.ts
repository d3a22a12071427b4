import type { ProducerSpec } from '../../engine/world/command-fields.ts';
import { orderProducer } from '../../scenario/format/building-blocks.ts';

/** With three partitions, each pair of these keys goes to the next one. The first four also divide evenly between two. */
export const CITIES: readonly string[] = ['seoul', 'tokyo', 'cairo', 'dubai', 'lima', 'paris'];

/** Returns a producer of orders whose key is a city. */
export function cityOrders(recordsPerSecond: number, changes: Partial<ProducerSpec> = {}): ProducerSpec {
  return { ...orderProducer(recordsPerSecond), valueBytes: 0, keys: CITIES, keyCount: CITIES.length, ...changes };
}
