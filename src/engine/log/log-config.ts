import { required } from '../kernel/assert.ts';
import { MAX_LONG } from '../kernel/units.ts';
import {
  parseConfigValue,
  printConfigValue,
  type ConfigDef,
  type ConfigTexts,
  type ConfigValue,
} from '../configs/config-def.ts';
import { findConfig, releaseOf, configTable } from '../configs/config-tables.ts';
import { numberConfig, topicConfigDefault } from '../configs/effective-configs.ts';
import { validateConfigValue } from '../configs/validate-config-value.ts';
import type { Release } from '../kernel/release.ts';

export type { ConfigTexts };

/**
 * A log's resolved configs (LogConfig). `Simplified:` `preallocate` and tiered storage are recognized but have no
 * effect, except that `remote.storage.enable=true` is rejected.
 */
export interface LogConfig {
  readonly segmentBytes: number;
  readonly segmentMs: number;
  readonly segmentJitterMs: number;
  readonly segmentIndexBytes: number;
  readonly indexIntervalBytes: number;
  readonly flushMessages: number;
  readonly flushMs: number;
  readonly retentionBytes: number;
  readonly retentionMs: number;
  readonly fileDeleteDelayMs: number;
  readonly maxMessageBytes: number;
  readonly compact: boolean;
  readonly delete: boolean;
  readonly deleteRetentionMs: number;
  readonly minCompactionLagMs: number;
  readonly maxCompactionLagMs: number;
  readonly minCleanableDirtyRatio: number;
  readonly uncleanLeaderElectionEnable: boolean;
  readonly minInsyncReplicas: number;
  readonly compressionType: string;
  readonly compressionGzipLevel: number;
  readonly compressionLz4Level: number;
  readonly compressionZstdLevel: number;
  readonly messageTimestampType: 'CreateTime' | 'LogAppendTime';
  readonly messageTimestampBeforeMaxMs: number;
  readonly messageTimestampAfterMaxMs: number;
  /** `*` for all, or partition and broker as in `0:1` (KIP-73). */
  readonly leaderReplicationThrottledReplicas: readonly string[];
  readonly followerReplicationThrottledReplicas: readonly string[];
  /** A broker-level setting that applies to all logs (ProducerStateManagerConfig). */
  readonly producerIdExpirationMs: number;
}

/**
 * An invalid topic config. Kafka's admin manager wraps a ConfigException's message but passes an
 * InvalidConfigurationException's through.
 */
export interface TopicConfigError {
  readonly error: 'INVALID_CONFIG';
  readonly message: string;
  readonly exception: 'ConfigException' | 'InvalidConfigurationException';
}

/**
 * Validates topic overrides as CreateTopics and IncrementalAlterConfigs do (LogConfig.validate): names, then values in
 * definition order, then conflicts among the effective values. Returns Kafka's error, or null.
 */
export function validateTopicConfigs(overrides: ConfigTexts, brokerConfigs: ConfigTexts = {}): TopicConfigError | null {
  const release = releaseOf(brokerConfigs);
  for (const name of Object.keys(overrides)) {
    if (findConfig('topic', name, release) === undefined)
      return configError('InvalidConfigurationException', `Unknown topic config name: ${name}`);
  }
  for (const def of configTable('topic', release)) {
    const text = overrides[def.name];
    const message = text === undefined ? null : validateConfigValue(def, text);
    if (message !== null) return configError('ConfigException', message);
  }
  return conflictOf((name) => effectiveValue(name, brokerConfigs, overrides), release);
}

/** LogConfig.validateTopicLogConfigValues, without tiered storage. */
function conflictOf(valueOf: (name: string) => ConfigValue, release: Release): TopicConfigError | null {
  const [minLag, maxLag] = [valueOf('min.compaction.lag.ms'), valueOf('max.compaction.lag.ms')];
  if (Number(minLag) > Number(maxLag)) {
    const lags = [
      `min.compaction.lag.ms (${printConfigValue(minLag, 'LONG')})`,
      `max.compaction.lag.ms (${printConfigValue(maxLag, 'LONG')})`,
    ];
    return configError('InvalidConfigurationException', `conflict topic config setting ${lags.join(' > ')}`);
  }
  if (
    release === '3.9' &&
    (valueOf('remote.log.delete.on.disable') === true || valueOf('remote.log.copy.disable') === true)
  ) {
    const names = '`remote.log.delete.on.disable` or `remote.log.copy.disable`';
    return configError('InvalidConfigurationException', `It is invalid to set ${names} under Zookeeper's mode.`);
  }
  if (valueOf('remote.storage.enable') !== true) return null;
  return configError(
    'ConfigException',
    'Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage.',
  );
}

/**
 * Returns a topic config's effective value and source: the topic override, else a broker synonym such as
 * `log.segment.bytes`, else Kafka's default.
 */
function effectiveTopicConfig(
  def: ConfigDef,
  brokerConfigs: ConfigTexts,
  overrides: ConfigTexts,
): { readonly text: string; readonly source: 'topic' | 'broker' | 'default' } {
  const override = overrides[def.name];
  return override === undefined ? topicConfigDefault(def, brokerConfigs) : { text: override, source: 'topic' };
}

