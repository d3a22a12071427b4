import { mapGet } from '../../kernel/persistent-map.ts';
import { type ErrorName, errorCode } from '../../protocol/errors.ts';
import type { ConsumerGroupHeartbeatRequest } from '../../protocol/generated/consumer-group-heartbeat-request.ts';
import {
  type ConsumerGroupHeartbeatResponse,
  consumerGroupHeartbeatResponse,
} from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findGroup, groupError, notFoundMessage } from './group-work.ts';
import {
  STATIC_LEAVE_EPOCH,
  byTopicId,
  keysOf,
  type ConsumerGroup,
  type ConsumerMember,
  holderOf,
} from '../groups/consumer-group.ts';
import { findConsumerGroup, type ConsumerGroupWork } from './consumer-group-work.ts';
import { leaveConsumerGroup } from './leave-consumer-group.ts';
import { isServerAssignor, SERVER_ASSIGNORS } from './server-assignors.ts';
import { topicRegexError } from './topic-regex.ts';
import { joiningMember, newMemberId, updateMember } from './update-member.ts';
import { upgradeObstacle } from './convert-group.ts';
import { changeConsumerGroup } from './store-consumer-group.ts';
import { groupOverrides } from '../groups/group-state.ts';
import { findShareGroup } from '../shares/share-state.ts';
import { sameElements } from '../../kernel/order.ts';

interface Rejection {
  readonly error: ErrorName;
  readonly message: string | null;
}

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
    ? (validateRequest(body, frame.version) ??
      validateUpgrade(state, body) ??
      validateMember(state, body) ??
      validateRegex(body))
    : { error: 'UNSUPPORTED_VERSION' as const, message: null };
  if (invalid !== null) {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'ConsumerGroupHeartbeat',
      body: consumerGroupHeartbeatResponse({ errorCode: errorCode(invalid.error), errorMessage: invalid.message }),
    });
    return state;
  }
  return changeConsumerGroup(state, body.groupId, scope, (work) => ({
    requestId,
    version: frame.version,
    api: 'ConsumerGroupHeartbeat',
    body:
      body.memberEpoch < 0
        ? leaveConsumerGroup(work, body)
        : heartbeat(work, { body, clientId, clientHost: `/${clientHost}` }),
  }));
}

/** Validates the request's fields (GroupMetadataManager.throwIfConsumerGroupHeartbeatRequestIsInvalid). */
function validateRequest(body: ConsumerGroupHeartbeatRequest, version: number): Rejection | null {
  const { memberEpoch, memberId, instanceId, serverAssignor } = body;
  const invalid = (message: string): Rejection => ({
    error: 'INVALID_REQUEST',
    message,
  });
  if (body.groupId.trim() === '') return invalid("GroupId can't be empty.");
  if (instanceId?.trim() === '') return invalid("InstanceId can't be empty.");
  if (body.rackId?.trim() === '') return invalid("RackId can't be empty.");
  // Since version 1, the consumer generates its own member id (KIP-1082).
  if ((memberEpoch !== 0 || version >= 1) && memberId.trim() === '') return invalid("MemberId can't be empty.");
  if (memberEpoch === 0) {
    if (body.rebalanceTimeoutMs === -1) return invalid('RebalanceTimeoutMs must be provided in first request.');
    if (body.topicPartitions === null || body.topicPartitions.length > 0)
      return invalid('TopicPartitions must be empty when (re-)joining.');
    if (body.subscribedTopicRegex === null && body.subscribedTopicNames === null)
      return invalid('Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.');
  }
  if (memberEpoch < STATIC_LEAVE_EPOCH) return invalid('MemberEpoch is invalid.');
  if (memberEpoch === STATIC_LEAVE_EPOCH && instanceId === null) return invalid("InstanceId can't be null.");
  if (serverAssignor === null || isServerAssignor(serverAssignor)) return null;
  return {
    error: 'UNSUPPORTED_ASSIGNOR',
    message: `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${SERVER_ASSIGNORS.join(', ')}.`,
  };
}

/** Checks that a heartbeat for a classic group may convert it. */
function validateUpgrade(
  state: BrokerState,
  { groupId, memberEpoch }: ConsumerGroupHeartbeatRequest,
): Rejection | null {
  if (findShareGroup(state, groupId) !== null)
    return { error: 'GROUP_ID_NOT_FOUND', message: notFoundMessage(state, groupId, 'consumer') };
  const group = findGroup(state, groupId);
  if (group === null || group.consumer !== null) return null;
  const error = 'GROUP_ID_NOT_FOUND';
  if (memberEpoch !== 0) return { error, message: `Group ${groupId} is not a consumer group.` };
  const obstacle = upgradeObstacle(state, group);
  if (obstacle !== null)
    return { error, message: `Cannot upgrade classic group ${groupId} to consumer group because ${obstacle}.` };
  const { consumerMaxSize } = state.config.groups;
  return group.members.size < consumerMaxSize ? null : groupIsFull(consumerMaxSize);
}

