import type { ProducerSpec } from '../../engine/world/command-fields.ts';
import type { View } from '../../projection/view.ts';
import { CITY_KEYS } from '../../scenario/format/building-blocks.ts';

interface Samples {
  readonly label: string;
  readonly keys: readonly string[];
}

const CUSTOMERS = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank'];

/** The names that new topics get, in this order, and the records that suit them. */
export const SAMPLE_TOPICS: ReadonlyMap<string, Samples> = new Map([
  ['orders', { label: 'order', keys: CITY_KEYS.keys }],
  ['payments', { label: 'payment', keys: CUSTOMERS }],
  ['clicks', { label: 'click', keys: ['home', 'search', 'cart', 'checkout', 'help', 'account'] }],
  ['logs', { label: 'log line', keys: ['web', 'api', 'auth', 'mail', 'cache', 'db'] }],
  ['shipments', { label: 'shipment', keys: CITY_KEYS.keys }],
  ['reviews', { label: 'review', keys: CUSTOMERS }],
  ['alerts', { label: 'alert', keys: ['cpu', 'disk', 'memory', 'network', 'power', 'fan'] }],
]);

/** Every producer counts from the same number, so further producers of a topic get a prefix that distinguishes their records. */
const SOURCES = ['web', 'app', 'shop', 'phone'];
const MAX_LABEL_CHARS = 60;
const MAX_KEYS = 1000;

/** Returns the workload fields with which a new producer sends records such as `payment #1042` with the key `alice`. */
export function sampleRecords(
  { producers }: Pick<View, 'producers'>,
  { name, topic, keyCount = CUSTOMERS.length }: { name: string; topic: string; keyCount?: number },
): Pick<ProducerSpec, 'topic' | 'keys' | 'keyCount' | 'valueBytes' | 'valueLabel'> {
  const { label, keys } = SAMPLE_TOPICS.get(topic) ?? { label: `${topic} event`, keys: CUSTOMERS };
  const otherCount = producers.filter((producer) => producer.topic === topic).length;
  const source = otherCount === 0 ? '' : `${SOURCES[otherCount - 1] ?? name} `;
  return {
    topic,
    keys: Array.from({ length: Math.min(keyCount, MAX_KEYS) }, (_, i) => {
      const round = Math.floor(i / keys.length);
      return `${keys[i % keys.length]}${round === 0 ? '' : round + 1}`;
    }),
    keyCount,
    valueBytes: 0,
    valueLabel: (source + label).slice(0, MAX_LABEL_CHARS),
  };
}
