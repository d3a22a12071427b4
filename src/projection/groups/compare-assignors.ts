import type { Assignment, AssignorName, Subscription } from '../../engine/client/assignors/assignor.ts';
import { ASSIGNORS } from '../../engine/client/assignors/assignors.ts';
import type { GroupView } from './groups-view.ts';
import type { TopicView } from '../view.ts';

/** What an assignor makes of a group, and what it moves when the group changes. */
export interface AssignorOutlook {
  readonly name: AssignorName;
  /** Class name, as `partition.assignment.strategy` wants it. */
  readonly strategy: string;
  /** Partitions a member, the most first. */
  readonly spread: readonly number[];
  /** How many partitions change hands; of those that leave with a member only the others count. */
  readonly movedByJoin: number;
  /** Null: there would be nobody left. */
  readonly movedByLeave: number | null;
  /** Members keep reading what they keep while the group rebalances. */
  readonly isCooperative: boolean;
}

const STRATEGIES: Readonly<Record<AssignorName, string>> = {
  range: 'org.apache.kafka.clients.consumer.RangeAssignor',
  roundrobin: 'org.apache.kafka.clients.consumer.RoundRobinAssignor',
  sticky: 'org.apache.kafka.clients.consumer.StickyAssignor',
  'cooperative-sticky': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
};
const NEWCOMER = 'zz-newcomer';

/** The group as it is under each assignor, then with one member more, then with its first one gone. Every member reads all topics of the group. */
export function compareAssignors(group: GroupView, topics: readonly TopicView[]): readonly AssignorOutlook[] {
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
      // A cooperative assignor first takes away, and gives in a second rebalance.
      return protocols.includes('COOPERATIVE') ? assign(counts, subscribe(first, 2)) : first;
    };
    const now = settle(memberIds, new Map());
    const joined = settle([...memberIds, NEWCOMER], now);
    return {
      name,
      strategy: STRATEGIES[name],
      spread: memberIds.map((id) => now.get(id)?.length ?? 0).toSorted((a, b) => b - a),
      movedByJoin: moved(now, joined),
      movedByLeave: others.length === 0 ? null : moved(now, settle(others, now)) - (now.get(firstId)?.length ?? 0),
      isCooperative: protocols.includes('COOPERATIVE'),
    };
  });
}

/** How many partitions have another owner. */
function moved(before: Assignment, after: Assignment): number {
  const owners = new Map<string, string>();
  for (const [id, partitions] of before)
    for (const { topic, partition } of partitions) owners.set(`${topic}-${partition}`, id);
  let count = 0;
  for (const [id, partitions] of after)
    for (const { topic, partition } of partitions) if (owners.get(`${topic}-${partition}`) !== id) count += 1;
  return count;
}
