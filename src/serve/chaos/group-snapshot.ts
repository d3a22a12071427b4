import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { isConsumerGroup } from '../../engine/broker/group-coordinator/subscriptions.ts';
import { consumerGroupState, namesOf } from '../../engine/broker/groups/consumer-group.ts';
import { membersOf, type Group } from '../../engine/broker/groups/group.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { assignedPartitions } from '../../engine/protocol/consumer-assignment.ts';
import type { World } from '../../engine/world/world-state.ts';
import { coordinatorFor, coordinatorsOf } from '../inspect/leaders.ts';

export interface MemberSnapshot {
  readonly memberId: string;
  readonly clientId: string;
  readonly isStatic: boolean;
  readonly partitions: readonly string[];
}

/** A group of either protocol, as its coordinator has it at one time. */
export interface GroupSnapshot {
  readonly group: Group;
  readonly isStable: boolean;
  readonly members: readonly MemberSnapshot[];
}

/** Returns a group's present state, or null while it has no coordinator. */
export function snapshotGroup(world: World, groupId: string): GroupSnapshot | null {
  const coordinator = coordinatorFor(coordinatorsOf(world, GROUP_METADATA_TOPIC), groupId);
  const group = coordinator === null ? undefined : mapGet(coordinator.broker.groupCoordinator.groups, groupId);
  if (group === undefined) return null;
  const { consumer } = group;
  if (consumer === null)
    return {
      group,
      isStable: group.state === 'Stable',
      members: membersOf(group).map(({ memberId, clientId, groupInstanceId, assignment }) => ({
        memberId,
        clientId,
        isStatic: groupInstanceId !== null,
        partitions: isConsumerGroup(group) ? assignedPartitions(assignment) : [],
      })),
    };
  return {
    group,
    isStable: consumerGroupState(consumer) === 'Stable',
    members: mapValues(consumer.members).map(({ memberId, clientId, instanceId, assigned }) => ({
      memberId,
      clientId,
      isStatic: instanceId !== null,
      partitions: namesOf(consumer, assigned),
    })),
  };
}

/** Returns the member id of each assigned partition's owner. */
export function ownersOf({ members }: GroupSnapshot): Map<string, string> {
  return new Map(members.flatMap(({ memberId, partitions }) => partitions.map((partition) => [partition, memberId])));
}
