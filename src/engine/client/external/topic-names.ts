import { emptyMap, mapGet, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { MetadataResponse } from '../../protocol/generated/metadata-response.ts';

/**
 * Topic names by id, because Produce requests of version 13 and later name topics only by id. A client never hears that
 * another has deleted a topic, so the names are a cache with two generations.
 */
export interface TopicNames {
  readonly newer: PersistentMap<string>;
  readonly older: PersistentMap<string>;
}

export const NO_TOPIC_NAMES: TopicNames = { newer: emptyMap(), older: emptyMap() };

/** A name stays at least until later Metadata responses have named this many other topics. */
export const GENERATION_SIZE = 1000;

export function withTopicNames(known: TopicNames, { topics }: MetadataResponse): TopicNames {
  if (topics.every(({ topicId, name }) => name === null || mapGet(known.newer, topicId) === name)) return known;
  const isFull = known.newer.size >= GENERATION_SIZE;
  let newer = isFull ? emptyMap<string>() : known.newer;
  for (const { topicId, name } of topics) if (name !== null) newer = mapSet(newer, topicId, name);
  return { newer, older: isFull ? known.newer : known.older };
}

export function findTopicName({ newer, older }: TopicNames, topicId: string): string | undefined {
  return mapGet(newer, topicId) ?? mapGet(older, topicId);
}
