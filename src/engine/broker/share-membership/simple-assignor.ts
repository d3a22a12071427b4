import type { AssignedKeys } from '../groups/consumer-group.ts';
import type { ShareMember } from '../shares/share-group.ts';

type Subscriber = Pick<ShareMember, 'memberId' | 'subscribedTopicNames' | 'target'>;

/**
 * Assigns each partition to as many members as it takes to give every member one (SimpleAssignor). Topics are balanced
 * together if all subscriptions are equal, and otherwise one by one. `Simplified:` the numbers of partitions and members are
 * Kafka's, but who gets which partition follows Java's hash order there.
 */
export function assignShares(
  members: readonly Subscriber[],
  topics: ReadonlyMap<string, AssignedKeys>,
): ReadonlyMap<string, AssignedKeys> {
  const all = [...topics.values()].flat();
  const isUniform = new Set(members.map(({ subscribedTopicNames }) => subscribedTopicNames.join())).size === 1;
  const shares = isUniform
    ? spread(members, all)
    : [...topics].flatMap(([topic, keys]) =>
        spread(
          members.filter(({ subscribedTopicNames }) => subscribedTopicNames.includes(topic)),
          keys,
        ),
      );
  return new Map(
    members.map(({ memberId }) => {
      const own = shares.filter(({ member }) => member.memberId === memberId);
      return [memberId, all.filter((key) => own.some(({ keys }) => keys.has(key)))];
    }),
  );
}

/** Fills each member's quota, first with the partitions that it has, and then with those that have the fewest members. */
function spread(
  members: readonly Subscriber[],
  partitions: AssignedKeys,
): readonly { readonly member: Subscriber; readonly keys: ReadonlySet<string> }[] {
  if (partitions.length === 0) return [];
  const sharing = Math.ceil(members.length / partitions.length);
  const vacancies = new Map(partitions.map((key) => [key, sharing]));
  const vacant = (key: string): number => vacancies.get(key) ?? 0;
  const placesBefore = (index: number): number => Math.ceil((index * sharing * partitions.length) / members.length);
  const shares = members.map((member, index) => ({
    member,
    keys: new Set<string>(),
    quota: placesBefore(index + 1) - placesBefore(index),
  }));
  const fill = ({ keys, quota }: (typeof shares)[number], candidates: AssignedKeys): void => {
    for (const key of candidates) {
      if (keys.size >= quota || keys.has(key) || vacant(key) === 0) continue;
      keys.add(key);
      vacancies.set(key, vacant(key) - 1);
    }
  };
  for (const share of shares) fill(share, share.member.target);
  for (const share of shares)
    fill(
      share,
      [...partitions].sort((a, b) => vacant(b) - vacant(a)),
    );
  return shares;
}
