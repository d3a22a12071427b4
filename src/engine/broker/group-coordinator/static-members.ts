import { assert } from '../../kernel/assert.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { mapDelete } from '../../kernel/persistent-map.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { acceptJoin, rejectJoin, rejectPendingRequests } from './group-responses.ts';
import { findMember, membersOf, putMember, selectProtocol, type Group, type GroupMember } from '../groups/group.ts';
import { cancelGroupTimer, setGroupTimer, type GroupWork } from './group-work.ts';
import type { ReplacedMember } from '../state/group-writes.ts';
import { maybePrepareRebalance, prepareRebalance } from './rebalance.ts';
import { storeGroup } from './store-group.ts';
import type { Join } from './member-checks.ts';
import { memberName } from '../state/member-names.ts';

/** From this version on, the response can instruct the leader to skip the assignment (KIP-814). */
const FIRST_VERSION_WITH_SKIPPING = 9;

/**
 * Gives a restarted static member a new id and fences the old one (GroupCoordinator.updateStaticMemberAndRebalance). A
 * stable group stores the new id and does not rebalance, unless the selected protocol would change.
 */
export function replaceStaticMember(
  work: GroupWork,
  join: Join,
  { groupInstanceId, oldMemberId }: { readonly groupInstanceId: string; readonly oldMemberId: string },
): void {
  const { group } = work;
  const leaderId = group.leaderId ?? '';
  const before = renameMember(work, { from: oldMemberId, to: join.memberId });
  const { protocols, rebalanceTimeoutMs, sessionTimeoutMs, request } = join;
  putMember(group, { ...before, protocols, rebalanceTimeoutMs, sessionTimeoutMs, join: request });
  const cause = {
    reason: 'protocolsChanged',
    memberId: join.memberId,
    clientId: memberName(work.state, join),
  } as const;
  if (group.state === 'CompletingRebalance') return prepareRebalance(work, cause);
  if (group.state !== 'Stable')
    return assert(group.state === 'PreparingRebalance', 'a group with a static member not to be empty');
  if (selectProtocol(group) !== group.protocolName) return maybePrepareRebalance(work, cause);
  const replaced: ReplacedMember = {
    request,
    groupInstanceId,
    oldMemberId,
    newMemberId: join.memberId,
    protocols: before.protocols,
    rebalanceTimeoutMs: before.rebalanceTimeoutMs,
    sessionTimeoutMs: before.sessionTimeoutMs,
    leaderId,
  };
  storeGroup(work, membersOf(group), { type: 'staticMember', groupId: group.groupId, replaced });
}

/** Changes a member's id and fences the requests pending under the old one (GroupMetadata.replaceStaticMember). */
function renameMember(work: GroupWork, { from, to }: { readonly from: string; readonly to: string }): GroupMember {
  const { group, scope } = work;
  const { groupId } = group;
  const known = findMember(group, from);
  assert(known !== null, 'the member that a static id stands for');
  rejectPendingRequests(work, known, { memberId: from, error: 'FENCED_INSTANCE_ID' });
  const renamed: GroupMember = { ...known, join: null, sync: null, memberId: to };
  removeKeepingLeader(group, from);
  putMember(group, renamed);
  if (group.leaderId === from) group.leaderId = to;
  cancelGroupTimer(scope, { timer: 'session', groupId, memberId: from });
  setGroupTimer(scope, { timer: 'session', groupId, memberId: to }, renamed.sessionTimeoutMs);
  return renamed;
}

/** Removes a member without electing a new leader, so that its replacement can inherit the role. */
function removeKeepingLeader(group: Mutable<Group>, memberId: string): void {
  const member = findMember(group, memberId);
  if (member === null) return;
  putMember(group, { ...member, protocols: [], pendingSync: false });
  group.members = mapDelete(group.members, memberId);
}

/**
 * Completes the join once the new id is stored. If the write failed, it restores the old member and the client retries.
 */
export function onStaticMemberStored(work: GroupWork, replaced: ReplacedMember, error: ErrorName): void {
  const { group, scope } = work;
  const { request, newMemberId, oldMemberId, leaderId } = replaced;
  const member = findMember(group, newMemberId);
  // A rebalance or another join with the same instance id has already completed the request.
  if (member === null || member.join?.requestId !== request.requestId) return;
  if (error !== 'NONE') {
    const { protocols, rebalanceTimeoutMs, sessionTimeoutMs } = replaced;
    putMember(group, { ...member, protocols, rebalanceTimeoutMs, sessionTimeoutMs, join: null });
    renameMember(work, { from: newMemberId, to: oldMemberId });
    return rejectJoin(request, '', error, scope);
  }
  putMember(group, { ...member, join: null });
  if (request.version >= FIRST_VERSION_WITH_SKIPPING)
    acceptJoin(group, { request, memberId: newMemberId, skipAssignment: group.leaderId === newMemberId }, scope);
  else acceptJoin(group, { request, memberId: newMemberId, leaderId }, scope);
}
