import { partitionName, type TopicPartition } from '../../kernel/partition-name.ts';
import { compareStrings } from '../../kernel/order.ts';

/** The metadata that a member sends when it joins (ConsumerPartitionAssignor.Subscription). */
export interface Subscription {
  readonly memberId: string;
  /** The `group.instance.id` of a static member, or null. */
  readonly instanceId: string | null;
  readonly topics: readonly string[];
  /** The partitions that the member owned when it joined, which the sticky assignors try to preserve. */
  readonly owned: readonly TopicPartition[];
  /** The generation of the owned partitions, or -1 if the member never had any. */
  readonly generation: number;
}

/** The partitions by member id. Every member has an entry. */
export type Assignment = Map<string, TopicPartition[]>;

/** The partition count of each subscribed topic. Unknown topics are omitted. */
export type PartitionCounts = ReadonlyMap<string, number>;

export type RebalanceProtocol = 'EAGER' | 'COOPERATIVE';

/**
 * A pure assignment function that the group leader runs (ConsumerPartitionAssignor). `Simplified:` it ignores the racks
 * of members and replicas (KIP-881).
 */
export interface Assignor {
  readonly name: AssignorName;
  /** The supported rebalance protocols. `COOPERATIVE` lets members keep partitions while they rejoin (KIP-429). */
  readonly protocols: readonly RebalanceProtocol[];
  readonly assign: (partitionCounts: PartitionCounts, members: readonly Subscription[]) => Assignment;
}

export type AssignorName = 'range' | 'roundrobin' | 'sticky' | 'cooperative-sticky';

/**
 * Sorts static members first, by instance id, and then the others by member id
 * (AbstractPartitionAssignor.MemberInfo.compareTo).
 */
export function compareMembers(a: Subscription, b: Subscription): number {
  if (a.instanceId !== null && b.instanceId !== null) return compareStrings(a.instanceId, b.instanceId);
  if (a.instanceId !== null) return -1;
  return b.instanceId === null ? compareStrings(a.memberId, b.memberId) : 1;
}

export function compareMemberIds(a: Subscription, b: Subscription): number {
  return compareStrings(a.memberId, b.memberId);
}

export function emptyAssignment(members: readonly Subscription[]): Assignment {
  return new Map(members.map((member) => [member.memberId, []]));
}

export function partitionsOf(assignment: Assignment, memberId: string): TopicPartition[] {
  return assignment.get(memberId) ?? [];
}

export function partitionKey({ topic, partition }: TopicPartition): string {
  return partitionName(topic, partition);
}

/** Returns the known subscribed topics, sorted by name. */
export function subscribedTopics(partitionCounts: PartitionCounts, members: readonly Subscription[]): string[] {
  const topics = new Set<string>();
  for (const member of members) for (const topic of member.topics) if (partitionCounts.has(topic)) topics.add(topic);
  return [...topics].sort(compareStrings);
}
