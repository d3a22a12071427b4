import type { ConfigDef, ConfigTexts } from './config-def.ts';
import {
  BROKER_CHANGED,
  BROKER_DEFINITIONS,
  BROKER_REMOVED,
  CONSUMER_CHANGED,
  CONSUMER_DEFINITIONS,
  CONSUMER_REMOVED,
  PRODUCER_CHANGED,
  PRODUCER_DEFINITIONS,
  PRODUCER_REMOVED,
  TOPIC_CHANGED,
  TOPIC_DEFINITIONS,
  TOPIC_REMOVED,
} from './generated/kafka-configs.ts';
import type { Release } from '../kernel/release.ts';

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

type ConfigIndex = Readonly<Record<ConfigOwner, ReadonlyMap<string, ConfigDef>>>;

/** Indexes definitions by name. A later definition replaces an earlier one in its place. */
function indexOf(definitions: readonly ConfigDef[], removed: readonly string[] = []): ReadonlyMap<string, ConfigDef> {
  return new Map(definitions.filter(({ name }) => !removed.includes(name)).map((def) => [def.name, def]));
}

const INDEXES: Readonly<Record<Release, ConfigIndex>> = {
  '3.9': {
    broker: indexOf(BROKER_DEFINITIONS),
    topic: indexOf(TOPIC_DEFINITIONS),
    producer: indexOf(PRODUCER_DEFINITIONS),
    consumer: indexOf(CONSUMER_DEFINITIONS),
  },
  '4.4': {
    broker: indexOf([...BROKER_DEFINITIONS, ...BROKER_CHANGED], BROKER_REMOVED),
    topic: indexOf([...TOPIC_DEFINITIONS, ...TOPIC_CHANGED], TOPIC_REMOVED),
    producer: indexOf([...PRODUCER_DEFINITIONS, ...PRODUCER_CHANGED], PRODUCER_REMOVED),
    consumer: indexOf([...CONSUMER_DEFINITIONS, ...CONSUMER_CHANGED], CONSUMER_REMOVED),
  },
};

/** Returns all of an owner's config definitions in a release. */
export function configTable(owner: ConfigOwner, release: Release): readonly ConfigDef[] {
  return [...INDEXES[release][owner].values()];
}

/** Returns a config's definition, or undefined if the owner has no config of that name in the release. */
export function findConfig(owner: ConfigOwner, name: string, release: Release = '3.9'): ConfigDef | undefined {
  return INDEXES[release][owner].get(name);
}

/**
 * Returns the release whose definitions apply to a server's configs. A KRaft server has `process.roles` in place of
 * `zookeeper.connect`, so code that has a server's configs needs no other parameter.
 */
export function releaseOf(serverConfigs: ConfigTexts): Release {
  return serverConfigs['process.roles'] !== undefined && serverConfigs['zookeeper.connect'] === undefined
    ? '4.4'
    : '3.9';
}

/** Returns the server configs for which `releaseOf` returns `release`, for callers that have no server. */
export function minimalServerConfigs(release: Release): ConfigTexts {
  return release === '4.4' ? { 'process.roles': 'broker' } : {};
}
