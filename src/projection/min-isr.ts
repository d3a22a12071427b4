import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../engine/configs/config-def.ts';
import type { PartitionView, View } from './view.ts';

type Sources = readonly [topic: ConfigTexts | undefined, leader: BrokerConfigSources | undefined];

/** Returns a config from the topic, or else from the leader's dynamic config, the cluster default or server.properties. */
function configOf(name: string, [topic, leader]: Sources): string | undefined {
  return (
    topic?.[name] ??
    leader?.dynamicBrokerConfigs[name] ??
    leader?.dynamicDefaultConfigs[name] ??
    leader?.staticConfigs[name]
  );
}

function sourcesOf(
  { topics, configs }: Pick<View, 'topics' | 'configs'>,
  { topic, leader }: Pick<PartitionView, 'topic' | 'leader'>,
): Sources {
  const broker = configs.brokers.find(({ brokerId }) => brokerId === leader) ?? configs.brokers[0];
  return [topics.find((row) => row.topic === topic)?.configs, broker?.sources];
}

export function effectiveMinIsr(...sources: Sources): number {
  return Number(configOf('min.insync.replicas', sources) ?? 1);
}

/** Returns the effective `min.insync.replicas` of a partition. */
export function minIsrOf(...partition: Parameters<typeof sourcesOf>): number {
  return effectiveMinIsr(...sourcesOf(...partition));
}

export function allowsUncleanElection(...partition: Parameters<typeof sourcesOf>): boolean {
  return (
    configOf('unclean.leader.election.enable', sourcesOf(...partition))
      ?.trim()
      .toLowerCase() === 'true'
  );
}
