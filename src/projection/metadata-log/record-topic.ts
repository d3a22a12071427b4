import { TOPIC_RESOURCE } from '../../engine/broker/configs/alter-configs.ts';
import type { MetadataImage } from '../../engine/control-plane/kraft/image/metadata-image.ts';
import type { MetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { uuidToBase64 } from '../../engine/log/partition-metadata.ts';

/** Returns the names of an image's topics by their ids. */
export function topicNamesOf(image: MetadataImage): Map<string, string> {
  return new Map(mapValues(image.topics).map(({ topicId, name }) => [topicId, name]));
}

/** Returns the name of the topic that a record concerns, its id if the name is unknown, or null if it concerns none. */
export function topicOf(record: MetadataRecord, names: ReadonlyMap<string, string>): string | null {
  if (record.type === 'ConfigRecord')
    return record.data.resourceType === TOPIC_RESOURCE ? record.data.resourceName : null;
  return 'topicId' in record.data ? (names.get(record.data.topicId) ?? uuidToBase64(record.data.topicId)) : null;
}
