import {
  type MetadataImage,
  type TopicRegistration,
  registrationOf,
  resourceKey,
  type PartitionRegistration,
  NO_LEADER_CHANGE,
  partitionsWhere,
  resourceConfigs,
} from './metadata-image.ts';
import type { MetadataRecord } from '../records/metadata-record.ts';
import { mapSet, mapDelete, mapGet } from '../../../kernel/persistent-map.ts';
import { emptyArray, arrayGet, arraySet } from '../../../kernel/persistent-array.ts';
import { required, unreachable, assert } from '../../../kernel/assert.ts';
import { decodeMetadataBatch } from '../records/metadata-batch.ts';
import type { Uuid, PartitionId } from '../../../kernel/units.ts';
import type { BrokerRegistrationChangeRecord } from '../../../protocol/generated/broker-registration-change-record.ts';
import type { RegisterBrokerRecord } from '../../../protocol/generated/register-broker-record.ts';
import { TOPIC_RESOURCE } from '../../../broker/configs/alter-configs.ts';
import type { PartitionRecord } from '../../../protocol/generated/partition-record.ts';
import {
  type PartitionChangeRecord,
  partitionChangeRecord,
} from '../../../protocol/generated/partition-change-record.ts';
import type { ConfigRecord } from '../../../protocol/generated/config-record.ts';
import { compareStrings } from '../../../kernel/order.ts';
import { replayError } from './replay-error.ts';
import { clientOfEntity, putClientQuota, quotaKindOf, withQuota } from '../../../metadata/client-quotas.ts';
import type { ClientQuotaRecord } from '../../../protocol/generated/client-quota-record.ts';

/** Returns the image after one record. A record that changes nothing returns the same object (MetadataDelta.replay). */
export function replayRecord(image: MetadataImage, { type, data }: MetadataRecord): MetadataImage {
  switch (type) {
    case 'RegisterBrokerRecord':
      return { ...image, brokers: mapSet(image.brokers, String(data.brokerId), data) };
    case 'UnregisterBrokerRecord':
      return { ...image, brokers: mapDelete(image.brokers, String(data.brokerId)) };
    case 'BrokerRegistrationChangeRecord':
      return changeRegistration(image, data);
    case 'RegisterControllerRecord':
      return { ...image, controllers: mapSet(image.controllers, String(data.controllerId), data) };
    case 'UnregisterControllerRecord':
      return { ...image, controllers: mapDelete(image.controllers, String(data.controllerId)) };
    case 'TopicRecord':
      return addTopic(image, data.name, data.topicId);
    case 'RemoveTopicRecord':
      return removeTopic(image, requireTopic(image, data.topicId));
    case 'PartitionRecord':
      return putPartitionState(image, data, registrationFromRecord(data));
    case 'PartitionChangeRecord': {
      const before = arrayGet(requireTopic(image, data.topicId).partitions, data.partitionId);
      return putPartitionState(image, data, mergeChange(required(before, 'a partition to change'), data));
    }
    case 'ClearElrRecord':
      return clearElrs(image, data.topicName);
    case 'ConfigRecord':
      return setConfig(image, data);
    case 'ClientQuotaRecord':
      return setClientQuota(image, data);
    case 'FeatureLevelRecord':
      return {
        ...image,
        features:
          data.featureLevel === 0
            ? mapDelete(image.features, data.name)
            : mapSet(image.features, data.name, data.featureLevel),
      };
    case 'ProducerIdsRecord':
      return { ...image, nextProducerId: data.nextProducerId };
    // A metadata transaction is always within one batch, which is committed or truncated as a whole.
    case 'BeginTransactionRecord':
    case 'EndTransactionRecord':
    case 'NoOpRecord':
    case 'LeaderChangeMessage':
    case 'SnapshotHeaderRecord':
    case 'SnapshotFooterRecord':
    case 'KRaftVersionRecord':
    case 'VotersRecord':
      return image;
    default:
      return unreachable(type);
  }
}

/** Returns the image after the records of the encoded batches. Like a broker, it skips those that do not fit. */
export function replayBatches(image: MetadataImage, batches: readonly Uint8Array[]): MetadataImage {
  return batches
    .flatMap((batch) => decodeMetadataBatch(batch).records)
    .reduce((before, record) => (replayError(before, record) === null ? replayRecord(before, record) : before), image);
}

function requireTopic(image: MetadataImage, topicId: Uuid): TopicRegistration {
  return required(mapGet(image.topics, topicId), 'a record about an existing topic');
}

function changeRegistration(image: MetadataImage, change: BrokerRegistrationChangeRecord): MetadataImage {
  const before = required(registrationOf(image, change.brokerId), 'a registration to change');
  assert(before.brokerEpoch === change.brokerEpoch, 'a change of the current registration');
  const after: RegisterBrokerRecord = {
    ...before,
    fenced: change.fenced === 0 ? before.fenced : change.fenced > 0,
    inControlledShutdown: before.inControlledShutdown || change.inControlledShutdown > 0,
    logDirs: change.logDirs.length > 0 ? change.logDirs : before.logDirs,
    cordonedLogDirs: change.cordonedLogDirs ?? before.cordonedLogDirs,
  };
  return { ...image, brokers: mapSet(image.brokers, String(change.brokerId), after) };
}

