import {
  compareMembers,
  emptyAssignment,
  partitionsOf,
  subscribedTopics,
  type Assignment,
  type Assignor,
  type PartitionCounts,
  type Subscription,
} from './assignor.ts';

/**
 * Splits each topic into one range per subscriber, and gives the longer ranges to the first members (RangeAssignor).
 */
export const rangeAssignor: Assignor = { name: 'range', protocols: ['EAGER'], assign };

function assign(partitionCounts: PartitionCounts, members: readonly Subscription[]): Assignment {
  const assignment = emptyAssignment(members);
  const sorted = [...members].sort(compareMembers);
  for (const topic of subscribedTopics(partitionCounts, members)) {
    const subscribers = sorted.filter((member) => member.topics.includes(topic));
    const partitionCount = partitionCounts.get(topic) ?? 0;
    const min = Math.floor(partitionCount / subscribers.length);
    const longer = partitionCount % subscribers.length;
    let next = 0;
    for (const [i, { memberId }] of subscribers.entries()) {
      const end = next + min + (i < longer ? 1 : 0);
      for (; next < end; next++) partitionsOf(assignment, memberId).push({ topic, partition: next });
    }
  }
  return assignment;
}
