import { CONFIG_TABLES, findConfig, type ConfigOwner, configTable } from './config-tables.ts';
import type { Release } from '../kernel/release.ts';

/**
 * The configs that affect the simulation. `Simplified:` Kafka's other configs are validated and described but have no
 * effect, and anything that displays one should say so. A test compares this list with the names that the engine reads.
 */
const SUPPORTED_CONFIGS: Readonly<Record<ConfigOwner, readonly string[]>> = {
  topic: [
    'segment.bytes',
    'segment.ms',
    'segment.jitter.ms',
    'segment.index.bytes',
    'index.interval.bytes',
    'flush.messages',
    'flush.ms',
    'retention.bytes',
    'retention.ms',
    'file.delete.delay.ms',
    'max.message.bytes',
    'cleanup.policy',
    'delete.retention.ms',
    'min.compaction.lag.ms',
    'max.compaction.lag.ms',
    'min.cleanable.dirty.ratio',
    'min.insync.replicas',
    'unclean.leader.election.enable',
    'compression.type',
    'compression.gzip.level',
    'compression.lz4.level',
    'compression.zstd.level',
    'message.timestamp.type',
    'message.timestamp.difference.max.ms',
    'message.timestamp.before.max.ms',
    'message.timestamp.after.max.ms',
    'leader.replication.throttled.replicas',
    'follower.replication.throttled.replicas',
  ],
  // The broker synonyms of supported topic configs are also supported.
  broker: [
    'broker.id',
    'broker.rack',
    'node.id',
    'listeners',
    'zookeeper.connect',
    'zookeeper.session.timeout.ms',
    'zookeeper.connection.timeout.ms',
    'zookeeper.max.in.flight.requests',
    'log.dir',
    'log.dirs',
    'auto.create.topics.enable',
    'num.partitions',
    'default.replication.factor',
    'delete.topic.enable',
    'auto.leader.rebalance.enable',
    'leader.imbalance.check.interval.seconds',
    'leader.imbalance.per.broker.percentage',
    'controlled.shutdown.enable',
    'controlled.shutdown.max.retries',
    'controlled.shutdown.retry.backoff.ms',
    'controller.socket.timeout.ms',
    'request.timeout.ms',
    'fetch.max.bytes',
    'replica.lag.time.max.ms',
    'replica.fetch.wait.max.ms',
    'replica.fetch.min.bytes',
    'replica.fetch.max.bytes',
    'replica.fetch.response.max.bytes',
    'replica.fetch.backoff.ms',
    'replica.socket.timeout.ms',
    'replica.selector.class',
    'num.replica.fetchers',
    'leader.replication.throttled.rate',
    'follower.replication.throttled.rate',
    'replication.quota.window.num',
    'replication.quota.window.size.seconds',
    'max.incremental.fetch.session.cache.slots',
    'replica.high.watermark.checkpoint.interval.ms',
    'log.flush.scheduler.interval.ms',
    'log.flush.offset.checkpoint.interval.ms',
    'log.flush.start.offset.checkpoint.interval.ms',
    'log.retention.check.interval.ms',
    'log.initial.task.delay.ms',
    'producer.id.expiration.ms',
    'producer.id.expiration.check.interval.ms',
    'log.cleaner.enable',
    'log.cleaner.backoff.ms',
    'log.cleaner.dedupe.buffer.size',
    'log.cleaner.io.buffer.size',
    'log.cleaner.io.buffer.load.factor',
    'offsets.topic.num.partitions',
    'offsets.topic.replication.factor',
    'offsets.topic.segment.bytes',
    'offsets.retention.minutes',
    'offsets.retention.check.interval.ms',
    'offsets.commit.timeout.ms',
    'offset.metadata.max.bytes',
    'group.min.session.timeout.ms',
    'group.max.session.timeout.ms',
    'group.initial.rebalance.delay.ms',
    'group.max.size',
    'group.consumer.session.timeout.ms',
    'group.consumer.heartbeat.interval.ms',
    'group.consumer.max.size',
    'transaction.state.log.num.partitions',
    'transaction.state.log.replication.factor',
    'transaction.state.log.min.isr',
    'transaction.state.log.segment.bytes',
    'transaction.max.timeout.ms',
    'transactional.id.expiration.ms',
    'transaction.abort.timed.out.transaction.cleanup.interval.ms',
    'transaction.remove.expired.transaction.cleanup.interval.ms',
    'transaction.partition.verification.enable',
  ],
  producer: [
    'acks',
    'batch.size',
    'linger.ms',
    'buffer.memory',
    'max.block.ms',
    'max.request.size',
    'max.in.flight.requests.per.connection',
    'delivery.timeout.ms',
    'request.timeout.ms',
    'retries',
    'retry.backoff.ms',
    'retry.backoff.max.ms',
    'compression.type',
    'compression.gzip.level',
    'compression.lz4.level',
    'compression.zstd.level',
    'enable.idempotence',
    'transactional.id',
    'transaction.timeout.ms',
    'partitioner.class',
    'partitioner.ignore.keys',
    'partitioner.adaptive.partitioning.enable',
    'partitioner.availability.timeout.ms',
    'metadata.max.age.ms',
    'reconnect.backoff.ms',
    'reconnect.backoff.max.ms',
    'socket.connection.setup.timeout.ms',
  ],
  consumer: [
    'client.rack',
    'allow.auto.create.topics',
    'auto.offset.reset',
    'group.instance.id',
    'group.protocol',
    'group.remote.assignor',
    'partition.assignment.strategy',
    'session.timeout.ms',
    'heartbeat.interval.ms',
    'max.poll.interval.ms',
    'max.poll.records',
    'enable.auto.commit',
    'auto.commit.interval.ms',
    'isolation.level',
    'default.api.timeout.ms',
    'fetch.min.bytes',
    'fetch.max.wait.ms',
    'fetch.max.bytes',
    'max.partition.fetch.bytes',
    'request.timeout.ms',
    'retry.backoff.ms',
    'retry.backoff.max.ms',
    'metadata.max.age.ms',
    'reconnect.backoff.ms',
    'reconnect.backoff.max.ms',
    'socket.connection.setup.timeout.ms',
  ],
};

