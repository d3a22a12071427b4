import type { Command } from '../../engine/world/command.ts';
import type { Scenario, ClusterMode } from '../../engine/world/scenario.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { controlPlaneHosts, withQuorumSize } from '../../engine/world/control-plane-spec.ts';
import { builtInForMode } from './built-in.ts';

/** The scenario settings that the user can override before a run starts. */
export interface ClusterChoice {
  readonly mode?: ClusterMode;
  readonly timing?: Scenario['cluster']['timing'];
  readonly zookeeperServers?: number;
  /** Uses Kafka 3.9 behaviour even if the scenario selects legacy behaviour. */
  readonly disableLegacyBehaviour?: boolean;
  /**
   * Makes every group use the consumer protocol (KIP-848), which ZooKeeper-mode brokers reject unless the run enables
   * it.
   */
  readonly groupProtocol?: 'consumer';
}

/**
 * Applies the overrides to a scenario. If they give a cluster that it was not written for, its captions no longer hold
 * and are removed.
 */
export function scenarioAsChosen(chosen: Scenario, choice: ClusterChoice): Scenario {
  const mode = choice.mode ?? chosen.cluster.mode;
  const written = builtInForMode(chosen, mode) ?? chosen;
  const scenario = withOverrides(withMode(written, mode), choice);
  if (JSON.stringify(scenario.cluster) === JSON.stringify(written.cluster)) return scenario;
  const { captions: _, ...rest } = scenario;
  return rest;
}

/** The claims are removed, because they were verified only in the scenario's own mode. */
function withMode(scenario: Scenario, mode: ClusterMode): Scenario {
  return mode === scenario.cluster.mode
    ? scenario
    : { ...scenario, cluster: { ...scenario.cluster, mode }, claims: [] };
}

/** Commands for servers that a smaller ensemble lacks are removed. */
function withOverrides(
  chosen: Scenario,
  { timing, zookeeperServers, disableLegacyBehaviour, groupProtocol }: ClusterChoice,
): Scenario {
  const today = disableLegacyBehaviour === true ? withoutLegacyBehaviour(chosen) : chosen;
  const scenario = groupProtocol === 'consumer' ? withConsumerProtocol(today) : today;
  const { cluster, commands } = scenario;
  if (
    (timing ?? cluster.timing) === cluster.timing &&
    (zookeeperServers === undefined ||
      cluster.controllers !== undefined ||
      zookeeperServers === controlPlaneHosts(cluster).length)
  )
    return scenario;
  const changed = {
    ...(zookeeperServers === undefined ? cluster : withQuorumSize(cluster, zookeeperServers)),
    timing: timing ?? cluster.timing,
  };
  const removed = controlPlaneHosts(cluster).filter((host) => !controlPlaneHosts(changed).includes(host));
  return {
    ...scenario,
    cluster: changed,
    commands: commands.filter(({ command }) => machinesOf(command).every((host) => !removed.includes(host))),
  };
}

function withoutLegacyBehaviour(scenario: Scenario): Scenario {
  const { features: _, ...cluster } = scenario.cluster;
  return { ...scenario, cluster };
}

function withConsumerProtocol({ cluster, commands, ...scenario }: Scenario): Scenario {
  const processors = cluster.processors?.map(({ config, ...client }) => ({
    ...client,
    config: { ...config, consumerConfigs: { ...config.consumerConfigs, 'group.protocol': 'consumer' } },
  }));
  return {
    ...scenario,
    cluster: {
      ...cluster,
      features: { ...cluster.features, consumerGroupProtocol: true },
      consumers: cluster.consumers.map(({ config, ...client }) => ({
        ...client,
        config: toConsumerProtocolSpec(config),
      })),
      ...(processors === undefined ? {} : { processors }),
    },
    commands: commands.map((timed) =>
      timed.command.type === 'addConsumer'
        ? { ...timed, command: { ...timed.command, config: toConsumerProtocolSpec(timed.command.config) } }
        : timed,
    ),
  };
}

function toConsumerProtocolSpec(config: ConsumerSpec): ConsumerSpec {
  return config.group === undefined
    ? config
    : { ...config, configs: { ...config.configs, 'group.protocol': 'consumer' } };
}

function machinesOf(command: Command): readonly string[] {
  if ('machine' in command) return [command.machine];
  return 'from' in command ? [command.from, command.to] : [];
}
