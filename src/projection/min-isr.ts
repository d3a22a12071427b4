import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../engine/configs/config-def.ts';
import type { PartitionView, View } from './view.ts';

const NAME = 'min.insync.replicas';

/**
 * Returns the effective `min.insync.replicas`. In order of precedence: the topic's, the leader's dynamic config, the
 * cluster default, server.properties, and Kafka's default.
 */
export function effectiveMinIsr(topic: ConfigTexts | undefined, leader: BrokerConfigSources | undefined): number {
  return Number(
    topic?.[NAME] ??
      leader?.dynamicBrokerConfigs[NAME] ??
      leader?.dynamicDefaultConfigs[NAME] ??
      leader?.staticConfigs[NAME] ??
      1,
  );
}

/** Returns the effective `min.insync.replicas` of a partition. */
export function minIsrOf(
  { topics, configs }: Pick<View, 'topics' | 'configs'>,
  { topic, leader }: Pick<PartitionView, 'topic' | 'leader'>,
): number {
  const broker = configs.brokers.find(({ brokerId }) => brokerId === leader) ?? configs.brokers[0];
  return effectiveMinIsr(topics.find((row) => row.topic === topic)?.configs, broker?.sources);
}
