import { assert } from '../../kernel/assert.ts';
import { mapGet, mapHas, mapSet } from '../../kernel/persistent-map.ts';
import { randomUuid } from '../../kernel/random.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { acceptJoin, rejectJoin } from './group-responses.ts';
import {
  findMember,
  NO_ASSIGNMENT,
  putMember,
  removeMembers,
  supportsProtocols,
  type GroupMember,
  type MemberProtocol,
  type ParkedRequest,
  isEmptyGroup,
} from '../groups/group.ts';
import {
  changeGroup,
  findGroup,
  groupError,
  setGroupTimer,
  traceGroup,
  type GroupWork,
  groupOrNew,
} from './group-work.ts';
import { memberError, type Join, FIRST_VERSION_WITH_KNOWN_IDS } from './member-checks.ts';
import { maybePrepareRebalance, tryCompleteJoin } from './rebalance.ts';
import { replaceStaticMember } from './static-members.ts';
import type { RebalanceReason } from '../groups/trace.ts';
import { downgradeEmptyGroup } from './convert-group.ts';
import { joinConsumerGroup } from './classic-members.ts';
import { changeConsumerGroup } from './store-consumer-group.ts';
import { findShareGroup } from '../shares/share-state.ts';
import { sameElements } from '../../kernel/order.ts';
import { memberName } from '../state/member-names.ts';

const UNKNOWN_MEMBER = '';
/**
 * A new member cannot send heartbeats while its JoinGroup is pending, so it must retry after this timeout
 * (NewMemberJoinTimeoutMs).
 */
const NEW_MEMBER_JOIN_TIMEOUT_MS = 5 * 60 * 1000;

/** The reason that ConsumerCoordinator sends when it rejoins after revoking partitions. */
const REJOIN_AFTER_REVOKE_REASON = 'need to revoke partitions and re-join';

/**
 * Handles JoinGroup, delaying the response until the next generation if a rebalance is needed
 * (GroupCoordinator.handleJoinGroup).
 */
export function onJoinGroup(
  state: BrokerState,
  {
    requestId,
    frame,
    clientHost,
  }: { readonly requestId: number; readonly frame: RequestFrameOf<'JoinGroup'>; readonly clientHost: string },
  scope: BrokerScope,
): BrokerState {
  const { body, version, clientId } = frame;
  const { groupId, memberId, sessionTimeoutMs } = body;
  const request: ParkedRequest = { requestId, version };
  const { groups: config } = state.config;
  const isTimeoutValid =
    sessionTimeoutMs >= config.minSessionTimeoutMs && sessionTimeoutMs <= config.maxSessionTimeoutMs;
  const error =
    groupError(state, groupId) ??
    (isTimeoutValid ? null : 'INVALID_SESSION_TIMEOUT') ??
    (findShareGroup(state, groupId) === null ? null : 'INCONSISTENT_GROUP_PROTOCOL');
  const known = findGroup(state, groupId);
  if (error !== null || (known === null && memberId !== UNKNOWN_MEMBER)) {
    rejectJoin(
      request,
      error === 'INCONSISTENT_GROUP_PROTOCOL' ? UNKNOWN_MEMBER : memberId,
      error ?? 'UNKNOWN_MEMBER_ID',
      scope,
    );
    return state;
  }
  const group = groupOrNew(state, groupId, scope.context.nowMs);
  const { groupInstanceId, protocolType, protocols, reason } = body;
  const join: Join = {
    request,
    memberId,
    groupInstanceId,
    clientId,
    clientHost: `/${clientHost}`,
    // Version 0 has no rebalance timeout.
    rebalanceTimeoutMs: version === 0 ? sessionTimeoutMs : body.rebalanceTimeoutMs,
    sessionTimeoutMs,
    protocolType,
    protocols,
    reason,
  };
  if (group.consumer !== null && !isEmptyGroup(group))
    return changeConsumerGroup(state, groupId, scope, (work) => joinConsumerGroup(work, join));
  return changeGroup(state, group, scope, (work) => {
    if (group.consumer !== null && memberId !== UNKNOWN_MEMBER)
      return rejectJoin(request, memberId, 'UNKNOWN_MEMBER_ID', scope);
    if (group.consumer !== null) downgradeEmptyGroup(work, group.consumer);
    if (!canAcceptMember(work, memberId)) {
      removeMembers(work.group, [memberId]);
      rejectJoin(request, UNKNOWN_MEMBER, 'GROUP_MAX_SIZE_REACHED', scope);
    } else if (memberId === UNKNOWN_MEMBER) joinAsNewMember(work, join);
    else joinAsKnownMember(work, join);
    tryCompleteJoin(work);
  });
}

/**
 * Returns whether the group size allows the member. During a rebalance, only members that have rejoined count
 * (GroupCoordinator.acceptJoiningMember).
 */
function canAcceptMember({ group, state }: GroupWork, memberId: string): boolean {
  const { maxSize } = state.config.groups;
  const member = findMember(group, memberId);
  if (group.state === 'Empty' || group.state === 'Dead') return true;
  if (group.state === 'PreparingRebalance')
    return (member !== null && member.join !== null) || group.awaitingJoinCount < maxSize;
  return member !== null || group.members.size < maxSize;
}

/**
 * Issues an id to a new member. A dynamic member must rejoin with it, so that a lost response leaves no orphaned member
 * (KIP-394).
 */
