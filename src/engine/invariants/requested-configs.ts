import type { InstantUs } from '../kernel/units.ts';
import type { TopicImage } from '../metadata/cluster-image.ts';
import type { Command } from '../world/command.ts';
import type { ClusterSpec } from '../world/scenario.ts';
import type { World } from '../world/world-state.ts';
import { plainName } from './topic-identities.ts';
import { addsClient, clientsOf, kafkaClientsOf, type ClientAddition } from '../world/client-kinds.ts';
import { shareStateDefaults } from '../world/scenario-features.ts';

/** What was asked of a cluster: its scenario, and the commands that are issued while it runs. */
export type CheckedRun = Pick<World, 'scenario' | 'commands' | 'firstCommandId'>;

type Configs = Readonly<Record<string, string | null>>;

/** All values that were ever requested for each config, the latest last. Null means the inherited value or the default. */
type ConfigHistory = Map<string, Set<string | null>>;

/**
 * The settings that the scenario and the commands have requested, read from them rather than from the engine. A change
 * takes effect at a different time on each machine, so every value that was ever requested counts as possible.
 */
export interface RequestedConfigs {
  /** The run, or null if its settings are unknown. A real client makes them unknown, because it can change them. */
  run: CheckedRun | null;
  nextCommandId: number;
  readonly brokers: ConfigHistory;
  readonly topics: Map<string, ConfigHistory>;
  /** The topics whose configs were compared with the metadata, so that auto-creation cannot have given them others. */
  readonly settledTopics: Set<string>;
  readonly clients: Map<string, ConfigHistory>;
  /** The partitions for which an operator has requested an unclean election. */
  readonly uncleanElections: Set<string>;
  /** The smallest replica count that a reassignment has requested, by partition. */
  readonly replicaCounts: Map<string, number>;
}

const MIN_ISR = 'min.insync.replicas';
const UNCLEAN = 'unclean.leader.election.enable';
const AUTO_CREATE = 'auto.create.topics.enable';
const MAX_IN_FLIGHT = 'max.in.flight.requests.per.connection';
const FLUSH = 'flush.messages';
const BROKER_FLUSH = 'log.flush.interval.messages';
const SERVER_CONFIGS = [MIN_ISR, UNCLEAN, AUTO_CREATE, FLUSH, BROKER_FLUSH];
const LIBRARY_CONFIGS = {
  producer: ['acks', 'retries', 'enable.idempotence', MAX_IN_FLIGHT, 'request.timeout.ms'],
  consumer: ['request.timeout.ms', 'isolation.level'],
};
const CLIENT_CONFIGS = Object.values(LIBRARY_CONFIGS).flat();

export function newRequestedConfigs(run: CheckedRun | null): RequestedConfigs {
  const requested: RequestedConfigs = {
    run,
    nextCommandId: 0,
    brokers: new Map(),
    topics: new Map(),
    settledTopics: new Set(),
    clients: new Map(),
    uncleanElections: new Set(),
    replicaCounts: new Map(),
  };
  if (run !== null) addCluster(requested, run.scenario.cluster);
  return requested;
}

function addCluster(requested: RequestedConfigs, cluster: ClusterSpec): void {
  const defaults = {
    [MIN_ISR]: '1',
    [UNCLEAN]: String(cluster.features?.uncleanByDefault === true),
    [AUTO_CREATE]: String(cluster.topics.length === 0),
  };
  addValues(requested.brokers, SERVER_CONFIGS, { ...defaults, ...cluster.brokerConfigs });
  const transactionMinIsr = cluster.brokerConfigs['transaction.state.log.min.isr'] ?? '2';
  addTopic(requested, '__transaction_state', { [MIN_ISR]: transactionMinIsr, [UNCLEAN]: 'false' });
  addTopic(requested, '__share_group_state', {
    [MIN_ISR]:
      { ...shareStateDefaults(cluster), ...cluster.brokerConfigs }['share.coordinator.state.topic.min.isr'] ?? '2',
  });
  addTopic(requested, '__consumer_offsets', {});
  for (const { topic, configs } of cluster.topics) addTopic(requested, topic, configs ?? {});
  for (const client of clientsOf(cluster)) addClient(requested, client);
}

