import type { Uuid } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { topicNameOf, type MetadataCache } from './metadata-cache.ts';

/** No legal topic name starts with this character. */
const UNRESOLVED = '#';

/**
 * Returns the topics of a request that has only topic ids, with their names from the cache. An unknown id gets a
 * placeholder name that matches no topic.
 */
export function withTopicNames<Topic extends { readonly name: string; readonly topicId: Uuid }>(
  cache: MetadataCache,
  topics: readonly Topic[],
): readonly Topic[] {
  return topics.map((topic) => ({ ...topic, name: topicNameOf(cache, topic.topicId) ?? UNRESOLVED + topic.topicId }));
}

/** Returns whether a name from `withTopicNames` is the placeholder for an unknown id. */
export function isUnknownTopicId(name: string): boolean {
  return name.startsWith(UNRESOLVED);
}

/** Returns the error for a partition that is not in the cache. */
export function unknownPartitionError(name: string): ErrorName {
  return isUnknownTopicId(name) ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION';
}
