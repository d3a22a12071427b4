import type { ConfigDef } from './config-def.ts';
import {
  BROKER_DEFINITIONS,
  CONSUMER_DEFINITIONS,
  PRODUCER_DEFINITIONS,
  TOPIC_DEFINITIONS,
} from './generated/kafka-configs.ts';

/** Whom a config is for. A name may mean something else for another: `request.timeout.ms`, `compression.type`. */
export type ConfigOwner = 'broker' | 'topic' | 'producer' | 'consumer';

/** Every config of Kafka 3.9.1, in its order of definition: values are judged in this order. */
export const CONFIG_TABLES: Readonly<Record<ConfigOwner, readonly ConfigDef[]>> = {
  broker: BROKER_DEFINITIONS,
  topic: TOPIC_DEFINITIONS,
  producer: PRODUCER_DEFINITIONS,
  consumer: CONSUMER_DEFINITIONS,
};

const byName = (table: readonly ConfigDef[]): ReadonlyMap<string, ConfigDef> =>
  new Map(table.map((def) => [def.name, def]));

const NAMED: Readonly<Record<ConfigOwner, ReadonlyMap<string, ConfigDef>>> = {
  broker: byName(BROKER_DEFINITIONS),
  topic: byName(TOPIC_DEFINITIONS),
  producer: byName(PRODUCER_DEFINITIONS),
  consumer: byName(CONSUMER_DEFINITIONS),
};

/** The definition of a config, or undefined for a name that Kafka does not know there. */
export function findConfig(owner: ConfigOwner, name: string): ConfigDef | undefined {
  return NAMED[owner].get(name);
}
