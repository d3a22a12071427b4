import { compareStrings } from '../../kernel/order.ts';
import { assert } from '../../kernel/assert.ts';
import type { Assignment } from './assignor.ts';
import type { Claims, Partitions, StickyResult } from './sticky.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/**
 * Assigns partitions when all subscriptions are equal (AbstractStickyAssignor.ConstrainedAssignmentBuilder). Each
 * member keeps owned partitions up to its quota, some get one extra, and the rest go to members below their quota.
 */
export function assignConstrained(partitions: Partitions, claims: Claims): StickyResult {
  const work = newWork(partitions, claims);
  for (const [memberId, owned] of claims.owned)
    keepOwned(
      work,
      memberId,
      owned.filter((partition) => !claims.contested.has(partition)),
    );
  work.below.sort(compareStrings);
  work.atLeast.sort(compareStrings);
  assignRemaining(work, partitions, claims);
  return { assignment: work.assignment, moving: work.moving };
}

interface Work {
  readonly min: number;
  readonly max: number;
  /** The expected and current numbers of members above the minimum quota. */
  readonly longer: number;
  overMinQuotaCount: number;
  readonly assignment: Assignment;
  readonly assigned: Set<TopicPartition>;
  /** Maps each partition that may have been revoked to its previous owner. */
  readonly possiblyRevoked: Map<TopicPartition, string>;
  readonly moving: Map<TopicPartition, string>;
  /** The members below the minimum quota, and those at it that may get one more partition. */
  readonly below: string[];
  atLeast: string[];
}

function newWork(partitions: Partitions, claims: Claims): Work {
  let partitionCount = 0;
  for (const each of partitions.byTopic.values()) partitionCount += each.length;
  const memberCount = claims.owned.size;
  return {
    min: Math.floor(partitionCount / memberCount),
    max: Math.ceil(partitionCount / memberCount),
    longer: partitionCount % memberCount,
    overMinQuotaCount: 0,
    assignment: new Map([...claims.owned.keys()].map((memberId) => [memberId, []])),
    assigned: new Set(),
    possiblyRevoked: new Map(),
    moving: new Map(),
    below: [],
    atLeast: [],
  };
}

function keepOwned(work: Work, memberId: string, owned: readonly TopicPartition[]): void {
  const sorted = [...owned].sort((a, b) => a.partition - b.partition || compareStrings(a.topic, b.topic));
  if (sorted.length < work.min) {
    keep(work, memberId, sorted);
    work.below.push(memberId);
    return;
  }
  const mayHaveMore = work.overMinQuotaCount < work.longer;
  if (sorted.length >= work.max && mayHaveMore) {
    work.overMinQuotaCount += 1;
    if (work.overMinQuotaCount === work.longer) work.atLeast = [];
  } else if (mayHaveMore) work.atLeast.push(memberId);
  const count = sorted.length >= work.max && mayHaveMore ? work.max : work.min;
  keep(work, memberId, sorted.slice(0, count));
  for (const partition of sorted.slice(count)) work.possiblyRevoked.set(partition, memberId);
}

function keep(work: Work, memberId: string, partitions: readonly TopicPartition[]): void {
  work.assignment.set(memberId, [...partitions]);
  for (const partition of partitions) work.assigned.add(partition);
}

/** Assigns the remaining partitions round-robin to members below the minimum quota, then one each to members at it. */
function assignRemaining(work: Work, partitions: Partitions, claims: Claims): void {
  let turn = 0;
  let nextAtLeast = 0;
  for (const topic of partitions.topics) {
    for (const partition of partitions.byTopic.get(topic) ?? []) {
      if (work.assigned.has(partition)) continue;
      if (turn >= work.below.length) turn = 0;
      const isBelow = work.below.length > 0;
      const memberId = isBelow ? work.below[turn] : work.atLeast[nextAtLeast++];
      assert(memberId !== undefined, 'a member that may have one more partition');
      const own = work.assignment.get(memberId) ?? [];
      own.push(partition);
      const before = work.possiblyRevoked.get(partition);
      if ((before !== undefined && before !== memberId) || claims.contested.has(partition))
        work.moving.set(partition, memberId);
      if (!isBelow) continue;
      if (own.length < work.min) turn += 1;
      else {
        work.below.splice(turn, 1);
        work.atLeast.push(memberId);
      }
    }
  }
}
