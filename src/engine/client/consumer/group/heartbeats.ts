import { msToUs, type InstantUs } from '../../../kernel/units.ts';
import { errorName, type ErrorName } from '../../../protocol/errors.ts';
import { heartbeatRequest } from '../../../protocol/generated/heartbeat-request.ts';
import type { HeartbeatResponse } from '../../../protocol/generated/heartbeat-response.ts';
import { nextLookupUs } from '../state/coordinator-lookup.ts';
import { sendToCoordinator, failConsumer, findCoordinator, generationTag, retryUs } from './coordinator-requests.ts';
import { changeMember, hasJoined, type GroupMember, type MemberWork, pollEndUs } from '../state/group-member.ts';
import { leaveGroup } from './leave-group.ts';
import { loseCoordinator, onGenerationLost, requestRejoin } from './membership.ts';
import { usesConsumerProtocol, runMembership, nextMembershipWorkUs } from './consumer-membership.ts';

/**
 * Does the work of AbstractCoordinator's heartbeat thread, independently of the application. It sends heartbeats, drops
 * an unresponsive coordinator and leaves the group once `max.poll.interval.ms` is exceeded.
 */
export function runHeartbeats(work: MemberWork): void {
  if (usesConsumerProtocol(work)) return runMembership(work);
  const { group } = work.state;
  const { nowUs } = work.scope.context;
  if (!hasJoined(group) || nextHeartbeatWorkUs(work) > nowUs) return;
  if (group.coordinator.node === null) return findCoordinator(work);
  if (group.heartbeats.sessionEndUs <= nowUs) return loseCoordinator(work, 'REQUEST_TIMED_OUT', 'sessionTimeout');
  if (pollEndUs(work) <= nowUs) return leaveGroup(work, 'consumer poll timeout has expired.');
  sendHeartbeat(work, group);
}

export function nextHeartbeatWorkUs(work: MemberWork): InstantUs {
  if (usesConsumerProtocol(work)) return nextMembershipWorkUs(work);
  const { group } = work.state;
  if (!hasJoined(group)) return Infinity;
  if (group.coordinator.node === null) return nextLookupUs(group.coordinator);
  return Math.min(group.heartbeats.nextUs, group.heartbeats.sessionEndUs, pollEndUs(work));
}

function sendHeartbeat(work: MemberWork, { settings, generation, heartbeats }: GroupMember): void {
  const { groupId, instanceId, heartbeatIntervalMs } = settings;
  const body = heartbeatRequest({
    groupId,
    generationId: generation.id,
    memberId: generation.memberId,
    groupInstanceId: instanceId,
  });
  sendToCoordinator(work, { api: 'Heartbeat', body, tag: generationTag(generation) });
  changeMember(work, { heartbeats: { ...heartbeats, nextUs: work.scope.context.nowUs + msToUs(heartbeatIntervalMs) } });
}

/** Resets the heartbeat timers at the start of a generation (Heartbeat.resetTimeouts). */
export function beginHeartbeats(work: MemberWork): void {
  const { nowUs } = work.scope.context;
  const { heartbeatIntervalMs, sessionTimeoutMs } = work.state.group.settings;
  changeMember(work, {
    heartbeats: {
      nextUs: nowUs + msToUs(heartbeatIntervalMs),
      sessionEndUs: nowUs + msToUs(sessionTimeoutMs),
      failures: 0,
    },
  });
}

/** Gives the coordinator another session timeout to respond. */
export function renewSession(work: MemberWork): void {
  const { heartbeats, settings } = work.state.group;
  changeMember(work, {
    heartbeats: {
      ...heartbeats,
      sessionEndUs: work.scope.context.nowUs + msToUs(settings.sessionTimeoutMs),
      failures: 0,
    },
  });
}

export function onHeartbeat(work: MemberWork, tag: string, response: HeartbeatResponse): void {
  const error = errorName(response.errorCode);
  const { state, generation } = work.state.group;
  if (error === 'NONE') return renewSession(work);
  if (error === 'REBALANCE_IN_PROGRESS') {
    renewSession(work);
    if (state === 'STABLE') requestRejoin(work, 'group is already rebalancing');
    return;
  }
  if (error === 'COORDINATOR_NOT_AVAILABLE' || error === 'NOT_COORDINATOR') {
    loseCoordinator(work, error);
    return failHeartbeat(work);
  }
  if (!isGenerationError(error)) return failConsumer(work, error);
  // Ignore an error for an older generation.
  if (tag !== generationTag(generation)) return renewSession(work);
  onGenerationLost(work, error, 'HEARTBEAT');
  if (error === 'FENCED_INSTANCE_ID') failConsumer(work, error);
}

function isGenerationError(error: ErrorName): boolean {
  return error === 'ILLEGAL_GENERATION' || error === 'UNKNOWN_MEMBER_ID' || error === 'FENCED_INSTANCE_ID';
}

function failHeartbeat(work: MemberWork): void {
  const { heartbeats } = work.state.group;
  changeMember(work, {
    heartbeats: { ...heartbeats, nextUs: retryUs(work, heartbeats.failures), failures: heartbeats.failures + 1 },
  });
}