/** The configs that affect only a KRaft cluster. */
const SUPPORTED_SINCE_4: Readonly<Record<ConfigOwner, readonly string[]>> = {
  topic: ['internal.segment.bytes'],
  broker: [
    'process.roles',
    'max.request.partition.size.limit',
    'controller.quorum.voters',
    'controller.quorum.election.timeout.ms',
    'controller.quorum.election.backoff.max.ms',
    'controller.quorum.fetch.timeout.ms',
    'controller.quorum.request.timeout.ms',
    'controller.quorum.retry.backoff.ms',
    'broker.session.timeout.ms',
    'broker.heartbeat.interval.ms',
    'metadata.max.idle.interval.ms',
    'metadata.log.max.record.bytes.between.snapshots',
    'add.partitions.to.txn.retry.backoff.ms',
    'add.partitions.to.txn.retry.backoff.max.ms',
  ],
  producer: ['metadata.recovery.strategy', 'metadata.recovery.rebootstrap.trigger.ms'],
  consumer: ['metadata.recovery.strategy', 'metadata.recovery.rebootstrap.trigger.ms'],
};

/** Returns whether a config affects the simulation, directly or as the broker synonym of a topic config. */
export function isSupportedConfig(owner: ConfigOwner, name: string, release: Release = '3.9'): boolean {
  if (findConfig(owner, name, release) === undefined) return false;
  if (release === '4.4' && SUPPORTED_SINCE_4[owner].includes(name)) return true;
  if (SUPPORTED_CONFIGS[owner].includes(name)) return true;
  const topicConfig = owner === 'broker' ? topicConfigOf(name) : null;
  return topicConfig !== null && SUPPORTED_CONFIGS.topic.includes(topicConfig);
}

/** Returns the supported config names in Kafka's definition order. */
export function supportedConfigs(owner: ConfigOwner, release: Release = '3.9'): readonly string[] {
  return configTable(owner, release)
    .map((def) => def.name)
    .filter((name) => isSupportedConfig(owner, name, release));
}

/** Returns the topic config for a broker synonym, such as `retention.ms` for `log.retention.hours`. */
export function topicConfigOf(brokerConfig: string): string | null {
  if (findConfig('broker', brokerConfig) === undefined) return null;
  return (
    CONFIG_TABLES.topic.find((def) => def.synonyms?.some((synonym) => synonym.name === brokerConfig) === true)?.name ??
    null
  );
}
