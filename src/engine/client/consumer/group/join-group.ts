import { mapGet } from '../../../kernel/persistent-map.ts';
import { errorName, isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import { joinGroupRequest } from '../../../protocol/generated/join-group-request.ts';
import type { JoinGroupResponse } from '../../../protocol/generated/join-group-response.ts';
import {
  syncGroupRequest,
  type SyncGroupRequestSyncGroupRequestAssignment,
} from '../../../protocol/generated/sync-group-request.ts';
import type { SyncGroupResponse } from '../../../protocol/generated/sync-group-response.ts';
import type { Subscription } from '../../assignors/assignor.ts';
import { ASSIGNORS } from '../../assignors/assignors.ts';
import { wantTopic } from '../../shared/metadata.ts';
import { subscribedTopics } from '../state/subscription.ts';
import {
  sendToCoordinator,
  failConsumer,
  generationTag,
  memberTraceFields,
  traceMember,
} from './coordinator-requests.ts';
import { decodeSubscription, encodeAssignment, encodeSubscription } from '../state/consumer-protocol.ts';
import { changeMember, transitionMemberTo, type MemberWork } from '../state/group-member.ts';
import { beginHeartbeats } from './heartbeats.ts';
import { loseCoordinator, onGenerationLost, requestRejoin, retryRebalance } from './membership.ts';
import { ownedPartitions } from './partitions.ts';

const PROTOCOL_TYPE = 'consumer';
/** The value of AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE. */
const JOIN_LAPSE_MS = 5000;

/**
 * Sends JoinGroup with a subscription for each supported assignor. The response arrives once all members have joined or
 * timed out.
 */
export function sendJoinGroup(work: MemberWork): void {
  const { settings, generation, rejoinReason, lastAssignment } = work.state.group;
  transitionMemberTo(work, 'PREPARING_REBALANCE');
  changeMember(work, { step: { type: 'joining' } });
  const own = {
    topics: subscribedTopics(work.state.config),
    owned: ownedPartitions(work),
    generation: generation.id,
    rackId: work.state.settings.rackId,
    last: lastAssignment,
  };
  const assignors = settings.assignors.flatMap((name) => ASSIGNORS.filter((assignor) => assignor.name === name));
  const body = joinGroupRequest({
    groupId: settings.groupId,
    sessionTimeoutMs: settings.sessionTimeoutMs,
    rebalanceTimeoutMs: settings.maxPollIntervalMs,
    memberId: generation.memberId,
    groupInstanceId: settings.instanceId,
    protocolType: PROTOCOL_TYPE,
    protocols: assignors.map(({ name }) => ({ name, metadata: encodeSubscription(name, own) })),
    reason: rejoinReason ?? '',
  });
  const timeoutMs = Math.max(work.state.settings.requestTimeoutMs, settings.maxPollIntervalMs + JOIN_LAPSE_MS);
  sendToCoordinator(work, { api: 'JoinGroup', body, tag: generationTag(generation), timeoutMs });
  traceMember(work, { type: 'GroupJoining', ...memberTraceFields(work), reason: rejoinReason ?? '' });
}

export function onJoined(work: MemberWork, response: JoinGroupResponse): void {
  if (work.state.group.step.type !== 'joining') return;
  // The heartbeat thread is disabled until the JoinGroup response is read, so nothing polls the network while the
  // application is processing.
  if (work.state.application.status === 'processing')
    return changeMember(work, { step: { type: 'answered', response } });
  const error = errorName(response.errorCode);
  if (error !== 'NONE') return onJoinRejected(work, error, response.memberId);
  transitionMemberTo(work, 'COMPLETING_REBALANCE');
  const isLeader = response.leader === response.memberId;
  changeMember(work, {
    generation: { id: response.generationId, memberId: response.memberId, protocol: response.protocolName },
  });
  beginHeartbeats(work);
  traceMember(work, {
    type: 'GenerationJoined',
    ...memberTraceFields(work),
    isLeader,
    protocol: response.protocolName ?? '',
    memberCount: response.members.length,
  });
  if (!isLeader) return sendSyncGroup(work, []);
  // The leader needs metadata for all of the group's topics, including those that it does not read.
  for (const { topics } of subscriptionsOf(response))
    for (const topic of topics) work.state.metadata = wantTopic(work.state.metadata, topic);
  changeMember(work, { isLeader, step: { type: 'assigning', response } });
  assignAsLeader(work);
}

function onJoinRejected(work: MemberWork, error: ErrorName, memberId: string): void {
  switch (error) {
    case 'MEMBER_ID_REQUIRED':
      changeMember(work, { generation: { id: -1, memberId, protocol: null } });
      requestRejoin(work, `need to re-join with the given member-id: ${memberId}`);
      return retryRebalance(work, error, 'atOnce');
    case 'UNKNOWN_MEMBER_ID':
      onGenerationLost(work, error, 'JOIN_GROUP');
      return retryRebalance(work, error, 'atOnce');
    case 'REBALANCE_IN_PROGRESS':
      return retryRebalance(work, error, 'atOnce');
    case 'COORDINATOR_NOT_AVAILABLE':
    case 'NOT_COORDINATOR':
      return loseCoordinator(work, error);
    default:
      return isRetriable(error) ? retryRebalance(work, error, 'afterBackoff') : failConsumer(work, error);
  }
}

function subscriptionsOf({ members, protocolName }: JoinGroupResponse): Subscription[] {
  return members.map((member) => decodeSubscription(protocolName ?? '', member));
}

/** Computes the assignment on the group leader. The broker only relays it (ConsumerCoordinator.onLeaderElected). */
export function assignAsLeader(work: MemberWork): void {
  const { step } = work.state.group;
  if (step.type !== 'assigning') return;
  const { response } = step;
  const subscriptions = subscriptionsOf(response);
  const topics = [...new Set(subscriptions.flatMap((subscription) => subscription.topics))];
  const known = topics.map((topic) => [topic, mapGet(work.state.metadata.topics, topic)] as const);
  if (known.some(([, topic]) => topic === undefined)) return;
  const counts = known.map(([topic, found]) => [topic, found?.partitions.length ?? 0] as const);
  changeMember(work, { assignedCounts: counts });
  const assignor = ASSIGNORS.find(({ name }) => name === response.protocolName);
  if (assignor === undefined) return failConsumer(work, 'INCONSISTENT_GROUP_PROTOCOL');
  // A returning static leader keeps the existing assignment (KIP-814).
  if (response.skipAssignment) return sendSyncGroup(work, []);
  const assignment = assignor.assign(new Map(counts.filter(([, count]) => count > 0)), subscriptions);
  sendSyncGroup(
    work,
    [...assignment].map(([memberId, partitions]) => ({ memberId, assignment: encodeAssignment(partitions) })),
  );
}

function sendSyncGroup(work: MemberWork, assignments: readonly SyncGroupRequestSyncGroupRequestAssignment[]): void {
  const { settings, generation } = work.state.group;
  changeMember(work, { step: { type: 'syncing' } });
  const body = syncGroupRequest({
    groupId: settings.groupId,
    generationId: generation.id,
    memberId: generation.memberId,
    groupInstanceId: settings.instanceId,
    protocolType: PROTOCOL_TYPE,
    protocolName: generation.protocol,
    assignments,
  });
  sendToCoordinator(work, { api: 'SyncGroup', body, tag: generationTag(generation) });
}

export function onSynced(work: MemberWork, { errorCode, assignment }: SyncGroupResponse): void {
  if (work.state.group.step.type !== 'syncing') return;
  const error = errorName(errorCode);
  if (error === 'NONE') {
    transitionMemberTo(work, 'STABLE');
    return changeMember(work, { step: { type: 'synced', assignment }, rejoinReason: null });
  }
  if (error === 'COORDINATOR_NOT_AVAILABLE' || error === 'NOT_COORDINATOR') return loseCoordinator(work, error);
  if (error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION') onGenerationLost(work, error, 'SYNC_GROUP');
  else if (error !== 'REBALANCE_IN_PROGRESS') return failConsumer(work, error);
  retryRebalance(work, error, 'atOnce');
}
