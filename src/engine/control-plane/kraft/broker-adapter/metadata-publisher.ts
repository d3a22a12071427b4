import {
  type MetadataImage,
  resourceConfigs,
  parseResourceKey,
  topicNamed,
  findPartitionState,
  type TopicPartitionState,
  hasOnlineDirectory,
  partitionsWhere,
  type TopicRegistration,
  registeredBrokers,
  registrationOf,
} from '../image/metadata-image.ts';
import type { Offset, ControllerEpoch, Uuid, BrokerId } from '../../../kernel/units.ts';
import { type TopicConfigs, withTopicConfig } from '../../../broker/metadata/topic-configs.ts';
import { mapFrom, mapValues, mapHas, mapGet, mapEntries } from '../../../kernel/persistent-map.ts';
import { TOPIC_RESOURCE, BROKER_RESOURCE, GROUP_RESOURCE } from '../../../broker/configs/alter-configs.ts';
import { type BrokerState, getPartition, isOffline, copyBroker } from '../../../broker/state/broker-state.ts';
import type { BrokerScope } from '../../../broker/contract/contract.ts';
import type { DirectoryAssignment } from './directory-assignments.ts';
import { partitionDifferences, type PartitionDifference } from '../image/image-changes.ts';
import {
  type MetadataDelta,
  type ConfigChange,
  type PartitionStateChange,
  type ClusterChange,
  type TopicChange,
  type LiveBroker,
  type PartitionMetadata,
} from '../../../metadata/metadata-delta.ts';
import { finishStep } from '../../../broker/broker.ts';
import { applyDelta } from '../../../broker/apply-delta.ts';
import { logDirName } from '../../../log/file-names.ts';
import { prefixOfLog } from '../../../broker/contract/log-dirs.ts';
import { changedKeys } from '../../../kernel/map-changes.ts';
import { compareStrings } from '../../../kernel/order.ts';
import type { LogState } from '../../../log/log-state.ts';
import { KRAFT_VERSION } from '../records/feature-levels.ts';
import type { RegisterBrokerRecord } from '../../../protocol/generated/register-broker-record.ts';
import { required } from '../../../kernel/assert.ts';

/** The images before and after the records that a broker has not applied yet. */
export interface ImageUpdate {
  readonly before: MetadataImage;
  readonly after: MetadataImage;
  /** The offset and quorum epoch of the last record. */
  readonly offset: Offset;
  readonly epoch: ControllerEpoch;
  /** The level of `kraft.version`, which is not in the image. */
  readonly kraftVersion: number;
}

/** Returns the config overrides of every topic. */
export function topicConfigsOfImage(image: MetadataImage): TopicConfigs {
  return mapFrom(
    mapValues(image.topics).map(({ name }) => [name, resourceConfigs(image, TOPIC_RESOURCE, name)] as const),
  );
}

/**
 * Applies a new image to a broker, and returns the replicas whose log dir the controller does not know yet
 * (BrokerMetadataPublisher). `directoryIds` has the id of each configured log dir.
 */
export function publishImage(
  state: BrokerState,
  update: ImageUpdate,
  directoryIds: readonly Uuid[],
  scope: BrokerScope,
): { readonly broker: BrokerState; readonly assignments: readonly DirectoryAssignment[] } {
  const { before, after, epoch } = update;
  const { brokerId } = state.identity;
  const differences = partitionDifferences(before, after);
  const hosted = differences.flatMap(({ topic, partition, after: registration }) =>
    registration?.replicas.includes(brokerId) === true ? [{ topic, partition, state: registration }] : [],
  );
  const removed = differences.filter(
    (difference) =>
      difference.before?.replicas.includes(brokerId) === true && difference.after?.replicas.includes(brokerId) !== true,
  );
  const offlineIds = state.config.logDirs.flatMap(({ prefix }, i) =>
    state.logDirs.offline.some((dir) => dir.prefix === prefix) ? (directoryIds[i] ?? []) : [],
  );
  const delta: MetadataDelta = {
    controllerEpoch: epoch,
    configs: changedConfigs(update),
    clientQuotas: changedKeys(before.clientQuotas, after.clientQuotas)
      .toSorted(compareStrings)
      .map((clientId) => ({ clientId, quota: mapGet(after.clientQuotas, clientId) ?? {} })),
    cluster: clusterChangeOf(update, differences, brokerId),
    stoppedReplicas: [
      ...mapValues(state.idleLogs).filter((log) => isStrayLog(log, brokerId, after)),
      ...removed.map(({ topic, partition }) => ({ topic: topic.name, partition })),
    ].map(({ topic, partition }) => ({ topic, partition, leaderEpoch: null, deleted: true })),
    partitionStates: hosted.map((partition) => partitionStateOf(partition, update, brokerId, offlineIds)),
    hasAllChanges: true,
  };
  const broker = finishStep(applyDelta(withNewTopics(state, differences, after), delta, scope).state, scope);
  const assignments = hosted.flatMap(({ topic, partition, state: { replicas, directories } }) => {
    const log = getPartition(broker, logDirName(topic.name, partition))?.log;
    const directoryId =
      log === undefined
        ? undefined
        : directoryIds[broker.config.logDirs.findIndex(({ prefix }) => prefix === prefixOfLog(log))];
    return directoryId === undefined || directoryId === directories[replicas.indexOf(brokerId)]
      ? []
      : [{ directoryId, topicId: topic.topicId, partitionIndex: partition }];
  });
  return { broker, assignments };
}

/**
 * Gives new topics their configs directly, because those are not changes. It also clears the offline state of a replica
 * that belonged to an earlier topic with the same name (ReplicaManager.getOrCreatePartition).
 */
