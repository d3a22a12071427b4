import { type MetadataImage, registeredBrokers, topicsInOrder, parseResourceKey } from './metadata-image.ts';
import { type MetadataRecord, newRecord } from '../records/metadata-record.ts';
import { mapEntries, mapValues } from '../../../kernel/persistent-map.ts';
import { METADATA_VERSION } from '../records/feature-levels.ts';
import { arrayToList } from '../../../kernel/persistent-array.ts';
import { entityOfClient, quotaValues } from '../../../metadata/client-quotas.ts';

/** Returns the records that recreate an image, in the order of Kafka's snapshots (MetadataImage.write). */
export function recordsOfImage(image: MetadataImage): readonly MetadataRecord[] {
  // Kafka reads the other records according to metadata.version, so that one comes first.
  const features = mapEntries(image.features).sort(
    ([a], [b]) => Number(b === METADATA_VERSION) - Number(a === METADATA_VERSION),
  );
  return [
    ...features.map(([name, featureLevel]) => newRecord('FeatureLevelRecord', { name, featureLevel })),
    ...registeredBrokers(image).map((broker) => newRecord('RegisterBrokerRecord', broker)),
    ...mapValues(image.controllers).map((controller) => newRecord('RegisterControllerRecord', controller)),
    ...topicsInOrder(image).flatMap(({ name, topicId, partitions }) => [
      newRecord('TopicRecord', { name, topicId }),
      ...arrayToList(partitions).map(({ elr, lastKnownElr, ...state }, partitionId) =>
        newRecord('PartitionRecord', {
          ...state,
          topicId,
          partitionId,
          eligibleLeaderReplicas: elr.length === 0 ? null : elr,
          lastKnownElr: lastKnownElr.length === 0 ? null : lastKnownElr,
        }),
      ),
    ]),
    ...mapEntries(image.configs).flatMap(([key, configs]) =>
      Object.entries(configs).map(([name, value]) =>
        newRecord('ConfigRecord', { ...parseResourceKey(key), name, value }),
      ),
    ),
    ...mapEntries(image.clientQuotas).flatMap(([clientId, quota]) =>
      quotaValues(quota).map((value) => newRecord('ClientQuotaRecord', { entity: entityOfClient(clientId), ...value })),
    ),
    ...(image.nextProducerId === 0
      ? []
      : [newRecord('ProducerIdsRecord', { brokerId: -1, nextProducerId: image.nextProducerId })]),
  ];
}
