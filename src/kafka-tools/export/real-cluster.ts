import type { ClusterSpec } from '../../engine/world/scenario.ts';
import type { View } from '../../projection/view.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';
import type { ConsumerSpec, ProducerSpec } from '../../engine/world/command-fields.ts';

/** Everything needed to recreate a cluster with real Kafka. */
export interface RealCluster {
  readonly title: string;
  readonly zookeeperServers: number;
  readonly brokers: readonly { readonly brokerId: number; readonly rack: string | null }[];
  readonly brokerConfigs: Readonly<Record<string, string>>;
  /** Configs set at runtime: the cluster-wide defaults first, then those of each broker. */
  readonly dynamicConfigs: readonly DynamicConfigs[];
  readonly topics: readonly RealTopic[];
  readonly producers: ClusterSpec['producers'];
  readonly consumers: ClusterSpec['consumers'];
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

/**
 * Returns the current cluster: brokers, topics and replicas as the page shows them, and clients with their latest
 * settings.
 */
export function realClusterOf(run: SharedRun, view: View): RealCluster {
  const { cluster, title } = run.scenario;
  const { producers, consumers } = currentClients(run);
  return {
    title: title.en,
    zookeeperServers: cluster.zookeeperServers,
    brokers: view.brokers.map(({ brokerId, rack }) => ({ brokerId, rack })),
    brokerConfigs: cluster.brokerConfigs,
    dynamicConfigs: dynamicConfigsOf(view),
    topics: view.topics
      .filter((row) => !row.internal && row.deletion === null)
      .map(({ topic, configs }) => ({ topic, configs, assignment: assignmentOf(view, topic) })),
    producers,
    consumers,
  };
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
  for (const { atUs, command } of commandsOfRun(run)) {
    if (atUs > run.momentUs) break;
    if (command.type === 'addProducer') producers.set(command.name, command.config);
    else if (command.type === 'addConsumer') consumers.set(command.name, command.config);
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
      if (before !== undefined)
        consumers.set(command.client, { ...before, configs: applyConfigChange(before, command.configs) });
    }
  }
  const listed = <T>(clients: ReadonlyMap<string, T>): { name: string; config: T }[] =>
    [...clients].map(([name, config]) => ({ name, config }));
  return { producers: listed(producers), consumers: listed(consumers) };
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
