import type { Assignment, AssignorName, Subscription } from '../../engine/client/assignors/assignor.ts';
import { ASSIGNORS } from '../../engine/client/assignors/assignors.ts';
import type { GroupView } from '../groups-view.ts';
import type { TopicView } from '../view.ts';

/** How an assignor would distribute a group's partitions, and how many it would move when membership changes. */
export interface AssignorPreview {
  readonly name: AssignorName;
  /** The class name for `partition.assignment.strategy`. */
  readonly strategy: string;
  /** The partition count of each member, in descending order. */
  readonly spread: readonly number[];
  /** The number of partitions that move when a member joins. */
  readonly movedByJoin: number;
  /** The number of partitions that move when a member leaves, excluding its own. Null if it is the only member. */
  readonly movedByLeave: number | null;
}

const STRATEGIES: Readonly<Record<AssignorName, string>> = {
  range: 'org.apache.kafka.clients.consumer.RangeAssignor',
  roundrobin: 'org.apache.kafka.clients.consumer.RoundRobinAssignor',
  sticky: 'org.apache.kafka.clients.consumer.StickyAssignor',
  'cooperative-sticky': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
};
const NEWCOMER = 'zz-newcomer';

/**
 * Runs each assignor on the group as it is, with one member added, and with its first member removed. Every member is
 * assumed to subscribe to all of the group's topics.
 */
export function compareAssignors(group: GroupView, topics: readonly TopicView[]): readonly AssignorPreview[] {
  const names = [...new Set(group.offsets.map((offset) => offset.topic))];
  const counts = new Map(
    topics.filter((row) => names.includes(row.topic)).map((row) => [row.topic, row.partitionCount]),
  );
  const memberIds = group.members.map((member) => member.memberId);
  const [firstId, ...others] = memberIds;
  if (counts.size === 0 || firstId === undefined) return [];
  return ASSIGNORS.map(({ name, assign, protocols }) => {
    const settle = (ids: readonly string[], before: Assignment): Assignment => {
      const subscribe = (owned: Assignment, generation: number): Subscription[] =>
        ids.map((memberId) => ({
          memberId,
          instanceId: null,
          topics: names,
          owned: owned.get(memberId) ?? [],
          generation,
        }));
      const first = assign(counts, subscribe(before, 1));
      // A cooperative assignor revokes partitions in one rebalance and assigns them in a second.
      return protocols.includes('COOPERATIVE') ? assign(counts, subscribe(first, 2)) : first;
    };
    const now = settle(memberIds, new Map());
    const joined = settle([...memberIds, NEWCOMER], now);
    return {
      name,
      strategy: STRATEGIES[name],
      spread: memberIds.map((id) => now.get(id)?.length ?? 0).toSorted((a, b) => b - a),
      movedByJoin: countMoved(now, joined),
      movedByLeave: others.length === 0 ? null : countMoved(now, settle(others, now)) - (now.get(firstId)?.length ?? 0),
    };
  });
}

/** Counts the partitions whose owner changed. */
function countMoved(before: Assignment, after: Assignment): number {
  const owners = new Map<string, string>();
  for (const [id, partitions] of before)
    for (const { topic, partition } of partitions) owners.set(`${topic}-${partition}`, id);
  let count = 0;
  for (const [id, partitions] of after)
    for (const { topic, partition } of partitions) if (owners.get(`${topic}-${partition}`) !== id) count += 1;
  return count;
}
