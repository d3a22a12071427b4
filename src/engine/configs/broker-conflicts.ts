import { required } from '../kernel/assert.ts';
import { findConfig, releaseOf, configTable } from './config-tables.ts';
import { invalidValue, type ConfigDef, type ConfigTexts } from './config-def.ts';
import { numberConfig, topicConfigDefault } from './effective-configs.ts';
import { validateConfigValue } from './validate-config-value.ts';
import type { Release } from '../kernel/release.ts';

/** An invalid config's name, and Kafka's error message for it. */
export interface ConfigError {
  readonly name: string;
  readonly reason: string;
  /** The exception that Kafka throws, if it is not a ConfigException. */
  readonly exception?: string;
}

const MEGABYTE = 1_048_576;

/** Returns the first invalid value in Kafka's definition order, or null. Unknown names are accepted. */
export function validateConfigValues(table: readonly ConfigDef[], texts: ConfigTexts): ConfigError | null {
  for (const def of table) {
    const text = texts[def.name];
    const reason = text === undefined ? null : validateConfigValue(def, text);
    if (reason !== null) return { name: def.name, reason };
  }
  return null;
}

/**
 * Returns the conflict between individually valid configs that would stop a broker from starting, or null
 * (KafkaConfig.validateValues).
 */
export function brokerConflict(texts: ConfigTexts): ConfigError | null {
  const number = (name: string): number => numberConfig('broker', name, texts);
  const time = (topicConfig: string): number =>
    Number(topicConfigDefault(required(findConfig('topic', topicConfig), topicConfig), texts).text);
  const demands: readonly (readonly [string, boolean, string])[] = [
    ['log.roll.ms', time('segment.ms') >= 1, 'log.roll.ms must be greater than or equal to 1'],
    ['log.roll.jitter.ms', time('segment.jitter.ms') >= 0, 'log.roll.jitter.ms must be greater than or equal to 0'],
    [
      'log.retention.ms',
      time('retention.ms') >= 1 || time('retention.ms') === -1,
      'log.retention.ms must be unlimited (-1) or, greater than or equal to 1',
    ],
    ['log.dirs', hasLogDir(texts), 'At least one log directory must be defined via log.dirs or log.dir.'],
    [
      'log.cleaner.dedupe.buffer.size',
      Math.trunc(number('log.cleaner.dedupe.buffer.size') / number('log.cleaner.threads')) > MEGABYTE,
      'log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.',
    ],
    [
      'replica.fetch.wait.max.ms',
      number('replica.fetch.wait.max.ms') <= number('replica.socket.timeout.ms'),
      'replica.socket.timeout.ms should always be at least replica.fetch.wait.max.ms to prevent unnecessary socket timeouts',
    ],
    [
      'replica.fetch.wait.max.ms',
      number('replica.fetch.wait.max.ms') <= number('replica.lag.time.max.ms'),
      'replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms to prevent frequent changes in ISR',
    ],
  ];
  if (number('log.cleaner.threads') === 0) return { name: 'log.cleaner.threads', reason: '/ by zero' };
  const broken = demands.find(([, holds]) => !holds);
  return broken === undefined ? null : { name: broken[0], reason: `requirement failed: ${broken[2]}` };
}

function hasLogDir(texts: ConfigTexts): boolean {
  return (texts['log.dirs'] ?? texts['log.dir'] ?? 'default').split(',').some((path) => path.trim() !== '');
}

/** Thread pools that a running broker resizes (DynamicThreadPool). */
const POOLS = ['num.io.threads', 'num.replica.fetchers', 'num.recovery.threads.per.data.dir', 'background.threads'];
/** SslConfigs.RECONFIGURABLE_CONFIGS. */
const SSL_STORES =
  /^ssl\.(key(store\.(type|location|password|certificate\.chain|key)|\.password)|truststore\.(type|location|password|certificates))$/;

/**
 * Returns the error for a per-broker or cluster-wide dynamic config update, or null (DynamicBrokerConfig.validate).
 * `before` and `after` are the full effective configs.
 */
