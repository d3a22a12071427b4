import type { TransitionTable } from '../../kernel/transition-table.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { emptyMap, mapDelete, mapGet, mapSet, mapValues, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { PartitionId, Uuid } from '../../kernel/units.ts';
import type { ConsumerGroupMemberMetadataValueClassicMemberMetadata } from '../../protocol/generated/consumer-group-member-metadata-value.ts';

/**
 * The state of a KIP-848 group (ConsumerGroup.ConsumerGroupState). `Assigning` means that the target assignment is out
 * of date, and `Reconciling` that some member has not reached it. Members keep consuming in every state.
 */
export type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

export const CONSUMER_GROUP_TRANSITIONS: TransitionTable<ConsumerGroupState> = {
  initial: 'Empty',
  states: {
    Empty: { on: { RECONCILING: 'Reconciling', STABLE: 'Stable' } },
    Assigning: { on: { RECONCILING: 'Reconciling', STABLE: 'Stable', EMPTY: 'Empty' } },
    Reconciling: { on: { ASSIGNING: 'Assigning', STABLE: 'Stable', EMPTY: 'Empty' } },
    Stable: { on: { ASSIGNING: 'Assigning', RECONCILING: 'Reconciling', EMPTY: 'Empty' } },
  },
};

/**
 * A member's progress towards the target assignment (MemberState). It first revokes the partitions that it loses
 * (`UNREVOKED_PARTITIONS`), then waits for other members to release those that it gains (`UNRELEASED_PARTITIONS`).
 */
export type ConsumerMemberState = 'STABLE' | 'UNREVOKED_PARTITIONS' | 'UNRELEASED_PARTITIONS';

export const CONSUMER_MEMBER_TRANSITIONS: TransitionTable<ConsumerMemberState> = {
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

/**
 * A group that uses the consumer protocol (KIP-848). The coordinator computes the assignment, and each member converges
 * on it independently.
 */
export interface ConsumerGroup {
  readonly groupId: string;
  /** The partition of `__consumer_offsets` that stores the group. */
  readonly partition: PartitionId;
  /** Increases whenever the members, subscriptions or topics change. */
  readonly groupEpoch: number;
  /** The group epoch for which `targetAssignment` was computed. */
  readonly assignmentEpoch: number;
  readonly members: PersistentMap<ConsumerMember>;
  /** Member ids by `group.instance.id`. */
  readonly staticMembers: PersistentMap<string>;
  /** The subscribed topics that exist, sorted by name. */
  readonly topics: readonly SubscribedTopic[];
  /** The partitions assigned to each member id. */
  readonly targetAssignment: PersistentMap<AssignedKeys>;
  /** Maps each partition to the member that owns it or has yet to revoke it. */
  readonly owners: PersistentMap<string>;
  /** The classic members that were told to rejoin, and whose timeout for that is running. This is not stored. */
  readonly awaitedJoins: PersistentMap<true>;
}

export interface SubscribedTopic {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partitionCount: number;
}

/** A member of a KIP-848 group (ConsumerGroupMember). */
export interface ConsumerMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly subscribedTopics: readonly string[];
  /** The member also subscribes to the topics that match this expression, unless it is empty. */
  readonly subscribedRegex: string;
  /** The preferred assignor, or null for no preference. */
  readonly serverAssignor: string | null;
  readonly state: ConsumerMemberState;
  /** The assignment epoch that the member has reached, or -2 for a static member that left temporarily. */
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly assigned: AssignedKeys;
  /** The partitions that the member must revoke before it can advance. */
  readonly revoking: AssignedKeys;
  /** The epoch in which the member received each partition of `assigned` and `revoking` (KIP-1251). */
  readonly assignmentEpochs: Readonly<Record<string, number>>;
  /** This is set for a member that uses the classic protocol. */
  readonly classic: ConsumerGroupMemberMetadataValueClassicMemberMetadata | null;
}

export const STATIC_LEAVE_EPOCH = -2;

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
    awaitedJoins: emptyMap(),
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
    subscribedRegex: '',
    serverAssignor: null,
    state: CONSUMER_MEMBER_TRANSITIONS.initial,
    memberEpoch: 0,
    previousMemberEpoch: -1,
    assigned: [],
    revoking: [],
    assignmentEpochs: {},
    classic: null,
  };
}

/** Stores a member and updates the partition owners. */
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
  group.awaitedJoins = mapDelete(group.awaitedJoins, memberId);
  group.targetAssignment = mapDelete(group.targetAssignment, memberId);
}

/** Frees a member's partitions and its instance id. */
function release(group: Mutable<ConsumerGroup>, member: ConsumerMember | undefined): void {
  if (member === undefined) return;
  const { memberId, instanceId } = member;
  if (instanceId !== null && mapGet(group.staticMembers, instanceId) === memberId)
    group.staticMembers = mapDelete(group.staticMembers, instanceId);
  for (const key of [...member.assigned, ...member.revoking])
    if (mapGet(group.owners, key) === member.memberId) group.owners = mapDelete(group.owners, key);
}

export function isReconciled({ state, memberEpoch }: ConsumerMember, assignmentEpoch: number): boolean {
  return state === 'STABLE' && memberEpoch === assignmentEpoch;
}

/** Derives the group's state from its epochs and members (ConsumerGroup.maybeUpdateGroupState). */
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

function readAssignedKey(key: string): { readonly topicId: Uuid; readonly partition: PartitionId } {
  const at = key.indexOf(':');
  return { topicId: key.slice(0, at), partition: Number(key.slice(at + 1)) };
}

/** Groups partitions by topic id, as requests, responses and records do. */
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

/** Returns names such as `orders-0`, omitting topics that the group does not know. */
export function namesOf(group: ConsumerGroup, keys: AssignedKeys): readonly string[] {
  return keys.flatMap((key) => {
    const { topicId, partition } = readAssignedKey(key);
    const known = group.topics.find((topic) => topic.topicId === topicId);
    return known === undefined ? [] : [`${known.topic}-${partition}`];
  });
}

/** Returns the member that holds an instance id. */
export function holderOf(
  { staticMembers, members }: ConsumerGroup,
  instanceId: string | null,
): ConsumerMember | undefined {
  return instanceId === null ? undefined : mapGet(members, mapGet(staticMembers, instanceId) ?? '');
}

/** Returns assignment epochs that have the same value for all partitions. */
export function assignedInEpoch(keys: AssignedKeys, epoch: number): ConsumerMember['assignmentEpochs'] {
  return Object.fromEntries(keys.map((key) => [key, epoch]));
}
