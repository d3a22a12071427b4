import { assignedKey, type AssignedKeys, type SubscribedTopic } from '../groups/consumer-group.ts';

/** What an assignor goes by: members in order of their ids, with what they have now. */
export interface AssignmentRequest {
  readonly members: readonly MemberToAssign[];
  /** Those that exist, by name. */
  readonly topics: readonly SubscribedTopic[];
}

export interface MemberToAssign {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly subscribedTopics: readonly string[];
  /** The target before. */
  readonly assigned: AssignedKeys;
}

/** By member id. */
export type ServerAssignment = ReadonlyMap<string, AssignedKeys>;

/** `group.consumer.assignors`: the first is the default. */
export const SERVER_ASSIGNORS = ['uniform', 'range'] as const;
export type ServerAssignor = (typeof SERVER_ASSIGNORS)[number];

export function isServerAssignor(name: string): name is ServerAssignor {
  return (SERVER_ASSIGNORS as readonly string[]).includes(name);
}

export function assignOnServer(assignor: ServerAssignor, request: AssignmentRequest): ServerAssignment {
  if (request.members.length === 0) return new Map();
  if (assignor === 'range') return assignRanges(request);
  const first = request.members[0];
  const alike = request.members.every((member) => sameTopics(member.subscribedTopics, first?.subscribedTopics ?? []));
  return alike ? assignUniformly(request) : assignToUnlike(request);
}

function sameTopics(some: readonly string[], others: readonly string[]): boolean {
  return some.length === others.length && some.every((topic) => others.includes(topic));
}

/** RangeAssignor: of each topic a range to each subscriber, static members first; the first ones get what does not divide. */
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

/** UniformHomogeneousAssignmentBuilder: everybody keeps what it has up to its share, and what is left goes to whoever has room. */
function assignUniformly({ members, topics }: AssignmentRequest): ServerAssignment {
  const wanted = topics.filter(({ topic }) => members[0]?.subscribedTopics.includes(topic) === true);
  const all = allKeys(wanted);
  const exists = new Set(all);
  const taken = new Set(members.flatMap((member) => member.assigned));
  const unassigned = all.filter((key) => !taken.has(key));
  const least = Math.floor(all.length / members.length);
  const extra = all.length % members.length;
  const assignment = new Map<string, string[]>();
  members.forEach(({ memberId, assigned }, i) => {
    const quota = least + (i < extra ? 1 : 0);
    const kept = assigned.filter((key) => exists.has(key));
    unassigned.push(...kept.slice(quota));
    assignment.set(memberId, kept.slice(0, quota));
  });
  let next = 0;
  members.forEach(({ memberId }, i) => {
    const own = assignment.get(memberId) ?? [];
    const quota = least + (i < extra ? 1 : 0);
    while (own.length < quota && next < unassigned.length) own.push(unassigned[next++] ?? '');
  });
  return sortedAssignment(assignment, all);
}

/**
 * Members with unlike subscriptions. `Simplified:` each partition stays where it is, or goes to the subscriber with the fewest, topics with few subscribers first, and
 * then moves as long as that evens two members out; Kafka's UniformHeterogeneousAssignmentBuilder may choose others of equal balance.
 */
function assignToUnlike({ members, topics }: AssignmentRequest): ServerAssignment {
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
  // Each move evens two members out, so there are fewer moves than partitions times members.
  for (let moved = true; moved;) {
    moved = false;
    for (const { topicId, partitionCount, subscribers } of byFewest) {
      for (let partition = 0; partition < partitionCount; partition++) {
        const key = assignedKey(topicId, partition);
        const owner = subscribers.find(({ memberId }) => assignment.get(memberId)?.includes(key) === true);
        const least = leastOf(subscribers);
        if (owner === undefined || least === undefined || sizeOf(owner) - sizeOf(least) < 2) continue;
        assignment.set(
          owner.memberId,
          (assignment.get(owner.memberId) ?? []).filter((other) => other !== key),
        );
        assignment.get(least.memberId)?.push(key);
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
