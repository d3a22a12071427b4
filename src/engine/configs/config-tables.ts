import type { ConfigDef } from './config-def.ts';
import {
  BROKER_DEFINITIONS,
  CONSUMER_DEFINITIONS,
  PRODUCER_DEFINITIONS,
  TOPIC_DEFINITIONS,
} from './generated/kafka-configs.ts';

/**
 * The component that a config belongs to. Some names, such as `compression.type`, have different definitions for
 * different owners.
 */
export type ConfigOwner = 'broker' | 'topic' | 'producer' | 'consumer';

/** Every config of Kafka 3.9.1, in definition order, which is also the validation order. */
export const CONFIG_TABLES: Readonly<Record<ConfigOwner, readonly ConfigDef[]>> = {
  broker: BROKER_DEFINITIONS,
  topic: TOPIC_DEFINITIONS,
  producer: PRODUCER_DEFINITIONS,
  consumer: CONSUMER_DEFINITIONS,
};

const byName = (table: readonly ConfigDef[]): ReadonlyMap<string, ConfigDef> =>
  new Map(table.map((def) => [def.name, def]));

const CONFIGS_BY_NAME: Readonly<Record<ConfigOwner, ReadonlyMap<string, ConfigDef>>> = {
  broker: byName(BROKER_DEFINITIONS),
  topic: byName(TOPIC_DEFINITIONS),
  producer: byName(PRODUCER_DEFINITIONS),
  consumer: byName(CONSUMER_DEFINITIONS),
};

/** Returns a config's definition, or undefined if the owner has no config of that name. */
export function findConfig(owner: ConfigOwner, name: string): ConfigDef | undefined {
  return CONFIGS_BY_NAME[owner].get(name);
}
