import { type Assignor, type Assignment, type PartitionCounts, type Subscription, partitionKey } from './assignor.ts';
import { assignSticky, keysOf } from './sticky.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/**
 * Computes the sticky assignment but withholds partitions that another member still owns (CooperativeStickyAssignor,
 * KIP-429). That member revokes them and a second rebalance assigns them, while unaffected partitions are consumed
 * without interruption.
 */
export const cooperativeStickyAssignor: Assignor = {
  name: 'cooperative-sticky',
  protocols: ['COOPERATIVE', 'EAGER'],
  assign,
};

function assign(partitionCounts: PartitionCounts, members: readonly Subscription[]): Assignment {
  const { assignment, moving } = assignSticky(partitionCounts, members);
  const held = moving === null ? heldByOthers(members, assignment) : keysOf([...moving.keys()]);
  for (const [memberId, partitions] of assignment)
    assignment.set(
      memberId,
      partitions.filter((partition) => !held.has(partitionKey(partition))),
    );
  return assignment;
}

/** Returns the newly assigned partitions that another member must revoke first. */
function heldByOthers(members: readonly Subscription[], assignment: Assignment): ReadonlySet<string> {
  const added = new Set<string>();
  const revoked = new Set<string>();
  for (const { memberId, owned } of members) {
    const assigned = assignment.get(memberId) ?? [];
    addMissing(added, assigned, keysOf(owned));
    addMissing(revoked, owned, keysOf(assigned));
  }
  return new Set([...added].filter((key) => revoked.has(key)));
}

function addMissing(found: Set<string>, partitions: readonly TopicPartition[], known: ReadonlySet<string>): void {
  for (const partition of partitions) if (!known.has(partitionKey(partition))) found.add(partitionKey(partition));
}
