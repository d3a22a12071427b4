import type { Mutable } from '../../kernel/mutable.ts';
import type { EpochMs, Offset, PartitionId, Uuid } from '../../kernel/units.ts';
import type { FetchRequest, FetchRequestFetchPartition } from '../../protocol/generated/fetch-request.ts';

/**
 * An incremental fetch session, in which requests and responses contain only changes (FetchSession, KIP-227). A delayed
 * fetch refers to the session's partitions.
 */
export interface FetchSession {
  readonly sessionId: number;
  /** True for a follower's session, which may evict a consumer's session but not the reverse. */
  readonly privileged: boolean;
  readonly usesTopicIds: boolean;
  readonly creationMs: EpochMs;
  readonly lastUsedMs: EpochMs;
  /** The epoch expected in the next request. */
  readonly epoch: number;
  /** The partitions in read order. One that returns records moves to the end, so that a size limit starves none. */
  readonly partitions: readonly FetchedPartition[];
}

/** Returns a shallow mutable copy. Modify it only before it is shared. */
export function copySession(session: FetchSession): Mutable<FetchSession> {
  return {
    sessionId: session.sessionId,
    privileged: session.privileged,
    usesTopicIds: session.usesTopicIds,
    creationMs: session.creationMs,
    lastUsedMs: session.lastUsedMs,
    epoch: session.epoch,
    partitions: session.partitions,
  };
}

/** The fetch parameters of one partition and the offsets last sent to the fetcher (CachedPartition). */
export interface FetchedPartition {
  /** The partition key, such as `orders-0`. The key and topic are empty while the topic id is unknown. */
  readonly key: string;
  readonly topic: string;
  readonly topicId: Uuid;
  readonly fetch: FetchRequestFetchPartition;
  /** This is -1 before the first response and after an error, so that the next response includes the partition. */
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
}

/** Resolves a requested partition to its key and topic name. */
export type PartitionNameResolver = (
  topic: { readonly topic: string; readonly topicId: Uuid },
  partition: PartitionId,
) => { readonly key: string; readonly topic: string };

function fetchedPartition(
  named: { readonly key: string; readonly topic: string },
  topicId: Uuid,
  fetch: FetchRequestFetchPartition,
): FetchedPartition {
  return { key: named.key, topic: named.topic, topicId, fetch, highWatermark: -1, logStartOffset: -1 };
}

/** Returns all partitions named in a request. */
export function partitionsOfRequest(body: FetchRequest, name: PartitionNameResolver): readonly FetchedPartition[] {
  const partitions: FetchedPartition[] = [];
  for (const topic of body.topics)
    for (const fetch of topic.partitions)
      partitions.push(fetchedPartition(name(topic, fetch.partition), topic.topicId, fetch));
  return partitions;
}

/** Appends new partitions, updates existing ones in place and removes forgotten ones (FetchSession.update). */
export function updatePartitions(
  session: FetchSession,
  body: FetchRequest,
  name: PartitionNameResolver,
): readonly FetchedPartition[] {
  if (body.topics.length === 0 && body.forgottenTopicsData.length === 0) return session.partitions;
  const partitions = session.partitions.slice();
  let from = 0;
  for (const topic of body.topics) {
    for (const fetch of topic.partitions) {
      const at = indexOfPartition(
        partitions,
        { topicId: topic.topicId, topic: topic.topic, partition: fetch.partition, usesTopicIds: session.usesTopicIds },
        from,
      );
      const known = partitions[at];
      if (known === undefined) partitions.push(fetchedPartition(name(topic, fetch.partition), topic.topicId, fetch));
      else partitions[at] = withFetchParams(known, fetch);
      from = at + 1;
    }
  }
  return body.forgottenTopicsData.length === 0 ? partitions : withoutForgotten(partitions, session, body);
}

function withFetchParams(
  { key, topic, topicId, highWatermark, logStartOffset }: FetchedPartition,
  fetch: FetchRequestFetchPartition,
): FetchedPartition {
  return { key, topic, topicId, fetch, highWatermark, logStartOffset };
}

interface PartitionName {
  readonly topicId: Uuid;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly usesTopicIds: boolean;
}

/**
 * Returns a partition's index, or -1. Requests list partitions in nearly this order, so the search resumes where the
 * previous one ended.
 */
function indexOfPartition(partitions: readonly FetchedPartition[], name: PartitionName, from: number): number {
  for (let i = from; i < partitions.length; i++) if (isNamed(partitions[i] as FetchedPartition, name)) return i;
  for (let i = 0; i < from && i < partitions.length; i++)
    if (isNamed(partitions[i] as FetchedPartition, name)) return i;
  return -1;
}

function isNamed(partition: FetchedPartition, name: PartitionName): boolean {
  if (partition.fetch.partition !== name.partition) return false;
  return name.usesTopicIds ? partition.topicId === name.topicId : partition.topic === name.topic;
}

function withoutForgotten(
  partitions: readonly FetchedPartition[],
  session: FetchSession,
  body: FetchRequest,
): readonly FetchedPartition[] {
  return partitions.filter(
    (partition) => !body.forgottenTopicsData.some((topic) => isForgotten(partition, topic, session.usesTopicIds)),
  );
}

function isForgotten(
  partition: FetchedPartition,
  topic: FetchRequest['forgottenTopicsData'][number],
  usesTopicIds: boolean,
): boolean {
  const isItsTopic = usesTopicIds ? partition.topicId === topic.topicId : partition.topic === topic.topic;
  return isItsTopic && topic.partitions.includes(partition.fetch.partition);
}
