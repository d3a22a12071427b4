import { assert } from '../../kernel/assert.ts';
import { compareStrings } from '../../kernel/order.ts';
import type { Assignment, Subscription } from './assignor.ts';
import { addMember, leastLoaded, loadOf, newLoads, removeMember, type MemberLoads } from './member-loads.ts';
import { partitionToMove, newMovements, recordMovement, type Movements } from './movements.ts';
import type { Partitions } from './sticky.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/**
 * Assigns partitions when subscriptions differ (AbstractStickyAssignor.GeneralAssignmentBuilder). Members keep their
 * valid partitions, the rest go to the least loaded, and partitions then move one by one while the balance improves.
 */
export function assignGeneral(
  partitions: Partitions,
  owned: ReadonlyMap<string, readonly TopicPartition[]>,
  members: readonly Subscription[],
): Assignment {
  const work = newWork(partitions, members);
  const free = keepOwned(work, owned);
  for (const member of members) addMember(work.loads, member.memberId);
  const isFirst = loadOf(work.loads, work.loads.order.at(-1) ?? '') === 0;
  for (const partition of free) assignToLeastLoaded(work, partition);
  balance(work, { free, isFirst });
  return work.loads.assignment;
}

interface Work {
  readonly partitions: Partitions;
  readonly loads: MemberLoads;
  readonly subscribersOf: ReadonlyMap<string, readonly string[]>;
  readonly topicsOf: ReadonlyMap<string, ReadonlySet<string>>;
  /** The partitions, starting with those of the topics that have the fewest subscribers. */
  readonly sorted: readonly TopicPartition[];
  ownerOf: Map<TopicPartition, string>;
  /** The owners from older generations, which are preferred when a partition moves. */
  readonly formerOwnerOf: ReadonlyMap<TopicPartition, string>;
  revoked: boolean;
  readonly movements: Movements;
}

function newWork(partitions: Partitions, members: readonly Subscription[]): Work {
  const topicsOf = new Map(
    members.map(({ memberId, topics }) => [memberId, new Set(topics.filter((topic) => partitions.byTopic.has(topic)))]),
  );
  const subscribersOf = new Map(
    partitions.topics.map((topic) => [
      topic,
      members.filter(({ memberId }) => topicsOf.get(memberId)?.has(topic)).map(({ memberId }) => memberId),
    ]),
  );
  const choice = (topic: string): number => subscribersOf.get(topic)?.length ?? 0;
  const topics = [...partitions.topics].sort((a, b) => choice(a) - choice(b) || compareStrings(a, b));
  return {
    partitions,
    loads: newLoads(members.map(({ memberId }) => memberId)),
    subscribersOf,
    topicsOf,
    sorted: topics.flatMap((topic) => partitions.byTopic.get(topic) ?? []),
    ownerOf: new Map(),
    formerOwnerOf: formerOwners(partitions, members),
    revoked: false,
    movements: newMovements(),
  };
}

function formerOwners(partitions: Partitions, members: readonly Subscription[]): ReadonlyMap<TopicPartition, string> {
  const latest = members.reduce((max, member) => Math.max(max, member.generation), -1);
  const claims = new Map<TopicPartition, Subscription>();
  for (const member of members) {
    if (member.generation >= latest) continue;
    for (const { topic, partition } of member.owned) {
      const claimed = partitions.byTopic.get(topic)?.[partition];
      if (claimed !== undefined && (claims.get(claimed)?.generation ?? -2) < member.generation)
        claims.set(claimed, member);
    }
  }
  return new Map([...claims].map(([partition, { memberId }]) => [partition, memberId]));
}

/** Keeps the valid owned partitions and returns the unassigned ones. */
function keepOwned(work: Work, owned: ReadonlyMap<string, readonly TopicPartition[]>): TopicPartition[] {
  const retained = new Set<TopicPartition>();
  for (const [memberId, partitions] of owned) {
    for (const partition of partitions) {
      work.ownerOf.set(partition, memberId);
      if (work.topicsOf.get(memberId)?.has(partition.topic) === true) {
        retained.add(partition);
        work.loads.assignment.get(memberId)?.push(partition);
      } else work.revoked = true;
    }
  }
  return work.sorted.filter((partition) => !retained.has(partition));
}

function subscribes(work: Work, memberId: string, topic: string): boolean {
  return work.topicsOf.get(memberId)?.has(topic) === true;
}

function assignToLeastLoaded(work: Work, partition: TopicPartition): void {
  const memberId = leastLoaded(work.loads, (id) => subscribes(work, id, partition.topic));
  if (memberId === null) return;
  removeMember(work.loads, memberId);
  work.loads.assignment.get(memberId)?.push(partition);
  work.ownerOf.set(partition, memberId);
  addMember(work.loads, memberId);
}