function withNewTopics(
  state: BrokerState,
  differences: readonly PartitionDifference[],
  image: MetadataImage,
): BrokerState {
  const next = copyBroker(state);
  for (const { topic, partition, before } of differences) {
    if (before !== null) continue;
    const key = logDirName(topic.name, partition);
    if (isOffline(next, key)) next.offlinePartitions = next.offlinePartitions.filter((other) => other !== key);
    if (partition === 0)
      next.topicConfigs = withTopicConfig(
        next.topicConfigs,
        topic.name,
        resourceConfigs(image, TOPIC_RESOURCE, topic.name),
      );
  }
  return next;
}

function changedConfigs({ before, after }: ImageUpdate): readonly ConfigChange[] {
  return changedKeys(before.configs, after.configs)
    .slice()
    .sort(compareStrings)
    .flatMap((key): ConfigChange[] => {
      const { resourceType, resourceName } = parseResourceKey(key);
      const configs = resourceConfigs(after, resourceType, resourceName);
      if (resourceType === GROUP_RESOURCE) return [{ resource: 'group', groupId: resourceName, configs }];
      if (resourceType === BROKER_RESOURCE)
        return [{ resource: 'broker', brokerId: resourceName === '' ? null : Number(resourceName), configs }];
      return resourceType === TOPIC_RESOURCE && mapHas(after.topicIds, resourceName)
        ? [{ resource: 'topic', topic: resourceName, configs }]
        : [];
    });
}

/**
 * Returns whether a log's topic was deleted, or its replica moved, while the broker or its log dir was down.
 * `Simplified:` such logs are deleted, whereas Kafka renames their directories to `-stray`.
 */
export function isStrayLog({ topic, topicId, partition }: LogState, brokerId: BrokerId, image: MetadataImage): boolean {
  const registered = topicId === null ? topicNamed(image, topic) : mapGet(image.topics, topicId);
  return findPartitionState(registered, partition)?.state.replicas.includes(brokerId) !== true;
}

function partitionStateOf(
  { topic, partition, state }: TopicPartitionState,
  { after, epoch }: ImageUpdate,
  brokerId: BrokerId,
  offlineIds: readonly Uuid[],
): PartitionStateChange {
  const { leader, leaderEpoch, partitionEpoch, isr, replicas, addingReplicas, removingReplicas } = state;
  // The log may be created unless it is assigned to a failed log dir. The registration still lists one that failed
  // while the logs were loading (Partition.createLogInAssignedDirectoryId).
  const directory = state.directories[replicas.indexOf(brokerId)];
  const isNew = hasOnlineDirectory(after, state, brokerId) && !offlineIds.some((id) => id === directory);
  return {
    topic: topic.name,
    topicId: topic.topicId,
    partition,
    controllerEpoch: epoch,
    leader,
    leaderEpoch,
    partitionEpoch,
    isr,
    replicas,
    addingReplicas,
    removingReplicas,
    isNew,
  };
}

function clusterChangeOf(
  update: ImageUpdate,
  differences: readonly PartitionDifference[],
  brokerId: BrokerId,
): ClusterChange {
  const { before, after, epoch } = update;
  // A change of a broker's registration changes the offline replicas of its partitions.
  const changedBrokers = changedKeys(before.brokers, after.brokers).map(Number);
  const affected =
    changedBrokers.length === 0
      ? []
      : partitionsWhere(after, ({ replicas }) => replicas.some((replica) => changedBrokers.includes(replica)));
  const topics = new Map<TopicRegistration, TopicChange['partitions'][number][]>();
  for (const { topic, partition, after: state } of [
    ...differences,
    ...affected.map((one) => ({ ...one, after: one.state })),
  ]) {
    const partitions = topics.get(topic) ?? [];
    topics.set(topic, partitions);
    partitions.push({
      partition,
      metadata: state === null ? null : partitionMetadataOf(after, { topic, partition, state }, epoch),
    });
  }
  const brokers = registeredBrokers(after);
  const live = brokers.filter(({ fenced }) => !fenced).map(liveBrokerOf);
  const levels = {
    ...Object.fromEntries(mapEntries(after.features)),
    ...(update.kraftVersion === 0 ? {} : { [KRAFT_VERSION]: update.kraftVersion }),
  };
  return {
    // Clients cannot reach controllers, so Kafka names a random broker, which forwards. `Simplified:` a broker names itself.
    controllerId: (live.find((broker) => broker.brokerId === brokerId) ?? live[0])?.brokerId ?? -1,
    brokers: live,
    fencedBrokers: brokers.filter(({ fenced }) => fenced).map(liveBrokerOf),
    finalizedFeatures: { epoch: update.offset, levels },
    topics: [...topics].map(([{ name, topicId }, partitions]) => ({ topic: name, topicId, partitions })),
  };
}

function partitionMetadataOf(
  image: MetadataImage,
  { partition, state }: TopicPartitionState,
  controllerEpoch: ControllerEpoch,
): PartitionMetadata {
  const { leader, leaderEpoch, isr, partitionEpoch, replicas, elr, lastKnownElr } = state;
  const offlineReplicas = replicas.filter(
    (replica) => registrationOf(image, replica)?.fenced !== false || !hasOnlineDirectory(image, state, replica),
  );
  return {
    partition,
    controllerEpoch,
    leader,
    leaderEpoch,
    isr,
    partitionEpoch,
    replicas,
    offlineReplicas,
    elr,
    lastKnownElr,
  };
}

function liveBrokerOf({
  brokerId,
  endPoints,
  rack,
  brokerEpoch,
  inControlledShutdown,
}: RegisterBrokerRecord): LiveBroker {
  const { host, port } = required(endPoints[0], 'a listener of a registered broker');
  return { brokerId, host, port, endpoints: endPoints, rack, registration: { brokerEpoch, inControlledShutdown } };
}
