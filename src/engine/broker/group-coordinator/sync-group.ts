import { assert } from '../../kernel/assert.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { SyncGroupRequest } from '../../protocol/generated/sync-group-request.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { respondToSync, rejectSync } from './group-responses.ts';
import { findMember, membersOf, NO_ASSIGNMENT, putMember, type Group, type ParkedRequest } from '../groups/group.ts';
import {
  changeGroup,
  findGroup,
  groupError,
  setGroupTimer,
  traceGroup,
  transitionTo,
  type GroupWork,
} from './group-work.ts';
import type { Assignment, GroupWrite } from '../state/group-writes.ts';
import { generationError } from './member-checks.ts';
import { maybePrepareRebalance, clearPendingSync, propagateAssignment, propagateError } from './rebalance.ts';
import { storeGroup, storeGroupError } from './store-group.ts';
import { syncConsumerGroup } from './classic-members.ts';
import { changeConsumerGroup } from './store-consumer-group.ts';
import { assignedPartitions } from '../../protocol/consumer-assignment.ts';
import { memberName } from '../state/member-names.ts';

const FIRST_VERSION_WITH_PROTOCOL = 5;

/**
 * Handles SyncGroup, delaying the response until the leader's assignment is stored (GroupCoordinator.handleSyncGroup).
 */
export function onSyncGroup(
  state: BrokerState,
  requestId: number,
  { body, version }: RequestFrameOf<'SyncGroup'>,
  scope: BrokerScope,
): BrokerState {
  const request: ParkedRequest = { requestId, version };
  const group = findGroup(state, body.groupId);
  const error = syncError(state, group, body, version);
  if (error !== null || group === null) {
    rejectSync(request, error ?? 'UNKNOWN_MEMBER_ID', scope);
    return state;
  }
  if (group.consumer !== null)
    return changeConsumerGroup(state, body.groupId, scope, (work) => ({
      ...request,
      api: 'SyncGroup',
      body: syncConsumerGroup(work, body),
    }));
  return changeGroup(state, group, scope, (work) => sync(work, request, body));
}

function syncError(state: BrokerState, group: Group | null, body: SyncGroupRequest, version: number): ErrorName | null {
  const { groupId, protocolType, protocolName, generationId, memberId, groupInstanceId } = body;
  if (version >= FIRST_VERSION_WITH_PROTOCOL && (protocolType === null || protocolName === null))
    return 'INCONSISTENT_GROUP_PROTOCOL';
  const error = groupError(state, groupId);
  // A reload loses the rebalance in progress, so the member must rejoin. Old clients also do not recognize the loading
  // error here.
  if (error !== null) return error === 'COORDINATOR_LOAD_IN_PROGRESS' ? 'REBALANCE_IN_PROGRESS' : error;
  if (group === null) return 'UNKNOWN_MEMBER_ID';
  if (group.consumer !== null) return null;
  const stale = generationError(group, { memberId, groupInstanceId, generationId });
  if (stale !== null) return stale;
  const fits =
    (protocolType === null || protocolType === group.protocolType) &&
    (protocolName === null || protocolName === group.protocolName);
  if (!fits) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (group.state === 'PreparingRebalance') return 'REBALANCE_IN_PROGRESS';
  return group.state === 'Empty' ? 'UNKNOWN_MEMBER_ID' : null;
}

function sync(work: GroupWork, request: ParkedRequest, body: SyncGroupRequest): void {
  const { group, scope } = work;
  const { groupId } = group;
  const { memberId } = body;
  const known = findMember(group, memberId);
  assert(known !== null, 'a member that was just found');
  const member = clearPendingSync(work, known);
  if (group.state === 'Stable') {
    respondToSync(group, request, member.assignment, scope);
    return setGroupTimer(scope, { timer: 'session', groupId, memberId }, member.sessionTimeoutMs);
  }
  putMember(group, { ...member, sync: request });
  if (group.leaderId !== memberId) return;
  // A member that the leader omitted gets an empty assignment.
  const provided = new Map(body.assignments.map((each) => [each.memberId, each.assignment]));
  const assignment = membersOf(group).map((each): Assignment => ({
    memberId: each.memberId,
    assignment: provided.get(each.memberId) ?? NO_ASSIGNMENT,
  }));
  storeGroup(work, assignment, { type: 'assignment', groupId, generationId: group.generationId, memberId, assignment });
}

/** Handles the result of storing an assignment. It is ignored if the group has moved on. */
export function onAssignmentStored(
  work: GroupWork,
  write: Extract<GroupWrite, { type: 'assignment' }>,
  error: ErrorName,
): void {
  const { group, state } = work;
  if (group.state !== 'CompletingRebalance' || group.generationId !== write.generationId) return;
  if (error !== 'NONE') {
    propagateError(work, storeGroupError(error));
    return maybePrepareRebalance(work, {
      reason: 'assignmentNotStored',
      memberId: write.memberId,
      clientId: memberName(state, findMember(group, write.memberId)),
    });
  }
  propagateAssignment(work, new Map(write.assignment.map((each) => [each.memberId, each.assignment])));
  transitionTo(work, 'STABLE');
  const assignment = membersOf(group).map((member) => ({
    memberId: member.memberId,
    clientId: memberName(state, member),
    partitions: assignedPartitions(member.assignment),
  }));
  traceGroup(work, {
    type: 'GroupAssigned',
    brokerId: state.identity.brokerId,
    groupId: group.groupId,
    generationId: group.generationId,
    assignment,
  });
}
