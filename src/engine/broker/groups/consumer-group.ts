import type { Chart } from '../../kernel/chart.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { emptyMap, mapDelete, mapGet, mapSet, mapValues, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { PartitionId, Uuid } from '../../kernel/units.ts';

/**
 * ConsumerGroup.ConsumerGroupState. `Assigning`: the target assignment is older than the group. `Reconciling`: some member has not come to it yet. Nobody has to stop
 * for any of them.
 */
export type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

export const CONSUMER_GROUP_CHART: Chart<ConsumerGroupState> = {
  initial: 'Empty',
  states: {
    Empty: { on: { RECONCILING: 'Reconciling', STABLE: 'Stable' } },
    Assigning: { on: { RECONCILING: 'Reconciling', STABLE: 'Stable', EMPTY: 'Empty' } },
    Reconciling: { on: { ASSIGNING: 'Assigning', STABLE: 'Stable', EMPTY: 'Empty' } },
    Stable: { on: { ASSIGNING: 'Assigning', RECONCILING: 'Reconciling', EMPTY: 'Empty' } },
  },
};

/**
 * MemberState: how far a member is on its way to the target assignment. It first gives up what it shall not have any more (`UNREVOKED_PARTITIONS`), then gets what
 * it shall have, as far as others have given that up (`UNRELEASED_PARTITIONS`).
 */
export type ConsumerMemberState = 'STABLE' | 'UNREVOKED_PARTITIONS' | 'UNRELEASED_PARTITIONS';

export const CONSUMER_MEMBER_CHART: Chart<ConsumerMemberState> = {
  initial: 'STABLE',
  states: {
    STABLE: {
      on: {
        STABLE: 'STABLE',
        UNREVOKED_PARTITIONS: 'UNREVOKED_PARTITIONS',
        UNRELEASED_PARTITIONS: 'UNRELEASED_PARTITIONS',
      },
    },
    UNREVOKED_PARTITIONS: {
      on: {
        STABLE: 'STABLE',
        UNREVOKED_PARTITIONS: 'UNREVOKED_PARTITIONS',
        UNRELEASED_PARTITIONS: 'UNRELEASED_PARTITIONS',
      },
    },
    UNRELEASED_PARTITIONS: {
      on: {
        STABLE: 'STABLE',
        UNREVOKED_PARTITIONS: 'UNREVOKED_PARTITIONS',
        UNRELEASED_PARTITIONS: 'UNRELEASED_PARTITIONS',
      },
    },
  },
};

/** Partitions as `<topic id>:<partition>`, in order of topic and partition. */
export type AssignedKeys = readonly string[];

/** A group of the next generation protocol (KIP-848): the coordinator assigns, and each member comes to its part of the assignment by itself. */
export interface ConsumerGroup {
  readonly groupId: string;
  /** Of `__consumer_offsets`. */
  readonly partition: PartitionId;
  /** Rises with each change of members, subscriptions or topics. */
  readonly groupEpoch: number;
  /** The group epoch that `targetAssignment` was made for. */
  readonly assignmentEpoch: number;
  readonly members: PersistentMap<ConsumerMember>;
  /** Member ids by `group.instance.id`. */
  readonly staticMembers: PersistentMap<string>;
  /** Topics that members subscribe to and that exist, by name. */
  readonly topics: readonly SubscribedTopic[];
  /** By member id. */
  readonly targetAssignment: PersistentMap<AssignedKeys>;
  /** Who has each partition, or has yet to give it up. */
  readonly owners: PersistentMap<string>;
}

export interface SubscribedTopic {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partitionCount: number;
}

/** ConsumerGroupMember. */
export interface ConsumerMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly subscribedTopics: readonly string[];
  /** The assignor that it would like; null for any. */
  readonly serverAssignor: string | null;
  readonly state: ConsumerMemberState;
  /** The epoch of the assignment that it has come to; -2 for a static member that is away for a moment. */
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly assigned: AssignedKeys;
  /** What it has to give up before it goes on. */
  readonly revoking: AssignedKeys;
}

export const AWAY_EPOCH = -2;

