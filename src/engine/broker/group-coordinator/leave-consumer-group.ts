import { mapGet } from '../../kernel/persistent-map.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { cancelGroupTimer } from './group-work.ts';
import type { GroupTrace } from '../groups/trace.ts';
import { STATIC_LEAVE_EPOCH } from '../groups/consumer-group.ts';
import { currentOf } from './consumer-group-changes.ts';
import { change, changeConsumerGroup, findConsumerGroup, type ConsumerGroupWork } from './consumer-group-work.ts';
import { bumpGroupEpoch, refreshTopics } from './target-assignment.ts';

/**
 * Handles a leaving member. Epoch -1 removes it, while epoch -2 keeps a static member's assignment until its session
 * expires.
 */
export function leaveConsumerGroup(
  work: ConsumerGroupWork,
  { memberId, memberEpoch }: ConsumerGroupHeartbeatRequest,
): ConsumerGroupHeartbeatResponse {
  const member = mapGet(work.group.members, memberId);
  if (memberEpoch !== STATIC_LEAVE_EPOCH) fenceMember(work, memberId, 'left');
  else if (member !== undefined)
    change(work, {
      type: 'current',
      memberId,
      current: { ...currentOf(member), memberEpoch: STATIC_LEAVE_EPOCH, revoking: [] },
    });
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

/** Writes tombstones for a member's three records, in Kafka's order. */
export function removeMemberRecords(work: ConsumerGroupWork, memberId: string): void {
  change(work, { type: 'current', memberId, current: null });
  change(work, { type: 'target', memberId, target: null });
  change(work, { type: 'member', memberId, member: null });
}

/**
 * Removes a member and frees its partitions. The next heartbeat in the group computes a new assignment
 * (GroupMetadataManager.consumerGroupFenceMember).
 */
function fenceMember(
  work: ConsumerGroupWork,
  memberId: string,
  reason: Extract<GroupTrace, { type: 'GroupMemberRemoved' }>['reason'],
): void {
  const { group, scope, state } = work;
  const { groupId } = group;
  const member = mapGet(group.members, memberId);
  if (member === undefined) return;
  removeMemberRecords(work, memberId);
  refreshTopics(work);
  bumpGroupEpoch(work);
  for (const timer of ['consumerSession', 'consumerRebalance'] as const)
    cancelGroupTimer(scope, { timer, groupId, memberId });
  const { brokerId } = state.identity;
  scope.effects.push({
    type: 'trace',
    event: { type: 'GroupMemberRemoved', brokerId, groupId, memberId, clientId: member.clientId, reason },
  });
  if (group.members.size === 0)
    scope.effects.push({
      type: 'trace',
      event: { type: 'GroupEmptied', brokerId, groupId, generationId: group.groupEpoch },
    });
}

/** Fences a member whose session expired or that did not revoke its partitions in time. */
export function onConsumerTimer(
  state: BrokerState,
  {
    timer,
    groupId,
    memberId,
  }: { readonly timer: 'consumerSession' | 'consumerRebalance'; readonly groupId: string; readonly memberId: string },
  scope: BrokerScope,
): BrokerState {
  const group = findConsumerGroup(state, groupId);
  const member = group === null ? undefined : mapGet(group.members, memberId);
  if (group === null || member === undefined) return state;
  return changeConsumerGroup(state, { group, requestId: null }, scope, (work) => {
    fenceMember(work, memberId, timer === 'consumerSession' ? 'sessionExpired' : 'revocationExpired');
    return null;
  });
}
