import { type PersistentMap, emptyMap, mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import type { RegisterBrokerRecord } from '../../../protocol/generated/register-broker-record.ts';
import type { RegisterControllerRecord } from '../../../protocol/generated/register-controller-record.ts';
import type { Uuid, BrokerId, LeaderEpoch, PartitionEpoch, PartitionId } from '../../../kernel/units.ts';
import type { ConfigTexts } from '../../../configs/config-def.ts';
import { type PersistentArray, arrayGet, arrayForEach } from '../../../kernel/persistent-array.ts';
import type { BrokerConfigSources } from '../../../configs/broker-sources.ts';
import { BROKER_RESOURCE } from '../../../broker/configs/alter-configs.ts';
import { required } from '../../../kernel/assert.ts';
import type { ClientQuotas } from '../../../metadata/client-quotas.ts';

/** The metadata that results from replaying a prefix of the metadata log (MetadataImage). */
export interface MetadataImage {
  /** The finalized feature levels above zero. */
  readonly features: PersistentMap<number>;
  /** Each broker's registration with its later changes applied, by id. */
  readonly brokers: PersistentMap<RegisterBrokerRecord>;
  readonly controllers: PersistentMap<RegisterControllerRecord>;
  /** The topics by id. */
  readonly topics: PersistentMap<TopicRegistration>;
  /** The topic ids by name. */
  readonly topicIds: PersistentMap<Uuid>;
  /** The topic ids in the order of their creation. */
  readonly topicOrder: readonly Uuid[];
  /** The dynamic configs by `resourceKey`. */
  readonly configs: PersistentMap<ConfigTexts>;
  readonly clientQuotas: ClientQuotas;
  readonly nextProducerId: number;
}

export interface TopicRegistration {
  readonly name: string;
  readonly topicId: Uuid;
  readonly partitions: PersistentArray<PartitionRegistration>;
}

export interface PartitionRegistration {
  readonly replicas: readonly BrokerId[];
  /** The log directory of each replica. */
  readonly directories: readonly Uuid[];
  readonly isr: readonly BrokerId[];
  readonly removingReplicas: readonly BrokerId[];
  readonly addingReplicas: readonly BrokerId[];
  /** The eligible leader replicas, which are outside the ISR but have every committed record (KIP-966). */
  readonly elr: readonly BrokerId[];
  /** While there is no leader, this holds the last one. */
  readonly lastKnownElr: readonly BrokerId[];
  /** This is -1 if there is no leader. */
  readonly leader: BrokerId;
  readonly leaderRecoveryState: number;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
}

/** A partition together with its topic and index. */
export interface TopicPartitionState {
  readonly topic: TopicRegistration;
  readonly partition: PartitionId;
  readonly state: PartitionRegistration;
}

/** The values of LeaderRecoveryState. A leader from an unclean election is recovering until its first ISR change. */
export const RECOVERED = 0;
export const RECOVERING = 1;
/** The `leader` of a PartitionChangeRecord that keeps the leader and its epoch. */
export const NO_LEADER_CHANGE = -2;
/** The directory of a replica whose broker has several and has not reported its choice (DirectoryId.UNASSIGNED). */
export const UNASSIGNED_DIRECTORY = '00000000000000000000000000000001';

export const EMPTY_IMAGE: MetadataImage = {
  features: emptyMap(),
  brokers: emptyMap(),
  controllers: emptyMap(),
  topics: emptyMap(),
  topicIds: emptyMap(),
  topicOrder: [],
  configs: emptyMap(),
  clientQuotas: emptyMap(),
  nextProducerId: 0,
};

const NO_CONFIGS: ConfigTexts = {};

export function resourceKey(resourceType: number, resourceName: string): string {
  return `${resourceType}:${resourceName}`;
}

export function parseResourceKey(key: string): { readonly resourceType: number; readonly resourceName: string } {
  const colon = key.indexOf(':');
  return { resourceType: Number(key.slice(0, colon)), resourceName: key.slice(colon + 1) };
}

export function resourceConfigs(image: MetadataImage, resourceType: number, resourceName: string): ConfigTexts {
  return mapGet(image.configs, resourceKey(resourceType, resourceName)) ?? NO_CONFIGS;
}

/** Returns the layers of a broker's configs: its static ones, the cluster's defaults and its own dynamic ones. */
export function brokerConfigSources(
  image: MetadataImage,
  nodeId: number | string,
  staticConfigs: ConfigTexts,
): BrokerConfigSources {
  return {
    staticConfigs,
    dynamicDefaultConfigs: resourceConfigs(image, BROKER_RESOURCE, ''),
    dynamicBrokerConfigs: nodeId === '' ? NO_CONFIGS : resourceConfigs(image, BROKER_RESOURCE, String(nodeId)),
  };
}

export function registrationOf(image: MetadataImage, brokerId: BrokerId): RegisterBrokerRecord | undefined {
  return mapGet(image.brokers, String(brokerId));
}

/** Returns the registered brokers, ascending by id. */
export function registeredBrokers(image: MetadataImage): readonly RegisterBrokerRecord[] {
  return mapValues(image.brokers)
    .slice()
    .sort((a, b) => a.brokerId - b.brokerId);
}

/** Returns whether a broker may lead or join an ISR: it is registered, unfenced and not shutting down. */
export function isActiveBroker(image: MetadataImage, brokerId: BrokerId): boolean {
  const broker = registrationOf(image, brokerId);
  return broker !== undefined && !broker.fenced && !broker.inControlledShutdown;
}

/** Returns whether a replica's log directory is online or not known yet. */
export function hasOnlineDirectory(image: MetadataImage, state: PartitionRegistration, brokerId: BrokerId): boolean {
  const directory = state.directories[state.replicas.indexOf(brokerId)] ?? UNASSIGNED_DIRECTORY;
  return directory === UNASSIGNED_DIRECTORY || registrationOf(image, brokerId)?.logDirs.includes(directory) === true;
}

export function topicNamed(image: MetadataImage, name: string): TopicRegistration | undefined {
  return mapGet(image.topics, mapGet(image.topicIds, name) ?? '');
}

export function topicsInOrder(image: MetadataImage): readonly TopicRegistration[] {
  return image.topicOrder.map((topicId) => required(mapGet(image.topics, topicId), 'a topic for each id'));
}

export function findPartitionState(
  topic: TopicRegistration | undefined,
  partition: PartitionId,
): TopicPartitionState | undefined {
  const state = topic === undefined || partition < 0 ? undefined : arrayGet(topic.partitions, partition);
  return topic === undefined || state === undefined ? undefined : { topic, partition, state };
}

/** Returns the partitions that match, by topic in the order of creation. */
export function partitionsWhere(
  image: MetadataImage,
  matches: (state: PartitionRegistration) => boolean,
): TopicPartitionState[] {
  const found: TopicPartitionState[] = [];
  for (const topic of topicsInOrder(image))
    arrayForEach(topic.partitions, (state, partition) => {
      if (matches(state)) found.push({ topic, partition, state });
    });
  return found;
}

export function isReassigning(state: Pick<PartitionRegistration, 'addingReplicas' | 'removingReplicas'>): boolean {
  return state.addingReplicas.length + state.removingReplicas.length > 0;
}
