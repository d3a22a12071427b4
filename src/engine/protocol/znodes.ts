import { compareStrings } from '../kernel/order.ts';
import type { BrokerEpoch, BrokerId, ControllerEpoch, HostName, LeaderEpoch } from '../kernel/units.ts';
import type { Assignment } from './assignment.ts';
import { partitionStateZnode, topicZnode } from './znode-json.ts';
import { parseEndpoint, type Endpoint } from '../kernel/address.ts';

/** The paths and JSON formats of Kafka's znodes (kafka.zk.ZkData). */
export const CONTROLLER_PATH = '/controller';
export const CONTROLLER_EPOCH_PATH = '/controller_epoch';
export const BROKER_IDS_PATH = '/brokers/ids';
export const TOPICS_PATH = '/brokers/topics';
export const LOG_DIR_EVENTS_PATH = '/log_dir_event_notification';
export const ISR_CHANGES_PATH = '/isr_change_notification';
export const DELETIONS_PATH = '/admin/delete_topics';
export const REASSIGNMENT_PATH = '/admin/reassign_partitions';
export const PREFERRED_ELECTION_PATH = '/admin/preferred_replica_election';
export const FEATURE_PATH = '/feature';
export const PRODUCER_ID_BLOCK_PATH = '/latest_producer_id_block';

export const brokerPath = (brokerId: BrokerId): string => `${BROKER_IDS_PATH}/${brokerId}`;
export const topicPath = (topic: string): string => `${TOPICS_PATH}/${topic}`;
export const partitionsPath = (topic: string): string => `${topicPath(topic)}/partitions`;
export const partitionPath = (topic: string, partition: number): string => `${partitionsPath(topic)}/${partition}`;
export const statePath = (topic: string, partition: number): string => `${partitionPath(topic, partition)}/state`;

export const CONFIG_CHANGES_PATH = '/config/changes';
export const TOPIC_CONFIGS_PATH = '/config/topics';
export const BROKER_CONFIGS_PATH = '/config/brokers';
export const CLIENT_CONFIGS_PATH = '/config/clients';
export const topicConfigPath = (topic: string): string => `${TOPIC_CONFIGS_PATH}/${topic}`;
/** Returns the config path for a broker id, or for `<default>`, the cluster-wide default. */
export const brokerConfigPath = (entity: string): string => `${BROKER_CONFIGS_PATH}/${entity}`;
export const deletionPath = (topic: string): string => `${DELETIONS_PATH}/${topic}`;

export interface LeaderAndIsr {
  /** -1 if there is no leader. */
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly isr: readonly BrokerId[];
  readonly controllerEpoch: ControllerEpoch;
  /** True from an unclean election until the next ISR change. */
  readonly recovering: boolean;
}

export interface LiveBroker {
  readonly id: BrokerId;
  /** The czxid of the broker's znode. */
  readonly epoch: BrokerEpoch;
  readonly host: HostName;
  readonly port: number;
  readonly endpoints: readonly Endpoint[];
  readonly rack: string | null;
}

/** The contents of a topic's znode (TopicZNode). */
export interface TopicAssignment {
  /** Base64, as in the znode. */
  readonly topicId: string;
  /** By partition id. */
  readonly partitions: readonly Assignment[];
}

export function encodeController(brokerId: BrokerId, timestampMs: number): string {
  return JSON.stringify({ version: 2, brokerid: brokerId, timestamp: String(timestampMs), kraftControllerEpoch: -1 });
}

/** Returns the broker id in `/controller`, or null if the data is invalid. */
export function decodeController(data: string): BrokerId | null {
  const value = parse(data) as { brokerid?: unknown } | null;
  return typeof value?.brokerid === 'number' ? value.brokerid : null;
}

export function encodeLeaderAndIsr(state: LeaderAndIsr): string {
  return partitionStateZnode(state);
}

export function decodeLeaderAndIsr(data: string): LeaderAndIsr | null {
  const value = parse(data) as {
    leader?: number;
    leader_epoch?: number;
    isr?: number[];
    controller_epoch?: number;
    leader_recovery_state?: number;
  } | null;
  if (value === null || value.leader === undefined || value.leader_epoch === undefined || value.isr === undefined)
    return null;
  return {
    leader: value.leader,
    leaderEpoch: value.leader_epoch,
    isr: value.isr,
    controllerEpoch: value.controller_epoch ?? 0,
    recovering: value.leader_recovery_state === 1,
  };
}

export function decodeBroker(id: BrokerId, epoch: BrokerEpoch, data: string): LiveBroker | null {
  const value = parse(data) as { host?: string; port?: number; endpoints?: string[]; rack?: string } | null;
  if (value === null || value.host === undefined || value.port === undefined) return null;
  const endpoints = (value.endpoints ?? []).flatMap((text) => parseEndpoint(text) ?? []);
  return { id, epoch, host: value.host, port: value.port, endpoints, rack: value.rack ?? null };
}

