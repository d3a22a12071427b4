import { mapGet } from '../../../kernel/persistent-map.ts';
import type { MetadataRecord } from '../records/metadata-record.ts';
import { registrationOf, type MetadataImage } from './metadata-image.ts';

/**
 * Returns why a record does not fit an image, or null (ClusterDelta, TopicsDelta, TopicDelta). That happens only after the
 * quorum has lost committed records, when a node's log can continue with those of another history.
 */
export function replayError(image: MetadataImage, { type, data }: MetadataRecord): string | null {
  switch (type) {
    case 'BrokerRegistrationChangeRecord':
      return registrationOf(image, data.brokerId)?.brokerEpoch === data.brokerEpoch
        ? null
        : `Broker ${data.brokerId} is not registered with epoch ${data.brokerEpoch}`;
    case 'RemoveTopicRecord':
    case 'PartitionRecord':
    case 'PartitionChangeRecord': {
      const topic = mapGet(image.topics, data.topicId);
      if (topic === undefined) return `Unable to find topic ${data.topicId}`;
      if (type === 'RemoveTopicRecord') return null;
      // An image has no gaps between its partitions, so a new partition needs the one before it.
      const needed = type === 'PartitionRecord' ? data.partitionId - 1 : data.partitionId;
      return needed < topic.partitions.length ? null : `Unable to find partition ${data.topicId}:${needed}`;
    }
    default:
      return null;
  }
}
