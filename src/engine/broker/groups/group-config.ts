import type { ConfigTexts } from '../../configs/config-def.ts';
import { configValue, numberConfig } from '../../configs/effective-configs.ts';

/** The supported subset of GroupCoordinatorConfig. */
export interface GroupConfig {
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  readonly maxSize: number;
  readonly initialRebalanceDelayMs: number;
  /** These settings are for the consumer protocol (KIP-848), where the coordinator chooses the heartbeat timing. */
  readonly consumerSessionTimeoutMs: number;
  readonly consumerHeartbeatIntervalMs: number;
  readonly consumerMaxSize: number;
  /** Whether `group.consumer.migration.policy` lets a running group convert to, and from, the consumer protocol. */
  readonly allowsUpgrade: boolean;
  readonly allowsDowngrade: boolean;
  readonly offsetMetadataMaxBytes: number;
  readonly offsetsRetentionMs: number;
  readonly offsetsRetentionCheckIntervalMs: number;
  readonly offsetsCommitTimeoutMs: number;
}

const MINUTE_MS = 60_000;

export function resolveGroupConfig(texts: ConfigTexts): GroupConfig {
  const number = (name: string): number => numberConfig('broker', name, texts);
  const policy = String(configValue('broker', 'group.consumer.migration.policy', texts)).toLowerCase();
  return {
    minSessionTimeoutMs: number('group.min.session.timeout.ms'),
    maxSessionTimeoutMs: number('group.max.session.timeout.ms'),
    maxSize: number('group.max.size'),
    initialRebalanceDelayMs: number('group.initial.rebalance.delay.ms'),
    consumerSessionTimeoutMs: number('group.consumer.session.timeout.ms'),
    consumerHeartbeatIntervalMs: number('group.consumer.heartbeat.interval.ms'),
    consumerMaxSize: number('group.consumer.max.size'),
    allowsUpgrade: policy === 'bidirectional' || policy === 'upgrade',
    allowsDowngrade: policy === 'bidirectional' || policy === 'downgrade',
    offsetMetadataMaxBytes: number('offset.metadata.max.bytes'),
    offsetsRetentionMs: number('offsets.retention.minutes') * MINUTE_MS,
    offsetsRetentionCheckIntervalMs: number('offsets.retention.check.interval.ms'),
    offsetsCommitTimeoutMs: number('offsets.commit.timeout.ms'),
  };
}
