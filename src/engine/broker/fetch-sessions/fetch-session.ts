import type { Mutable } from '../../kernel/mutable.ts';
import type { EpochMs, Offset, PartitionId, Uuid } from '../../kernel/units.ts';
import type { FetchRequest, FetchRequestFetchPartition } from '../../protocol/generated/fetch-request.ts';

/**
 * What a fetcher follows here (FetchSession, KIP-227): it names only what changes, and is told only what changed. Plain data; a parked
 * fetch refers to the partitions that it has here.
 */
export interface FetchSession {
  readonly sessionId: number;
  /** A follower's: it may push out those of consumers, and not the other way round. */
  readonly privileged: boolean;
  readonly usesTopicIds: boolean;
  readonly creationMs: EpochMs;
  readonly lastUsedMs: EpochMs;
  /** Of the next request. */
  readonly epoch: number;
  /** In the order in which they are read: who got records goes to the end, so that under a limit all have their turn. */
  readonly partitions: readonly FetchedPartition[];
}

/** A copy to change before anybody sees it. */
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

/** One partition of a fetch (CachedPartition): what is asked, and what the fetcher was last told. */
export interface FetchedPartition {
  /** `orders-0`; empty, as is the topic, while its topic id is unknown here. */
  readonly key: string;
  readonly topic: string;
  readonly topicId: Uuid;
  readonly fetch: FetchRequestFetchPartition;
  /** -1 before the first answer and after an error, so that the next answer speaks of it. */
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
}

/** Names for the partitions of a request: the key and the topic of a topic id. */
export type NamePartition = (
  topic: { readonly topic: string; readonly topicId: Uuid },
  partition: PartitionId,
) => { readonly key: string; readonly topic: string };

export function fetchedPartition(
  named: { readonly key: string; readonly topic: string },
  topicId: Uuid,
  fetch: FetchRequestFetchPartition,
): FetchedPartition {
  return { key: named.key, topic: named.topic, topicId, fetch, highWatermark: -1, logStartOffset: -1 };
}

/** All partitions that a request names. */
export function partitionsOfRequest(body: FetchRequest, name: NamePartition): readonly FetchedPartition[] {
  const partitions: FetchedPartition[] = [];
  for (const topic of body.topics)
    for (const fetch of topic.partitions)
      partitions.push(fetchedPartition(name(topic, fetch.partition), topic.topicId, fetch));
  return partitions;
}

/** FetchSession.update: new partitions join at the end, known ones are asked for anew in their place, forgotten ones go. */
export function updatePartitions(
  session: FetchSession,
  body: FetchRequest,
  name: NamePartition,
): readonly FetchedPartition[] {
  if (body.topics.length === 0 && body.forgottenTopicsData.length === 0) return session.partitions;
  const partitions = session.partitions.slice();
  let from = 0;
  for (const topic of body.topics) {
    for (const fetch of topic.partitions) {
      const at = placeOf(
        partitions,
        { topicId: topic.topicId, topic: topic.topic, partition: fetch.partition, usesTopicIds: session.usesTopicIds },
        from,
      );
      const known = partitions[at];
      if (known === undefined) partitions.push(fetchedPartition(name(topic, fetch.partition), topic.topicId, fetch));
      else partitions[at] = askedAnew(known, fetch);
      from = at + 1;
    }
  }
  return body.forgottenTopicsData.length === 0 ? partitions : withoutForgotten(partitions, session, body);
}

function askedAnew(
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

/** Where a partition stands, or -1. Requests name them nearly in this order, so the search goes on where the last one ended. */
function placeOf(partitions: readonly FetchedPartition[], name: PartitionName, from: number): number {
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
