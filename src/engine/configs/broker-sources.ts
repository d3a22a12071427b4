import { findConfig, releaseOf } from './config-tables.ts';
import type { ConfigTexts } from './config-def.ts';
import type { Release } from '../kernel/release.ts';

/**
 * The layers of a broker's configs (DynamicBrokerConfig). From lowest to highest precedence, they are Kafka's defaults,
 * the static file, the dynamic cluster default (`/config/brokers/<default>`) and the dynamic per-broker configs
 * (`/config/brokers/1`).
 */
export interface BrokerConfigSources {
  readonly staticConfigs: ConfigTexts;
  readonly dynamicDefaultConfigs: ConfigTexts;
  readonly dynamicBrokerConfigs: ConfigTexts;
}

/** ConfigEntry.ConfigSource. DescribeConfigs encodes it as a number. */
export type ConfigSource =
  | 'DYNAMIC_TOPIC_CONFIG'
  | 'DYNAMIC_GROUP_CONFIG'
  | 'DYNAMIC_CLIENT_METRICS_CONFIG'
  | 'DYNAMIC_BROKER_CONFIG'
  | 'DYNAMIC_DEFAULT_BROKER_CONFIG'
  | 'STATIC_BROKER_CONFIG'
  | 'DEFAULT_CONFIG';

export interface ConfigSynonym {
  readonly name: string;
  /** Null if the value is sensitive. */
  readonly value: string | null;
  readonly source: ConfigSource;
}

/**
 * Groups of names for the same config in different units, in order of precedence
 * (DynamicBrokerConfig.brokerConfigSynonyms).
 */
const UNITS: readonly (readonly string[])[] = [
  ['log.roll.ms', 'log.roll.hours'],
  ['log.roll.jitter.ms', 'log.roll.jitter.hours'],
  ['log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
];
const FLUSH = ['log.flush.interval.ms', 'log.flush.scheduler.interval.ms'];

export function brokerConfigSynonyms(name: string): readonly string[] {
  return name === FLUSH[0] ? FLUSH : (UNITS.find((names) => names.includes(name)) ?? [name]);
}

/** Merges the config layers, without Kafka's defaults. A dynamic value replaces all its synonyms in lower layers. */
export function effectiveBrokerConfigs({
  staticConfigs,
  dynamicDefaultConfigs,
  dynamicBrokerConfigs,
}: BrokerConfigSources): ConfigTexts {
  return overridden(overridden(staticConfigs, dynamicDefaultConfigs), dynamicBrokerConfigs);
}

function overridden(below: ConfigTexts, above: ConfigTexts): ConfigTexts {
  const names = Object.keys(above);
  if (names.length === 0) return below;
  const replaced = names.flatMap(brokerConfigSynonyms);
  return { ...Object.fromEntries(Object.entries(below).filter(([name]) => !replaced.includes(name))), ...above };
}

/** Returns a config's values from all layers, with the effective one first (ConfigHelper.configSynonyms). */
export function configSynonyms(sources: BrokerConfigSources, name: string): readonly ConfigSynonym[] {
  const names = brokerConfigSynonyms(name);
  const release = releaseOf(sources.staticConfigs);
  const found: ConfigSynonym[] = [];
  const add = (source: ConfigSource, textOf: (synonym: string) => string | null | undefined): void => {
    for (const synonym of names) {
      const value = textOf(synonym);
      if (value !== undefined && value !== null)
        found.push({ name: synonym, value: isSensitive(synonym, release) ? null : value, source });
    }
  };
  add('DYNAMIC_BROKER_CONFIG', (synonym) => sources.dynamicBrokerConfigs[synonym]);
  add('DYNAMIC_DEFAULT_BROKER_CONFIG', (synonym) => sources.dynamicDefaultConfigs[synonym]);
  add('STATIC_BROKER_CONFIG', (synonym) => sources.staticConfigs[synonym]);
  add('DEFAULT_CONFIG', (synonym) =>
    isThrottle(synonym) ? null : findConfig('broker', synonym, release)?.defaultText,
  );
  const first = found.findIndex((synonym) => synonym.name === name);
  return first < 0 ? [] : found.slice(first);
}

/** Returns whether a config is a password or is unknown, in which case it might be one (KafkaConfig.maybeSensitive). */
export function isSensitive(name: string, release: Release): boolean {
  const def = findConfig('broker', name, release);
  return def === undefined || def.type === 'PASSWORD';
}

/** Returns whether a config is a dynamic-only throttle. These are not part of KafkaConfig and report no default. */
export function isThrottle(name: string): boolean {
  return findConfig('broker', name)?.update === 'dynamic-only';
}
