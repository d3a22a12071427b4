import type { Uuid, PartitionId } from '../kernel/units.ts';

/** The acknowledge types, indexed by their number. With `gap`, a consumer reports an offset that has no record. */
export const ACKNOWLEDGE_TYPES = ['gap', 'accept', 'release', 'reject', 'renew'] as const;
export type AcknowledgeType = (typeof ACKNOWLEDGE_TYPES)[number];

/** The epochs with which a request opens and closes a share session. */
export const OPEN_SESSION_EPOCH = 0;
export const CLOSE_SESSION_EPOCH = -1;
/** The acquire mode in which the number of records is a strict limit (KIP-1206). */
export const RECORD_LIMIT_MODE = 1;
/** The FindCoordinator key type of the share coordinator. */
export const SHARE_KEY_TYPE = 2;

export interface TopicIdPartition {
  readonly topicId: Uuid;
  readonly partition: PartitionId;
}

export function sameIdPartition(a: TopicIdPartition, b: TopicIdPartition): boolean {
  return a.partition === b.partition && a.topicId === b.topicId;
}

/** Groups items into the topics of a request or response. */
export function nestByTopicId<Item extends { readonly topicId: Uuid }, Entry>(
  items: readonly Item[],
  entryOf: (item: Item) => Entry,
): { readonly topicId: Uuid; readonly partitions: readonly Entry[] }[] {
  return [...new Set(items.map(({ topicId }) => topicId))].map((topicId) => ({
    topicId,
    partitions: items.filter((item) => item.topicId === topicId).map(entryOf),
  }));
}

export function flattenTopicIds(
  topics: readonly { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[],
): TopicIdPartition[] {
  return topics.flatMap(({ topicId, partitions }) => partitions.map((partition) => ({ topicId, partition })));
}

/** Returns whether a member id is valid. The longest is a UUID in its usual form. */
export function isShareMemberId(memberId: string | null): boolean {
  return memberId !== null && memberId !== '' && memberId.length <= 36;
}
