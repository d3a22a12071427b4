import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../engine/configs/config-def.ts';
import type { PartitionView, View } from './view.ts';

const NAME = 'min.insync.replicas';

/** The value in force: the topic's own, else its leader's, of which what was set last and nearest is strongest, else Kafka's default. */
export function minIsrInForce(topic: ConfigTexts | undefined, leader: BrokerConfigSources | undefined): number {
  return Number(
    topic?.[NAME] ??
      leader?.dynamicBrokerConfigs[NAME] ??
      leader?.dynamicDefaultConfigs[NAME] ??
      leader?.staticConfigs[NAME] ??
      1,
  );
}

/** `min.insync.replicas` of a partition. */
export function minIsrOf(
  { topics, configs }: Pick<View, 'topics' | 'configs'>,
  { topic, leader }: Pick<PartitionView, 'topic' | 'leader'>,
): number {
  const broker = configs.brokers.find(({ brokerId }) => brokerId === leader) ?? configs.brokers[0];
  return minIsrInForce(topics.find((row) => row.topic === topic)?.configs, broker?.sources);
}
