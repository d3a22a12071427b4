import { shareConsumerConfigs } from '../engine/client/share-consumer/acknowledgement-mode.ts';
import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import { programOf, type Runner } from '../engine/machine/runner.ts';
import { serverProperties } from '../engine/process/server-properties.ts';
import type { World } from '../engine/world/world-state.ts';
import type { ConfigsView } from './view.ts';
import type { ClusterImage } from '../engine/metadata/cluster-image.ts';
import {
  brokerInProcess,
  brokerOfProgram,
  type BrokerProgram,
  consumerOfProgram,
} from '../engine/machine/process-kinds.ts';
import { assert } from '../engine/kernel/assert.ts';
import { kraftProperties } from '../engine/process/kraft/kraft-config.ts';

/** Returns the configs of all brokers and clients. */
export function configsOf({ runners, profile }: World, image: ClusterImage): ConfigsView {
  const brokers: ConfigsView['brokers'][number][] = [];
  const clients: ConfigsView['clients'][number][] = [];
  for (const runner of runners) {
    const { host } = runner.environment.spec;
    const process = programOf(runner);
    const broker = brokerOfProgram(process);
    const consumer = consumerOfProgram(process);
    if (broker !== null) brokers.push({ brokerId: broker.brokerId, sources: sourcesOf(runner, broker, image) });
    else if (consumer !== null) clients.push({ name: host, kind: 'consumer', configs: consumer.configs });
    else if (process.kind === 'shareConsumer')
      clients.push({
        name: host,
        kind: 'consumer',
        isShareConsumer: true,
        configs: shareConsumerConfigs(process.config),
      });
    else if (process.kind === 'producer')
      clients.push({ name: host, kind: process.kind, configs: process.config.configs });
  }
  brokers.sort((a, b) => a.brokerId - b.brokerId);
  return {
    brokers,
    clients,
    timing: { broker: profile.brokerConfigs, producer: profile.producerConfigs, consumer: profile.consumerConfigs },
  };
}

/** Returns a running broker's config sources. For a stopped broker, it reads server.properties and the image. */
function sourcesOf(runner: Runner, config: BrokerProgram, image: ClusterImage): BrokerConfigSources {
  const process = runner.state.process.state;
  const broker = brokerInProcess(process);
  if (broker !== null) return broker.config.sources;
  const program = programOf(runner);
  assert(program.kind === 'kafka' || program.kind === 'kraft', 'a broker');
  return {
    staticConfigs: program.kind === 'kraft' ? kraftProperties(program.config) : serverProperties(program.config),
    dynamicDefaultConfigs: image.brokerConfigs(null),
    dynamicBrokerConfigs: image.brokerConfigs(config.brokerId),
  };
}
