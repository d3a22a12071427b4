import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { HeartbeatRequest } from '../../protocol/generated/heartbeat-request.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findMember } from '../groups/group.ts';
import { findGroup, groupError, setGroupTimer } from './group-work.ts';
import { generationError } from './member-checks.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { heartbeatConsumerGroup } from './classic-members.ts';
import { heartbeatResponse } from '../../protocol/generated/heartbeat-response.ts';
import { changeConsumerGroup } from './store-consumer-group.ts';

/** Resets the member's session timer and reports whether it must rejoin (GroupCoordinator.handleHeartbeat). */
export function onHeartbeat(
  state: BrokerState,
  requestId: number,
  { body, version }: RequestFrameOf<'Heartbeat'>,
  scope: BrokerScope,
): BrokerState {
  if (findConsumerGroup(state, body.groupId) !== null && groupError(state, body.groupId) === null)
    return changeConsumerGroup(state, body.groupId, scope, (work) => ({
      requestId,
      version,
      api: 'Heartbeat',
      body: heartbeatResponse({ errorCode: errorCode(heartbeatConsumerGroup(work, body)) }),
    }));
  const error = heartbeat(state, body, scope);
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'Heartbeat',
    body: { throttleTimeMs: 0, errorCode: errorCode(error) },
  });
  return state;
}

function heartbeat(state: BrokerState, body: HeartbeatRequest, scope: BrokerScope): ErrorName {
  const { groupId, memberId } = body;
  const error = groupError(state, groupId);
  // The member cannot be validated while the group is loading, so the heartbeat succeeds.
  if (error !== null) return error === 'COORDINATOR_LOAD_IN_PROGRESS' ? 'NONE' : error;
  const group = findGroup(state, groupId);
  if (group === null) return 'UNKNOWN_MEMBER_ID';
  const stale = generationError(group, body);
  const member = findMember(group, memberId);
  if (stale !== null || member === null || group.state === 'Empty') return stale ?? 'UNKNOWN_MEMBER_ID';
  setGroupTimer(scope, { timer: 'session', groupId, memberId }, member.sessionTimeoutMs);
  return group.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : 'NONE';
}