/** Reads the commands that were issued up to a time and have not been read yet. */
export function readCommands(requested: RequestedConfigs, untilUs: InstantUs): void {
  while (requested.run !== null) {
    const issued = requested.run.commands[requested.nextCommandId - requested.run.firstCommandId];
    if (issued === undefined || issued.atUs > untilUs) return;
    requested.nextCommandId++;
    addCommand(requested, issued.command);
  }
}

function addCommand(requested: RequestedConfigs, command: Command): void {
  if (addsClient(command)) return addClient(requested, command);
  switch (command.type) {
    case 'createTopic':
      return addTopic(requested, command.topic, command.configs ?? {});
    // A broker may still lead a partition after the configs of its topic are gone.
    case 'deleteTopic':
      return addTopic(requested, command.topic, {});
    case 'alterConfig': {
      if (command.group !== undefined) return;
      const changes = { ...Object.fromEntries((command.remove ?? []).map((name) => [name, null])), ...command.set };
      const history = command.topic === undefined ? requested.brokers : requested.topics.get(command.topic);
      if (history !== undefined) return addChanges(history, SERVER_CONFIGS, changes);
      for (const configs of [{}, changes]) addTopic(requested, command.topic ?? '', configs);
      return;
    }
    case 'electLeaders':
      if (command.electionType === 'UNCLEAN') requested.uncleanElections.add(`${command.topic}-${command.partition}`);
      return;
    case 'alterPartitionReassignments': {
      const key = `${command.topic}-${command.partition}`;
      const count = Math.min(command.replicas?.length ?? Infinity, requested.replicaCounts.get(key) ?? Infinity);
      requested.replicaCounts.set(key, count);
      return;
    }
    case 'alterProducer':
    case 'alterConsumer':
      return addChanges(historyOf(requested.clients, command.client), CLIENT_CONFIGS, command.configs ?? {});
    case 'addExternalClient':
      requested.run = null;
      return;
    default:
      return;
  }
}

function addTopic(requested: RequestedConfigs, topic: string, configs: Configs): void {
  addValues(historyOf(requested.topics, topic), SERVER_CONFIGS, configs);
}

function addClient(requested: RequestedConfigs, client: ClientAddition): void {
  for (const { library, configs } of kafkaClientsOf(client))
    addValues(historyOf(requested.clients, client.name), LIBRARY_CONFIGS[library], configs);
}

function historyOf(histories: Map<string, ConfigHistory>, name: string): ConfigHistory {
  const history = histories.get(name) ?? new Map<string, Set<string | null>>();
  histories.set(name, history);
  return history;
}

function addValues(history: ConfigHistory, names: readonly string[], configs: Configs): void {
  for (const name of names) {
    const values = history.get(name) ?? new Set<string | null>();
    const value = normalized(configs[name]);
    values.delete(value);
    history.set(name, values.add(value));
  }
}

function normalized(value: string | null | undefined): string | null {
  return value?.trim().toLowerCase() ?? null;
}

/**
 * Drops the earlier values of each topic config whose latest request is in the committed metadata. The caller must know
 * that every broker applies that metadata before the next fault, as after the set-up of a search.
 */
export function settleTopicConfigs(
  requested: RequestedConfigs,
  committed: readonly Pick<TopicImage, 'topic' | 'configs'>[],
): void {
  for (const { topic, configs } of committed) {
    for (const [name, values] of requested.topics.get(topic) ?? []) {
      const value = normalized(configs[name]);
      if ([...values].at(-1) === value) values.clear();
      values.add(value);
    }
    requested.settledTopics.add(topic);
  }
}

function addChanges(history: ConfigHistory, names: readonly string[], changes: Configs): void {
  addValues(
    history,
    names.filter((name) => name in changes),
    changes,
  );
}

function topicValues(requested: RequestedConfigs, topic: string, name: string): string[] {
  return possibleValues(requested, topic, { name, brokerName: name }).filter((value) => value !== null);
}