export function decodeTopic(data: string): TopicAssignment | null {
  const value = parse(data) as {
    topic_id?: string;
    partitions?: Record<string, number[]>;
    adding_replicas?: Record<string, number[]>;
    removing_replicas?: Record<string, number[]>;
  } | null;
  if (value === null || value.partitions === undefined) return null;
  const partitions: Assignment[] = [];
  for (const [id, replicas] of Object.entries(value.partitions))
    partitions[Number(id)] = {
      replicas,
      adding: value.adding_replicas?.[id] ?? [],
      removing: value.removing_replicas?.[id] ?? [],
    };
  return { topicId: value.topic_id ?? '', partitions };
}

/** Encodes a TopicZNode. `partitions` must list all partitions of the topic. */
export function encodeTopic(
  topicId: string,
  partitions: readonly ({ readonly partition: number } & Assignment)[],
): string {
  return topicZnode(topicId, partitions);
}

const NO_CONFIGS: Readonly<Record<string, string>> = {};

/**
 * Decodes a topic or broker config znode, `{"version":1,"config":{...}}`. Invalid data yields no configs
 * (ConfigEntityZNode.decode).
 */
export function decodeConfigs(data: string): Readonly<Record<string, string>> {
  const config = asObject(asObject(parse(data))?.['config']);
  if (config === null) return NO_CONFIGS;
  const texts: Record<string, string> = {};
  for (const name of Object.keys(config).sort(compareStrings)) texts[name] = String(config[name]);
  return texts;
}

function asObject(value: unknown): Readonly<Record<string, unknown>> | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Readonly<Record<string, unknown>>)
    : null;
}

export interface StoredReassignment {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly BrokerId[];
}

/** Decodes `/admin/reassign_partitions`, skipping malformed entries. */
export function decodeReassignment(data: string): readonly StoredReassignment[] {
  const partitions = (parse(data) as { partitions?: unknown } | null)?.partitions;
  if (!Array.isArray(partitions)) return [];
  return (partitions as Partial<StoredReassignment>[]).flatMap(({ topic, partition, replicas }) =>
    topic === undefined || partition === undefined || !Array.isArray(replicas) ? [] : [{ topic, partition, replicas }],
  );
}

export function encodeReassignment(partitions: readonly StoredReassignment[]): string {
  return JSON.stringify({ version: 1, partitions });
}

/** Decodes the partition list of `/admin/preferred_replica_election` or an `/isr_change_notification` entry. */
export function decodePartitions(data: string): readonly { readonly topic: string; readonly partition: number }[] {
  const partitions = (parse(data) as { partitions?: unknown } | null)?.partitions;
  if (!Array.isArray(partitions)) return [];
  return (partitions as { topic?: string; partition?: number }[]).flatMap(({ topic, partition }) =>
    topic === undefined || partition === undefined ? [] : [{ topic, partition }],
  );
}

/** The FeatureZNode for inter.broker.protocol.version 3.9: versioning is enabled and no feature is finalized. */
export const FEATURE_DATA = '{"features":{},"version":2,"status":1}';

/**
 * Returns the broker id in a `/log_dir_event_notification` entry, or null if it is invalid
 * (LogDirEventNotificationSequenceZNode).
 */
export function decodeLogDirEvent(data: string): BrokerId | null {
  const value = parse(data) as { broker?: unknown; event?: unknown } | null;
  return typeof value?.broker === 'number' && value.event === 1 ? value.broker : null;
}

export interface ProducerIdBlock {
  readonly brokerId: BrokerId;
  readonly firstId: number;
  readonly lastId: number;
}

export function encodeProducerIdBlock(block: ProducerIdBlock): string {
  return JSON.stringify({
    version: 1,
    broker: block.brokerId,
    block_start: String(block.firstId),
    block_end: String(block.lastId),
  });
}

/** Decodes the last allocated block, or returns null before the first allocation. */
export function decodeProducerIdBlock(data: string): ProducerIdBlock | null {
  const value = parse(data) as { broker?: number; block_start?: string; block_end?: string } | null;
  if (value === null || value.broker === undefined || value.block_start === undefined || value.block_end === undefined)
    return null;
  return { brokerId: value.broker, firstId: Number(value.block_start), lastId: Number(value.block_end) };
}

function parse(data: string): unknown {
  try {
    return JSON.parse(data) as unknown;
  } catch {
    // Kafka logs an unparsable znode and treats it as absent.
    return null;
  }
}

/** The znode name for cluster-wide dynamic broker configs (ZooKeeperInternals.DEFAULT_STRING). */
export const CLUSTER_DEFAULT = '<default>';
