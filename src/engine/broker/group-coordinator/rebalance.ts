import { canTransition } from '../../kernel/transition-table.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { GROUP_TRANSITIONS } from '../groups/transitions.ts';
import { acceptJoin, respondToSync, rejectSync } from './group-responses.ts';
import {
  findMember,
  hasAllMembersJoined,
  membersOf,
  NO_ASSIGNMENT,
  putMember,
  rebalanceTimeoutMs,
  removeMembers,
  selectProtocol,
  type GroupMember,
} from '../groups/group.ts';
import { cancelGroupTimer, setGroupTimer, traceGroup, transitionTo, type GroupWork } from './group-work.ts';
import { storeGroup } from './store-group.ts';
import { subscribedTopics } from './subscriptions.ts';
import type { RebalanceReason } from '../groups/trace.ts';
import { memberName } from '../state/member-names.ts';

/** The reason for a rebalance and the member that triggered it. */
export interface RebalanceCause {
  readonly reason: RebalanceReason;
  readonly memberId: string;
  /** The member's name in trace events. */
  readonly clientId: string;
}

export function maybePrepareRebalance(work: GroupWork, cause: RebalanceCause): void {
  if (canTransition(GROUP_TRANSITIONS, work.group.state, 'PREPARING_REBALANCE')) prepareRebalance(work, cause);
}

/**
 * Starts a rebalance in which all members must rejoin within the largest of their rebalance timeouts. An empty group
 * first waits `group.initial.rebalance.delay.ms` for more members (GroupCoordinator.prepareRebalance).
 */
export function prepareRebalance(work: GroupWork, { reason, memberId, clientId }: RebalanceCause): void {
  const { group, scope } = work;
  if (group.state === 'CompletingRebalance') propagateError(work, 'REBALANCE_IN_PROGRESS');
  clearPendingSyncs(work);
  const wasEmpty = group.state === 'Empty';
  transitionTo(work, 'PREPARING_REBALANCE');
  const { brokerId } = work.state.identity;
  traceGroup(work, {
    type: 'GroupRebalanceStarted',
    brokerId,
    groupId: group.groupId,
    generationId: group.generationId,
    reason,
    memberId,
    clientId,
  });
  if (!wasEmpty) return awaitJoins(work);
  const delayMs = work.state.config.groups.initialRebalanceDelayMs;
  group.initialDelay = { delayMs, remainingMs: Math.max(rebalanceTimeoutMs(group) - delayMs, 0) };
  setGroupTimer(scope, { timer: 'rebalance', groupId: group.groupId }, delayMs);
}

/** Completes the join phase once all members have rejoined or the timeout expires (DelayedJoin). */
function awaitJoins(work: GroupWork): void {
  const { group, scope } = work;
  if (hasAllMembersJoined(group)) completeJoin(work);
  else setGroupTimer(scope, { timer: 'rebalance', groupId: group.groupId }, rebalanceTimeoutMs(group));
}

/** Completes the join phase if no member is outstanding. Call it after a join or a removal. */
export function tryCompleteJoin(work: GroupWork): void {
  const { group } = work;
  if (group.state === 'PreparingRebalance' && group.initialDelay === null && hasAllMembersJoined(group))
    completeJoin(work);
}

/**
 * Ends the join phase. The initial delay is extended instead, up to the rebalance timeout, if a member joined during it
 * (InitialDelayedJoin).
 */
export function onRebalanceTimer(work: GroupWork): void {
  const { group, scope } = work;
  const initial = group.initialDelay;
  if (initial === null || !group.newMemberAdded || initial.remainingMs === 0) return completeJoin(work);
  group.newMemberAdded = false;
  const delayMs = Math.min(work.state.config.groups.initialRebalanceDelayMs, initial.remainingMs);
  group.initialDelay = { delayMs, remainingMs: Math.max(initial.remainingMs - initial.delayMs, 0) };
  setGroupTimer(scope, { timer: 'rebalance', groupId: group.groupId }, delayMs);
}

/**
 * Removes the dynamic members that did not rejoin and starts the next generation. If no member rejoined, the timeout
 * restarts until their sessions expire (GroupCoordinator.onCompleteJoin).
 */
function completeJoin(work: GroupWork): void {
  const { group, scope } = work;
  cancelGroupTimer(scope, { timer: 'rebalance', groupId: group.groupId });
  group.initialDelay = null;
  removeExpiredMembers(
    work,
    membersOf(group).filter((member) => member.join === null && member.groupInstanceId === null),
    'joinExpired',
  );
  if (group.members.size > 0 && !electJoinedLeader(work)) {
    setGroupTimer(scope, { timer: 'rebalance', groupId: group.groupId }, rebalanceTimeoutMs(group));
    return;
  }
  group.generationId += 1;
  group.protocolName = group.members.size === 0 ? null : selectProtocol(group);
  group.subscribedTopics = subscribedTopics(group);
  if (group.members.size > 0) return beginGeneration(work);
  transitionTo(work, 'EMPTY');
  traceGroup(work, {
    type: 'GroupEmptied',
    brokerId: work.state.identity.brokerId,
    groupId: group.groupId,
    generationId: group.generationId,
  });
  storeGroup(work, [], { type: 'emptyGroup', groupId: group.groupId });
}

