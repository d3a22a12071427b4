import type { Uuid } from '../kernel/units.ts';
import { ZERO_UUID } from '../protocol/codec.ts';
import { errorName } from '../protocol/errors.ts';
import {
  FINAL_SESSION_EPOCH,
  INITIAL_SESSION_EPOCH,
  isFullFetch,
  NO_SESSION,
  nextSessionEpoch,
} from '../protocol/fetch-metadata.ts';
import type {
  FetchRequest,
  FetchRequestFetchPartition,
  FetchRequestFetchTopic,
  FetchRequestForgottenTopic,
} from '../protocol/generated/fetch-request.ts';
import type { FetchResponse } from '../protocol/generated/fetch-response.ts';

/**
 * The client side of a fetch session with one node (FetchSessionHandler, KIP-227). Once the session exists, requests
 * list only what changed. Followers and consumers have one per node.
 */
export interface FetchSessionHandler {
  readonly sessionId: number;
  /** The epoch of the next request. */
  readonly epoch: number;
  /** The session's partitions as last sent to the node, in the order they were added. */
  readonly partitions: readonly SessionPartition[];
  /** The list last passed to `buildFetch`, which allows a fast check for no changes. */
  readonly wanted: readonly SessionPartition[];
}

export interface SessionPartition {
  /** The partition key, such as `orders-0`. */
  readonly key: string;
  readonly topic: string;
  readonly topicId: Uuid;
  readonly fetch: FetchRequestFetchPartition;
}

export type SessionFields = Pick<FetchRequest, 'sessionId' | 'sessionEpoch' | 'topics' | 'forgottenTopicsData'>;

const NO_PARTITIONS: readonly SessionPartition[] = [];
const NO_TOPICS: readonly FetchRequestFetchTopic[] = [];
const NOTHING_FORGOTTEN: readonly FetchRequestForgottenTopic[] = [];

export const NEW_FETCH_SESSION: FetchSessionHandler = {
  sessionId: NO_SESSION,
  epoch: INITIAL_SESSION_EPOCH,
  partitions: NO_PARTITIONS,
  wanted: NO_PARTITIONS,
};

/**
 * Builds the session fields of the next request. A full fetch lists all partitions in the given order. An incremental
 * one lists the added, then the changed, and forgets the removed. Returns null if there is nothing to fetch or forget.
 */
export function buildFetch(
  handler: FetchSessionHandler,
  wanted: readonly SessionPartition[],
): { readonly handler: FetchSessionHandler; readonly fields: SessionFields } | null {
  const { sessionId, epoch } = handler;
  if (isFullFetch(epoch)) {
    if (wanted.length === 0) return null;
    const fields = {
      sessionId,
      sessionEpoch: epoch,
      topics: groupByTopic(wanted),
      forgottenTopicsData: NOTHING_FORGOTTEN,
    };
    return { handler: { sessionId, epoch, partitions: wanted, wanted }, fields };
  }
  if (!isSameList(handler.wanted, wanted)) return buildChanges(handler, wanted);
  return wanted.length === 0
    ? null
    : {
        handler,
        fields: { sessionId, sessionEpoch: epoch, topics: NO_TOPICS, forgottenTopicsData: NOTHING_FORGOTTEN },
      };
}

function isSameList(before: readonly SessionPartition[], wanted: readonly SessionPartition[]): boolean {
  if (before.length !== wanted.length) return false;
  for (let i = 0; i < wanted.length; i++) if (before[i] !== wanted[i]) return false;
  return true;
}

function buildChanges(
  handler: FetchSessionHandler,
  wanted: readonly SessionPartition[],
): { readonly handler: FetchSessionHandler; readonly fields: SessionFields } | null {
  if (handler.partitions.length === 0 && wanted.length === 0) return null;
  const partitions: SessionPartition[] = [];
  const altered: SessionPartition[] = [];
  const removed: SessionPartition[] = [];
  const replaced: SessionPartition[] = [];
  let place = 0;
  for (const before of handler.partitions) {
    const at = indexOfPartition(wanted, before.key, place);
    const now = wanted[at];
    if (now === undefined) {
      removed.push(before);
      continue;
    }
    place = at + 1;
    partitions.push(now);
    if (before === now) continue;
    if (isRecreatedTopic(before, now)) replaced.push(before);
    if (before.topicId !== now.topicId || !isSameFetch(before.fetch, now.fetch)) altered.push(now);
  }
  const isNew = (partition: SessionPartition): boolean => indexOfPartition(handler.partitions, partition.key, 0) < 0;
  const added = partitions.length === wanted.length ? NO_PARTITIONS : wanted.filter(isNew);
  for (const partition of added) partitions.push(partition);
  const { sessionId, epoch } = handler;
  return {
    handler: { sessionId, epoch, partitions, wanted },
    fields: {
      sessionId,
      sessionEpoch: epoch,
      topics: groupByTopic(added.length === 0 ? altered : [...added, ...altered]),
      forgottenTopicsData: groupForgotten(replaced.length === 0 ? removed : [...removed, ...replaced]),
    },
  };
}

