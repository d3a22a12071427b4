import { leaveGroupRequest, leaveGroupRequestMemberIdentity } from '../../../protocol/generated/leave-group-request.ts';
import { sendToCoordinator, generationTag, memberTraceFields, traceMember } from './coordinator-requests.ts';
import type { MemberWork } from '../state/group-member.ts';
import { resetGeneration } from './membership.ts';
import { usesConsumerProtocol, sendLeaveHeartbeat } from './consumer-membership.ts';

/**
 * Sends LeaveGroup for a dynamic member, so that the others need not wait for its session to expire. A static member
 * keeps its assignment until then (AbstractCoordinator.maybeLeaveGroup, KIP-345).
 */
export function leaveGroup(work: MemberWork, reason: string): void {
  if (usesConsumerProtocol(work)) return sendLeaveHeartbeat(work, reason);
  const { settings, coordinator, state, generation } = work.state.group;
  if (settings.instanceId === null && coordinator.node !== null && state !== 'UNJOINED' && generation.memberId !== '') {
    const members = [leaveGroupRequestMemberIdentity({ memberId: generation.memberId, reason })];
    sendToCoordinator(work, {
      api: 'LeaveGroup',
      body: leaveGroupRequest({ groupId: settings.groupId, members }),
      tag: generationTag(generation),
    });
    traceMember(work, { type: 'GroupLeft', ...memberTraceFields(work), reason });
  }
  resetGeneration(work, 'consumer pro-actively leaving the group', 'forgetMemberId');
}
