import { findConfig } from './config-tables.ts';
import type { ConfigTexts } from './config-def.ts';

/**
 * Where a broker's configs come from (DynamicBrokerConfig): its own file; what the whole cluster was given while it ran (`/config/brokers/<default>`),
 * which is stronger; and what this broker alone was given (`/config/brokers/1`), which is strongest. Below all are Kafka's defaults.
 */
export interface BrokerConfigSources {
  readonly staticConfigs: ConfigTexts;
  readonly dynamicDefaultConfigs: ConfigTexts;
  readonly dynamicBrokerConfigs: ConfigTexts;
}

/** ConfigEntry.ConfigSource; as numbers in DescribeConfigs. */
export type ConfigSource =
  | 'DYNAMIC_TOPIC_CONFIG'
  | 'DYNAMIC_BROKER_CONFIG'
  | 'DYNAMIC_DEFAULT_BROKER_CONFIG'
  | 'STATIC_BROKER_CONFIG'
  | 'DEFAULT_CONFIG';

export interface ConfigSynonym {
  readonly name: string;
  /** Null: Kafka keeps it to itself, as it might be a secret. */
  readonly value: string | null;
  readonly source: ConfigSource;
}

/** Names that mean one config in several units, the strongest first (DynamicBrokerConfig.brokerConfigSynonyms). */
const UNITS: readonly (readonly string[])[] = [
  ['log.roll.ms', 'log.roll.hours'],
  ['log.roll.jitter.ms', 'log.roll.jitter.hours'],
  ['log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
];
const FLUSH = ['log.flush.interval.ms', 'log.flush.scheduler.interval.ms'];

export function brokerConfigSynonyms(name: string): readonly string[] {
  return name === FLUSH[0] ? FLUSH : (UNITS.find((names) => names.includes(name)) ?? [name]);
}

/** What is in force over Kafka's defaults. A value given while the broker runs takes the place of all its synonyms, whatever their unit. */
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

/** Every value that a config has somewhere, the one in force first (ConfigHelper.configSynonyms). */
export function configSynonyms(sources: BrokerConfigSources, name: string): readonly ConfigSynonym[] {
  const names = brokerConfigSynonyms(name);
  const found: ConfigSynonym[] = [];
  const add = (source: ConfigSource, textOf: (synonym: string) => string | null | undefined): void => {
    for (const synonym of names) {
      const value = textOf(synonym);
      if (value !== undefined && value !== null)
        found.push({ name: synonym, value: isSensitive(synonym) ? null : value, source });
    }
  };
  add('DYNAMIC_BROKER_CONFIG', (synonym) => sources.dynamicBrokerConfigs[synonym]);
  add('DYNAMIC_DEFAULT_BROKER_CONFIG', (synonym) => sources.dynamicDefaultConfigs[synonym]);
  add('STATIC_BROKER_CONFIG', (synonym) => sources.staticConfigs[synonym]);
  add('DEFAULT_CONFIG', (synonym) => (isThrottle(synonym) ? null : findConfig('broker', synonym)?.defaultText));
  const first = found.findIndex((synonym) => synonym.name === name);
  return first < 0 ? [] : found.slice(first);
}

/** A password, or a name that Kafka does not know and that might hold one (KafkaConfig.maybeSensitive). */
export function isSensitive(name: string): boolean {
  const def = findConfig('broker', name);
  return def === undefined || def.type === 'PASSWORD';
}

/** Not part of KafkaConfig: without a value there is none. */
export function isThrottle(name: string): boolean {
  return findConfig('broker', name)?.update === 'dynamic-only';
}