/**
 * Returns a partition's index, or -1. The search starts at `from` and wraps, because the list is usually close to
 * session order.
 */
function indexOfPartition(partitions: readonly SessionPartition[], key: string, from: number): number {
  for (let i = from; i < partitions.length; i++) if (partitions[i]?.key === key) return i;
  for (let i = 0; i < from; i++) if (partitions[i]?.key === key) return i;
  return -1;
}

/** Returns whether the topic was recreated under the same name, so that the node must forget the old id. */
function isRecreatedTopic(before: SessionPartition, now: SessionPartition): boolean {
  return before.topicId !== now.topicId && before.topicId !== ZERO_UUID && now.topicId !== ZERO_UUID;
}

export function isSameFetch(before: FetchRequestFetchPartition, now: FetchRequestFetchPartition): boolean {
  return (
    before === now ||
    (before.fetchOffset === now.fetchOffset &&
      before.logStartOffset === now.logStartOffset &&
      before.currentLeaderEpoch === now.currentLeaderEpoch &&
      before.lastFetchedEpoch === now.lastFetchedEpoch &&
      before.partitionMaxBytes === now.partitionMaxBytes)
  );
}

/** Groups only consecutive partitions under a topic, because their order matters. */
function groupByTopic(partitions: readonly SessionPartition[]): readonly FetchRequestFetchTopic[] {
  if (partitions.length === 0) return NO_TOPICS;
  const topics: { topic: string; topicId: Uuid; partitions: FetchRequestFetchPartition[] }[] = [];
  for (const { topic, topicId, fetch } of partitions) {
    const last = topics.at(-1);
    if (last !== undefined && last.topic === topic) last.partitions.push(fetch);
    else topics.push({ topic, topicId, partitions: [fetch] });
  }
  return topics;
}

function groupForgotten(partitions: readonly SessionPartition[]): readonly FetchRequestForgottenTopic[] {
  if (partitions.length === 0) return NOTHING_FORGOTTEN;
  const topics: { topic: string; topicId: Uuid; partitions: number[] }[] = [];
  for (const { topic, topicId, fetch } of partitions) {
    const known = topics.find((other) => other.topicId === topicId && other.topic === topic);
    if (known === undefined) topics.push({ topic, topicId, partitions: [fetch.partition] });
    else known.partitions.push(fetch.partition);
  }
  return topics;
}

/**
 * Updates the session from a response and returns whether its data is usable. After a session error, or a throttled
 * full response that omits partitions (KIP-219), it is not, and the next request is a full fetch.
 */
export function onSessionResponse(
  handler: FetchSessionHandler,
  response: FetchResponse,
): { readonly handler: FetchSessionHandler; readonly usable: boolean } {
  if (response.errorCode !== 0) {
    const isGone = errorName(response.errorCode) === 'FETCH_SESSION_ID_NOT_FOUND';
    return {
      handler: isGone ? withEpoch(handler, NO_SESSION, INITIAL_SESSION_EPOCH) : renewSession(handler),
      usable: false,
    };
  }
  const isFull = isFullFetch(handler.epoch);
  if (isFull && countPartitions(response) !== handler.partitions.length)
    return { handler: withEpoch(handler, NO_SESSION, INITIAL_SESSION_EPOCH), usable: false };
  if (response.sessionId === NO_SESSION)
    return { handler: withEpoch(handler, NO_SESSION, INITIAL_SESSION_EPOCH), usable: true };
  return {
    handler: withEpoch(handler, response.sessionId, nextSessionEpoch(isFull ? INITIAL_SESSION_EPOCH : handler.epoch)),
    usable: true,
  };
}

function countPartitions(response: FetchResponse): number {
  let count = 0;
  for (const topic of response.responses) count += topic.partitions.length;
  return count;
}

function withEpoch(handler: FetchSessionHandler, sessionId: number, epoch: number): FetchSessionHandler {
  return { sessionId, epoch, partitions: handler.partitions, wanted: handler.wanted };
}

/** Returns the fields of an empty fetch that closes the session (FetchSessionHandler.notifyClose). */
export function closingFetch({ sessionId }: FetchSessionHandler): SessionFields {
  return { sessionId, sessionEpoch: FINAL_SESSION_EPOCH, topics: NO_TOPICS, forgottenTopicsData: NOTHING_FORGOTTEN };
}

/** Makes the next request close the session and create a new one, after a missing or unexpected response. */
export function renewSession(handler: FetchSessionHandler): FetchSessionHandler {
  return withEpoch(handler, handler.sessionId, INITIAL_SESSION_EPOCH);
}