/**
 * Returns the values that a topic's config may have, with null for Kafka's default. A topic that may be auto-created may
 * have the brokers' values.
 */
function possibleValues(
  { topics, settledTopics, brokers }: RequestedConfigs,
  topic: string,
  { name, brokerName }: { readonly name: string; readonly brokerName: string },
): (string | null)[] {
  const own = topics.get(plainName(topic))?.get(name) ?? new Set([null]);
  const mayBeAutoCreated = brokers.get(AUTO_CREATE)?.has('true') === true && !settledTopics.has(plainName(topic));
  const inherits = own.has(null) || mayBeAutoCreated;
  return [...[...own].filter((value) => value !== null), ...(inherits ? (brokers.get(brokerName) ?? [null]) : [])];
}

type TopicPartition = { readonly topic: string; readonly partition: number };

/** Returns whether a config or an operator may have allowed an unclean election of the partition. */
export function mayElectUnclean(requested: RequestedConfigs, { topic, partition }: TopicPartition): boolean {
  return (
    requested.run === null ||
    requested.uncleanElections.has(`${plainName(topic)}-${partition}`) ||
    topicValues(requested, topic, UNCLEAN).includes('true')
  );
}

/** Returns whether a topic has always had `flush.messages=1`, by its own config or by that of the brokers. */
export function flushesEveryRecord(requested: RequestedConfigs, topic: string): boolean {
  const values = possibleValues(requested, topic, { name: FLUSH, brokerName: BROKER_FLUSH });
  return requested.run !== null && values.every((value) => value === '1');
}

/** Returns the lowest possible `min.insync.replicas` of a partition, capped at the replica counts of reassignments. */
export function lowestMinIsr(requested: RequestedConfigs, { topic, partition }: TopicPartition): number {
  if (requested.run === null) return 1;
  const values = topicValues(requested, topic, MIN_ISR).map(Number);
  const replicaCount = requested.replicaCounts.get(`${plainName(topic)}-${partition}`) ?? Infinity;
  return Math.min(replicaCount, ...values.filter((value) => value >= 1));
}

/** Returns whether a client is known, and every value that was requested for one of its configs passes a test. */
function always(
  requested: RequestedConfigs,
  client: string,
  name: string,
  test: (value: string | null) => boolean,
): boolean {
  const values = requested.clients.get(client)?.get(name);
  if (values === undefined) return false;
  for (const value of values) if (!test(value)) return false;
  return true;
}

export function requestsAllAcks(requested: RequestedConfigs, client: string): boolean {
  return always(requested, client, 'acks', (acks) => acks === null || acks === 'all' || acks === '-1');
}

function requestsIdempotence(requested: RequestedConfigs, client: string): boolean {
  return (
    requestsAllAcks(requested, client) &&
    always(requested, client, 'enable.idempotence', (enabled) => enabled !== 'false') &&
    always(requested, client, 'retries', (retries) => retries === null || Number(retries) > 0) &&
    always(requested, client, MAX_IN_FLIGHT, (count) => Number(count ?? 5) <= 5)
  );
}

export function requestsNoRetries(requested: RequestedConfigs, client: string): boolean {
  return always(requested, client, 'retries', (retries) => retries === '0');
}

/** Returns whether a producer's configs promise that its records are acknowledged in the order of their offsets. */
export function requestsOrder(requested: RequestedConfigs, client: string): boolean {
  return (
    requestsIdempotence(requested, client) ||
    (requestsAllAcks(requested, client) && always(requested, client, MAX_IN_FLIGHT, (count) => count === '1'))
  );
}

export function requestsReadCommitted(requested: RequestedConfigs, client: string): boolean {
  return always(requested, client, 'isolation.level', (level) => level === 'read_committed');
}

/** Returns an upper bound. No timing profile has a longer timeout than Kafka's default. */
export function longestRequestTimeoutMs({ clients }: RequestedConfigs, client: string): number {
  return Math.max(
    ...Array.from(clients.get(client)?.get('request.timeout.ms') ?? [null], (ms) => Number(ms ?? 30_000)),
  );
}
