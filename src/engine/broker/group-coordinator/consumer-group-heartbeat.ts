import { mapGet, mapHas } from '../../kernel/persistent-map.ts';
import { randomUuid } from '../../kernel/random.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../protocol/generated/consumer-group-heartbeat-request.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { GROUP_METADATA_TOPIC, partitionFor } from '../metadata/internal-topics.ts';
import { cancelGroupTimer, findGroup, groupError, setGroupTimer } from './group-work.ts';
import {
  STATIC_LEAVE_EPOCH,
  byTopicId,
  keysOf,
  namesOf,
  newConsumerGroup,
  newConsumerMember,
  type AssignedKeys,
  type ConsumerGroup,
  type ConsumerMember,
} from '../groups/consumer-group.ts';
import { currentOf } from './consumer-group-changes.ts';
import {
  change,
  changeConsumerGroup,
  findConsumerGroup,
  heartbeatErrorResponse,
  type ConsumerGroupWork,
} from './consumer-group-work.ts';
import { leaveConsumerGroup, removeMemberRecords } from './leave-consumer-group.ts';
import { reconcileMember, sameKeys } from './reconcile-member.ts';
import { isServerAssignor, SERVER_ASSIGNORS } from './server-assignors.ts';
import { compileTopicRegex } from './topic-regex.ts';
import { bumpGroupEpoch, refreshTopics, updateTarget } from './target-assignment.ts';

interface Heartbeat {
  readonly body: ConsumerGroupHeartbeatRequest;
  readonly clientId: string;
  readonly clientHost: string;
}

/**
 * Handles ConsumerGroupHeartbeat (KIP-848). A member joins with epoch 0, reports its subscription and owned partitions,
 * and receives its assignment. Kafka 3.9 serves this API only in KRaft clusters; here a run can enable it.
 */
export function onConsumerGroupHeartbeat(
  state: BrokerState,
  {
    requestId,
    frame,
    clientHost,
  }: {
    readonly requestId: number;
    readonly frame: RequestFrameOf<'ConsumerGroupHeartbeat'>;
    readonly clientHost: string;
  },
  scope: BrokerScope,
): BrokerState {
  const { body, clientId } = frame;
  const invalid = state.features.consumerGroupProtocol
    ? validateRequest(body, frame.version)
    : { error: 'UNSUPPORTED_VERSION' as const, message: null };
  const error = invalid?.error ?? groupError(state, body.groupId) ?? validateMember(state, frame);
  if (error !== null) {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'ConsumerGroupHeartbeat',
      body: heartbeatErrorResponse(error, invalid?.message),
    });
    return state;
  }
  const known = findConsumerGroup(state, body.groupId);
  const group = known ?? newConsumerGroup(body.groupId, partitionFor(body.groupId, GROUP_METADATA_TOPIC, state));
  if (known === null)
    scope.effects.push({
      type: 'trace',
      event: { type: 'ConsumerGroupCreated', brokerId: state.identity.brokerId, groupId: body.groupId },
    });
  const operate = (work: ConsumerGroupWork): ConsumerGroupHeartbeatResponse =>
    body.memberEpoch < 0
      ? leaveConsumerGroup(work, body)
      : heartbeat(work, { body, clientId, clientHost: `/${clientHost}` });
  return changeConsumerGroup(state, { group, requestId }, scope, operate);
}

/** Validates the request's fields (GroupMetadataManager.throwIfConsumerGroupHeartbeatRequestIsInvalid). */
function validateRequest(
  body: ConsumerGroupHeartbeatRequest,
  version: number,
): { readonly error: ErrorName; readonly message: string } | null {
  const { memberEpoch, memberId, instanceId, serverAssignor } = body;
  const invalid = (message: string): { readonly error: ErrorName; readonly message: string } => ({
    error: 'INVALID_REQUEST',
    message,
  });
  if (body.groupId === '') return invalid("GroupId can't be empty.");
  if (instanceId === '') return invalid("InstanceId can't be empty.");
  // Since version 1, the consumer generates its own member id (KIP-1082).
  if ((memberEpoch !== 0 || version >= 1) && memberId === '') return invalid("MemberId can't be empty.");
  const regex = body.subscribedTopicRegex ?? '';
  if (regex !== '' && compileTopicRegex(regex) === null)
    return {
      error: 'INVALID_REGULAR_EXPRESSION',
      message: `SubscribedTopicRegex \`${regex}\` is not a valid regular expression.`,
    };
  if (memberEpoch === 0) {
    if (body.rebalanceTimeoutMs === -1) return invalid('RebalanceTimeoutMs must be provided in first request.');
    if (body.topicPartitions === null || body.topicPartitions.length > 0)
      return invalid('TopicPartitions must be empty when (re-)joining.');
    if (body.subscribedTopicRegex === null && (body.subscribedTopicNames ?? []).length === 0)
      return invalid('SubscribedTopicNames must be set in first request.');
  }
  if (memberEpoch < STATIC_LEAVE_EPOCH) return invalid('MemberEpoch is invalid.');
  if (memberEpoch === STATIC_LEAVE_EPOCH && instanceId === null) return invalid("InstanceId can't be null.");
  if (serverAssignor === null || isServerAssignor(serverAssignor)) return null;
  return {
    error: 'UNSUPPORTED_ASSIGNOR',
    message: `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${SERVER_ASSIGNORS.join(', ')}.`,
  };
}

