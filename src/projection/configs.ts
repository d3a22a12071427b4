import { CLUSTER_DEFAULT } from '../engine/broker/configs/obey-configs.ts';
import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../engine/configs/config-def.ts';
import { mapGet } from '../engine/kernel/persistent-map.ts';
import { programOf, type Runner } from '../engine/machine/runner.ts';
import { serverProperties, type KafkaServerConfig } from '../engine/process/kafka-server.ts';
import { brokerConfigPath, decodeConfigs } from '../engine/protocol/znodes.ts';
import type { World } from '../engine/world/world-state.ts';
import type { ZnodeTree } from '../engine/control-plane/zookeeper/ensemble/znode-tree.ts';
import type { ConfigsView } from './view.ts';

/** Returns the configs of all brokers and clients. */
export function configsOf({ runners, profile }: World, tree: ZnodeTree | null): ConfigsView {
  const brokers: ConfigsView['brokers'][number][] = [];
  const clients: ConfigsView['clients'][number][] = [];
  for (const runner of runners) {
    const { host } = runner.environment.spec;
    const process = programOf(runner);
    if (process.kind === 'kafka')
      brokers.push({ brokerId: process.config.brokerId, sources: sourcesOf(runner, process.config, tree) });
    else if (process.kind === 'producer' || process.kind === 'consumer')
      clients.push({ name: host, kind: process.kind, configs: process.config.configs });
  }
  brokers.sort((a, b) => a.brokerId - b.brokerId);
  return {
    brokers,
    clients,
    timing: { broker: profile.brokerConfigs, producer: profile.producerConfigs, consumer: profile.consumerConfigs },
  };
}

/** Returns a running broker's config sources. For a stopped broker, it reads server.properties and ZooKeeper. */
function sourcesOf(runner: Runner, config: KafkaServerConfig, tree: ZnodeTree | null): BrokerConfigSources {
  const process = runner.state.process.state;
  const broker = process?.kind === 'kafka' ? process.state.broker : null;
  if (broker !== null) return broker.config.sources;
  return {
    staticConfigs: serverProperties(config),
    dynamicDefaultConfigs: stored(tree, CLUSTER_DEFAULT),
    dynamicBrokerConfigs: stored(tree, String(config.brokerId)),
  };
}

function stored(tree: ZnodeTree | null, entity: string): ConfigTexts {
  return decodeConfigs((tree === null ? undefined : mapGet(tree.nodes, brokerConfigPath(entity)))?.data ?? '');
}
