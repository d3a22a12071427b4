import { isDown } from '../leading-replica.ts';
import type { ConsumerView } from '../machines-view.ts';
import type { ShareGroupView } from '../share-groups-view.ts';
import type { View } from '../view.ts';
import { areOffsetsUnavailable, withoutPositions, type Member, type MemberStatus, type Reader } from './readers.ts';

const NO_PROGRESS = { waitingCount: 0, blockedAt: null, uncommitted: [] } as const;

/** Returns the share groups that read a topic. */
export function shareReadersOf(view: View, topic: string): readonly Reader[] {
  return view.shareGroups
    .filter(({ topics }) => topics.includes(topic))
    .map((group) => ({
      id: group.groupId,
      isGroup: true,
      state: lacksCoordinator(view, group) ? 'noCoordinator' : group.members.length === 0 ? 'empty' : 'stable',
      memberCount: group.members.length,
      members: [
        ...view.consumers
          .filter(({ share }) => share?.spec.group === group.groupId)
          .map((one) => shareMemberOf(one, group)),
        ...group.members
          .filter(({ host }) => view.externals.some((one) => one.host === host))
          .map(({ host, clientId, memberId, assignment }): Member => ({
            ...NO_PROGRESS,
            memberId,
            host,
            name: clientId,
            process: null,
            status: assignment.length === 0 ? 'rebalancing' : 'reading',
            partitions: withoutPositions(assignment),
            isSlow: false,
          })),
      ],
      isolation: 'read_uncommitted',
      committed: [],
      outcomes: [],
      share: group,
    }));
}

/** No broker knows a group before its first heartbeat, and that is not an outage. */
function lacksCoordinator(view: View, { coordinator, partitions }: ShareGroupView): boolean {
  return (
    coordinator === null &&
    (areOffsetsUnavailable(view) ||
      partitions.some(({ isComplete, startOffset }) => isComplete || startOffset !== null))
  );
}

export function shareMemberOf(consumer: ConsumerView, group: ShareGroupView): Member {
  const { host, name, process, application, share } = consumer;
  const listed = group.members.find((one) => (isDown(consumer) ? one.host === host : one.memberId === share?.memberId));
  return {
    ...NO_PROGRESS,
    host,
    name,
    process,
    status: statusOf(consumer, group, listed),
    partitions: withoutPositions(listed?.assignment ?? []),
    isSlow: application.processingMs > (group.limits?.lockMs ?? Infinity),
  };
}

function statusOf(
  { process, application, share }: ConsumerView,
  { coordinator }: ShareGroupView,
  listed: ShareGroupView['members'][number] | undefined,
): MemberStatus {
  if (isDown({ process }) && listed !== undefined) return 'missing';
  if (process !== 'running') return process;
  if (application.status === 'closing') return 'stopping';
  if (application.isPaused) return 'paused';
  if (listed !== undefined) return listed.assignment.length === 0 ? 'rebalancing' : 'reading';
  // Members go on fetching while the group has no coordinator.
  return coordinator === null && share?.brokers.length !== 0 ? 'reading' : 'joining';
}
