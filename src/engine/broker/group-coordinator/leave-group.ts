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
import { memberError, type MemberIdentity } from './member-checks.ts';
import { maybePrepareRebalance, tryCompleteJoin } from './rebalance.ts';
import type { ConsumerGroupWork } from './consumer-group-work.ts';
import { fenceMembers } from './leave-consumer-group.ts';
import { holderOf } from '../groups/consumer-group.ts';
import { changeConsumerGroup } from './store-consumer-group.ts';
import { memberName } from '../state/member-names.ts';

/** Earlier versions name a single member and report its error at the top level. */
const FIRST_VERSION_WITH_MANY_MEMBERS = 3;
/** A dynamic member's id is its client id, a hyphen and a UUID. */
const UUID_SUFFIX_CHARS = 37;

/**
 * Removes members immediately. A static member can be named by its instance id alone
 * (GroupCoordinator.handleLeaveGroup).
 */
export function onLeaveGroup(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'LeaveGroup'>,
  scope: BrokerScope,
): BrokerState {
  const { body, version } = frame;
  const leaving =
    version >= FIRST_VERSION_WITH_MANY_MEMBERS
      ? body.members
      : [{ memberId: body.memberId, groupInstanceId: null, reason: null }];
  const error = groupError(state, body.groupId);
  const group = error === null ? findGroup(state, body.groupId) : null;
  const responseOf = (results: readonly ErrorName[]): LeaveGroupResponse => {
    if (error !== null) return leaveGroupResponse({ errorCode: errorCode(error) });
    const members = leaving.map((member, i) => memberResponse(member, results[i] ?? 'UNKNOWN_MEMBER_ID'));
    return leaveGroupResponse(
      version >= FIRST_VERSION_WITH_MANY_MEMBERS ? { members } : { errorCode: members[0]?.errorCode ?? 0 },
    );
  };
  if (group !== null && group.consumer !== null)
    return changeConsumerGroup(state, body.groupId, scope, (work) => ({
      requestId,
      version,
      api: 'LeaveGroup',
      body: responseOf(removeFromConsumerGroup(work, leaving)),
    }));
  const errors: ErrorName[] = [];
  let next = state;
  if (group !== null)
    next = changeGroup(state, group, scope, (work) => {
      for (const member of leaving) errors.push(leave(work, member, frame.machineName));
    });
  scope.effects.push({ type: 'respond', requestId, api: 'LeaveGroup', body: responseOf(errors) });
  return next;
}

function memberResponse(
  { memberId, groupInstanceId }: LeaveGroupRequestMemberIdentity,
  error: ErrorName,
): LeaveGroupResponse['members'][number] {
  return { memberId, groupInstanceId, errorCode: errorCode(error) };
}

/** Removes members of either protocol from a KIP-848 group, and returns the result for each. */
function removeFromConsumerGroup(work: ConsumerGroupWork, leaving: readonly MemberIdentity[]): readonly ErrorName[] {
  const results = leaving.map(({ memberId: named, groupInstanceId }) => {
    const memberId = named === '' ? (holderOf(work.group, groupInstanceId)?.memberId ?? '') : named;
    return { memberId, error: memberError(work.group, { memberId, groupInstanceId }) };
  });
  const memberIds = results.filter(({ error }) => error === null).map(({ memberId }) => memberId);
  fenceMembers(work, memberIds, 'left');
  return results.map(({ error }) => error ?? 'NONE');
}

function leave(work: GroupWork, leaving: LeaveGroupRequestMemberIdentity, machineName: string | undefined): ErrorName {
  const { group, scope } = work;
  const { memberId, groupInstanceId } = leaving;
  if (memberId === '') {
    const current = groupInstanceId === null ? undefined : mapGet(group.staticMembers, groupInstanceId);
    if (current === undefined) return 'UNKNOWN_MEMBER_ID';
    removeMember(work, current, 'left');
    return 'NONE';
  }
  if (mapHas(group.pendingMembers, memberId)) {
    // Kafka 4 rebalances even for a member that has an id but has not joined with it.
    if (work.state.features.release !== '3.9' && group.state !== 'Empty')
      maybePrepareRebalance(work, {
        reason: 'memberLeft',
        memberId,
        clientId: machineName ?? memberId.slice(0, -UUID_SUFFIX_CHARS),
      });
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
    clientId: memberName(state, member),
    reason,
  });
  if (group.state === 'PreparingRebalance') tryCompleteJoin(work);
  else
    maybePrepareRebalance(work, {
      reason: reason === 'left' ? 'memberLeft' : reason,
      memberId,
      clientId: memberName(state, member),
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
