import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type Ghosts } from './invariant.ts';
import { batchAt, replicaKey } from './shadow-logs.ts';

/**
 * A topic that is deleted and made anew under the same name is another topic, as its id says. To the observer each has a name of its own: the
 * first that bore a name keeps it, a later one is called `orders#2`, so that nobody compares the records of the one with those of the other.
 */
export interface OwnTopics {
  /** By topic name: the ids that bore it, in the order in which they were first heard of. */
  readonly ids: Map<string, string[]>;
  /** By replica: the id of the topic whose log it holds. */
  readonly held: Map<string, string>;
}

export function newOwnTopics(): OwnTopics {
  return { ids: new Map(), held: new Map() };
}

/** The record as it is where its topic is the only one of that name so far, else with the topic's own name. */
export function withOwnTopic(ghosts: Ghosts, record: TraceRecord): TraceRecord {
  const { event } = record;
  if (!('topic' in event)) return record;
  const { topics } = ghosts;
  if ('topicId' in event) hearOf(topics, event.topic, event.topicId);
  if (event.type === 'BecameLeader' || event.type === 'BecameFollower')
    topics.held.set(replicaKey(event.brokerId, event.topic, event.partition), event.topicId);
  if ((topics.ids.get(event.topic)?.length ?? 0) < 2) return record;
  const topic = ownName(topics, event.topic, idOf(ghosts, event));
  return topic === event.topic ? record : { ...record, event: { ...event, topic } };
}

/** The key in the ghosts of the partition that exists now; `partitionKey` where the topic was made once. */
export function presentKey(
  ghosts: Ghosts,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): string {
  return partitionKey({ topic: presentTopic(ghosts, topic), partition });
}

/** The own name of the topic that exists now, given its name or the own name of an earlier one. */
export function presentTopic({ topics }: Ghosts, topic: string): string {
  const name = plainName(topic);
  return ownName(topics, name, topics.ids.get(name)?.at(-1));
}

/** What the cluster calls a topic or a partition of the ghosts: `orders-0` for `orders#2-0`. */
export function plainName(own: string): string {
  return own.replace(/#\d+/, '');
}

function hearOf(topics: OwnTopics, topic: string, topicId: string): void {
  const ids = topics.ids.get(topic);
  if (ids === undefined) topics.ids.set(topic, [topicId]);
  else if (!ids.includes(topicId)) ids.push(topicId);
}

function ownName(topics: OwnTopics, topic: string, topicId: string | undefined): string {
  const at = topicId === undefined ? -1 : (topics.ids.get(topic) ?? []).indexOf(topicId);
  return at <= 0 ? topic : `${topic}#${at + 1}`;
}

type OfTopic = Extract<TraceRecord['event'], { readonly topic: string }>;

/** Which of the topics of that name an event is about. Where it does not say, a replica's is the one whose log it holds. */
function idOf(ghosts: Ghosts, event: OfTopic): string | undefined {
  if ('topicId' in event) return event.topicId;
  const ids = ghosts.topics.ids.get(event.topic) ?? [];
  const newest = ids.at(-1);
  if ('brokerId' in event && 'partition' in event)
    return ghosts.topics.held.get(replicaKey(event.brokerId, event.topic, event.partition)) ?? newest;
  if (event.type !== 'RecordsAcknowledged' && event.type !== 'RecordsConsumed') return newest;
  // A client may hear late of a topic that is gone: the newest one is meant that has come so far.
  const upTo = event.type === 'RecordsConsumed' ? event.nextOffset : event.baseOffset + 1;
  for (let at = ids.length - 1; at >= 0; at--) {
    const id = ids[at];
    if (hasReached(ghosts, { topic: ownName(ghosts.topics, event.topic, id), partition: event.partition }, upTo))
      return id;
  }
  return newest;
}

function hasReached(
  ghosts: Ghosts,
  part: { readonly topic: string; readonly partition: number },
  offset: number,
): boolean {
  const key = partitionKey(part);
  return (
    (ghosts.highWatermarks.get(key) ?? 0) >= offset ||
    batchAt(ghosts.committed.get(key) ?? [], offset - 1) !== null ||
    ghosts.committedLate.get(key)?.some((batch) => batch.baseOffset < offset && offset <= batch.endOffset) === true
  );
}
