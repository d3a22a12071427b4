import { compareStrings } from '../../kernel/order.ts';
import {
  compareMemberIds,
  partitionKey,
  type Assignment,
  type Assignor,
  type PartitionCounts,
  type Subscription,
} from './assignor.ts';
import { assignConstrained } from './sticky-constrained.ts';
import { assignGeneral } from './sticky-general.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/**
 * Balances partitions while moving as few as possible (StickyAssignor). Members revoke everything before joining and
 * report what they owned.
 */
export const stickyAssignor: Assignor = {
  name: 'sticky',
  protocols: ['EAGER'],
  assign: (partitionCounts, members) => assignSticky(partitionCounts, members.map(asUserData)).assignment,
};

/** Sorts the owned partitions by topic, as they are encoded in the user data. */
function asUserData(member: Subscription): Subscription {
  return { ...member, owned: [...member.owned].sort((a, b) => compareStrings(a.topic, b.topic)) };
}

/** Each member's owned partitions, without stale or conflicting claims. */
export interface Claims {
  /** The owned partitions, keyed and sorted by member id. */
  readonly owned: Map<string, TopicPartition[]>;
  /** The partitions claimed by several members of the same generation, which none of them keeps. */
  readonly contested: ReadonlySet<TopicPartition>;
}

/** All partitions, with one object each so that they can be compared by identity. */
export interface Partitions {
  readonly topics: readonly string[];
  readonly byTopic: ReadonlyMap<string, readonly TopicPartition[]>;
}

export interface StickyResult {
  readonly assignment: Assignment;
  /** The partitions that change owner, or null if the algorithm did not track them. */
  readonly moving: ReadonlyMap<TopicPartition, string> | null;
}

/** Uses a single pass if all subscriptions are equal, and an iterative search otherwise (AbstractStickyAssignor). */
export function assignSticky(partitionCounts: PartitionCounts, subscriptions: readonly Subscription[]): StickyResult {
  const members = [...subscriptions].sort(compareMemberIds);
  const partitions = partitionsToAssign(partitionCounts);
  const claims = claimsOf(partitions, members);
  if (allSubscriptionsEqual(members)) return assignConstrained(partitions, claims);
  return { assignment: assignGeneral(partitions, claims.owned, members), moving: null };
}

function partitionsToAssign(partitionCounts: PartitionCounts): Partitions {
  const byTopic = new Map<string, readonly TopicPartition[]>();
  for (const [topic, count] of partitionCounts)
    byTopic.set(
      topic,
      Array.from({ length: count }, (_, partition) => ({ topic, partition })),
    );
  return { topics: [...partitionCounts.keys()].sort(compareStrings), byTopic };
}

/** Returns whether all subscriptions are equal. As in Kafka, leading members with empty subscriptions are ignored. */
function allSubscriptionsEqual(members: readonly Subscription[]): boolean {
  const first = members.findIndex((member) => member.topics.length > 0);
  if (first < 0) return true;
  const topics = new Set(members[first]?.topics);
  return members
    .slice(first)
    .every(
      (member) => new Set(member.topics).size === topics.size && member.topics.every((topic) => topics.has(topic)),
    );
}

/** Resolves ownership claims. The later generation wins, and two claims from the same generation are both dropped. */
function claimsOf(partitions: Partitions, members: readonly Subscription[]): Claims {
  const owned = new Map<string, TopicPartition[]>();
  const contested = new Set<TopicPartition>();
  const ownerOf = new Map<TopicPartition, Subscription>();
  for (const member of members) {
    const retained: TopicPartition[] = [];
    owned.set(member.memberId, retained);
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

/** Returns the set of keys for a list of partitions. */
export function keysOf(partitions: readonly TopicPartition[]): ReadonlySet<string> {
  return new Set(partitions.map(partitionKey));
}
