import { mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs, type InstantUs, type PartitionId, type Uuid } from '../../../kernel/units.ts';
import { errorName, isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import { consumerGroupHeartbeatRequest } from '../../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../../protocol/generated/consumer-group-heartbeat-response.ts';
import { partitionKey } from '../../assignors/assignor.ts';
import { nextLookupUs } from '../state/coordinator-lookup.ts';
import { requestUpdate } from '../../shared/metadata.ts';
import { subscribedTopics } from '../state/subscription.ts';
import {
  sendToCoordinator,
  failConsumer,
  findCoordinator,
  generationTag,
  memberTraceFields,
  retryUs,
  traceMember,
} from './coordinator-requests.ts';
import { maybeAutoCommit, sendCommit } from './commits.ts';
import {
  changeMember,
  transitionMemberTo,
  NO_GENERATION,
  type GroupMember,
  type MemberWork,
  pollEndUs,
} from '../state/group-member.ts';
import type { ConsumerMembership } from '../state/consumer-membership-state.ts';
import { loseCoordinator } from './membership.ts';
import { releasePartitions, ownedPartitions, addAssignedPartitions } from './partitions.ts';
import { versionOf } from '../../../network-client/network-client.ts';
import { uuidToBase64 } from '../../../log/partition-metadata.ts';
import { randomUuid } from '../../../kernel/random.ts';
import type { TopicPartition } from '../../../kernel/partition-name.ts';

const LEAVE_EPOCH = -1;
/** The epoch with which a static member leaves temporarily. */
const STATIC_LEAVE_EPOCH = -2;
/** The tag of a leave request. It matches no generation, so the response is ignored. */
const LEAVE_TAG = 'farewell';

/** The working state of a member that uses the consumer protocol (KIP-848). */
interface MembershipWork extends MemberWork {
  readonly state: MemberWork['state'] & { group: GroupMember & { readonly next: ConsumerMembership } };
}

export function usesConsumerProtocol(work: MemberWork): work is MembershipWork {
  return work.state.group.next !== null;
}

function changeMembership(work: MembershipWork, fields: Partial<ConsumerMembership>): void {
  changeMember(work, { next: { ...work.state.group.next, ...fields } });
}

/**
 * Does the work of ConsumerNetworkThread, independently of the application: heartbeats and joining.
 */
export function runMembership(work: MembershipWork): void {
  if (mustNotRejoin(work)) return;
  const { coordinator, state } = work.state.group;
  const { nowUs } = work.scope.context;
  if (coordinator.node === null) return findCoordinator(work);
  if (pollEndUs(work) <= nowUs) return sendLeaveHeartbeat(work, 'consumer poll timeout has expired.');
  if (state === 'UNJOINED') transitionMemberTo(work, 'PREPARING_REBALANCE');
  const { next } = work.state.group;
  if (!next.isHeartbeatInFlight && next.nextUs <= nowUs) sendHeartbeat(work);
}

/**
 * Returns whether the member must not rejoin. It may be closing or have failed, or poll() has yet to report its lost
 * partitions or to end its poll timeout.
 */
function mustNotRejoin(work: MembershipWork): boolean {
  const { group, application, partitions } = work.state;
  if (group.state !== 'UNJOINED') return false;
  const isEnding = application.status === 'closing' || application.exception !== null;
  return isEnding || partitions.size > 0 || pollEndUs(work) <= work.scope.context.nowUs;
}

export function nextMembershipWorkUs(work: MembershipWork): InstantUs {
  const { coordinator, next } = work.state.group;
  if (mustNotRejoin(work)) return Infinity;
  if (coordinator.node === null) return nextLookupUs(coordinator);
  return Math.min(next.isHeartbeatInFlight ? Infinity : next.nextUs, pollEndUs(work));
}

/** Generates the member id, which the consumer keeps for its lifetime (KIP-1082). In version 0 the coordinator does. */
function ensureMemberId(work: MembershipWork): void {
  const { generation } = work.state.group;
  if (generation.memberId !== '' || versionOf(work.state.net, 'ConsumerGroupHeartbeat') < 1) return;
  const memberId = uuidToBase64(randomUuid(() => work.scope.context.draw('member-id')));
  changeMember(work, { generation: { ...generation, memberId } });
}

function sendHeartbeat(work: MembershipWork): void {
  ensureMemberId(work);
  const { settings, generation, next } = work.state.group;
  const isJoining = generation.id <= 0;
  const isFullHeartbeat = next.reportedFields === 'all';
  const body = consumerGroupHeartbeatRequest({
    groupId: settings.groupId,
    memberId: generation.memberId,
    memberEpoch: Math.max(0, generation.id),
    instanceId: settings.instanceId,
    rackId: isFullHeartbeat && work.state.settings.rackId !== '' ? work.state.settings.rackId : null,
    rebalanceTimeoutMs: isFullHeartbeat ? settings.maxPollIntervalMs : -1,
    subscribedTopicNames: isFullHeartbeat ? subscribedTopics(work.state.config) : null,
    serverAssignor: isFullHeartbeat ? settings.remoteAssignor : null,
    topicPartitions: isJoining ? [] : next.reportedFields === 'nothing' ? null : ownedById(work),
  });
  sendToCoordinator(work, { api: 'ConsumerGroupHeartbeat', body, tag: generationTag(generation) });
  changeMembership(work, { isHeartbeatInFlight: true, reportedFields: 'nothing' });
  if (isJoining) traceMember(work, { type: 'GroupJoining', ...memberTraceFields(work), reason: '' });
}

function ownedById(work: MembershipWork): { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[] {
  const topics = new Map<Uuid, PartitionId[]>();
  for (const { topic, partition } of ownedPartitions(work)) {
    const topicId = mapGet(work.state.metadata.topics, topic)?.topicId;
    if (topicId !== undefined) topics.set(topicId, [...(topics.get(topicId) ?? []), partition]);
  }
  return [...topics].map(([topicId, partitions]) => ({ topicId, partitions }));
}

export function onConsumerGroupHeartbeatResponse(
  work: MembershipWork,
  tag: string,
  response: ConsumerGroupHeartbeatResponse,
): void {
  const error = errorName(response.errorCode);
  const { state, generation, next } = work.state.group;
  const { nowUs } = work.scope.context;
  // Ignore a response to a leave request or to an earlier epoch.
  if (state === 'UNJOINED' || tag !== generationTag(generation)) return;
  if (error !== 'NONE') return onHeartbeatRejected(work, error, response.errorMessage);
  if (state === 'PREPARING_REBALANCE') {
    transitionMemberTo(work, 'COMPLETING_REBALANCE');
    transitionMemberTo(work, 'STABLE');
  }
  changeMember(work, {
    generation: { id: response.memberEpoch, memberId: response.memberId ?? generation.memberId, protocol: null },
  });
  const target = response.assignment?.topicPartitions ?? next.target;
  const nextUs = next.reportedFields === 'owned' ? nowUs : nowUs + msToUs(response.heartbeatIntervalMs);
  changeMembership(work, { isHeartbeatInFlight: false, failures: 0, nextUs, target });
}

function onHeartbeatRejected(work: MembershipWork, error: ErrorName, message: string | null): void {
  const { failures } = work.state.group.next;
  changeMembership(work, {
    isHeartbeatInFlight: false,
    reportedFields: 'all',
    nextUs: retryUs(work, failures),
    failures: failures + 1,
  });
  if (error === 'NOT_COORDINATOR' || error === 'COORDINATOR_NOT_AVAILABLE') return loseCoordinator(work, error);
  if (error === 'FENCED_MEMBER_EPOCH' || error === 'UNKNOWN_MEMBER_ID') {
    const { nextUs } = work.state.group.next;
    traceMember(work, { type: 'GenerationLost', ...memberTraceFields(work), error });
    endMembership(work);
    // The coordinator may reject the member until its old session expires (KAFKA-19233). `Simplified:` Kafka 3.9
    // retries without a backoff.
    if (failures > 0) changeMembership(work, { nextUs });
    return;
  }
  if (isRetriable(error)) return;
  endMembership(work);
  failConsumer(work, error, message);
}

/**
 * Ends the membership, but keeps the member id for rejoining. The partitions remain until the next poll() calls the
 * rebalance listener, so the application can still try to commit them.
 */
function endMembership(work: MembershipWork): void {
  const { memberId } = work.state.group.generation;
  transitionMemberTo(work, 'UNJOINED');
  changeMember(work, { generation: { ...NO_GENERATION, memberId }, step: { type: 'idle' } });
  changeMembership(work, { target: null, reportedFields: 'all', isHeartbeatInFlight: false, nextUs: 0 });
}

/** Does the work that needs poll(): reconciliation, periodic auto-commits and the loss of partitions (AsyncPollEvent). */
export function pollMembership(work: MembershipWork): void {
  maybeReconcile(work);
  const { step, coordinator, state } = work.state.group;
  if (step.type === 'idle' && coordinator.node !== null) maybeAutoCommit(work);
  if (state === 'UNJOINED') releasePartitions(work, ownedPartitions(work), 'lost');
  runMembership(work);
}

/** Reconciles the target assignment once its topic names are known (MembershipManagerImpl.maybeReconcile). */
function maybeReconcile(work: MembershipWork): void {
  const { target } = work.state.group.next;
  if (target === null) return;
  const partitions = withNames(work, target);
  if (partitions === null) work.state.metadata = requestUpdate(work.state.metadata);
  else reconcile(work, partitions);
}

/** Resolves topic ids to names. Returns null if any id is unknown. */
function withNames(
  work: MembershipWork,
  target: NonNullable<ConsumerMembership['target']>,
): readonly TopicPartition[] | null {
  const known = new Map(mapValues(work.state.metadata.topics).map((topic) => [topic.topicId, topic.name]));
  const partitions: TopicPartition[] = [];
  for (const { topicId, partitions: numbers } of target) {
    const topic = known.get(topicId);
    if (topic === undefined) return null;
    for (const partition of numbers) partitions.push({ topic, partition });
  }
  return partitions;
}

/** Commits before revoking partitions, and keeps reading the retained ones in the meantime. */
function reconcile(work: MembershipWork, target: readonly TopicPartition[]): void {
  const { settings, next } = work.state.group;
  const { nowUs } = work.scope.context;
  const keys = new Set(target.map(partitionKey));
  const revoked = ownedPartitions(work).filter((partition) => !keys.has(partitionKey(partition)));
  // `Simplified:` Kafka 3.9 does not wait for poll(), so it can commit records that the application has not processed
  // yet (KAFKA-18641). Kafka also commits before it only adds partitions.
  if (revoked.length > 0 && settings.autoCommitIntervalMs !== null && !hasCommitted(work, revoked.map(partitionKey)))
    return;
  changeMember(work, { step: { type: 'idle' } });
  releasePartitions(work, revoked, 'revoked');
  addAssignedPartitions(work, target);
  changeMembership(work, {
    target: null,
    reportedFields: next.reportedFields === 'all' ? 'all' : 'owned',
    nextUs: nowUs,
  });
  if (settings.autoCommitIntervalMs !== null)
    changeMember(work, { nextAutoCommitUs: nowUs + msToUs(settings.autoCommitIntervalMs) });
}

/** Advances the commit before a revocation, and returns whether it has ended, successfully or not. */
function hasCommitted(work: MembershipWork, revoking: readonly string[]): boolean {
  const { settings, step, notBeforeUs } = work.state.group;
  const { nowUs } = work.scope.context;
  const untilUs = step.type === 'committing' ? step.untilUs : nowUs + msToUs(settings.maxPollIntervalMs);
  if (untilUs <= nowUs) return true;
  if (step.type === 'committing' && step.state === 'sent') return false;
  // The target may have lost further partitions since the commit was sent, which then need another one.
  if (step.type === 'committing' && step.state === 'done' && revoking.every((key) => step.revoking.includes(key)))
    return true;
  const sent = notBeforeUs > nowUs ? null : sendCommit(work, 'rebalance');
  changeMember(work, { step: { type: 'committing', state: sent === 'sent' ? 'sent' : 'toSend', untilUs, revoking } });
  return sent === 'nothingToCommit';
}

/** Sends a leave heartbeat. A static member leaves only temporarily. */
export function sendLeaveHeartbeat(work: MembershipWork, reason: string): void {
  const { settings, coordinator, generation, state } = work.state.group;
  if (coordinator.node !== null && state !== 'UNJOINED' && generation.memberId !== '') {
    const memberEpoch = settings.instanceId === null ? LEAVE_EPOCH : STATIC_LEAVE_EPOCH;
    const body = consumerGroupHeartbeatRequest({
      groupId: settings.groupId,
      memberId: generation.memberId,
      memberEpoch,
      instanceId: settings.instanceId,
    });
    sendToCoordinator(work, { api: 'ConsumerGroupHeartbeat', body, tag: LEAVE_TAG });
    traceMember(work, { type: 'GroupLeft', ...memberTraceFields(work), reason });
  }
  endMembership(work);
}
