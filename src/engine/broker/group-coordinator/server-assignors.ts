import { assignedKey, type AssignedKeys, type SubscribedTopic } from '../groups/consumer-group.ts';

/** The input to an assignor, with members sorted by id. */
export interface AssignmentRequest {
  readonly members: readonly MemberToAssign[];
  /** The subscribed topics that exist, sorted by name. */
  readonly topics: readonly SubscribedTopic[];
}

export interface MemberToAssign {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly subscribedTopics: readonly string[];
  /** The member's previous target assignment. */
  readonly assigned: AssignedKeys;
}

/** The partitions assigned to each member id. */
export type ServerAssignment = ReadonlyMap<string, AssignedKeys>;

/** The value of `group.consumer.assignors`. The first entry is the default. */
export const SERVER_ASSIGNORS = ['uniform', 'range'] as const;
export type ServerAssignor = (typeof SERVER_ASSIGNORS)[number];

export function isServerAssignor(name: string): name is ServerAssignor {
  return (SERVER_ASSIGNORS as readonly string[]).includes(name);
}

export function assignOnServer(assignor: ServerAssignor, request: AssignmentRequest): ServerAssignment {
  if (request.members.length === 0) return new Map();
  if (assignor === 'range') return assignRanges(request);
  const first = request.members[0];
  const isHomogeneous = request.members.every((member) =>
    sameTopics(member.subscribedTopics, first?.subscribedTopics ?? []),
  );
  return isHomogeneous ? assignUniformly(request) : assignHeterogeneous(request);
}

function sameTopics(some: readonly string[], others: readonly string[]): boolean {
  return some.length === others.length && some.every((topic) => others.includes(topic));
}

/**
 * Gives each subscriber a range of each topic, with static members first. The remainder goes to the first members
 * (RangeAssignor).
 */
function assignRanges({ members, topics }: AssignmentRequest): ServerAssignment {
  const sorted = [...members].sort(staticFirst);
  const assignment = new Map<string, string[]>(sorted.map((member) => [member.memberId, []]));
  for (const { topic, topicId, partitionCount } of topics) {
    const subscribers = sorted.filter((member) => member.subscribedTopics.includes(topic));
    let next = 0;
    subscribers.forEach(({ memberId }, i) => {
      const quota = Math.floor(partitionCount / subscribers.length) + (i < partitionCount % subscribers.length ? 1 : 0);
      for (let n = 0; n < quota; n++) assignment.get(memberId)?.push(assignedKey(topicId, next++));
    });
  }
  return assignment;
}

function staticFirst(a: MemberToAssign, b: MemberToAssign): number {
  if (a.instanceId !== null && b.instanceId !== null) return a.instanceId < b.instanceId ? -1 : 1;
  if (a.instanceId !== null || b.instanceId !== null) return a.instanceId !== null ? -1 : 1;
  return a.memberId < b.memberId ? -1 : 1;
}

/**
 * Lets each member keep partitions up to its quota and gives the rest to members below their quota. The remainder
 * stays with the members that already own it, and otherwise goes to the last ones (UniformHomogeneousAssignmentBuilder).
 */
function assignUniformly({ members, topics }: AssignmentRequest): ServerAssignment {
  const wanted = topics.filter(({ topic }) => members[0]?.subscribedTopics.includes(topic) === true);
  const all = allKeys(wanted);
  const exists = new Set(all);
  const taken = new Set(members.flatMap((member) => member.assigned));
  const unassigned = all.filter((key) => !taken.has(key));
  const min = Math.floor(all.length / members.length);
  let extraCount = all.length % members.length;
  const shares = members.map(({ memberId, assigned }, i) => {
    const retained = assigned.filter((key) => exists.has(key));
    const hasExtra = extraCount > 0 && (retained.length > min || members.length - i <= extraCount);
    if (hasExtra) extraCount -= 1;
    const quota = hasExtra ? min + 1 : min;
    unassigned.push(...retained.slice(quota));
    return { memberId, quota, own: retained.slice(0, quota) };
  });
  const assignment = new Map(
    shares.map(({ memberId, quota, own }) => [memberId, [...own, ...unassigned.splice(0, quota - own.length)]]),
  );
  return sortedAssignment(assignment, all);
}

/**
 * Assigns partitions to members with different subscriptions. `Simplified:` each partition keeps its owner or goes to
 * the least loaded subscriber, starting with the topics that have the fewest subscribers, and partitions then move
 * while that improves the balance. Kafka's UniformHeterogeneousAssignmentBuilder may choose a different assignment,
 * which can be more or less balanced.
 */
function assignHeterogeneous({ members, topics }: AssignmentRequest): ServerAssignment {
  const assignment = new Map<string, string[]>(members.map(({ memberId }) => [memberId, []]));
  const subscribersOf = (topic: string): readonly MemberToAssign[] =>
    members.filter((member) => member.subscribedTopics.includes(topic));
  const sizeOf = ({ memberId }: MemberToAssign): number => assignment.get(memberId)?.length ?? 0;
  const read = topics
    .map((topic) => ({ ...topic, subscribers: subscribersOf(topic.topic) }))
    .filter(({ subscribers }) => subscribers.length > 0);
  const byFewest = [...read].sort((a, b) => a.subscribers.length - b.subscribers.length);
  const open: { readonly key: string; readonly subscribers: readonly MemberToAssign[] }[] = [];
  for (const { topicId, partitionCount, subscribers } of byFewest) {
    for (let partition = 0; partition < partitionCount; partition++) {
      const key = assignedKey(topicId, partition);
      const owner = subscribers.find((member) => member.assigned.includes(key));
      if (owner === undefined) open.push({ key, subscribers });
      else assignment.get(owner.memberId)?.push(key);
    }
  }
  const leastOf = (subscribers: readonly MemberToAssign[]): MemberToAssign | undefined =>
    [...subscribers].sort((a, b) => sizeOf(a) - sizeOf(b))[0];
  for (const { key, subscribers } of open) assignment.get(leastOf(subscribers)?.memberId ?? '')?.push(key);
  // Each move reduces the imbalance between two members, so there are fewer moves than partitions times members.
  for (let moved = true; moved;) {
    moved = false;
    for (const { topicId, partitionCount, subscribers } of byFewest) {
      for (let partition = 0; partition < partitionCount; partition++) {
        const key = assignedKey(topicId, partition);
        const owner = subscribers.find(({ memberId }) => assignment.get(memberId)?.includes(key) === true);
        const min = leastOf(subscribers);
        if (owner === undefined || min === undefined || sizeOf(owner) - sizeOf(min) < 2) continue;
        assignment.set(
          owner.memberId,
          (assignment.get(owner.memberId) ?? []).filter((other) => other !== key),
        );
        assignment.get(min.memberId)?.push(key);
        moved = true;
      }
    }
  }
  return sortedAssignment(assignment, allKeys(topics));
}

function allKeys(topics: readonly SubscribedTopic[]): string[] {
  return topics.flatMap(({ topicId, partitionCount }) =>
    Array.from({ length: partitionCount }, (_, partition) => assignedKey(topicId, partition)),
  );
}

function sortedAssignment(
  assignment: ReadonlyMap<string, readonly string[]>,
  order: readonly string[],
): ServerAssignment {
  const places = new Map(order.map((key, i) => [key, i]));
  return new Map(
    [...assignment].map(([memberId, keys]) => [
      memberId,
      [...keys].sort((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0)),
    ]),
  );
}