/** Moves partitions to improve the balance, and reverts the moves if they do not, because moving has a cost. */
function balance(work: Work, start: { readonly free: readonly TopicPartition[]; readonly isFirst: boolean }): void {
  const hasChoice = ({ topic }: TopicPartition): boolean => (work.subscribersOf.get(topic)?.length ?? 0) >= 2;
  const fixed = [...work.loads.order].filter((memberId) => !canParticipate(work, memberId, hasChoice));
  for (const memberId of fixed) removeMember(work.loads, memberId);
  const before = new Map(
    work.loads.order.map((memberId) => [memberId, [...(work.loads.assignment.get(memberId) ?? [])]]),
  );
  const scoreBefore = balanceScore(work.loads);
  if (!work.revoked) movePartitions(work, start.free.filter(hasChoice));
  const moved = movePartitions(work, work.sorted.filter(hasChoice));
  if (!start.isFirst && moved && balanceScore(work.loads) >= scoreBefore)
    for (const [memberId, partitions] of before) work.loads.assignment.set(memberId, partitions);
}

/** Returns false for a member that has all partitions it can get, none of which could go to another member. */
function canParticipate(work: Work, memberId: string, hasChoice: (partition: TopicPartition) => boolean): boolean {
  const own = work.loads.assignment.get(memberId) ?? [];
  return own.length < maxAssignmentSize(work, memberId) || own.some(hasChoice);
}

function maxAssignmentSize(work: Work, memberId: string): number {
  let count = 0;
  for (const topic of work.topicsOf.get(memberId) ?? []) count += work.partitions.byTopic.get(topic)?.length ?? 0;
  return count;
}

/** Returns the sum of load differences over all pairs of members. 0 is perfectly balanced. */
function balanceScore(loads: MemberLoads): number {
  let score = 0;
  let sum = 0;
  // Members are sorted by load, so each has at least as much as all earlier ones.
  for (const [i, memberId] of loads.order.entries()) {
    const load = loadOf(loads, memberId);
    score += load * i - sum;
    sum += load;
  }
  return score;
}

function movePartitions(work: Work, movable: readonly TopicPartition[]): boolean {
  let movedAny = false;
  for (let moved = true; moved;) {
    moved = false;
    for (const partition of movable) {
      if (isBalanced(work)) break;
      const target = betterOwner(work, partition);
      if (target === null) continue;
      move(work, partition, target);
      moved = true;
      movedAny = true;
    }
  }
  return movedAny;
}

function betterOwner(work: Work, partition: TopicPartition): string | null {
  const owner = ownerOf(work, partition);
  const load = loadOf(work.loads, owner);
  const former = work.formerOwnerOf.get(partition);
  if (former !== undefined && load > loadOf(work.loads, former) + 1) return former;
  const min = leastLoaded(work.loads, (id) => subscribes(work, id, partition.topic));
  return min !== null && load > loadOf(work.loads, min) + 1 ? min : null;
}

function ownerOf(work: Work, partition: TopicPartition): string {
  const owner = work.ownerOf.get(partition);
  assert(owner !== undefined, 'an owner of a partition that can be moved');
  return owner;
}

/**
 * Moves a partition. If one of the same topic previously moved the other way, that one moves back instead, to avoid a
 * pointless swap.
 */
function move(work: Work, wanted: TopicPartition, target: string): void {
  const partition = partitionToMove(work.movements, wanted, { from: ownerOf(work, wanted), to: target });
  const from = ownerOf(work, partition);
  removeMember(work.loads, from);
  removeMember(work.loads, target);
  recordMovement(work.movements, partition, { from, to: target });
  const left = work.loads.assignment.get(from) ?? [];
  left.splice(left.indexOf(partition), 1);
  work.loads.assignment.get(target)?.push(partition);
  work.ownerOf.set(partition, target);
  addMember(work.loads, target);
  addMember(work.loads, from);
}

/** Returns whether no member could take a partition from one that has at least two more. */
function isBalanced(work: Work): boolean {
  const { loads, partitions } = work;
  const max = loadOf(loads, loads.order.at(-1) ?? '');
  if (loadOf(loads, loads.order[0] ?? '') >= max - 1) return true;
  for (const memberId of loads.order) {
    const load = loadOf(loads, memberId);
    // All later members have at least this load.
    if (load >= max - 1) return true;
    for (const topic of work.topicsOf.get(memberId) ?? [])
      for (const partition of partitions.byTopic.get(topic) ?? [])
        if (load + 1 < loadOf(loads, ownerOf(work, partition))) return false;
  }
  return true;
}
