import { compareStrings } from '../kernel/order.ts';
import {
  configSynonyms,
  effectiveBrokerConfigs,
  isSensitive,
  isThrottle,
  type BrokerConfigSources,
  type ConfigSource,
  type ConfigSynonym,
} from './broker-sources.ts';
import type { ConfigDef, ConfigTexts, ConfigType } from './config-def.ts';
import { findConfig, releaseOf, configTable } from './config-tables.ts';
import { normalized, topicConfigDefault } from './effective-configs.ts';
import type { Release } from '../kernel/release.ts';

/** One config in a DescribeConfigs response (ConfigEntry). */
export interface DescribedConfig {
  readonly name: string;
  /** The effective value, or null if it is unset or sensitive. */
  readonly value: string | null;
  readonly source: ConfigSource;
  /** True if the config cannot be updated dynamically. */
  readonly readOnly: boolean;
  readonly sensitive: boolean;
  /** Null for a name that Kafka does not know. */
  readonly type: ConfigType | null;
  /** The values from all layers, with the effective one first. */
  readonly synonyms: readonly ConfigSynonym[];
}

/** All configs of a broker, sorted by name (ConfigHelper.describeConfigs). */
export function describeBrokerConfigs(sources: BrokerConfigSources): readonly DescribedConfig[] {
  const texts = effectiveBrokerConfigs(sources);
  const release = releaseOf(sources.staticConfigs);
  const known = configTable('broker', release)
    .filter((def) => texts[def.name] !== undefined || (def.internal !== true && !isThrottle(def.name)))
    .map((def) => def.name);
  const others = Object.keys(texts).filter((name) => findConfig('broker', name, release) === undefined);
  return [...known, ...others]
    .sort(compareStrings)
    .map((name) => entryOf(name, texts, configSynonyms(sources, name), release));
}

/** Describes the dynamic cluster-wide defaults, which Kafka exposes as the broker resource with an empty name. */
export function describeClusterConfigs(sources: BrokerConfigSources): readonly DescribedConfig[] {
  const { dynamicDefaultConfigs } = sources;
  const release = releaseOf(sources.staticConfigs);
  return Object.keys(dynamicDefaultConfigs)
    .sort(compareStrings)
    .map((name) => {
      const synonyms = configSynonyms(sources, name).filter(
        (synonym) => synonym.source === 'DYNAMIC_DEFAULT_BROKER_CONFIG',
      );
      return {
        ...entryOf(name, {}, synonyms, release),
        value: isSensitive(name, release) ? null : (dynamicDefaultConfigs[name] ?? null),
      };
    });
}

function entryOf(
  name: string,
  texts: ConfigTexts,
  synonyms: readonly ConfigSynonym[],
  release: Release,
): DescribedConfig {
  const def = findConfig('broker', name, release);
  const sensitive = isSensitive(name, release);
  const text = texts[name] ?? def?.defaultText ?? null;
  return {
    name,
    value: sensitive || text === null || def === undefined ? null : normalized(def, text),
    source: synonyms[0]?.source ?? 'DEFAULT_CONFIG',
    readOnly: def?.update !== 'per-broker' && def?.update !== 'cluster-wide',
    sensitive,
    type: def?.type ?? null,
    synonyms,
  };
}

/**
 * Describes all configs of a topic, sorted by name. Those without an override take their value from the responding
 * broker.
 */
export function describeTopicConfigs(overrides: ConfigTexts, sources: BrokerConfigSources): readonly DescribedConfig[] {
  const texts = effectiveBrokerConfigs(sources);
  return configTable('topic', releaseOf(texts))
    .filter((def) => def.internal !== true || overrides[def.name] !== undefined)
    .map((def) => topicEntry(def, overrides, { texts, sources }))
    .sort((a, b) => compareStrings(a.name, b.name));
}

function topicEntry(
  def: ConfigDef,
  overrides: ConfigTexts,
  broker: { readonly texts: ConfigTexts; readonly sources: BrokerConfigSources },
): DescribedConfig {
  const { name, type } = def;
  const own = overrides[name];
  const value = normalized(def, own ?? topicConfigDefault(def, broker.texts).text);
  const synonym = def.synonyms?.[0]?.name;
  const standIns = synonym === undefined ? [] : configSynonyms(broker.sources, synonym);
  const synonyms: readonly ConfigSynonym[] =
    own === undefined ? standIns : [{ name, value, source: 'DYNAMIC_TOPIC_CONFIG' }, ...standIns];
  return {
    name,
    value,
    source: synonyms[0]?.source ?? 'DEFAULT_CONFIG',
    readOnly: false,
    sensitive: false,
    type,
    synonyms,
  };
}

/** Numbers of `config_source` in DescribeConfigs, by DescribeConfigsResponse.ConfigSource. */
export const CONFIG_SOURCES: readonly (ConfigSource | null)[] = [
  null,
  'DYNAMIC_TOPIC_CONFIG',
  'DYNAMIC_BROKER_CONFIG',
  'DYNAMIC_DEFAULT_BROKER_CONFIG',
  'STATIC_BROKER_CONFIG',
  'DEFAULT_CONFIG',
  null,
  'DYNAMIC_CLIENT_METRICS_CONFIG',
  'DYNAMIC_GROUP_CONFIG',
];

/** Numbers of `config_type` in DescribeConfigs, by DescribeConfigsResponse.ConfigType. */
export const CONFIG_TYPES: readonly (ConfigType | null)[] = [
  null,
  'BOOLEAN',
  'STRING',
  'INT',
  'SHORT',
  'LONG',
  'DOUBLE',
  'LIST',
  'CLASS',
  'PASSWORD',
];
