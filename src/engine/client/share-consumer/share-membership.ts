import { MAX_INT, msToUs } from '../../kernel/units.ts';
import type { QueuedRequest } from '../../network-client/contract.ts';
import { errorName, isRetriable } from '../../protocol/errors.ts';
import { findCoordinatorRequest } from '../../protocol/generated/find-coordinator-request.ts';
import type { ShareGroupHeartbeatResponse } from '../../protocol/generated/share-group-heartbeat-response.ts';
import { flattenTopicIds } from '../../protocol/share-protocol.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { errorMessage } from '../shared/error-messages.ts';
import { leastLoadedNode } from '../shared/metadata.ts';
import { type ShareConsumerWork, failShareConsumer, retryTimeUs } from './share-consumer-state.ts';

/** Returns the FindCoordinator or ShareGroupHeartbeat request that is due, if any (ShareHeartbeatRequestManager). */
export function nextMembershipRequest(work: ShareConsumerWork): QueuedRequest | null {
  const { state, scope } = work;
  const { config, coordinator, memberId } = state;
  const isLeaving = state.closeByUs !== null && state.memberEpoch > 0 && state.heartbeatUs !== Infinity;
  if (isLeaving ? coordinator === null : state.heartbeatUs > scope.context.nowUs || state.closeByUs !== null)
    return null;
  const node = coordinator ?? leastLoadedNode(state, scope);
  state.heartbeatUs = node === null ? retryTimeUs(work) : Infinity;
  if (node === null) return null;
  const envelope = { node, tag: 'membership', expectsResponse: true };
  if (coordinator === null)
    return { ...envelope, api: 'FindCoordinator', body: findCoordinatorRequest({ coordinatorKeys: [config.group] }) };
  if (isLeaving) state.memberEpoch = -1;
  const { rackId } = state.settings;
  return {
    ...envelope,
    api: 'ShareGroupHeartbeat',
    body: {
      groupId: config.group,
      memberId,
      memberEpoch: state.memberEpoch,
      rackId: rackId === '' ? null : rackId,
      subscribedTopicNames: state.needsAssignment ? [config.topic] : null,
    },
  };
}

/** Handles the response to a request about the membership, or null if the request failed. */
export function onMembershipResponse(work: ShareConsumerWork, frame: ResponseFrame | null): void {
  const { state } = work;
  state.heartbeatUs = retryTimeUs(work);
  state.needsAssignment = true;
  if (frame?.api === 'ShareGroupHeartbeat') return onHeartbeatResponse(work, frame.body);
  const found = frame?.api === 'FindCoordinator' ? frame.body.coordinators[0] : undefined;
  // The coordinator gets its own connection, so that heartbeats do not wait behind a fetch.
  state.coordinator =
    found?.errorCode === 0 ? { nodeId: MAX_INT - found.nodeId, host: found.host, port: found.port } : null;
  if (state.coordinator !== null) state.heartbeatUs = 0;
}

function onHeartbeatResponse(work: ShareConsumerWork, body: ShareGroupHeartbeatResponse): void {
  const { state, scope } = work;
  const error = errorName(body.errorCode);
  if (state.memberEpoch < 0 || error === 'COORDINATOR_LOAD_IN_PROGRESS') return;
  if (error === 'NONE') {
    state.memberEpoch = body.memberEpoch;
    state.needsAssignment = false;
    state.heartbeatUs = scope.context.nowUs + msToUs(body.heartbeatIntervalMs);
    if (body.assignment !== null) state.assignment = flattenTopicIds(body.assignment.topicPartitions);
  } else if (error === 'UNKNOWN_MEMBER_ID' || error === 'FENCED_MEMBER_EPOCH') {
    state.memberEpoch = 0;
    state.assignment = [];
  } else if (isRetriable(error)) state.coordinator = null;
  else {
    state.memberEpoch = 0;
    failShareConsumer(work, { error, message: body.errorMessage ?? errorMessage(error) });
  }
}
