import { assert } from '../../kernel/assert.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import {
  emptyMap,
  mapDelete,
  mapGet,
  mapHas,
  mapKeys,
  mapLeast,
  mapSet,
  mapValues,
  type PersistentMap,
} from '../../kernel/persistent-map.ts';
import type { EpochMs, Offset, PartitionId } from '../../kernel/units.ts';
import { GROUP_CHART, type GroupState } from './charts.ts';

/** GroupMetadata: one group with its members and what it has committed. */
export interface Group {
  readonly groupId: string;
  /** Of `__consumer_offsets`, where it is kept. */
  readonly partition: PartitionId;
  readonly state: GroupState;
  /** When it came into this state; -1 for a group whose record does not say (Kafka before 2.1). */
  readonly stateSinceMs: EpochMs;
  /** 0 before the first rebalance is complete. */
  readonly generationId: number;
  /** `consumer` for consumers; null as long as the group only keeps offsets. */
  readonly protocolType: string | null;
  /** The assignor that the members agreed upon. */
  readonly protocolName: string | null;
  /** The member that assigns. */
  readonly leaderId: string | null;
  readonly members: PersistentMap<GroupMember>;
  /** Member ids by `group.instance.id` (KIP-345). */
  readonly staticMembers: PersistentMap<string>;
  /** Ids that were handed out and not joined with yet (KIP-394). */
  readonly pendingMembers: PersistentMap<true>;
  /** How many members support each protocol. */
  readonly supportedProtocols: Readonly<Record<string, number>>;
  readonly awaitingJoinCount: number;
  /** Members that have yet to ask for their assignment in this generation. */
  readonly pendingSyncCount: number;
  /** While an empty group waits for its first members. */
  readonly initialDelay: InitialDelay | null;
  /** Somebody came while an empty group waited: it waits once more. */
  readonly newMemberAdded: boolean;
  /** Topics that some member is subscribed to; null when nobody can say. */
  readonly subscribedTopics: readonly string[] | null;
  /** By `topic-partition`. */
  readonly offsets: PersistentMap<StoredOffset>;
  /** Written, but not committed to the log yet, by `topic-partition`. */
  readonly pendingOffsets: PersistentMap<CommittedOffset>;
  /** Of open transactions: by producer id, then by `topic-partition`. */
  readonly pendingTxnOffsets: PersistentMap<PersistentMap<StoredOffset>>;
}

/** InitialDelayedJoin: how long this wait lasts, and what is left of the rebalance timeout behind it. */
export interface InitialDelay {
  readonly delayMs: number;
  readonly remainingMs: number;
}

/** MemberMetadata. */
export interface GroupMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** In order of preference. */
  readonly protocols: readonly MemberProtocol[];
  readonly assignment: Uint8Array;
  /** Its JoinGroup, or SyncGroup, that waits for an answer. */
  readonly join: ParkedRequest | null;
  readonly sync: ParkedRequest | null;
  /** It has not asked for its assignment in this generation. */
  readonly pendingSync: boolean;
  /** It has not been told that it is a member yet. */
  readonly isNew: boolean;
}

export interface MemberProtocol {
  readonly name: string;
  /** For consumers the subscription. */
  readonly metadata: Uint8Array;
}

export interface ParkedRequest {
  readonly requestId: number;
  readonly version: number;
}

/** OffsetAndMetadata of one partition. */
export interface CommittedOffset {
  readonly topic: string;
  readonly partition: PartitionId;
  /** The next one to read. */
  readonly offset: Offset;
  /** -1 when the client did not say. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly commitTimestampMs: EpochMs;
  /** Only of old clients that chose a time of their own; -1 without. */
  readonly expireTimestampMs: EpochMs;
}

/** With the place of its record in `__consumer_offsets`, by which the later one is told; -1 while it is being written. */
export interface StoredOffset extends CommittedOffset {
  readonly appendedBatchOffset: Offset;
}

export const NO_ASSIGNMENT = new Uint8Array(0);

export function newGroup(groupId: string, partition: PartitionId, nowMs: EpochMs): Group {
  return {
    groupId,
    partition,
    state: GROUP_CHART.initial,
    stateSinceMs: nowMs,
    generationId: 0,
    protocolType: null,
    protocolName: null,
    leaderId: null,
    members: emptyMap(),
    staticMembers: emptyMap(),
    pendingMembers: emptyMap(),
    supportedProtocols: {},
    awaitingJoinCount: 0,
    pendingSyncCount: 0,
    initialDelay: null,
    newMemberAdded: false,
    subscribedTopics: null,
    offsets: emptyMap(),
    pendingOffsets: emptyMap(),
    pendingTxnOffsets: emptyMap(),
  };
}

