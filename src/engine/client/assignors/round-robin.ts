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

/** Assigns all partitions to the members in turn, skipping those not subscribed to the topic (RoundRobinAssignor). */
export const roundRobinAssignor: Assignor = { name: 'roundrobin', protocols: ['EAGER'], assign };

function assign(partitionCounts: PartitionCounts, members: readonly Subscription[]): Assignment {
  const assignment = emptyAssignment(members);
  const circle = [...members].sort(compareMembers);
  let turn = 0;
  for (const topic of subscribedTopics(partitionCounts, members)) {
    for (let partition = 0; partition < (partitionCounts.get(topic) ?? 0); partition++) {
      while (circle[turn]?.topics.includes(topic) === false) turn = (turn + 1) % circle.length;
      partitionsOf(assignment, circle[turn]?.memberId ?? '').push({ topic, partition });
      turn = (turn + 1) % circle.length;
    }
  }
  return assignment;
}
