import type { InstantUs } from '../../../kernel/units.ts';
import type { ResponseFrame } from '../../../protocol/wire.ts';
import type { RequestEvent } from '../../shared/client-network.ts';
import { COORDINATOR_TAG, onCoordinatorFound, onCoordinatorNotFound } from '../state/coordinator-lookup.ts';
import { onCommittedOffsets } from './committed-offsets.ts';
import { memberTraceFields, traceMember } from './coordinator-requests.ts';
import { onCommitted } from './commits.ts';
import { changeMember, type MemberWork } from '../state/group-member.ts';
import { nextHeartbeatWorkUs, onHeartbeat, renewSession } from './heartbeats.ts';
import { onJoined, onSynced } from './join-group.ts';
import { loseCoordinator } from './membership.ts';
import { usesConsumerProtocol, onConsumerGroupHeartbeatResponse } from './consumer-membership.ts';
import { nextCoordinatorWorkUs } from './poll-coordinator.ts';

/** Handles a group-related response. Returns false for any other response. */
export function onGroupResponse(work: MemberWork, tag: string, frame: ResponseFrame): boolean {
  switch (frame.api) {
    case 'FindCoordinator': {
      const coordinator = onCoordinatorFound(work, work.state.group.coordinator, frame.body);
      changeMember(work, { coordinator });
      if (coordinator.node !== null) {
        renewSession(work);
        traceMember(work, { type: 'CoordinatorFound', ...memberTraceFields(work), host: coordinator.node.host });
      }
      return true;
    }
    case 'JoinGroup':
      onJoined(work, frame.body);
      return true;
    case 'SyncGroup':
      onSynced(work, frame.body);
      return true;
    case 'Heartbeat':
      onHeartbeat(work, tag, frame.body);
      return true;
    case 'OffsetCommit':
      onCommitted(work, tag, frame.body);
      return true;
    case 'OffsetFetch':
      onCommittedOffsets(work, frame);
      return true;
    case 'ConsumerGroupHeartbeat':
      if (usesConsumerProtocol(work)) onConsumerGroupHeartbeatResponse(work, tag, frame.body);
      return true;
    case 'LeaveGroup':
      return true;
    default:
      return false;
  }
}

export function onGroupRequestFailed(work: MemberWork, event: Extract<RequestEvent, { type: 'failed' }>): boolean {
  const { coordinator, next } = work.state.group;
  if (event.tag === COORDINATOR_TAG) {
    changeMember(work, { coordinator: onCoordinatorNotFound(work, coordinator) });
    return true;
  }
  // A heartbeat may still have been waiting for a coordinator that a later lookup has replaced.
  if (event.api === 'ConsumerGroupHeartbeat' && next !== null)
    changeMember(work, { next: { ...next, isHeartbeatInFlight: false, reportedFields: 'all' } });
  if (event.nodeId !== coordinator.node?.nodeId) return false;
  loseCoordinator(work, event.reason === 'timeout' ? 'REQUEST_TIMED_OUT' : 'NETWORK_EXCEPTION', 'requestFailed');
  return true;
}

/** Returns the time of the member's next scheduled work. */
export function nextGroupWorkUs(work: MemberWork): InstantUs {
  const isPolling = work.state.application.status === 'polling';
  return Math.min(
    nextHeartbeatWorkUs(work),
    isPolling ? nextCoordinatorWorkUs(work.state, work.scope.context.nowUs) : Infinity,
  );
}
