import { required } from '../kernel/assert.ts';
import { compareStrings } from '../kernel/order.ts';
import {
  configSynonyms,
  effectiveBrokerConfigs,
  type BrokerConfigSources,
  type ConfigSynonym,
} from './broker-sources.ts';
import type { ConfigDef, ConfigTexts } from './config-def.ts';
import { findConfig } from './config-tables.ts';
import type { DescribedConfig } from './describe-configs.ts';
import { normalized, numberConfig } from './effective-configs.ts';
import { validateConfigValue } from './validate-config-value.ts';

interface GroupConfigDef extends ConfigDef {
  /** The broker config that supplies the default. */
  readonly brokerName?: string;
}

const GROUP_TYPES = ['consumer', 'share', 'streams'];

function inherited(name: string, brokerName = `group.${name}`): GroupConfigDef {
  const def = required(findConfig('broker', brokerName, '4.4'), `the config ${brokerName}`);
  // A group's upper bound comes from the broker's limits instead.
  return { ...def, name, brokerName, valid: def.valid?.replace(/,\.{3},\d+\]$/, ',...]') ?? null };
}

/**
 * The configs of a single group in Kafka 4.4 (GroupConfig). `Simplified:` only `share.*`, `consumer.session.timeout.ms` and
 * `consumer.heartbeat.interval.ms` have an effect, and the text values for dead-letter queues and Streams groups are not validated.
 */
export const GROUP_CONFIGS: readonly GroupConfigDef[] = [
  ...GROUP_TYPES.flatMap((type) =>
    ['heartbeat.interval.ms', 'session.timeout.ms', 'assignment.interval.ms'].map((name) =>
      inherited(`${type}.${name}`),
    ),
  ),
  inherited('share.delivery.count.limit'),
  inherited('share.partition.max.record.locks'),
  inherited('share.record.lock.duration.ms'),
  inherited('streams.initial.rebalance.delay.ms'),
  inherited('streams.num.standby.replicas'),
  inherited('streams.rack.aware.assignment.tags'),
  { ...inherited('streams.assignor.name', 'group.streams.assignors'), type: 'STRING' },
  { name: 'errors.deadletterqueue.copy.record.enable', type: 'BOOLEAN', defaultText: 'false', valid: null },
  { name: 'errors.deadletterqueue.topic.name', type: 'STRING', defaultText: '', valid: null },
  {
    name: 'share.auto.offset.reset',
    type: 'STRING',
    defaultText: 'latest',
    valid: '[latest, earliest, by_duration:PnDTnHnMn.nS]',
  },
  {
    name: 'share.isolation.level',
    type: 'STRING',
    defaultText: 'read_uncommitted',
    valid: '[read_committed, read_uncommitted]',
  },
  { name: 'share.renew.acknowledge.enable', type: 'BOOLEAN', defaultText: 'true', valid: null },
];

function findGroupConfig(name: string): ConfigDef | undefined {
  return GROUP_CONFIGS.find((def) => def.name === name);
}

/** Returns the message for the first invalid config of a group, or null (GroupConfig.validate). */
export function validateGroupConfigs(overrides: ConfigTexts, sources: BrokerConfigSources): string | null {
  const broker = effectiveBrokerConfigs(sources);
  for (const [name, text] of Object.entries(overrides)) {
    const def = findGroupConfig(name);
    if (def === undefined) return `Unknown group config name: ${name}`;
    const message = validateConfigValue(def, text) ?? validateLimits(name, Number(text), broker);
    if (message !== null) return message;
  }
  const valueOf = (name: string): number => Number(overrides[name] ?? numberConfig('broker', `group.${name}`, broker));
  const type = GROUP_TYPES.find(
    (one) => valueOf(`${one}.session.timeout.ms`) <= valueOf(`${one}.heartbeat.interval.ms`),
  );
  return type === undefined ? null : `${type}.session.timeout.ms must be greater than ${type}.heartbeat.interval.ms`;
}

/** Checks a value against the broker's limits, such as `group.consumer.min.session.timeout.ms`. */
function validateLimits(name: string, value: number, broker: ConfigTexts): string | null {
  const [min, max] = ['min', 'max'].map((bound) => {
    const limitName = `group.${name.replace(/\.(?:num\.)?/, `.${bound}.`)}`;
    return findConfig('broker', limitName, '4.4') === undefined ? null : numberConfig('broker', limitName, broker);
  });
  if (!(value < (min ?? -Infinity) || value > (max ?? Infinity))) return null;
  return min === null
    ? `${name} must be less than or equal to ${max}`
    : `${name} must be in the range ${min} to ${max} inclusive.`;
}

/** Describes all configs of a group, sorted by name. The group need not exist. */
export function describeGroupConfigs(overrides: ConfigTexts, sources: BrokerConfigSources): readonly DescribedConfig[] {
  return GROUP_CONFIGS.map((def): DescribedConfig => {
    const { name, type, brokerName } = def;
    const own = overrides[name];
    const defaults: readonly ConfigSynonym[] =
      brokerName === undefined
        ? [{ name, value: def.defaultText, source: 'DEFAULT_CONFIG' }]
        : configSynonyms(sources, brokerName);
    const synonyms: readonly ConfigSynonym[] =
      own === undefined
        ? defaults
        : [{ name, value: normalized(def, own), source: 'DYNAMIC_GROUP_CONFIG' }, ...defaults];
    const { value, source } = required(synonyms[0], `a value for ${name}`);
    return { name, value, source, readOnly: false, sensitive: false, type, synonyms };
  }).sort((a, b) => compareStrings(a.name, b.name));
}

/** Returns whether a group config is accepted but has no effect. */
export function isIgnoredGroupConfig(name: string): boolean {
  return (
    findGroupConfig(name) !== undefined &&
    !name.startsWith('share.') &&
    name !== 'consumer.session.timeout.ms' &&
    name !== 'consumer.heartbeat.interval.ms'
  );
}