/** A copy to change before anybody sees it. */
export function copyGroup(group: Group): Mutable<Group> {
  return {
    groupId: group.groupId,
    partition: group.partition,
    state: group.state,
    stateSinceMs: group.stateSinceMs,
    generationId: group.generationId,
    protocolType: group.protocolType,
    protocolName: group.protocolName,
    leaderId: group.leaderId,
    members: group.members,
    staticMembers: group.staticMembers,
    pendingMembers: group.pendingMembers,
    supportedProtocols: group.supportedProtocols,
    awaitingJoinCount: group.awaitingJoinCount,
    pendingSyncCount: group.pendingSyncCount,
    initialDelay: group.initialDelay,
    newMemberAdded: group.newMemberAdded,
    subscribedTopics: group.subscribedTopics,
    offsets: group.offsets,
    pendingOffsets: group.pendingOffsets,
    pendingTxnOffsets: group.pendingTxnOffsets,
  };
}

export function findMember(group: Group, memberId: string): GroupMember | null {
  return mapGet(group.members, memberId) ?? null;
}

export function membersOf(group: Group): readonly GroupMember[] {
  return mapValues(group.members);
}

/** Adds a member, or gives it its new form; counts and the list of static members follow (GroupMetadata.add, updateMember). */
export function putMember(group: Mutable<Group>, member: GroupMember): void {
  const before = findMember(group, member.memberId);
  if (before === null) {
    group.pendingMembers = mapDelete(group.pendingMembers, member.memberId);
    if (member.groupInstanceId !== null)
      group.staticMembers = mapSet(group.staticMembers, member.groupInstanceId, member.memberId);
    group.leaderId ??= member.memberId;
  }
  count(group, before, -1);
  count(group, member, 1);
  group.members = mapSet(group.members, member.memberId, member);
}

/** GroupMetadata.remove, for several at once: when the leader is among them, the first who is left becomes leader. */
export function removeMembers(group: Mutable<Group>, memberIds: readonly string[]): void {
  for (const memberId of memberIds) {
    const member = findMember(group, memberId);
    group.pendingMembers = mapDelete(group.pendingMembers, memberId);
    if (member === null) continue;
    count(group, member, -1);
    group.members = mapDelete(group.members, memberId);
    if (member.groupInstanceId !== null) group.staticMembers = mapDelete(group.staticMembers, member.groupInstanceId);
  }
  if (group.leaderId !== null && !mapHas(group.members, group.leaderId))
    group.leaderId = mapKeys(group.members)[0] ?? null;
}

function count(group: Mutable<Group>, member: GroupMember | null, by: 1 | -1): void {
  if (member === null) return;
  if (member.join !== null) group.awaitingJoinCount += by;
  if (member.pendingSync) group.pendingSyncCount += by;
  const supported = { ...group.supportedProtocols };
  for (const { name } of member.protocols) {
    const left = (supported[name] ?? 0) + by;
    if (left === 0) delete supported[name];
    else supported[name] = left;
  }
  group.supportedProtocols = supported;
}

export function hasAllMembersJoined(group: Group): boolean {
  return group.members.size === group.awaitingJoinCount && group.pendingMembers.size === 0;
}

/** The longest that any member may take to come back. */
export function rebalanceTimeoutMs(group: Group): number {
  return group.members.size === 0 ? 0 : -mapLeast(group.members, (member) => -member.rebalanceTimeoutMs);
}

/** Whether a member with these protocols fits in: some protocol must be everybody's. */
export function supportsProtocols(group: Group, protocolType: string, protocols: readonly MemberProtocol[]): boolean {
  if (group.state === 'Empty') return protocolType !== '' && protocols.length > 0;
  return (
    group.protocolType === protocolType &&
    protocols.some(({ name }) => group.supportedProtocols[name] === group.members.size)
  );
}

/** Each member votes for the first protocol on its list that all support; most votes win, in a tie the first that was voted for. */
export function selectProtocol(group: Group): string {
  const votes = new Map<string, number>();
  for (const member of membersOf(group)) {
    const choice = member.protocols.find(({ name }) => group.supportedProtocols[name] === group.members.size);
    assert(choice !== undefined, 'a protocol that all members support');
    votes.set(choice.name, (votes.get(choice.name) ?? 0) + 1);
  }
  let chosen = '';
  for (const [name, votesFor] of votes) if (chosen === '' || votesFor > (votes.get(chosen) ?? 0)) chosen = name;
  return chosen;
}

/** What the member said beside a protocol; the group's, that is, when there is one. */
export function protocolMetadata(member: GroupMember, protocolName: string | null): Uint8Array {
  return member.protocols.find(({ name }) => name === protocolName)?.metadata ?? NO_ASSIGNMENT;
}

export function hasOffsets(group: Group): boolean {
  return group.offsets.size > 0 || group.pendingOffsets.size > 0 || group.pendingTxnOffsets.size > 0;
}