function validateRegex({ subscribedTopicRegex: regex, memberEpoch }: ConsumerGroupHeartbeatRequest): Rejection | null {
  const reason = memberEpoch < 0 || regex === null ? null : topicRegexError(regex);
  if (reason === null) return null;
  return {
    error: 'INVALID_REGULAR_EXPRESSION',
    message: `SubscribedTopicRegex \`${regex}\` is not a valid regular expression: ${reason}.`,
  };
}

function groupIsFull(maxSize: number): Rejection {
  return {
    error: 'GROUP_MAX_SIZE_REACHED',
    message: `The consumer group has reached its maximum capacity of ${maxSize} members.`,
  };
}

/** Validates the member against the group's state. */
function validateMember(state: BrokerState, body: ConsumerGroupHeartbeatRequest): Rejection | null {
  const { groupId, memberId, memberEpoch, instanceId } = body;
  const error = groupError(state, groupId);
  if (error !== null) return { error, message: null };
  const group = findConsumerGroup(state, groupId);
  if (memberEpoch === 0) return validateJoin(group, body, state.config.groups.consumerMaxSize);
  if (group === null)
    return {
      error: 'GROUP_ID_NOT_FOUND',
      message: `${memberEpoch < 0 ? 'Group' : 'Consumer group'} ${groupId} not found.`,
    };
  const current = instanceId === null ? memberId : mapGet(group.staticMembers, instanceId);
  if (current === undefined) return { error: 'UNKNOWN_MEMBER_ID', message: `Instance id ${instanceId} is unknown.` };
  if (current !== memberId)
    return {
      error: 'FENCED_INSTANCE_ID',
      message: `Static member ${memberId} with instance id ${instanceId} was fenced by member ${current}.`,
    };
  const member = mapGet(group.members, memberId);
  if (member === undefined)
    return { error: 'UNKNOWN_MEMBER_ID', message: `Member ${memberId} is not a member of group ${groupId}.` };
  return memberEpoch < 0 ? null : validateEpoch(member, body);
}

function validateJoin(
  group: ConsumerGroup | null,
  { memberId, instanceId }: ConsumerGroupHeartbeatRequest,
  maxSize: number,
): Rejection | null {
  if (group === null) return null;
  // A fenced member keeps its id, and rejoins with epoch 0.
  if (mapGet(group.members, memberId) === undefined && group.members.size >= maxSize) return groupIsFull(maxSize);
  const holder = holderOf(group, instanceId);
  if (holder === undefined || holder.memberEpoch === STATIC_LEAVE_EPOCH || holder.classic !== null) return null;
  return {
    error: 'UNRELEASED_INSTANCE_ID',
    message: `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is owned by ${holder.memberId} member.`,
  };
}

/**
 * Validates the member epoch. Because a response can be lost, the previous epoch is accepted if the member owns only
 * partitions assigned to it.
 */
function validateEpoch(
  member: ConsumerMember,
  { memberEpoch, topicPartitions }: ConsumerGroupHeartbeatRequest,
): Rejection | null {
  if (memberEpoch === member.memberEpoch) return null;
  const isLate =
    memberEpoch === member.previousMemberEpoch &&
    topicPartitions !== null &&
    keysOf(topicPartitions).every((key) => member.assigned.includes(key));
  if (isLate) return null;
  const relation = memberEpoch > member.memberEpoch ? 'greater' : 'smaller';
  return {
    error: 'FENCED_MEMBER_EPOCH',
    message: `The consumer group member has a ${relation} member epoch (${memberEpoch}) than the one known by the group coordinator (${member.memberEpoch}). The member must abandon all its partitions and rejoin.`,
  };
}

/** Applies the fields that the member sent, and builds its response (GroupMetadataManager.consumerGroupHeartbeat). */
function heartbeat(work: ConsumerGroupWork, { body, clientId, clientHost }: Heartbeat): ConsumerGroupHeartbeatResponse {
  const { scope, state } = work;
  const memberId = body.memberId === '' ? newMemberId(scope) : body.memberId;
  const before = joiningMember(work, memberId, body.memberEpoch === 0 ? body.instanceId : null);
  const subscribedTopics =
    body.subscribedTopicNames === null
      ? before.subscribedTopics
      : [...new Set(body.subscribedTopicNames)].sort((a, b) => (a < b ? -1 : 1));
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
    classic: null,
  };
  const reconciled = updateMember(work, member, body.topicPartitions === null ? null : keysOf(body.topicPartitions));
  const interval = groupOverrides(state.groupCoordinator, body.groupId)['consumer.heartbeat.interval.ms'];
  const isFull =
    body.memberEpoch === 0 ||
    (body.rebalanceTimeoutMs !== -1 &&
      (body.subscribedTopicNames ?? body.subscribedTopicRegex) !== null &&
      body.topicPartitions !== null);
  const includesAssignment = isFull || !sameElements(reconciled.assigned, before.assigned);
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    errorMessage: null,
    memberId,
    memberEpoch: reconciled.memberEpoch,
    heartbeatIntervalMs: Number(interval ?? state.config.groups.consumerHeartbeatIntervalMs),
    assignment: includesAssignment ? { topicPartitions: byTopicId(reconciled.assigned) } : null,
  };
}