/** Validates the member against the group's state. */
function validateMember(state: BrokerState, frame: RequestFrameOf<'ConsumerGroupHeartbeat'>): ErrorName | null {
  const { body } = frame;
  const { groupId, memberId, memberEpoch, instanceId } = body;
  const classic = findGroup(state, groupId);
  // `Simplified:` all members of a group use the same protocol; Kafka allows mixed groups during a migration.
  if (classic !== null && classic.members.size > 0) return 'GROUP_ID_NOT_FOUND';
  const group = findConsumerGroup(state, groupId);
  if (memberEpoch === 0) return validateJoin(group, frame, state.config.groups.consumerMaxSize);
  if (group === null) return 'GROUP_ID_NOT_FOUND';
  const current = instanceId === null ? memberId : mapGet(group.staticMembers, instanceId);
  if (current === undefined) return 'UNKNOWN_MEMBER_ID';
  if (current !== memberId) return 'FENCED_INSTANCE_ID';
  const member = mapGet(group.members, memberId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  return memberEpoch < 0 ? null : validateEpoch(member, body);
}

function validateJoin(
  group: ConsumerGroup | null,
  { version, body }: RequestFrameOf<'ConsumerGroupHeartbeat'>,
  maxSize: number,
): ErrorName | null {
  if (group === null) return null;
  const { memberId, instanceId } = body;
  const known = mapGet(group.members, memberId);
  if (known === undefined && group.members.size >= maxSize) return 'GROUP_MAX_SIZE_REACHED';
  const holder = holderOf(group, instanceId);
  if (holder !== undefined) return holder.memberEpoch === STATIC_LEAVE_EPOCH ? null : 'UNRELEASED_INSTANCE_ID';
  // Since version 1, a fenced member keeps its id, and rejoins with epoch 0.
  return known === undefined || version >= 1 ? null : validateEpoch(known, body);
}

/** Returns the member that holds an instance id. */
function holderOf({ staticMembers, members }: ConsumerGroup, instanceId: string | null): ConsumerMember | undefined {
  return instanceId === null ? undefined : mapGet(members, mapGet(staticMembers, instanceId) ?? '');
}

/**
 * Validates the member epoch. Because a response can be lost, the previous epoch is accepted if the member owns only
 * partitions assigned to it.
 */
function validateEpoch(
  member: ConsumerMember,
  { memberEpoch, topicPartitions }: ConsumerGroupHeartbeatRequest,
): ErrorName | null {
  if (memberEpoch === member.memberEpoch) return null;
  const isLate =
    memberEpoch === member.previousMemberEpoch &&
    topicPartitions !== null &&
    keysOf(topicPartitions).every((key) => member.assigned.includes(key));
  return isLate ? null : 'FENCED_MEMBER_EPOCH';
}

/**
 * Updates the member, bumps the group epoch if subscriptions changed, recomputes the target assignment and reconciles
 * the member by one step (GroupMetadataManager.consumerGroupHeartbeat).
 */
function heartbeat(work: ConsumerGroupWork, { body, clientId, clientHost }: Heartbeat): ConsumerGroupHeartbeatResponse {
  const { group, scope, state } = work;
  const memberId =
    body.memberId === '' ? uuidToBase64(randomUuid(() => scope.context.draw('member-id'))) : body.memberId;
  const before = memberBefore(work, memberId, body.instanceId);
  const subscribedTopics =
    body.subscribedTopicNames === null
      ? before.subscribedTopics
      : [...body.subscribedTopicNames].sort((a, b) => (a < b ? -1 : 1));
  const member: ConsumerMember = {
    ...before,
    instanceId: body.instanceId ?? before.instanceId,
    rackId: body.rackId ?? before.rackId,
    rebalanceTimeoutMs: body.rebalanceTimeoutMs === -1 ? before.rebalanceTimeoutMs : body.rebalanceTimeoutMs,
    serverAssignor: body.serverAssignor ?? before.serverAssignor,
    subscribedTopics,
    subscribedRegex: body.subscribedTopicRegex ?? before.subscribedRegex,
    clientId,
    clientHost,
  };
  const isNew = !mapHas(group.members, memberId);
  const { brokerId } = state.identity;
  if (isNew)
    scope.effects.push({
      type: 'trace',
      event: { type: 'GroupMemberAdded', brokerId, groupId: group.groupId, memberId, clientId },
    });
  if (isNew || !isSameMember(member, before)) change(work, { type: 'member', memberId, member });
  const hasNewTopics = refreshTopics(work);
  if (!isSameSubscription(member, before) || hasNewTopics) bumpGroupEpoch(work);
  if (group.groupEpoch > group.assignmentEpoch) updateTarget(work);
  const reconciled = reconcile(work, memberId, body.topicPartitions === null ? null : keysOf(body.topicPartitions));
  const { groups } = state.config;
  setGroupTimer(scope, { timer: 'consumerSession', groupId: group.groupId, memberId }, groups.consumerSessionTimeoutMs);
  const isFull =
    body.memberEpoch === 0 ||
    (body.rebalanceTimeoutMs !== -1 &&
      (body.subscribedTopicNames ?? body.subscribedTopicRegex) !== null &&
      body.topicPartitions !== null);
  const includesAssignment = isFull || !sameKeys(reconciled.assigned, before.assigned);
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    errorMessage: null,
    memberId,
    memberEpoch: reconciled.memberEpoch,
    heartbeatIntervalMs: groups.consumerHeartbeatIntervalMs,
    assignment: includesAssignment ? { topicPartitions: byTopicId(reconciled.assigned) } : null,
  };
}