function effectiveValue(name: string, brokerConfigs: ConfigTexts, overrides: ConfigTexts): ConfigValue {
  const def = required(findConfig('topic', name, releaseOf(brokerConfigs)), `a topic config called ${name}`);
  const parsed = parseConfigValue(name, def.type, effectiveTopicConfig(def, brokerConfigs, overrides).text);
  return required(parsed.ok ? parsed.value : null, `a validated value of ${name}`);
}

/** Kafka 4 requires a `segment.bytes` of 1 MiB (KIP-1030). This internal config overrides it and has no minimum. */
const SMALL_SEGMENT_BYTES = 'internal.segment.bytes';

/** Returns topic configs in which a segment size that only Kafka 3.9 accepts has its name in `release`. */
export function withSmallSegments(overrides: ConfigTexts, release: Release): ConfigTexts {
  const { 'segment.bytes': size, ...others } = overrides;
  const accepts = (one: Release): boolean =>
    validateConfigValue(required(findConfig('topic', 'segment.bytes', one), 'segment.bytes'), size ?? '') === null;
  return size !== undefined && accepts('3.9') && !accepts(release)
    ? { ...others, [SMALL_SEGMENT_BYTES]: size }
    : overrides;
}

/** The resolved configs by broker configs and overrides, which all partitions of a topic share. */
const RESOLVED = new WeakMap<ConfigTexts, WeakMap<ConfigTexts, LogConfig>>();

/** Resolves a log's configs from validated broker configs and topic overrides (LogConfig.fromProps). */
export function resolveLogConfig(brokerConfigs: ConfigTexts, overrides: ConfigTexts): LogConfig {
  const byOverrides = RESOLVED.get(brokerConfigs) ?? new WeakMap<ConfigTexts, LogConfig>();
  const config = byOverrides.get(overrides) ?? parseLogConfig(brokerConfigs, overrides);
  RESOLVED.set(brokerConfigs, byOverrides.set(overrides, config));
  return config;
}

function parseLogConfig(brokerConfigs: ConfigTexts, overrides: ConfigTexts): LogConfig {
  const valueOf = (name: string): ConfigValue => effectiveValue(name, brokerConfigs, overrides);
  const number = (name: string): number => Number(valueOf(name));
  const policies = listOf(valueOf('cleanup.policy')).map((policy) => policy.toLowerCase());
  const isDefined = (name: string): boolean => findConfig('topic', name, releaseOf(brokerConfigs)) !== undefined;
  const differenceMaxMs = isDefined('message.timestamp.difference.max.ms')
    ? number('message.timestamp.difference.max.ms')
    : MAX_LONG;
  return {
    segmentBytes: number(overrides[SMALL_SEGMENT_BYTES] === undefined ? 'segment.bytes' : SMALL_SEGMENT_BYTES),
    segmentMs: number('segment.ms'),
    segmentJitterMs: number('segment.jitter.ms'),
    segmentIndexBytes: number('segment.index.bytes'),
    indexIntervalBytes: number('index.interval.bytes'),
    flushMessages: number('flush.messages'),
    flushMs: number('flush.ms'),
    retentionBytes: number('retention.bytes'),
    retentionMs: number('retention.ms'),
    fileDeleteDelayMs: number('file.delete.delay.ms'),
    maxMessageBytes: number('max.message.bytes'),
    compact: policies.includes('compact'),
    delete: policies.includes('delete'),
    deleteRetentionMs: number('delete.retention.ms'),
    minCompactionLagMs: number('min.compaction.lag.ms'),
    maxCompactionLagMs: number('max.compaction.lag.ms'),
    minCleanableDirtyRatio: number('min.cleanable.dirty.ratio'),
    uncleanLeaderElectionEnable: valueOf('unclean.leader.election.enable') === true,
    minInsyncReplicas: number('min.insync.replicas'),
    compressionType: String(valueOf('compression.type')),
    compressionGzipLevel: number('compression.gzip.level'),
    compressionLz4Level: number('compression.lz4.level'),
    compressionZstdLevel: number('compression.zstd.level'),
    messageTimestampType: valueOf('message.timestamp.type') === 'LogAppendTime' ? 'LogAppendTime' : 'CreateTime',
    // The older `difference` config applies while the newer ones have their default values.
    messageTimestampBeforeMaxMs: valueOrFallback(number('message.timestamp.before.max.ms'), differenceMaxMs),
    messageTimestampAfterMaxMs: valueOrFallback(number('message.timestamp.after.max.ms'), differenceMaxMs),
    leaderReplicationThrottledReplicas: listOf(valueOf('leader.replication.throttled.replicas')),
    followerReplicationThrottledReplicas: listOf(valueOf('follower.replication.throttled.replicas')),
    producerIdExpirationMs: numberConfig('broker', 'producer.id.expiration.ms', brokerConfigs),
  };
}

/** The age at which a segment rolls: for compacted topics also max.compaction.lag.ms (LogConfig.maxSegmentMs). */
export function maxSegmentMs(config: LogConfig): number {
  return config.compact && config.maxCompactionLagMs > 0
    ? Math.min(config.maxCompactionLagMs, config.segmentMs)
    : config.segmentMs;
}

function valueOrFallback(value: number, fallback: number): number {
  return value === MAX_LONG ? fallback : value;
}

function listOf(value: ConfigValue): readonly string[] {
  return typeof value === 'object' ? value : [];
}

function configError(exception: TopicConfigError['exception'], message: string): TopicConfigError {
  return { error: 'INVALID_CONFIG', exception, message };
}