/** Removes members that missed a deadline. They have no pending requests. */
function removeExpiredMembers(
  work: GroupWork,
  members: readonly GroupMember[],
  reason: 'joinExpired' | 'syncExpired',
): void {
  const { group, scope, state } = work;
  const { groupId } = group;
  removeMembers(
    group,
    members.map((member) => member.memberId),
  );
  for (const member of members) {
    const { memberId } = member;
    cancelGroupTimer(scope, { timer: 'session', groupId, memberId });
    traceGroup(work, {
      type: 'GroupMemberRemoved',
      brokerId: state.identity.brokerId,
      groupId,
      memberId,
      clientId: memberName(work.state, member),
      reason,
    });
  }
}

/**
 * Ensures that the leader has rejoined, electing another if needed. Returns false if no member has
 * (GroupMetadata.maybeElectNewJoinedLeader).
 */
function electJoinedLeader({ group }: GroupWork): boolean {
  const leader = group.leaderId === null ? null : findMember(group, group.leaderId);
  if (leader !== null && leader.join !== null) return true;
  const joined = membersOf(group).find((member) => member.join !== null);
  if (joined === undefined) return false;
  group.leaderId = joined.memberId;
  return true;
}

/**
 * Sends the JoinGroup responses for a new generation. Each member must then send SyncGroup within the rebalance
 * timeout.
 */
function beginGeneration(work: GroupWork): void {
  const { group, scope, state } = work;
  const { groupId, generationId } = group;
  transitionTo(work, 'COMPLETING_REBALANCE');
  const members = membersOf(group);
  traceGroup(work, {
    type: 'GroupGenerationStarted',
    brokerId: state.identity.brokerId,
    groupId,
    generationId,
    protocolName: group.protocolName ?? '',
    leaderId: group.leaderId ?? '',
    leaderClientId: memberName(state, findMember(group, group.leaderId ?? '')),
    members: members.map((member) => member.memberId),
  });
  for (const member of members) {
    const { memberId } = member;
    if (member.join !== null) acceptJoin(group, { request: member.join, memberId }, scope);
    setGroupTimer(scope, { timer: 'session', groupId, memberId }, member.sessionTimeoutMs);
    putMember(group, { ...member, join: null, isNew: false, pendingSync: true });
  }
  setGroupTimer(scope, { timer: 'sync', groupId }, rebalanceTimeoutMs(group));
}

/** Removes the members that did not send SyncGroup in time (GroupCoordinator.onExpirePendingSync). */
export function onSyncTimer(work: GroupWork): void {
  const { group } = work;
  if ((group.state !== 'CompletingRebalance' && group.state !== 'Stable') || group.pendingSyncCount === 0) return;
  const missing = membersOf(group).filter((member) => member.pendingSync);
  removeExpiredMembers(work, missing, 'syncExpired');
  prepareRebalance(work, {
    reason: 'syncExpired',
    memberId: missing[0]?.memberId ?? '',
    clientId: memberName(work.state, missing[0]),
  });
}

function clearPendingSyncs(work: GroupWork): void {
  const { group, scope } = work;
  if (group.pendingSyncCount === 0) return;
  for (const member of membersOf(group)) if (member.pendingSync) putMember(group, { ...member, pendingSync: false });
  cancelGroupTimer(scope, { timer: 'sync', groupId: group.groupId });
}

/** Records that the member has sent SyncGroup. */
export function clearPendingSync(work: GroupWork, member: GroupMember): GroupMember {
  const { group, scope } = work;
  if (!member.pendingSync) return member;
  const synced = { ...member, pendingSync: false };
  putMember(group, synced);
  if (group.pendingSyncCount === 0) cancelGroupTimer(scope, { timer: 'sync', groupId: group.groupId });
  return synced;
}

/** Stores the assignments, responds to pending SyncGroup requests and resets those members' session timers. */
export function propagateAssignment(work: GroupWork, assignments: ReadonlyMap<string, Uint8Array>): void {
  const { group, scope } = work;
  for (const member of membersOf(group)) {
    const { memberId, sync, sessionTimeoutMs } = member;
    const assignment = assignments.get(memberId) ?? NO_ASSIGNMENT;
    putMember(group, { ...member, assignment, sync: null });
    if (sync === null) continue;
    respondToSync(group, sync, assignment, scope);
    setGroupTimer(scope, { timer: 'session', groupId: group.groupId, memberId }, sessionTimeoutMs);
  }
}

/** Clears the assignments and fails pending SyncGroup requests (resetAndPropagateAssignmentError). */
export function propagateError(work: GroupWork, error: ErrorName): void {
  const { group, scope } = work;
  for (const member of membersOf(group)) {
    const { memberId, sync, sessionTimeoutMs } = member;
    putMember(group, { ...member, assignment: NO_ASSIGNMENT, sync: null });
    if (sync === null) continue;
    rejectSync(sync, error, scope);
    setGroupTimer(scope, { timer: 'session', groupId: group.groupId, memberId }, sessionTimeoutMs);
  }
}