export function newConsumerGroup(groupId: string, partition: PartitionId): ConsumerGroup {
  return {
    groupId,
    partition,
    groupEpoch: 0,
    assignmentEpoch: 0,
    members: emptyMap(),
    staticMembers: emptyMap(),
    topics: [],
    targetAssignment: emptyMap(),
    owners: emptyMap(),
  };
}

export function newConsumerMember(memberId: string): ConsumerMember {
  return {
    memberId,
    instanceId: null,
    rackId: null,
    clientId: '',
    clientHost: '',
    rebalanceTimeoutMs: -1,
    subscribedTopics: [],
    serverAssignor: null,
    state: CONSUMER_MEMBER_CHART.initial,
    memberEpoch: 0,
    previousMemberEpoch: -1,
    assigned: [],
    revoking: [],
  };
}

/** A member in its new form; who has which partition follows. */
export function putConsumerMember(group: Mutable<ConsumerGroup>, member: ConsumerMember): void {
  release(group, mapGet(group.members, member.memberId));
  for (const key of [...member.assigned, ...member.revoking]) group.owners = mapSet(group.owners, key, member.memberId);
  group.members = mapSet(group.members, member.memberId, member);
  if (member.instanceId !== null) group.staticMembers = mapSet(group.staticMembers, member.instanceId, member.memberId);
}

export function removeConsumerMember(group: Mutable<ConsumerGroup>, memberId: string): void {
  const member = mapGet(group.members, memberId);
  release(group, member);
  group.members = mapDelete(group.members, memberId);
  group.targetAssignment = mapDelete(group.targetAssignment, memberId);
  const { instanceId = null } = member ?? {};
  if (instanceId !== null && mapGet(group.staticMembers, instanceId) === memberId)
    group.staticMembers = mapDelete(group.staticMembers, instanceId);
}

function release(group: Mutable<ConsumerGroup>, member: ConsumerMember | undefined): void {
  if (member === undefined) return;
  for (const key of [...member.assigned, ...member.revoking])
    if (mapGet(group.owners, key) === member.memberId) group.owners = mapDelete(group.owners, key);
}

export function isReconciled({ state, memberEpoch }: ConsumerMember, assignmentEpoch: number): boolean {
  return state === 'STABLE' && memberEpoch === assignmentEpoch;
}

/** ConsumerGroup.maybeUpdateGroupState: where the group stands follows from its epochs and members. */
export function consumerGroupState(group: ConsumerGroup): ConsumerGroupState {
  if (group.members.size === 0) return 'Empty';
  if (group.groupEpoch > group.assignmentEpoch) return 'Assigning';
  return mapValues(group.members).every((member) => isReconciled(member, group.assignmentEpoch))
    ? 'Stable'
    : 'Reconciling';
}

export function assignedKey(topicId: Uuid, partition: PartitionId): string {
  return `${topicId}:${partition}`;
}

export function readAssignedKey(key: string): { readonly topicId: Uuid; readonly partition: PartitionId } {
  const at = key.indexOf(':');
  return { topicId: key.slice(0, at), partition: Number(key.slice(at + 1)) };
}

/** As requests, answers and records have them: topic by topic. */
export function byTopicId(
  keys: AssignedKeys,
): { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[] {
  const topics = new Map<Uuid, PartitionId[]>();
  for (const key of keys) {
    const { topicId, partition } = readAssignedKey(key);
    const partitions = topics.get(topicId);
    if (partitions === undefined) topics.set(topicId, [partition]);
    else partitions.push(partition);
  }
  return [...topics].map(([topicId, partitions]) => ({ topicId, partitions }));
}

export function keysOf(
  topics: readonly { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[],
): AssignedKeys {
  return topics.flatMap(({ topicId, partitions }) => partitions.map((partition) => assignedKey(topicId, partition)));
}

/** `orders-0`, ... where the group knows the topic's name. */
export function namesOf(group: ConsumerGroup, keys: AssignedKeys): readonly string[] {
  return keys.flatMap((key) => {
    const { topicId, partition } = readAssignedKey(key);
    const known = group.topics.find((topic) => topic.topicId === topicId);
    return known === undefined ? [] : [`${known.topic}-${partition}`];
  });
}
