import { mapGet, mapHas } from '../../../kernel/persistent-map.ts';
import type { MetadataRecord } from '../records/metadata-record.ts';
import { registrationOf, type MetadataImage } from './metadata-image.ts';

/**
 * Returns why a record does not fit an image, or null (ClusterDelta, TopicsDelta, TopicDelta). That happens only after the
 * quorum has lost committed records, when a node's log can continue with those of another history.
 */
export function replayError(image: MetadataImage, { type, data }: MetadataRecord): string | null {
  switch (type) {
    case 'BrokerRegistrationChangeRecord':
      return registrationError(image, data.brokerId, data.brokerEpoch);
    case 'RemoveTopicRecord':
    case 'PartitionRecord':
    case 'PartitionChangeRecord': {
      const topic = mapGet(image.topics, data.topicId);
      if (topic === undefined) return `Unable to find topic ${data.topicId}`;
      if (type === 'RemoveTopicRecord') return null;
      // `Simplified:` an image has no gaps between its partitions, so a new partition needs the one before it.
      const needed = type === 'PartitionRecord' ? data.partitionId - 1 : data.partitionId;
      return needed < topic.partitions.length ? null : `Unable to find partition ${data.topicId}:${needed}`;
    }
    default:
      return null;
  }
}

/** Returns why a controller, which is stricter than a broker, cannot replay a record, or null (QuorumController.replay). */
export function controllerReplayError(image: MetadataImage, record: MetadataRecord): string | null {
  const { type, data } = record;
  switch (type) {
    case 'TopicRecord':
      return mapHas(image.topicIds, data.name) ? `Found duplicate TopicRecord for ${data.name}` : null;
    case 'UnregisterBrokerRecord':
      return registrationError(image, data.brokerId, data.brokerEpoch);
    case 'ProducerIdsRecord':
      return data.nextProducerId > image.nextProducerId
        ? null
        : `The next producer id ${data.nextProducerId} is not greater than ${image.nextProducerId}`;
    default:
      return replayError(image, record);
  }
}

function registrationError(image: MetadataImage, brokerId: number, brokerEpoch: number): string | null {
  const isRegistered = registrationOf(image, brokerId)?.brokerEpoch === brokerEpoch;
  return isRegistered ? null : `Broker ${brokerId} is not registered with epoch ${brokerEpoch}`;
}