/**
 * Returns the member's state before this heartbeat. A returning static member replaces the one that left temporarily,
 * under a new id or, for the same process, its old id.
 */
function memberBefore(work: ConsumerGroupWork, memberId: string, instanceId: string | null): ConsumerMember {
  const { group, scope } = work;
  const away = holderOf(group, instanceId);
  if (away?.memberEpoch !== STATIC_LEAVE_EPOCH) return mapGet(group.members, memberId) ?? newConsumerMember(memberId);
  const target = mapGet(group.targetAssignment, away.memberId) ?? [];
  const replaced = { ...away, memberId, memberEpoch: 0, previousMemberEpoch: 0 };
  removeMemberRecords(work, away.memberId);
  cancelGroupTimer(scope, { timer: 'consumerSession', groupId: group.groupId, memberId: away.memberId });
  change(work, { type: 'member', memberId, member: replaced });
  change(work, { type: 'target', memberId, target });
  change(work, { type: 'current', memberId, current: currentOf(replaced) });
  return replaced;
}

function isSameMember(a: ConsumerMember, b: ConsumerMember): boolean {
  return (
    a.instanceId === b.instanceId &&
    a.rackId === b.rackId &&
    a.rebalanceTimeoutMs === b.rebalanceTimeoutMs &&
    a.serverAssignor === b.serverAssignor &&
    a.clientId === b.clientId &&
    a.clientHost === b.clientHost &&
    isSameSubscription(a, b)
  );
}

function isSameSubscription(a: ConsumerMember, b: ConsumerMember): boolean {
  return a.subscribedRegex === b.subscribedRegex && sameKeys(a.subscribedTopics, b.subscribedTopics);
}

/**
 * Reconciles the member and starts its rebalance timeout if it must revoke partitions
 * (GroupMetadataManager.maybeReconcile).
 */
function reconcile(work: ConsumerGroupWork, memberId: string, owned: AssignedKeys | null): ConsumerMember {
  const { group, scope, state } = work;
  const { groupId, assignmentEpoch, owners } = group;
  const member = mapGet(group.members, memberId) ?? newConsumerMember(memberId);
  const next = reconcileMember(member, {
    assignmentEpoch,
    target: mapGet(group.targetAssignment, memberId) ?? [],
    owners,
    owned,
  });
  if (next === member) return member;
  change(work, { type: 'current', memberId, current: currentOf(next) });
  const timer = { timer: 'consumerRebalance', groupId, memberId } as const;
  if (next.state === 'UNREVOKED_PARTITIONS') setGroupTimer(scope, timer, next.rebalanceTimeoutMs);
  else cancelGroupTimer(scope, timer);
  const isFirstReport =
    next.state !== member.state || next.memberEpoch !== member.memberEpoch || !sameKeys(next.assigned, member.assigned);
  if (isFirstReport) traceReconciled(work, next, state.identity.brokerId);
  return next;
}

function traceReconciled({ group, scope }: ConsumerGroupWork, member: ConsumerMember, brokerId: number): void {
  const { memberId, clientId, memberEpoch, state } = member;
  const [partitions, revoking] = [namesOf(group, member.assigned), namesOf(group, member.revoking)];
  const event = {
    type: 'GroupMemberReconciled',
    brokerId,
    groupId: group.groupId,
    memberId,
    clientId,
    memberEpoch,
    state,
    partitions,
    revoking,
  } as const;
  scope.effects.push({ type: 'trace', event });
}
