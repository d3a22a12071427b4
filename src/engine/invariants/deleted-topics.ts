import type { CheckerState, Invariant, PartitionTable, TraceObserver } from './invariant.ts';
import { replicaKey } from './shadow-logs.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { isRecreated, plainName, removeTopicId } from './topic-identities.ts';

/** The number of deleted topics whose late events the checker still recognizes. */
export const MAX_FORGOTTEN_TOPICS = 1000;

/** Tracks which topics have been deleted, which replicas still exist, and which topics simulated clients know. */
export const DELETION_TRACKER: TraceObserver = {
  events: ['TopicDeleted', 'BecameLeader', 'BecameFollower', 'ReplicaStopped', 'DiskReplaced', 'MetadataUpdated'],
  onTrace({ host, event }, { topics, brokerOfHost }) {
    if (event.type === 'TopicDeleted') topics.deleted.add(event.topic);
    else if (event.type === 'MetadataUpdated')
      for (const { topic } of event.partitions) topics.knownToClients.add(topic);
    else if (event.type === 'BecameLeader' || event.type === 'BecameFollower')
      topics.replicas.add(replicaKey(event.brokerId, event.topic, event.partition));
    else if (event.type === 'ReplicaStopped' && event.deleted)
      topics.replicas.delete(replicaKey(event.brokerId, event.topic, event.partition));
    else if (event.type === 'DiskReplaced')
      for (const key of topics.replicas) if (key.startsWith(`${brokerOfHost.get(host)}/`)) topics.replicas.delete(key);
  },
};

/**
 * Frees the state of the deleted topics that have no replica left. Their ids and high watermarks stay until they expire,
 * because these distinguish a late acknowledgement from one for a new topic with the same name.
 */
export function forgetDeletedTopics(checkerState: CheckerState, invariants: readonly Invariant[]): void {
  const { topics } = checkerState;
  if (topics.deleted.size === 0) return;
  const gone = new Set(topics.deleted);
  for (const key of topics.replicas) gone.delete(topicIn(key));
  removeTopics(partitionTablesOf(checkerState, invariants), gone);
  removeTopics([topics.held], new Set([...gone].filter((topic) => !isRecreated(checkerState, topic))));
  for (const topic of gone) {
    topics.deleted.delete(topic);
    topics.forgotten.add(topic);
  }
}

/**
 * Removes all that is left of the oldest forgotten topics. One that a simulated client knows stays, because the client
 * may carry its position over to a new topic with the same name.
 */
export function expireForgottenTopics(checkerState: CheckerState, invariants: readonly Invariant[]): void {
  const { topics, highWatermarks, unclean, lostCommitted, diverged, lostTails } = checkerState;
  const oldest = [...topics.forgotten].slice(0, -MAX_FORGOTTEN_TOPICS);
  const expired = new Set(oldest.filter((topic) => !topics.knownToClients.has(plainName(topic))));
  const { lost, cut, rewritten } = lostTails;
  // A late acks=1 acknowledgement may have added a forgotten topic to the partition tables again.
  removeTopics(
    [
      highWatermarks,
      unclean,
      lostCommitted,
      diverged,
      lost,
      cut,
      rewritten,
      ...partitionTablesOf(checkerState, invariants),
    ],
    expired,
  );
  for (const topic of expired) {
    topics.forgotten.delete(topic);
    removeTopicId(topics, topic);
  }
  removeTopics([topics.held], new Set([...expired].map(plainName).filter((name) => !topics.ids.has(name))));
}

function partitionTablesOf(checkerState: CheckerState, invariants: readonly Invariant[]): PartitionTable[] {
  const { logs, states, committed, committedLate, acknowledged, cleanedBelow, leaderAcks, isr } = checkerState;
  const shared = [
    logs.partitions,
    states.partitions,
    committed,
    committedLate,
    acknowledged,
    cleanedBelow,
    leaderAcks,
    isr,
  ];
  return [...shared, ...invariants.flatMap(({ partitionTables = [] }) => partitionTables)];
}

function removeTopics(tables: readonly PartitionTable[], topics: ReadonlySet<string>): void {
  if (topics.size === 0) return;
  for (const table of tables) for (const key of table.keys()) if (topics.has(topicIn(key))) table.delete(key);
}

/** Returns whether an event can no longer be checked. An acks=1 acknowledgement always counts for the current topic. */
export function isForgotten({ topics: { forgotten } }: CheckerState, { event }: TraceRecord): boolean {
  if (forgotten.size === 0 || !('topic' in event) || !forgotten.has(event.topic)) return false;
  return event.type !== 'RecordsAcknowledged' || event.acks !== 1;
}

/** Returns the topic in a key such as `orders-0`, `2/orders-0`, `orders-0@3` or `leader epoch of orders-0`. */
function topicIn(key: string): string {
  return /(?:^|[ /])([^ /]+)-\d+(?:[@ ]|$)/.exec(key)?.[1] ?? '';
}
