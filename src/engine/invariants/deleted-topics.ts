import type { CheckerState, Invariant, PartitionTable, TraceObserver } from './invariant.ts';
import { replicaKey } from './shadow-logs.ts';
import type { TraceRecord } from '../machine/contract.ts';

/** Tracks which topics have been deleted, and which replicas still exist. */
export const DELETION_TRACKER: TraceObserver = {
  events: ['TopicDeleted', 'BecameLeader', 'BecameFollower', 'ReplicaStopped'],
  onTrace({ event }, { topics }) {
    if (event.type === 'TopicDeleted') topics.deleted.add(event.topic);
    else if (event.type === 'BecameLeader' || event.type === 'BecameFollower')
      topics.replicas.add(replicaKey(event.brokerId, event.topic, event.partition));
    else if (event.type === 'ReplicaStopped' && event.deleted)
      topics.replicas.delete(replicaKey(event.brokerId, event.topic, event.partition));
  },
};

/**
 * Frees the state of the deleted topics that have no replica left. Their ids and high watermarks stay, because these
 * tell a late acknowledgement from one for a new topic with the same name.
 */
export function forgetDeletedTopics(checkerState: CheckerState, invariants: readonly Invariant[]): void {
  const { topics, logs, states, committed, committedLate, acknowledged, cleanedBelow, leaderAcks, isr } = checkerState;
  if (topics.deleted.size === 0) return;
  const gone = new Set(topics.deleted);
  for (const key of topics.replicas) gone.delete(topicIn(key));
  if (gone.size === 0) return;
  const shared: PartitionTable[] = [
    logs.partitions,
    states.partitions,
    committed,
    committedLate,
    acknowledged,
    cleanedBelow,
    leaderAcks,
    isr,
  ];
  for (const table of [...shared, ...invariants.flatMap(({ partitionTables = [] }) => partitionTables)])
    for (const key of table.keys()) if (gone.has(topicIn(key))) table.delete(key);
  for (const key of topics.held.keys())
    if (gone.has(topicIn(key)) && topics.ids.get(topicIn(key))?.length === 1) topics.held.delete(key);
  for (const topic of gone) {
    topics.deleted.delete(topic);
    topics.forgotten.add(topic);
  }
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
