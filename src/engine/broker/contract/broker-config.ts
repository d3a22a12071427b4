import { effectiveBrokerConfigs, type BrokerConfigSources } from '../../configs/broker-sources.ts';
import { flagConfig, numberConfig } from '../../configs/effective-configs.ts';
import { resolveCleanerConfig, type CleanerConfig } from '../../log/cleaner/cleaner-config.ts';
import { resolveLogConfig, type ConfigTexts } from '../../log/log-config.ts';
import { resolveGroupConfig, type GroupConfig } from '../groups/group-config.ts';
import { resolveLogDirs, type LogDir } from './log-dirs.ts';
import { resolveTransactionConfig, type TransactionConfig } from '../transactions/transaction-config.ts';

/** The resolved config of a broker and its process. Field names are Kafka's config names in camel case. */
export interface BrokerConfig {
  /** The static and dynamic configs from which the effective values in `texts` are computed. */
  readonly sources: BrokerConfigSources;
  /** The effective broker configs, which also provide the defaults for topic configs. */
  readonly texts: ConfigTexts;
  readonly replicaLagTimeMaxMs: number;
  readonly replicaFetchWaitMaxMs: number;
  readonly replicaFetchMinBytes: number;
  readonly replicaFetchMaxBytes: number;
  readonly replicaFetchResponseMaxBytes: number;
  readonly replicaFetchBackoffMs: number;
  readonly replicaSocketTimeoutMs: number;
  /** The number of fetcher threads per source broker. */
  readonly numReplicaFetchers: number;
  /** The leader and follower replication throttles in bytes per second. MAX_LONG means unlimited. */
  readonly leaderReplicationThrottledRate: number;
  readonly followerReplicationThrottledRate: number;
  readonly replicationQuotaWindowNum: number;
  readonly replicationQuotaWindowSizeSeconds: number;
  readonly quotaWindowNum: number;
  readonly quotaWindowSizeSeconds: number;
  readonly replicaHighWatermarkCheckpointIntervalMs: number;
  readonly logFlushOffsetCheckpointIntervalMs: number;
  readonly logFlushStartOffsetCheckpointIntervalMs: number;
  readonly logFlushSchedulerIntervalMs: number;
  readonly logRetentionCheckIntervalMs: number;
  readonly logInitialTaskDelayMs: number;
  readonly producerIdExpirationCheckIntervalMs: number;
  readonly logSegmentDeleteDelayMs: number;
  readonly fetchMaxBytes: number;
  readonly numIoThreads: number;
  readonly queuedMaxRequests: number;
  readonly maxIncrementalFetchSessionCacheSlots: number;
  /**
   * Whether `replica.selector.class` is RackAwareReplicaSelector. With any other value, consumers fetch from the leader
   * (KIP-392).
   */
  readonly rackAwareReplicaSelector: boolean;
  readonly controllerSocketTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly controlledShutdownEnable: boolean;
  readonly controlledShutdownMaxRetries: number;
  readonly controlledShutdownRetryBackoffMs: number;
  readonly zookeeperSessionTimeoutMs: number;
  /** The value of `zookeeper.connection.timeout.ms`, which defaults to the session timeout. */
  readonly zookeeperConnectionTimeoutMs: number;
  readonly zookeeperMaxInFlightRequests: number;
  readonly autoCreateTopicsEnable: boolean;
  readonly numPartitions: number;
  readonly defaultReplicationFactor: number;
  readonly cleaner: CleanerConfig;
  readonly groups: GroupConfig;
  readonly transactions: TransactionConfig;
  readonly logDirs: readonly LogDir[];
}

const RACK_AWARE_REPLICA_SELECTOR = 'org.apache.kafka.common.replica.RackAwareReplicaSelector';

/** Kafka hard-codes these delays. */
export const ALTER_PARTITION_RETRY_MS = 50;
export const CONTROLLER_LOOKUP_BACKOFF_MS = 100;

/** Resolves a broker's config from static configs that have already been validated. */
export function resolveBrokerConfig(staticConfigs: ConfigTexts): BrokerConfig {
  return resolveSources({ staticConfigs, dynamicDefaultConfigs: {}, dynamicBrokerConfigs: {} });
}

