import type { ConfigTexts } from '../../configs/config-def.ts';
import { numberConfig } from '../../configs/effective-configs.ts';
import type { PartitionId } from '../../kernel/units.ts';
import { javaHashCode, kafkaAbs } from '../../protocol/murmur2.ts';
import {
  createTopicsRequestCreatableTopic,
  type CreateTopicsRequestCreatableTopic,
} from '../../protocol/generated/create-topics-request.ts';
import { findTopic, type MetadataCache } from './metadata-cache.ts';

/** The internal topics whose partition leaders act as coordinators. */
export const GROUP_METADATA_TOPIC = '__consumer_offsets';
export const TRANSACTION_STATE_TOPIC = '__transaction_state';
export const SHARE_STATE_TOPIC = '__share_group_state';
export type CoordinatorTopic = typeof SHARE_STATE_TOPIC | typeof GROUP_METADATA_TOPIC | typeof TRANSACTION_STATE_TOPIC;

export function isCoordinatorTopic(topic: string): topic is CoordinatorTopic {
  return topic === GROUP_METADATA_TOPIC || topic === TRANSACTION_STATE_TOPIC || topic === SHARE_STATE_TOPIC;
}

/**
 * Builds the creation request for a coordinator topic from the broker configs in `texts`
 * (AutoTopicCreationManager.creatableTopic with GroupCoordinator.offsetsTopicConfigs or
 * TransactionStateManager.transactionTopicConfigs).
 */
export function internalTopic(name: CoordinatorTopic, texts: ConfigTexts): CreateTopicsRequestCreatableTopic {
  const number = (config: string): number => numberConfig('broker', config, texts);
  if (name === SHARE_STATE_TOPIC) {
    return createTopicsRequestCreatableTopic({
      name,
      numPartitions: number('share.coordinator.state.topic.num.partitions'),
      replicationFactor: number('share.coordinator.state.topic.replication.factor'),
      configs: [
        { name: 'compression.type', value: 'producer' },
        { name: 'cleanup.policy', value: 'delete' },
        { name: 'min.insync.replicas', value: String(number('share.coordinator.state.topic.min.isr')) },
        { name: 'segment.bytes', value: String(number('share.coordinator.state.topic.segment.bytes')) },
        { name: 'retention.ms', value: '-1' },
      ],
    });
  }
  if (name === GROUP_METADATA_TOPIC) {
    return createTopicsRequestCreatableTopic({
      name,
      numPartitions: number('offsets.topic.num.partitions'),
      replicationFactor: number('offsets.topic.replication.factor'),
      configs: [
        { name: 'cleanup.policy', value: 'compact' },
        { name: 'segment.bytes', value: String(number('offsets.topic.segment.bytes')) },
        { name: 'compression.type', value: 'producer' },
      ],
    });
  }
  return createTopicsRequestCreatableTopic({
    name,
    numPartitions: number('transaction.state.log.num.partitions'),
    replicationFactor: number('transaction.state.log.replication.factor'),
    configs: [
      { name: 'unclean.leader.election.enable', value: 'false' },
      { name: 'compression.type', value: 'uncompressed' },
      { name: 'cleanup.policy', value: 'compact' },
      { name: 'min.insync.replicas', value: String(number('transaction.state.log.min.isr')) },
      { name: 'segment.bytes', value: String(number('transaction.state.log.segment.bytes')) },
    ],
  });
}

/**
 * Returns the partition that stores a group or transactional id, based on its Java hash code
 * (GroupMetadataManager.partitionFor, TransactionStateManager.partitionFor). `Simplified:` it uses the current
 * partition count; Kafka uses the count at broker startup.
 */
export function partitionFor(
  id: string,
  topic: CoordinatorTopic,
  cluster: { readonly metadata: MetadataCache; readonly config: { readonly texts: ConfigTexts } },
): PartitionId {
  const known = findTopic(cluster.metadata, topic);
  return (
    kafkaAbs(javaHashCode(id)) % (known?.partitionCount ?? internalTopic(topic, cluster.config.texts).numPartitions)
  );
}
