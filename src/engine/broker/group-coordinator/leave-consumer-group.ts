import { mapGet } from '../../kernel/persistent-map.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { GroupTrace } from '../groups/trace.ts';
import { STATIC_LEAVE_EPOCH, assignedInEpoch, type ConsumerMember } from '../groups/consumer-group.ts';
import { currentOf, memberTombstones } from './consumer-group-changes.ts';
import { change, type ConsumerGroupWork } from './consumer-group-work.ts';
import { bumpGroupEpoch, refreshTopics } from './target-assignment.ts';
import { type readTimerName, traceGroup } from './group-work.ts';
import { canDowngrade } from './convert-group.ts';
import { cancelMemberTimers } from './group-timers.ts';
import { changeConsumerGroup } from './store-consumer-group.ts';
import { traceReconciled } from './update-member.ts';
import { memberName } from '../state/member-names.ts';

/**
 * Handles a leaving member. Epoch -1 removes it, while epoch -2 keeps a static member's assignment until its session
 * expires.
 */
export function leaveConsumerGroup(
  work: ConsumerGroupWork,
  { memberId, memberEpoch }: ConsumerGroupHeartbeatRequest,
): ConsumerGroupHeartbeatResponse {
  const member = mapGet(work.group.members, memberId);
  if (memberEpoch !== STATIC_LEAVE_EPOCH) fenceMembers(work, [memberId], 'left');
  else if (member !== undefined) leaveForNow(work, member);
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    errorMessage: null,
    memberId,
    memberEpoch,
    heartbeatIntervalMs: 0,
    assignment: null,
  };
}

/** A static member that leaves releases the partitions that it was revoking, so other members can receive them. */
function leaveForNow(work: ConsumerGroupWork, member: ConsumerMember): void {
  const assignmentEpochs = assignedInEpoch(member.assigned, 0);
  const left: ConsumerMember = { ...member, memberEpoch: STATIC_LEAVE_EPOCH, revoking: [], assignmentEpochs };
  change(work, { type: 'current', memberId: member.memberId, current: currentOf(left) });
  if (member.revoking.length > 0) traceReconciled(work, left, work.state.identity.brokerId);
}

type RemovalReason = Extract<GroupTrace, { type: 'GroupMemberRemoved' }>['reason'];

/**
 * Removes members and frees their partitions. The next heartbeat computes a new assignment, unless only classic members
 * remain, which then rebalance as a classic group (GroupMetadataManager.consumerGroupFenceMembers).
 */
export function fenceMembers(work: ConsumerGroupWork, memberIds: readonly string[], reason: RemovalReason): void {
  const { group, state } = work;
  const { groupId } = group;
  const { brokerId } = state.identity;
  const members = [...new Set(memberIds)].flatMap((memberId) => mapGet(group.members, memberId) ?? []);
  if (members[0] === undefined) return;
  for (const member of members) {
    const { memberId } = member;
    const clientId = memberName(state, member);
    for (const made of memberTombstones(memberId)) change(work, made);
    cancelMemberTimers(work, member);
    traceGroup(work, { type: 'GroupMemberRemoved', brokerId, groupId, memberId, clientId, reason });
  }
  if (canDowngrade(work)) {
    const { memberId } = members[0];
    const clientId = memberName(state, members[0]);
    work.downgrade = { rebalance: { reason: reason === 'sessionExpired' ? reason : 'memberLeft', memberId, clientId } };
    return;
  }
  refreshTopics(work);
  bumpGroupEpoch(work);
  if (group.members.size === 0)
    traceGroup(work, { type: 'GroupEmptied', brokerId, groupId, generationId: group.groupEpoch });
}

const TIMER_REASONS: Readonly<Record<string, RemovalReason>> = {
  consumerSession: 'sessionExpired',
  consumerRebalance: 'revocationExpired',
  consumerJoin: 'joinExpired',
  consumerSync: 'syncExpired',
};

/** Fences a member that missed a deadline. It ignores the timer of an id that the classic group had issued. */
export function onConsumerTimer(
  state: BrokerState,
  { timer, groupId, memberId }: ReturnType<typeof readTimerName>,
  scope: BrokerScope,
): BrokerState {
  const reason = TIMER_REASONS[timer];
  if (reason === undefined) return state;
  return changeConsumerGroup(state, groupId, scope, (work) => {
    fenceMembers(work, [memberId], reason);
    return null;
  });
}
