import { mapGet, mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs, type InstantUs, type PartitionId, type Uuid } from '../../../kernel/units.ts';
import { errorName, isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import { consumerGroupHeartbeatRequest } from '../../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../../protocol/generated/consumer-group-heartbeat-response.ts';
import { partitionKey, type TopicPartition } from '../../assignors/assignor.ts';
import { lookUpCoordinator, nextLookupUs } from '../state/coordinator-lookup.ts';
import { requestUpdate } from '../../shared/metadata.ts';
import { subscribedTopics } from '../state/subscription.ts';
import { askCoordinator, failConsumer, generationTag, memberFacts, retryUs, traceMember } from './ask-coordinator.ts';
import { maybeAutoCommit, sendCommit } from './commits.ts';
import { changeMember, enter, NO_GENERATION, type GroupMember, type MemberWork } from '../state/group-member.ts';
import type { NextGeneration } from '../state/next-generation-state.ts';
import { loseCoordinator } from './membership.ts';
import { giveUpPartitions, ownedPartitions, takePartitions } from './partitions.ts';

const LEAVE_EPOCH = -1;
/** The epoch with which a static member leaves temporarily. */
const AWAY_EPOCH = -2;
/** The tag of a leave request. It matches no generation, so the response is ignored. */
const FAREWELL_TAG = 'farewell';

/** The working state of a member that uses the consumer protocol (KIP-848). */
interface NextWork extends MemberWork {
  readonly state: MemberWork['state'] & { group: GroupMember & { readonly next: NextGeneration } };
}

export function isOfNextGeneration(work: MemberWork): work is NextWork {
  return work.state.group.next !== null;
}

function changeNext(work: NextWork, fields: Partial<NextGeneration>): void {
  changeMember(work, { next: { ...work.state.group.next, ...fields } });
}

/**
 * Does the work of ConsumerNetworkThread, independently of the application: heartbeats, rejoining and reconciliation.
 */
export function keepMembership(work: NextWork): void {
  if (staysOut(work)) return;
  const { coordinator, state } = work.state.group;
  const { nowUs } = work.scope.context;
  if (coordinator.node === null) return changeMember(work, { coordinator: lookUpCoordinator(work, coordinator) });
  if (pollEndUs(work) <= nowUs) return leaveNextGroup(work, 'consumer poll timeout has expired.');
  if (state === 'UNJOINED') enter(work, 'PREPARING_REBALANCE');
  if (work.state.application.status !== 'closing') maybeReconcile(work);
  const { next } = work.state.group;
  if (!next.isAsking && next.nextUs <= nowUs) sendHeartbeat(work);
}

/** Returns whether the member must not rejoin, because it is closing or has not polled since its poll timeout. */
function staysOut(work: NextWork): boolean {
  return (
    work.state.group.state === 'UNJOINED' &&
    (work.state.application.status === 'closing' || pollEndUs(work) <= work.scope.context.nowUs)
  );
}

function pollEndUs({ state }: NextWork): InstantUs {
  const { application, group } = state;
  return application.status === 'polling' ? Infinity : application.sinceUs + msToUs(group.settings.maxPollIntervalMs);
}

export function nextMembershipWorkUs(work: NextWork): InstantUs {
  const { coordinator, next } = work.state.group;
  if (staysOut(work)) return Infinity;
  if (coordinator.node === null) return nextLookupUs(coordinator);
  return Math.min(next.isAsking ? Infinity : next.nextUs, pollEndUs(work));
}

function sendHeartbeat(work: NextWork): void {
  const { settings, generation, next } = work.state.group;
  const isJoining = generation.id <= 0;
  const tellsAll = next.tells === 'all';
  const body = consumerGroupHeartbeatRequest({
    groupId: settings.groupId,
    memberId: generation.memberId,
    memberEpoch: Math.max(0, generation.id),
    instanceId: settings.instanceId,
    rackId: tellsAll && work.state.settings.rackId !== '' ? work.state.settings.rackId : null,
    rebalanceTimeoutMs: tellsAll ? settings.maxPollIntervalMs : -1,
    subscribedTopicNames: tellsAll ? subscribedTopics(work.state.config) : null,
    serverAssignor: tellsAll ? settings.remoteAssignor : null,
    topicPartitions: isJoining ? [] : next.tells === 'nothing' ? null : ownedById(work),
  });
  askCoordinator(work, { api: 'ConsumerGroupHeartbeat', body, tag: generationTag(generation) });
  changeNext(work, { isAsking: true, tells: 'nothing' });
  if (isJoining) traceMember(work, { type: 'GroupJoining', ...memberFacts(work), reason: '' });
}

function ownedById(work: NextWork): { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[] {
  const topics = new Map<Uuid, PartitionId[]>();
  for (const { topic, partition } of ownedPartitions(work)) {
    const topicId = mapGet(work.state.metadata.topics, topic)?.topicId;
    if (topicId !== undefined) topics.set(topicId, [...(topics.get(topicId) ?? []), partition]);
  }
  return [...topics].map(([topicId, partitions]) => ({ topicId, partitions }));
}

export function onNextHeartbeat(work: NextWork, tag: string, response: ConsumerGroupHeartbeatResponse): void {
  const error = errorName(response.errorCode);
  const { state, generation, next } = work.state.group;
  const { nowUs } = work.scope.context;
  // Ignore a response to a leave request or to an earlier epoch.
  if (state === 'UNJOINED' || tag !== generationTag(generation)) return;
  if (error !== 'NONE') return onHeartbeatRefused(work, error);
  if (state === 'PREPARING_REBALANCE') {
    enter(work, 'COMPLETING_REBALANCE');
    enter(work, 'STABLE');
  }
  changeMember(work, {
    generation: { id: response.memberEpoch, memberId: response.memberId ?? generation.memberId, protocol: null },
  });
  const target = response.assignment?.topicPartitions ?? next.target;
  const nextUs = next.tells === 'owned' ? nowUs : nowUs + msToUs(response.heartbeatIntervalMs);
  changeNext(work, { isAsking: false, failures: 0, nextUs, target });
}

function onHeartbeatRefused(work: NextWork, error: ErrorName): void {
  const { failures } = work.state.group.next;
  changeNext(work, { isAsking: false, tells: 'all', nextUs: retryUs(work, failures), failures: failures + 1 });
  if (error === 'NOT_COORDINATOR' || error === 'COORDINATOR_NOT_AVAILABLE') return loseCoordinator(work, error);
  if (error === 'FENCED_MEMBER_EPOCH' || error === 'UNKNOWN_MEMBER_ID') {
    const { nextUs } = work.state.group.next;
    traceMember(work, { type: 'GenerationLost', ...memberFacts(work), error });
    endMembership(work);
    // The coordinator may reject the member until its old session expires (KAFKA-19233). `Simplified:` Kafka 3.9
    // retries without a backoff.
    if (failures > 0) changeNext(work, { nextUs });
    return;
  }
  if (!isRetriable(error)) failConsumer(work, error);
}

/** Ends the membership and loses all partitions, but keeps the member id for rejoining. */
function endMembership(work: NextWork): void {
  const { memberId } = work.state.group.generation;
  enter(work, 'UNJOINED');
  changeMember(work, { generation: { ...NO_GENERATION, memberId }, step: { type: 'idle' } });
  changeNext(work, { target: null, tells: 'all', isAsking: false, nextUs: 0 });
  giveUpPartitions(work, ownedPartitions(work), 'lost');
}

/** Does the work that needs poll(): rejoining after a poll timeout, and periodic auto-commits. */
export function pollMembership(work: NextWork): void {
  keepMembership(work);
  if (work.state.group.step.type === 'idle') maybeAutoCommit(work);
}

/** Reconciles the target assignment once its topic names are known (MembershipManagerImpl.maybeReconcile). */
function maybeReconcile(work: NextWork): void {
  const { target } = work.state.group.next;
  if (target === null) return;
  const partitions = withNames(work, target);
  if (partitions === null) work.state.metadata = requestUpdate(work.state.metadata);
  else reconcile(work, partitions);
}

/** Resolves topic ids to names. Returns null if any id is unknown. */
function withNames(work: NextWork, target: NonNullable<NextGeneration['target']>): readonly TopicPartition[] | null {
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
function reconcile(work: NextWork, target: readonly TopicPartition[]): void {
  const { settings, step, notBeforeUs, next } = work.state.group;
  const { nowUs } = work.scope.context;
  const keys = new Set(target.map(partitionKey));
  const revoked = ownedPartitions(work).filter((partition) => !keys.has(partitionKey(partition)));
  // `Simplified:` Kafka 3.9 does not wait for poll(), so it can commit records that the application has not processed
  // yet (KAFKA-18641).
  if (revoked.length > 0 && work.state.application.status !== 'polling') return;
  if (revoked.length > 0 && settings.autoCommitIntervalMs !== null) {
    const untilUs = step.type === 'committing' ? step.untilUs : nowUs + msToUs(settings.maxPollIntervalMs);
    const isToSend = step.type !== 'committing' || step.state === 'toSend';
    if (step.type === 'committing' && untilUs > nowUs && (isToSend ? notBeforeUs > nowUs : step.state === 'sent'))
      return;
    if (isToSend && untilUs > nowUs && sendCommit(work, 'rebalance') === 'sent')
      return changeMember(work, { step: { type: 'committing', state: 'sent', untilUs } });
  }
  changeMember(work, { step: { type: 'idle' } });
  giveUpPartitions(work, revoked, 'revoked');
  takePartitions(work, target);
  changeNext(work, { target: null, tells: next.tells === 'all' ? 'all' : 'owned', nextUs: nowUs });
  if (settings.autoCommitIntervalMs !== null)
    changeMember(work, { nextAutoCommitUs: nowUs + msToUs(settings.autoCommitIntervalMs) });
}

/** Sends a leave heartbeat. A static member leaves only temporarily. */
export function leaveNextGroup(work: NextWork, reason: string): void {
  const { settings, coordinator, generation, state } = work.state.group;
  if (coordinator.node !== null && state !== 'UNJOINED' && generation.memberId !== '') {
    const memberEpoch = settings.instanceId === null ? LEAVE_EPOCH : AWAY_EPOCH;
    const body = consumerGroupHeartbeatRequest({
      groupId: settings.groupId,
      memberId: generation.memberId,
      memberEpoch,
      instanceId: settings.instanceId,
    });
    askCoordinator(work, { api: 'ConsumerGroupHeartbeat', body, tag: FAREWELL_TAG });
    traceMember(work, { type: 'GroupLeft', ...memberFacts(work), reason });
  }
  endMembership(work);
}
