import type { Scenario } from '../../engine/world/scenario.ts';
import { type View, voterCountOf } from '../../projection/view.ts';
import { threeBrokers } from '../../scenario/format/building-blocks.ts';
import { BROKER_DEFAULTS } from '../../simulation/fixes-apply.ts';

/** Returns a scenario with a served cluster's brokers, topics and durability settings, but without its real clients. */
export function copyOfServedCluster({ run, quorum, brokers, topics, partitions, configs, zones }: View): Scenario {
  const sources = configs.brokers[0]?.sources;
  const defaults = { ...sources?.staticConfigs, ...sources?.dynamicDefaultConfigs, ...sources?.dynamicBrokerConfigs };
  const copied: readonly string[] = [...Object.values(BROKER_DEFAULTS), 'offsets.topic.replication.factor'];
  const zookeeperRacks = quorum.servers.flatMap(
    ({ host }) => zones.find(({ hosts }) => hosts.includes(host))?.rack ?? [],
  );
  const cluster = threeBrokers({
    mode: run.mode,
    zookeeperServers: voterCountOf(quorum),
    ...(zookeeperRacks.length === voterCountOf(quorum) ? { zookeeperRacks } : {}),
    features: run.features,
    brokers: brokers.map(({ brokerId, rack }) => ({ brokerId, ...(rack === null ? {} : { rack }) })),
    brokerConfigs: Object.fromEntries(Object.entries(defaults).filter(([name]) => copied.includes(name))),
    topics: topics
      .filter(({ internal, deletion }) => !internal && deletion === null)
      .map(({ topic, partitionCount, configs: topicConfigs }) => ({
        topic,
        partitionCount,
        replicationFactor: partitions.find((one) => one.topic === topic)?.replicas.length ?? 1,
        configs: topicConfigs,
      })),
    producers: [],
    consumers: [],
  });
  return {
    format: 1,
    name: 'served-copy',
    title: run.title,
    seed: 1,
    cluster,
    commands: [],
    claims: [],
    untilMs: 60_000,
  };
}
