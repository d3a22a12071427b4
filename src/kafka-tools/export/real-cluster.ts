import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec, Scenario } from '../../engine/world/scenario.ts';
import type { View } from '../../projection/view.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';
import type { ConsumerSpec, ProducerSpec } from '../../engine/world/command-fields.ts';
import {
  zooKeeperHostsOf,
  kraftClusterId,
  controllersOf,
  directoryIdOf,
} from '../../engine/world/control-plane-spec.ts';
import { uuidToBase64 } from '../../engine/log/partition-metadata.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { HIDDEN, withoutSecrets } from '../../engine/configs/secret-configs.ts';

/** Everything needed to recreate a cluster with real Kafka. */
export interface RealCluster {
  readonly title: string;
  readonly zookeeperServers: number;
  readonly zookeeperRacks?: readonly string[] | undefined;
  /** This is set for Kafka 4.4 in KRaft mode, which has no ZooKeeper servers. */
  readonly quorum?: RealQuorum;
  readonly brokers: readonly { readonly brokerId: number; readonly rack: string | null }[];
  readonly brokerConfigs: Readonly<Record<string, string>>;
  /** Configs set at runtime: the cluster-wide defaults first, then those of each broker. */
  readonly dynamicConfigs: readonly DynamicConfigs[];
  readonly topics: readonly RealTopic[];
  readonly producers: ClusterSpec['producers'];
  readonly consumers: ClusterSpec['consumers'];
  /** Sentences about the parts of the run that real Kafka cannot be given. */
  readonly omissions?: readonly string[];
}

export interface RealQuorum {
  readonly clusterId: string;
  /** Whether the voters are stored in the metadata log (KIP-853). */
  readonly isDynamic: boolean;
  /** The controllers. Only the initial voters have a directory id, and one with a broker's id is a combined node. */
  readonly controllers: readonly {
    readonly nodeId: number;
    readonly host: string;
    readonly rack?: string | undefined;
    readonly directoryId: string | null;
  }[];
}

export interface DynamicConfigs {
  readonly broker: number | 'default';
  readonly configs: Readonly<Record<string, string>>;
}

export interface RealTopic {
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
  /** The replicas of each partition, indexed by partition number. */
  readonly assignment: readonly (readonly number[])[];
}

/** The commands whose effect is part of the exported cluster once they have run. */
const EXPORTED_COMMANDS: ReadonlySet<Command['type']> = new Set([
  'addBroker',
  'addProducer',
  'addConsumer',
  'removeClient',
  'alterProducer',
  'alterConsumer',
  'createTopic',
  'createPartitions',
  'deleteTopic',
  'alterConfig',
  'alterPartitionReassignments',
]);

/**
 * Returns the current cluster: brokers, topics and replicas as the page shows them, and clients with their latest
 * settings.
 */
export function realClusterOf(run: SharedRun, view: View): RealCluster {
  const { cluster, title } = run.scenario;
  const { producers, consumers } = currentClients(run);
  const real = {
    title: title.en,
    zookeeperServers: zooKeeperHostsOf(cluster).length,
    zookeeperRacks: cluster.zookeeperRacks,
    ...(cluster.mode === 'kraft' ? { quorum: realQuorumOf({ cluster, seed: run.seed }) } : {}),
    brokers: view.brokers.map(({ brokerId, rack }) => ({ brokerId, rack })),
    brokerConfigs: cluster.brokerConfigs,
    dynamicConfigs: dynamicConfigsOf(view),
    topics: view.topics
      .filter((row) => !row.internal && row.deletion === null)
      .map(({ topic, configs }) => ({ topic, configs, assignment: assignmentOf(view, topic) })),
    producers,
    consumers,
    omissions: omissionsOf(run, view),
  };
  const shown = withoutSecrets(real);
  const note = `The values of passwords and unknown configs were replaced with ${HIDDEN}.`;
  return shown === real ? real : { ...shown, omissions: [...real.omissions, note] };
}

export function realQuorumOf(scenario: Pick<Scenario, 'cluster' | 'seed'>): RealQuorum {
  return {
    clusterId: kraftClusterId(scenario),
    isDynamic: scenario.cluster.dynamicQuorum === true,
    controllers: controllersOf(scenario.cluster).map(({ nodeId, host, observer, rack }) => ({
      rack,
      nodeId,
      host,
      directoryId: observer === true ? null : uuidToBase64(directoryIdOf(scenario, nodeId)),
    })),
  };
}

export function releaseOfCluster({ quorum }: Pick<RealCluster, 'quorum'>): Release {
  return quorum === undefined ? '3.9' : '4.4';
}

