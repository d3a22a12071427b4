import type { ConfigTexts } from '../../configs/config-def.ts';
import { numberConfig } from '../../configs/effective-configs.ts';
import type { PartitionId } from '../../kernel/units.ts';
import { javaHashCode, kafkaAbs } from '../../protocol/murmur2.ts';
import {
  createTopicsRequestCreatableTopic,
  type CreateTopicsRequestCreatableTopic,
} from '../../protocol/generated/create-topics-request.ts';
import { findTopic, type MetadataCache } from './metadata-cache.ts';

/** Topics whose partitions' leaders coordinate something. */
export const GROUP_METADATA_TOPIC = '__consumer_offsets';
export const TRANSACTION_STATE_TOPIC = '__transaction_state';
export type CoordinatorTopic = typeof GROUP_METADATA_TOPIC | typeof TRANSACTION_STATE_TOPIC;

export function isCoordinatorTopic(topic: string): topic is CoordinatorTopic {
  return topic === GROUP_METADATA_TOPIC || topic === TRANSACTION_STATE_TOPIC;
}

/**
 * What such a topic is created with: AutoTopicCreationManager.creatableTopic, with GroupCoordinator.offsetsTopicConfigs or
 * TransactionStateManager.transactionTopicConfigs. `texts` are the broker's.
 */
export function internalTopic(name: CoordinatorTopic, texts: ConfigTexts): CreateTopicsRequestCreatableTopic {
  const number = (config: string): number => numberConfig('broker', config, texts);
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
 * The partition of a coordinator's topic that keeps a group or a transactional id: Java's hash of the id (GroupMetadataManager.partitionFor,
 * TransactionStateManager.partitionFor). `Simplified:` the count is the topic's as it is now; Kafka keeps to that of the broker's start.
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
