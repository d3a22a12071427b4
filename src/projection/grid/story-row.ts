import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { isInjected } from '../event-classes.ts';
import { memoize } from '../memoize.ts';
import type { EventView, PartitionView, View } from '../view.ts';

/**
 * Returns the partition that shows most of the latest action, or else the first. It stays the same while the action
 * takes effect. A topic counts as an action only if it was created after `sinceUs`.
 */
export const storyRowOf = memoize(
  (
    events: readonly EventView[],
    partitions: readonly PartitionView[],
    servers: View['run']['servers'],
    sinceUs: InstantUs,
  ): PartitionView | null => {
    const elected = new Set<string>();
    // The brokers' first starts come before any topic, and are no action.
    const first = events.findIndex(({ event }) => event.type === 'TopicCreated');
    for (const entry of events.slice(Math.max(0, first)).reverse()) {
      const { event, atUs, host } = entry;
      if (event.type === 'LeaderElected' && event.strategy !== 'newPartition')
        elected.add(partitionName(event.topic, event.partition));
      const peer = event.type === 'LinkCut' || event.type === 'LinkHealed' ? brokerIdOf(servers, event.to) : null;
      const brokerId = isInjected(entry) ? brokerIdOf(servers, host) : null;
      const found =
        event.type === 'ReassignmentStarted'
          ? partitions.find(({ key }) => key === partitionName(event.topic, event.partition))
          : event.type === 'TopicCreated' && atUs >= sinceUs
            ? partitions.find(({ topic }) => topic === event.topic)
            : brokerId === null
              ? undefined
              : mostAffected(partitions, peer === null ? [brokerId] : [brokerId, peer], elected);
      if (found !== undefined) return found;
    }
    return partitions[0] ?? null;
  },
);

/** Prefers a partition whose leader is or was one of the brokers. */
function mostAffected(
  partitions: readonly PartitionView[],
  brokerIds: readonly number[],
  elected: ReadonlySet<string>,
): PartitionView | undefined {
  const stored = partitions.filter(({ replicas }) => brokerIds.every((id) => replicas.includes(id)));
  const isAmong = (id: number | null | undefined): boolean => brokerIds.includes(id ?? -1);
  return (
    stored.find(({ key, leader, replicas }) => isAmong(leader) || isAmong(replicas[0]) || elected.has(key)) ?? stored[0]
  );
}
