import { mapGet, mapHas } from '../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { LeaveGroupRequestMemberIdentity } from '../../protocol/generated/leave-group-request.ts';
import { leaveGroupResponse, type LeaveGroupResponse } from '../../protocol/generated/leave-group-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { rejectJoin } from './group-responses.ts';
import { findMember, removeMembers } from '../groups/group.ts';
import { cancelGroupTimer, changeGroup, findGroup, groupError, traceGroup, type GroupWork } from './group-work.ts';
import { memberError } from './member-checks.ts';
import { maybePrepareRebalance, tryCompleteJoin } from './rebalance.ts';

/** Earlier versions name a single member and report its error at the top level. */
const FIRST_VERSION_WITH_MANY_MEMBERS = 3;

/**
 * Removes members immediately. A static member can be named by its instance id alone
 * (GroupCoordinator.handleLeaveGroup).
 */
export function onLeaveGroup(
  state: BrokerState,
  requestId: number,
  { body, version }: RequestFrameOf<'LeaveGroup'>,
  scope: BrokerScope,
): BrokerState {
  const leaving =
    version >= FIRST_VERSION_WITH_MANY_MEMBERS
      ? body.members
      : [{ memberId: body.memberId, groupInstanceId: null, reason: null }];
  const error = groupError(state, body.groupId);
  const group = error === null ? findGroup(state, body.groupId) : null;
  const errors: ErrorName[] = [];
  let next = state;
  if (group !== null)
    next = changeGroup(state, group, scope, (work) => {
      for (const member of leaving) errors.push(leave(work, member));
    });
  const members =
    error === null ? leaving.map((member, i) => memberResponse(member, errors[i] ?? 'UNKNOWN_MEMBER_ID')) : [];
  const response: LeaveGroupResponse =
    version >= FIRST_VERSION_WITH_MANY_MEMBERS
      ? leaveGroupResponse({ errorCode: errorCode(error ?? 'NONE'), members })
      : leaveGroupResponse({ errorCode: members[0]?.errorCode ?? errorCode(error ?? 'NONE') });
  scope.effects.push({ type: 'respond', requestId, api: 'LeaveGroup', body: response });
  return next;
}

function memberResponse(
  { memberId, groupInstanceId }: LeaveGroupRequestMemberIdentity,
  error: ErrorName,
): LeaveGroupResponse['members'][number] {
  return { memberId, groupInstanceId, errorCode: errorCode(error) };
}

function leave(work: GroupWork, leaving: LeaveGroupRequestMemberIdentity): ErrorName {
  const { group, scope } = work;
  const { memberId, groupInstanceId } = leaving;
  if (memberId === '') {
    const current = groupInstanceId === null ? undefined : mapGet(group.staticMembers, groupInstanceId);
    if (current === undefined) return 'UNKNOWN_MEMBER_ID';
    removeMember(work, current, 'left');
    return 'NONE';
  }
  if (mapHas(group.pendingMembers, memberId)) {
    removePendingMember(work, memberId);
    cancelGroupTimer(scope, { timer: 'session', groupId: group.groupId, memberId });
    return 'NONE';
  }
  const error = memberError(group, { memberId, groupInstanceId });
  if (error === null) removeMember(work, memberId, 'left');
  return error ?? 'NONE';
}

/** Stops waiting for a member id that was issued but never used to join. */
function removePendingMember(work: GroupWork, memberId: string): void {
  removeMembers(work.group, [memberId]);
  tryCompleteJoin(work);
}

/**
 * Removes a member and fails its pending JoinGroup, so that it retries if it is still alive
 * (removeMemberAndUpdateGroup).
 */
function removeMember(work: GroupWork, memberId: string, reason: 'left' | 'sessionExpired'): void {
  const { group, scope, state } = work;
  const { groupId } = group;
  const member = findMember(group, memberId);
  if (member === null) return;
  if (member.join !== null) rejectJoin(member.join, '', 'UNKNOWN_MEMBER_ID', scope);
  removeMembers(group, [memberId]);
  cancelGroupTimer(scope, { timer: 'session', groupId, memberId });
  traceGroup(work, {
    type: 'GroupMemberRemoved',
    brokerId: state.identity.brokerId,
    groupId,
    memberId,
    clientId: member.clientId,
    reason,
  });
  if (group.state === 'PreparingRebalance') tryCompleteJoin(work);
  else
    maybePrepareRebalance(work, {
      reason: reason === 'left' ? 'memberLeft' : reason,
      memberId,
      clientId: member.clientId,
    });
}

/**
 * Removes a member whose session timed out, unless it is an established member waiting for a response
 * (GroupCoordinator.onExpireHeartbeat).
 */
export function onSessionTimer(work: GroupWork, memberId: string): void {
  const { group } = work;
  if (mapHas(group.pendingMembers, memberId)) return removePendingMember(work, memberId);
  const member = findMember(group, memberId);
  if (member === null || (!member.isNew && (member.join !== null || member.sync !== null))) return;
  removeMember(work, memberId, 'sessionExpired');
}
