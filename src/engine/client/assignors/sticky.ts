import { compareTexts } from '../../kernel/order.ts';
import {
  compareMemberIds,
  partitionKey,
  type Assignment,
  type Assignor,
  type PartitionCounts,
  type Subscription,
  type TopicPartition,
} from './assignor.ts';
import { assignEvenly } from './sticky-constrained.ts';
import { assignUnevenly } from './sticky-general.ts';

/** StickyAssignor: balanced, and what need not move stays. Members give up everything while they join, and say what they had. */
export const stickyAssignor: Assignor = {
  name: 'sticky',
  protocols: ['EAGER'],
  assign: (partitionCounts, members) => assignSticky(partitionCounts, members.map(asUserData)).assignment,
};

/** What a member had comes in its user data, topic by topic. */
function asUserData(member: Subscription): Subscription {
  return { ...member, owned: [...member.owned].sort((a, b) => compareTexts(a.topic, b.topic)) };
}

/** What each member had, its doubtful claims taken out. */
export interface Claims {
  /** By member id, in order of the ids. */
  readonly owned: Map<string, TopicPartition[]>;
  /** Claimed by several members of one generation: nobody keeps them. */
  readonly contested: ReadonlySet<TopicPartition>;
}

/** The partitions that there are, one object each, so that they can be compared by identity. */
export interface Partitions {
  readonly topics: readonly string[];
  readonly byTopic: ReadonlyMap<string, readonly TopicPartition[]>;
}

export interface StickyResult {
  readonly assignment: Assignment;
  /** Partitions that go from one member to another; null where that was not found out on the way. */
  readonly moving: ReadonlyMap<TopicPartition, string> | null;
}

/** AbstractStickyAssignor: members that all subscribe to the same are served in one pass, others by a search for the best balance. */
export function assignSticky(partitionCounts: PartitionCounts, subscriptions: readonly Subscription[]): StickyResult {
  const members = [...subscriptions].sort(compareMemberIds);
  const partitions = partitionsToAssign(partitionCounts);
  const claims = claimsOf(partitions, members);
  if (subscribeToTheSame(members)) return assignEvenly(partitions, claims);
  return { assignment: assignUnevenly(partitions, claims.owned, members), moving: null };
}

function partitionsToAssign(partitionCounts: PartitionCounts): Partitions {
  const byTopic = new Map<string, readonly TopicPartition[]>();
  for (const [topic, count] of partitionCounts)
    byTopic.set(
      topic,
      Array.from({ length: count }, (_, partition) => ({ topic, partition })),
    );
  return { topics: [...partitionCounts.keys()].sort(compareTexts), byTopic };
}

/** As Kafka compares them: members before the first that subscribes to anything count as if they did, too. */
function subscribeToTheSame(members: readonly Subscription[]): boolean {
  const first = members.findIndex((member) => member.topics.length > 0);
  if (first < 0) return true;
  const topics = new Set(members[first]?.topics);
  return members
    .slice(first)
    .every(
      (member) => new Set(member.topics).size === topics.size && member.topics.every((topic) => topics.has(topic)),
    );
}

/** The later generation is believed; two claims of one generation are both void. */
function claimsOf(partitions: Partitions, members: readonly Subscription[]): Claims {
  const owned = new Map<string, TopicPartition[]>();
  const contested = new Set<TopicPartition>();
  const ownerOf = new Map<TopicPartition, Subscription>();
  for (const member of members) {
    const kept: TopicPartition[] = [];
    owned.set(member.memberId, kept);
    for (const claimed of member.owned) {
      const partition = partitions.byTopic.get(claimed.topic)?.[claimed.partition];
      if (partition === undefined) continue;
      const other = ownerOf.get(partition);
      if (other !== undefined && other.generation > member.generation) continue;
      if (other !== undefined) {
        const others = owned.get(other.memberId) ?? [];
        owned.set(
          other.memberId,
          others.filter((each) => each !== partition),
        );
      }
      if (other !== undefined && other.generation === member.generation) contested.add(partition);
      else owned.get(member.memberId)?.push(partition);
      ownerOf.set(partition, member);
    }
  }
  return { owned, contested };
}

/** What a member had and still has, for those who compare. */
export function keysOf(partitions: readonly TopicPartition[]): ReadonlySet<string> {
  return new Set(partitions.map(partitionKey));
}