/** Resolves the config again after a change to the cluster-wide or per-broker dynamic configs. */
export function reconfigure(config: BrokerConfig, change: Partial<BrokerConfigSources>): BrokerConfig {
  return resolveSources({ ...config.sources, ...change });
}

function resolveSources(sources: BrokerConfigSources): BrokerConfig {
  const texts = effectiveBrokerConfigs(sources);
  const number = (name: string): number => numberConfig('broker', name, texts);
  const sessionTimeoutMs = number('zookeeper.session.timeout.ms');
  return {
    sources,
    texts,
    replicaLagTimeMaxMs: number('replica.lag.time.max.ms'),
    replicaFetchWaitMaxMs: number('replica.fetch.wait.max.ms'),
    replicaFetchMinBytes: number('replica.fetch.min.bytes'),
    replicaFetchMaxBytes: number('replica.fetch.max.bytes'),
    replicaFetchResponseMaxBytes: number('replica.fetch.response.max.bytes'),
    replicaFetchBackoffMs: number('replica.fetch.backoff.ms'),
    replicaSocketTimeoutMs: number('replica.socket.timeout.ms'),
    numReplicaFetchers: number('num.replica.fetchers'),
    leaderReplicationThrottledRate: number('leader.replication.throttled.rate'),
    followerReplicationThrottledRate: number('follower.replication.throttled.rate'),
    replicationQuotaWindowNum: number('replication.quota.window.num'),
    replicationQuotaWindowSizeSeconds: number('replication.quota.window.size.seconds'),
    quotaWindowNum: number('quota.window.num'),
    quotaWindowSizeSeconds: number('quota.window.size.seconds'),
    replicaHighWatermarkCheckpointIntervalMs: number('replica.high.watermark.checkpoint.interval.ms'),
    logFlushOffsetCheckpointIntervalMs: number('log.flush.offset.checkpoint.interval.ms'),
    logFlushStartOffsetCheckpointIntervalMs: number('log.flush.start.offset.checkpoint.interval.ms'),
    logFlushSchedulerIntervalMs: number('log.flush.scheduler.interval.ms'),
    logRetentionCheckIntervalMs: number('log.retention.check.interval.ms'),
    logInitialTaskDelayMs: number('log.initial.task.delay.ms'),
    producerIdExpirationCheckIntervalMs: number('producer.id.expiration.check.interval.ms'),
    logSegmentDeleteDelayMs: resolveLogConfig(texts, {}).fileDeleteDelayMs,
    fetchMaxBytes: number('fetch.max.bytes'),
    numIoThreads: number('num.io.threads'),
    queuedMaxRequests: number('queued.max.requests'),
    maxIncrementalFetchSessionCacheSlots: number('max.incremental.fetch.session.cache.slots'),
    rackAwareReplicaSelector: texts['replica.selector.class']?.trim() === RACK_AWARE_REPLICA_SELECTOR,
    controllerSocketTimeoutMs: number('controller.socket.timeout.ms'),
    requestTimeoutMs: number('request.timeout.ms'),
    controlledShutdownEnable: flagConfig('broker', 'controlled.shutdown.enable', texts),
    controlledShutdownMaxRetries: number('controlled.shutdown.max.retries'),
    controlledShutdownRetryBackoffMs: number('controlled.shutdown.retry.backoff.ms'),
    zookeeperSessionTimeoutMs: sessionTimeoutMs,
    zookeeperConnectionTimeoutMs:
      texts['zookeeper.connection.timeout.ms'] === undefined
        ? sessionTimeoutMs
        : number('zookeeper.connection.timeout.ms'),
    zookeeperMaxInFlightRequests: number('zookeeper.max.in.flight.requests'),
    autoCreateTopicsEnable: flagConfig('broker', 'auto.create.topics.enable', texts),
    numPartitions: number('num.partitions'),
    defaultReplicationFactor: number('default.replication.factor'),
    cleaner: resolveCleanerConfig(texts),
    groups: resolveGroupConfig(texts),
    transactions: resolveTransactionConfig(texts),
    logDirs: resolveLogDirs(texts),
  };
}
