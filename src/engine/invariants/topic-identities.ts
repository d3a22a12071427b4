import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type CheckerState } from './invariant.ts';
import { batchAt, replicaKey } from './shadow-logs.ts';

/**
 * Distinguishes recreated topics by topic id. The first topic keeps its name and later ones get names such as
 * `orders#2`, so that their records are never compared.
 */
export interface TopicIdentities {
  /** The topic ids for each name, numbered from 1 in order of first appearance. */
  readonly ids: Map<string, { readonly topicId: string; readonly number: number }[]>;
  /** The topic id of each replica's log. */
  readonly held: Map<string, string>;
  /** The names in the metadata of simulated clients. */
  readonly knownToClients: Set<string>;
  /** The replicas that exist. Here and below, topics have their unique names. */
  readonly replicas: Set<string>;
  /** The deleted topics, before and after `forgetDeletedTopics` has freed their state. */
  readonly deleted: Set<string>;
  readonly forgotten: Set<string>;
}

export function newTopicIdentities(): TopicIdentities {
  return {
    ids: new Map(),
    held: new Map(),
    knownToClients: new Set(),
    replicas: new Set(),
    deleted: new Set(),
    forgotten: new Set(),
  };
}

/** Returns the record with its topic's unique name, which differs only for a recreated topic. */
export function withUniqueTopicName(checkerState: CheckerState, record: TraceRecord): TraceRecord {
  const { event } = record;
  if (!('topic' in event)) return record;
  const { topics } = checkerState;
  if ('topicId' in event) recordTopicId(topics, event.topic, event.topicId);
  if (event.type === 'BecameLeader' || event.type === 'BecameFollower')
    topics.held.set(replicaKey(event.brokerId, event.topic, event.partition), event.topicId);
  if ((topics.ids.get(event.topic)?.at(-1)?.number ?? 0) < 2) return record;
  const topic = uniqueName(topics, event.topic, idOf(checkerState, event));
  return topic === event.topic ? record : { ...record, event: { ...event, topic } };
}

/**
 * Returns the checker's key for the partition that exists now. It equals `partitionKey` unless the topic was recreated.
 */
export function currentPartitionKey(
  checkerState: CheckerState,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): string {
  return partitionKey({ topic: currentTopicName(checkerState, topic), partition });
}

/** Returns the unique name of the topic that exists now, given its name or the unique name of an earlier one. */
export function currentTopicName({ topics }: CheckerState, topic: string): string {
  const name = plainName(topic);
  return uniqueName(topics, name, topics.ids.get(name)?.at(-1)?.topicId);
}

export function isRecreated({ topics }: CheckerState, topic: string): boolean {
  return (topics.ids.get(plainName(topic))?.at(-1)?.number ?? 0) > 1;
}

/** Converts a unique name back to the cluster's name, such as `orders#2-0` to `orders-0`. */
export function plainName(own: string): string {
  return own.replace(/#\d+/, '');
}

function recordTopicId(topics: TopicIdentities, topic: string, topicId: string): void {
  const ids = topics.ids.get(topic);
  if (ids === undefined) topics.ids.set(topic, [{ topicId, number: 1 }]);
  else if (!ids.some((one) => one.topicId === topicId)) ids.push({ topicId, number: (ids.at(-1)?.number ?? 0) + 1 });
}

/** Removes the id of the topic with a unique name. Once a name has no ids, its next topic counts as the first. */
export function removeTopicId(topics: TopicIdentities, topic: string): void {
  const name = plainName(topic);
  const left = (topics.ids.get(name) ?? []).filter(({ number }) => numbered(name, number) !== topic);
  if (left.length === 0) topics.ids.delete(name);
  else topics.ids.set(name, left);
}

function uniqueName(topics: TopicIdentities, topic: string, topicId: string | undefined): string {
  const ids = topics.ids.get(topic) ?? [];
  return numbered(topic, (ids.find((one) => one.topicId === topicId) ?? ids.at(-1))?.number ?? 1);
}

function numbered(topic: string, number: number): string {
  return number === 1 ? topic : `${topic}#${number}`;
}

type OfTopic = Extract<TraceRecord['event'], { readonly topic: string }>;

/**
 * Returns the id of the topic that an event refers to. A replica's event without an id refers to the topic of its log.
 */
function idOf(checkerState: CheckerState, event: OfTopic): string | undefined {
  if ('topicId' in event) return event.topicId;
  const ids = checkerState.topics.ids.get(event.topic) ?? [];
  const newest = ids.at(-1)?.topicId;
  if ('brokerId' in event && 'partition' in event)
    return checkerState.topics.held.get(replicaKey(event.brokerId, event.topic, event.partition)) ?? newest;
  if (event.type !== 'RecordsAcknowledged' && event.type !== 'RecordsConsumed') return newest;
  // A client event may refer to a deleted topic, so use the newest topic that reached this offset.
  const upTo = event.type === 'RecordsConsumed' ? event.nextOffset : event.baseOffset + 1;
  const reached = [...ids]
    .reverse()
    .find(({ number }) =>
      hasReached(checkerState, { topic: numbered(event.topic, number), partition: event.partition }, upTo),
    );
  return reached?.topicId ?? newest;
}

function hasReached(
  checkerState: CheckerState,
  part: { readonly topic: string; readonly partition: number },
  offset: number,
): boolean {
  const key = partitionKey(part);
  return (
    (checkerState.highWatermarks.get(key) ?? 0) >= offset ||
    batchAt(checkerState.committed.get(key) ?? [], offset - 1) !== null ||
    checkerState.committedLate.get(key)?.some((batch) => batch.baseOffset < offset && offset <= batch.endOffset) ===
      true
  );
}