function omissionsOf(run: SharedRun, view: View): readonly string[] {
  const { mode, features = {}, brokers, controllers = [], topics } = run.scenario.cluster;
  const commandTypes = new Set(
    commandsOfRun(run)
      .filter(({ atUs, command }) => atUs > run.momentUs || !EXPORTED_COMMANDS.has(command.type))
      .map(({ command }) => command.type),
  );
  return [
    ...Object.entries(features).map(
      ([name, value]) =>
        `Omitted, because Kafka ${releaseOfMode(mode)} has no such switch: the feature ${name}=${String(value)}.`,
    ),
    ...brokers
      .filter(({ startMs = 0 }) => startMs > 0)
      .map(({ brokerId }) => `Omitted, because all brokers start together: startMs of broker ${brokerId}.`),
    ...controllers
      .filter(({ startMs = 0 }) => startMs > 0)
      .map(({ nodeId }) => `Omitted, because all controllers start together: startMs of controller ${nodeId}.`),
    ...topics
      .filter(({ topic }) => !view.topics.some((row) => row.topic === topic))
      .map(({ topic }) => `Omitted, because it does not exist at the time of the export: topic ${topic}.`),
    ...(run.scenario.cluster.crossZoneLatencyMs === undefined
      ? []
      : ['Omitted, because the containers share one network: crossZoneLatencyMs.']),
    ...(run.scenario.cluster.hardware === undefined
      ? []
      : ['Omitted, because the containers use your own machine: hardware.']),
    ...(run.scenario.cluster.network === undefined
      ? []
      : ['Omitted, because the file has its own listeners and ports: network.']),
    ...view.consumers
      .filter(({ processor }) => processor !== undefined)
      .map(({ name }) => `Omitted, because it needs application code: processor ${name}.`),
    ...view.consumers
      .filter(({ share }) => share !== undefined)
      .map(({ name }) => `Omitted, because it needs application code: share consumer ${name}.`),
    ...(view.applications?.instances ?? []).map(
      ({ host }) => `Omitted, because it needs application code: application ${host}.`,
    ),
    ...(commandTypes.size === 0
      ? []
      : [`Omitted, because the file replays no commands: ${[...commandTypes].join(', ')}.`]),
  ];
}

/**
 * Returns the dynamic configs. Cluster-wide defaults come from a broker with a live session, since a paused or isolated
 * one may have missed a change.
 */
function dynamicConfigsOf({ configs: { brokers }, metadata }: View): readonly DynamicConfigs[] {
  const liveBroker = brokers.find(({ brokerId }) => metadata.liveBrokers.includes(brokerId)) ?? brokers[0];
  return [
    { broker: 'default', configs: liveBroker?.sources.dynamicDefaultConfigs ?? {} },
    ...brokers.map(({ brokerId, sources }) => ({ broker: brokerId, configs: sources.dynamicBrokerConfigs })),
  ];
}

/** Returns each partition's replicas. During a reassignment, these are the target replicas. */
function assignmentOf(view: View, topic: string): readonly (readonly number[])[] {
  const rows = view.partitions.filter((row) => row.topic === topic).sort((a, b) => a.partition - b.partition);
  return rows.map(({ replicas, removing }) => replicas.filter((id) => !removing.includes(id)));
}

function currentClients(run: SharedRun): Pick<RealCluster, 'producers' | 'consumers'> {
  const { cluster } = run.scenario;
  const producers = new Map(cluster.producers.map(({ name, config }) => [name, config]));
  const consumers = new Map(cluster.consumers.map(({ name, config }) => [name, config]));
  const racks = new Map([...cluster.producers, ...cluster.consumers].map(({ name, rack }) => [name, rack]));
  for (const { atUs, command } of commandsOfRun(run)) {
    if (atUs > run.momentUs) break;
    if (command.type === 'addProducer' || command.type === 'addConsumer') racks.set(command.name, command.rack);
    if (command.type === 'addProducer') producers.set(command.name, command.config);
    else if (command.type === 'addConsumer') consumers.set(command.name, command.config);
    else if (command.type === 'removeClient')
      for (const clients of [producers, consumers]) clients.delete(command.client);
    else if (command.type === 'alterProducer') {
      const before = producers.get(command.client);
      if (before !== undefined)
        producers.set(command.client, {
          ...before,
          ...command.workload,
          configs: applyConfigChange(before, command.configs),
        });
    } else if (command.type === 'alterConsumer') {
      const before = consumers.get(command.client);
      if (before !== undefined) consumers.set(command.client, alteredConsumer(before, command));
    }
  }
  const listed = <T>(clients: ReadonlyMap<string, T>): { name: string; rack?: string; config: T }[] =>
    [...clients].map(([name, config]) => {
      const rack = racks.get(name);
      return rack === undefined ? { name, config } : { name, rack, config };
    });
  return { producers: listed(producers), consumers: listed(consumers) };
}

function alteredConsumer(before: ConsumerSpec, change: Extract<Command, { type: 'alterConsumer' }>): ConsumerSpec {
  const { commit: previous, ...rest } = before;
  const { commit = previous, processingMs = before.processingMs ?? 0, failEvery = before.failEvery ?? 0 } = change;
  const configs = applyConfigChange(before, change.configs);
  return {
    ...rest,
    processingMs,
    failEvery,
    configs: commit === 'never' ? { ...configs, 'enable.auto.commit': 'false' } : configs,
    ...(commit === 'beforeProcessing' || commit === 'afterProcessing' ? { commit } : {}),
  };
}

/** Applies a config change. A null value resets the config to its default. */
function applyConfigChange(
  { configs }: ProducerSpec | ConsumerSpec,
  change: Readonly<Record<string, string | null>> = {},
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries({ ...configs, ...change }).filter((entry): entry is [string, string] => entry[1] !== null),
  );
}