function joinAsNewMember(work: GroupWork, join: Join): void {
  const { group, scope } = work;
  if (!supportsProtocols(group, join.protocolType, join.protocols))
    return rejectJoin(join.request, UNKNOWN_MEMBER, 'INCONSISTENT_GROUP_PROTOCOL', scope);
  const memberId = `${join.groupInstanceId ?? join.clientId}-${uuidText(scope)}`;
  if (join.groupInstanceId !== null) {
    const oldMemberId = mapGet(group.staticMembers, join.groupInstanceId);
    if (oldMemberId === undefined) addMember(work, { ...join, memberId });
    else replaceStaticMember(work, { ...join, memberId }, { groupInstanceId: join.groupInstanceId, oldMemberId });
  } else if (join.request.version >= FIRST_VERSION_WITH_KNOWN_IDS) {
    group.pendingMembers = mapSet(group.pendingMembers, memberId, true);
    setGroupTimer(scope, { timer: 'session', groupId: group.groupId, memberId }, join.sessionTimeoutMs);
    rejectJoin(join.request, memberId, 'MEMBER_ID_REQUIRED', scope);
  } else addMember(work, { ...join, memberId });
}

/** Returns a random UUID in the format of java.util.UUID. */
function uuidText(scope: BrokerScope): string {
  const hex = randomUuid(() => scope.context.draw('member-id'));
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

/** Adds a member and triggers a rebalance (addMemberAndRebalance). */
function addMember(work: GroupWork, join: Join): void {
  const { group, scope, state } = work;
  const { memberId } = join;
  const clientId = memberName(state, join);
  const { groupId } = group;
  if (group.state === 'PreparingRebalance' && group.generationId === 0) group.newMemberAdded = true;
  if (group.members.size === 0) group.protocolType = join.protocolType;
  putMember(group, newMember(join));
  setGroupTimer(scope, { timer: 'session', groupId, memberId }, NEW_MEMBER_JOIN_TIMEOUT_MS);
  traceGroup(work, { type: 'GroupMemberAdded', brokerId: state.identity.brokerId, groupId, memberId, clientId });
  maybePrepareRebalance(work, { reason: 'memberJoined', memberId, clientId });
}

function newMember(join: Join): GroupMember {
  return {
    memberId: join.memberId,
    groupInstanceId: join.groupInstanceId,
    clientId: join.clientId,
    clientHost: join.clientHost,
    rebalanceTimeoutMs: join.rebalanceTimeoutMs,
    sessionTimeoutMs: join.sessionTimeoutMs,
    protocols: join.protocols,
    assignment: NO_ASSIGNMENT,
    join: join.request,
    sync: null,
    pendingSync: false,
    isNew: true,
  };
}

/**
 * Handles a join with a member id (doCurrentMemberJoinGroup). A pending member is added, and an existing one rejoins or
 * receives the current generation again.
 */
function joinAsKnownMember(work: GroupWork, join: Join): void {
  const { group, scope } = work;
  const { memberId, request, protocols } = join;
  if (!supportsProtocols(group, join.protocolType, protocols))
    return rejectJoin(request, memberId, 'INCONSISTENT_GROUP_PROTOCOL', scope);
  if (mapHas(group.pendingMembers, memberId))
    // Kafka throws an IllegalStateException if the id of a dynamic member comes back with an instance id.
    return join.groupInstanceId === null
      ? addMember(work, join)
      : rejectJoin(request, UNKNOWN_MEMBER, 'UNKNOWN_SERVER_ERROR', scope);
  const error = memberError(group, join);
  if (error !== null) return rejectJoin(request, memberId, error, scope);
  const member = findMember(group, memberId);
  assert(member !== null, 'a member that was just found');
  switch (group.state) {
    case 'PreparingRebalance':
      return rejoin(work, member, join, 'memberRejoined');
    case 'CompletingRebalance':
      return sameProtocols(member.protocols, protocols)
        ? acceptJoin(group, { request, memberId }, scope)
        : rejoin(work, member, join, 'protocolsChanged');
    case 'Stable':
      if (group.leaderId === memberId) return rejoin(work, member, join, 'leaderRejoined');
      return sameProtocols(member.protocols, protocols)
        ? acceptJoin(group, { request, memberId }, scope)
        : rejoin(work, member, join, 'protocolsChanged');
    case 'Empty':
    case 'Dead':
      return rejectJoin(request, memberId, 'UNKNOWN_MEMBER_ID', scope);
  }
}

/** Updates a member and triggers a rebalance (updateMemberAndRebalance). */
function rejoin(work: GroupWork, member: GroupMember, join: Join, seen: RebalanceReason): void {
  const reason = join.reason === REJOIN_AFTER_REVOKE_REASON ? 'partitionsRevoked' : seen;
  const { protocols, rebalanceTimeoutMs, sessionTimeoutMs, request } = join;
  putMember(work.group, { ...member, protocols, rebalanceTimeoutMs, sessionTimeoutMs, join: request });
  maybePrepareRebalance(work, { reason, memberId: member.memberId, clientId: memberName(work.state, member) });
}

function sameProtocols(some: readonly MemberProtocol[], others: readonly MemberProtocol[]): boolean {
  return (
    some.length === others.length &&
    some.every((one, i) => one.name === others[i]?.name && sameElements(one.metadata, others[i].metadata))
  );
}