/** `Simplified:` a topic from another history replaces its namesake, which Kafka's broker keeps under its id. */
function addTopic(image: MetadataImage, name: string, topicId: Uuid): MetadataImage {
  const namesakeId = mapGet(image.topicIds, name);
  const before = namesakeId === undefined ? image : removeTopic(image, requireTopic(image, namesakeId));
  return {
    ...before,
    topics: mapSet(before.topics, topicId, { name, topicId, partitions: emptyArray() }),
    topicIds: mapSet(before.topicIds, name, topicId),
    topicOrder: [...before.topicOrder, topicId],
  };
}

function removeTopic(image: MetadataImage, { name, topicId }: TopicRegistration): MetadataImage {
  return {
    ...image,
    topics: mapDelete(image.topics, topicId),
    topicIds: mapDelete(image.topicIds, name),
    topicOrder: image.topicOrder.filter((other) => other !== topicId),
    configs: mapDelete(image.configs, resourceKey(TOPIC_RESOURCE, name)),
  };
}

function putPartitionState(
  image: MetadataImage,
  { topicId, partitionId }: { readonly topicId: Uuid; readonly partitionId: PartitionId },
  state: PartitionRegistration,
): MetadataImage {
  const { name, partitions } = requireTopic(image, topicId);
  return {
    ...image,
    topics: mapSet(image.topics, topicId, { name, topicId, partitions: arraySet(partitions, partitionId, state) }),
  };
}

function registrationFromRecord(record: PartitionRecord): PartitionRegistration {
  return {
    replicas: record.replicas,
    directories: record.directories,
    isr: record.isr,
    removingReplicas: record.removingReplicas,
    addingReplicas: record.addingReplicas,
    elr: record.eligibleLeaderReplicas ?? [],
    lastKnownElr: record.lastKnownElr ?? [],
    leader: record.leader,
    leaderRecoveryState: record.leaderRecoveryState,
    leaderEpoch: record.leaderEpoch,
    partitionEpoch: record.partitionEpoch,
  };
}

/**
 * Applies a change, which carries no epochs. Every change raises the partition epoch, and one that names a leader also
 * raises the leader epoch (PartitionRegistration.merge).
 */
function mergeChange(before: PartitionRegistration, change: PartitionChangeRecord): PartitionRegistration {
  const namesLeader = change.leader !== NO_LEADER_CHANGE;
  return {
    replicas: change.replicas ?? before.replicas,
    directories: change.directories ?? before.directories,
    isr: change.isr ?? before.isr,
    removingReplicas: change.removingReplicas ?? before.removingReplicas,
    addingReplicas: change.addingReplicas ?? before.addingReplicas,
    elr: change.eligibleLeaderReplicas ?? before.elr,
    lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
    leader: namesLeader ? change.leader : before.leader,
    leaderRecoveryState: change.leaderRecoveryState < 0 ? before.leaderRecoveryState : change.leaderRecoveryState,
    leaderEpoch: before.leaderEpoch + (namesLeader ? 1 : 0),
    partitionEpoch: before.partitionEpoch + 1,
  };
}

/** Empties the ELRs of one topic, or of all topics if the name is empty. */
function clearElrs(image: MetadataImage, topicName: string): MetadataImage {
  const cleared = partitionChangeRecord({ eligibleLeaderReplicas: [], lastKnownElr: [] });
  let next = image;
  for (const { topic, partition, state } of partitionsWhere(
    image,
    ({ elr, lastKnownElr }) => elr.length + lastKnownElr.length > 0,
  ))
    if (topicName === '' || topicName === topic.name)
      next = putPartitionState(next, { topicId: topic.topicId, partitionId: partition }, mergeChange(state, cleared));
  return next;
}

function setConfig(image: MetadataImage, { resourceType, resourceName, name, value }: ConfigRecord): MetadataImage {
  const entries = Object.entries(resourceConfigs(image, resourceType, resourceName)).filter(
    ([other]) => other !== name,
  );
  if (value !== null) entries.push([name, value]);
  entries.sort(([a], [b]) => compareStrings(a, b));
  const key = resourceKey(resourceType, resourceName);
  return {
    ...image,
    configs:
      entries.length === 0 ? mapDelete(image.configs, key) : mapSet(image.configs, key, Object.fromEntries(entries)),
  };
}

function setClientQuota(image: MetadataImage, { entity, key, value, remove }: ClientQuotaRecord): MetadataImage {
  const clientId = clientOfEntity(entity);
  const kind = required(quotaKindOf(key), 'a kind of quota that the controller accepts');
  const quota = withQuota(mapGet(image.clientQuotas, clientId) ?? {}, kind, remove ? null : value);
  return { ...image, clientQuotas: putClientQuota(image.clientQuotas, clientId, quota) };
}