export function validateDynamicConfigs(
  props: ConfigTexts,
  change: { readonly perBroker: boolean; readonly before: ConfigTexts; readonly after: ConfigTexts },
): string | null {
  const names = Object.keys(props);
  const release = releaseOf(change.before);
  const fixed = names.filter((name) => findConfig('broker', name, release)?.update === 'read-only');
  if (fixed.length > 0) return `Cannot update these configs dynamically: ${printSet(fixed, release)}`;
  const stores = names.filter((name) => SSL_STORES.test(name));
  if (stores.length > 0)
    return `These security configs can be dynamically updated only per-listener using the listener prefix: HashSet(${stores.join(', ')})`;
  const invalid = validateConfigValues(configTable('broker', release), props);
  if (invalid !== null) return invalid.reason;
  const ownOnly = names.filter((name) => findConfig('broker', name, release)?.update === 'per-broker');
  if (!change.perBroker && ownOnly.length > 0)
    return `Cannot update these configs at default cluster level, broker id must be specified: ${printSet(ownOnly, release)}`;
  const conflict = brokerConflict(change.after);
  if (conflict !== null) return conflict.reason;
  const reason = validateReconfiguration(change.before, change.after);
  return reason === null
    ? null
    : `Invalid value org.apache.kafka.common.config.ConfigException: ${reason} for configuration Invalid dynamic configuration`;
}

/**
 * Formats names as Scala prints the key set of a java.util.Properties, in hash order. The order is exact for up to
 * twelve configs.
 */
function printSet(names: readonly string[], release: Release): string {
  const slots = names.map((name) => ({ name, slot: hashBucket(name) })).sort((a, b) => a.slot - b.slot);
  const listed = slots.map(({ name }) => name).join(', ');
  // Kafka 4 prints a Java set here, and Kafka 3.9 a Scala set.
  return release === '4.4' ? `[${listed}]` : `${names.length > 4 ? 'HashSet' : 'Set'}(${listed})`;
}

/** Returns a key's bucket in a Java ConcurrentHashMap of size 16. */
function hashBucket(key: string): number {
  let hash = 0;
  for (let i = 0; i < key.length; i++) hash = (Math.imul(hash, 31) + key.charCodeAt(i)) | 0;
  return (hash ^ (hash >>> 16)) & 15;
}

/** Runs the checks of a running broker's reconfigurable components (BrokerReconfigurable.validateReconfiguration). */
function validateReconfiguration(before: ConfigTexts, after: ConfigTexts): string | null {
  for (const name of POOLS) {
    const [was, will] = [numberConfig('broker', name, before), numberConfig('broker', name, after)];
    const refused = `Dynamic thread count update validation failed for ${name}=${will}, value should`;
    if (will < Math.trunc(was / 2)) return `${refused} be at least half the current value ${was}`;
    if (will > was * 2) return `${refused} not be greater than double the current value ${was}`;
  }
  const [was, will] = [
    numberConfig('broker', 'log.cleaner.threads', before),
    numberConfig('broker', 'log.cleaner.threads', after),
  ];
  if (will < Math.trunc(was / 2))
    return `Log cleaner threads cannot be reduced to less than half the current value ${was}`;
  if (will > was * 2) return `Log cleaner threads cannot be increased to more than double the current value ${was}`;
  return validateLocalRetention(after);
}

/** Checks that tiered storage's local retention does not exceed the total retention (DynamicLogConfig). */
function validateLocalRetention(texts: ConfigTexts): string | null {
  const retentionMs = Number(
    topicConfigDefault(required(findConfig('topic', 'retention.ms'), 'retention.ms'), texts).text,
  );
  const error = (local: string, all: { readonly name: string; readonly value: number }): string | null => {
    const value = numberConfig('broker', local, texts);
    if (all.value < 0 || value === -2) return null;
    if (value === -1)
      return invalidValue(local, '-1', `Value must not be -1 as ${all.name} value is set as ${all.value}.`);
    return value > all.value
      ? invalidValue(local, String(value), `Value must not be more than ${all.name} property value: ${all.value}`)
      : null;
  };
  return (
    error('log.local.retention.ms', { name: 'log.retention.ms', value: retentionMs }) ??
    error('log.local.retention.bytes', {
      name: 'log.retention.bytes',
      value: numberConfig('broker', 'log.retention.bytes', texts),
    })
  );
}
