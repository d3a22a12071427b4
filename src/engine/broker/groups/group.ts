import { assert } from '../../kernel/assert.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import {
  emptyMap,
  mapDelete,
  mapGet,
  mapHas,
  mapKeys,
  mapMin,
  mapSet,
  mapValues,
  type PersistentMap,
} from '../../kernel/persistent-map.ts';
import type { EpochMs, Offset, PartitionId } from '../../kernel/units.ts';
import { GROUP_TRANSITIONS, type GroupState } from './transitions.ts';
import type { ConsumerGroup } from './consumer-group.ts';

/** A group with its members and committed offsets (GroupMetadata). */
export interface Group {
  readonly groupId: string;
  /** The partition of `__consumer_offsets` that stores the group. */
  readonly partition: PartitionId;
  /** The membership under the consumer protocol (KIP-848). While it is set, the classic fields are those of a new group. */
  readonly consumer: ConsumerGroup | null;
  readonly state: GroupState;
  /** The time of the last state change, or -1 if the group's record predates Kafka 2.1. */
  readonly stateSinceMs: EpochMs;
  /** This is 0 until the first rebalance completes. */
  readonly generationId: number;
  /** This is `consumer` for consumer groups, and null while the group only stores offsets. */
  readonly protocolType: string | null;
  /** The assignor that the members agreed upon. */
  readonly protocolName: string | null;
  /** The member that computes the assignment. */
  readonly leaderId: string | null;
  readonly members: PersistentMap<GroupMember>;
  /** Member ids by `group.instance.id` (KIP-345). */
  readonly staticMembers: PersistentMap<string>;
  /** The member ids that were issued but have not been used to join yet (KIP-394). */
  readonly pendingMembers: PersistentMap<true>;
  /** How many members support each protocol. */
  readonly supportedProtocols: Readonly<Record<string, number>>;
  readonly awaitingJoinCount: number;
  /** The number of members that have not sent SyncGroup in this generation. */
  readonly pendingSyncCount: number;
  /** Set while a previously empty group waits for its first members. */
  readonly initialDelay: InitialDelay | null;
  /** Whether a member joined during the initial delay, which extends the delay. */
  readonly newMemberAdded: boolean;
  /** The union of the members' subscriptions, or null if it is unknown. */
  readonly subscribedTopics: readonly string[] | null;
  /** The entries are keyed by `topic-partition`. */
  readonly offsets: PersistentMap<StoredOffset>;
  /** The offsets that are appended but not yet replicated, keyed by `topic-partition`. */
  readonly pendingOffsets: PersistentMap<CommittedOffset>;
  /** The offsets of open transactions, keyed by producer id and then by `topic-partition`. */
  readonly pendingTxnOffsets: PersistentMap<PersistentMap<StoredOffset>>;
}

/** The length of the current initial delay and the rebalance time that remains after it (InitialDelayedJoin). */
export interface InitialDelay {
  readonly delayMs: number;
  readonly remainingMs: number;
}

/** A member of a classic group (MemberMetadata). */
export interface GroupMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** The supported protocols in order of preference. */
  readonly protocols: readonly MemberProtocol[];
  readonly assignment: Uint8Array;
  /** The member's JoinGroup and SyncGroup requests that are waiting for a response. */
  readonly join: ParkedRequest | null;
  readonly sync: ParkedRequest | null;
  /** Whether the member has yet to send SyncGroup in this generation. */
  readonly pendingSync: boolean;
  /** Whether the member has yet to receive its first JoinGroup response. */
  readonly isNew: boolean;
}

export interface MemberProtocol {
  readonly name: string;
  /** For a consumer, this is its subscription. */
  readonly metadata: Uint8Array;
}

export interface ParkedRequest {
  readonly requestId: number;
  readonly version: number;
}

/** The committed offset of one partition (OffsetAndMetadata). */
export interface CommittedOffset {
  readonly topic: string;
  readonly partition: PartitionId;
  /** The next offset to read. */
  readonly offset: Offset;
  /** This is -1 if the client did not provide an epoch. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly commitTimestampMs: EpochMs;
  /** The expiry time chosen by an old client, or -1. */
  readonly expireTimestampMs: EpochMs;
}

/** A committed offset with the log position of its batch. Of two commits, the later one in the log wins. */
export interface StoredOffset extends CommittedOffset {
  readonly appendedBatchOffset: Offset;
}

export const NO_ASSIGNMENT = new Uint8Array(0);

export function newGroup(groupId: string, partition: PartitionId, nowMs: EpochMs): Group {
  return {
    groupId,
    partition,
    consumer: null,
    state: GROUP_TRANSITIONS.initial,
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

/** Returns a shallow mutable copy. Modify it only before it is shared. */
export function copyGroup(group: Group): Mutable<Group> {
  return {
    groupId: group.groupId,
    partition: group.partition,
    consumer: group.consumer,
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

/**
 * Adds or updates a member and maintains the counters and the static member index (GroupMetadata.add, updateMember).
 */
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

/** Removes members (GroupMetadata.remove). If the leader is among them, the first remaining member becomes leader. */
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
  const supported = new Map(Object.entries(group.supportedProtocols));
  // A member that lists a protocol twice counts once.
  for (const name of new Set(member.protocols.map((protocol) => protocol.name))) {
    const left = (supported.get(name) ?? 0) + by;
    if (left === 0) supported.delete(name);
    else supported.set(name, left);
  }
  group.supportedProtocols = Object.fromEntries(supported);
}

export function hasAllMembersJoined(group: Group): boolean {
  return group.members.size === group.awaitingJoinCount && group.pendingMembers.size === 0;
}

/** Returns the largest rebalance timeout of any member. */
export function rebalanceTimeoutMs(group: Group): number {
  return group.members.size === 0 ? 0 : -mapMin(group.members, (member) => -member.rebalanceTimeoutMs);
}

/** Returns whether a joining member has a protocol in common with all current members. */
export function supportsProtocols(group: Group, protocolType: string, protocols: readonly MemberProtocol[]): boolean {
  if (group.state === 'Empty') return protocolType !== '' && protocols.length > 0;
  return (
    group.protocolType === protocolType &&
    protocols.some(({ name }) => (group.supportedProtocols[name] ?? 0) === group.members.size)
  );
}

/**
 * Selects the protocol by vote. Each member votes for its first protocol that all members support, and a tie goes to
 * the one voted for first.
 */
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

/** Returns the metadata that the member sent for a protocol, or empty bytes if there is none. */
export function protocolMetadata(member: GroupMember, protocolName: string | null): Uint8Array {
  return member.protocols.find(({ name }) => name === protocolName)?.metadata ?? NO_ASSIGNMENT;
}

export function hasOffsets(group: Group): boolean {
  return group.offsets.size > 0 || group.pendingOffsets.size > 0 || group.pendingTxnOffsets.size > 0;
}

/** Returns whether a group of either protocol is in the state Empty. */
export function isEmptyGroup({ consumer, state }: Group): boolean {
  return consumer === null ? state === 'Empty' : consumer.members.size === 0;
}

/** Replaces everything but the group's offsets, which outlive a change of protocol. */
export function replaceMembership(group: Mutable<Group>, from: Group): void {
  const { offsets, pendingOffsets, pendingTxnOffsets } = group;
  Object.assign(group, from, { offsets, pendingOffsets, pendingTxnOffsets });
}
