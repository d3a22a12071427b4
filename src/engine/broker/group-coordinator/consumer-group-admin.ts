import { withGroupOperations } from '../../protocol/authorized-operations.ts';
import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import {
  consumerGroupDescribeResponse,
  consumerGroupDescribeResponseDescribedGroup,
  type ConsumerGroupDescribeResponseDescribedGroup,
  type ConsumerGroupDescribeResponseTopicPartitions,
} from '../../protocol/generated/consumer-group-describe-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { groupError, notFoundMessage } from './group-work.ts';
import { byTopicId, consumerGroupState, type AssignedKeys, type ConsumerGroup } from '../groups/consumer-group.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { preferredAssignor } from './target-assignment.ts';
import { topicNameOf } from '../metadata/metadata-cache.ts';

/** Handles ConsumerGroupDescribe, which reports each member's current and target assignment. */
export function onConsumerGroupDescribe(
  state: BrokerState,
  requestId: number,
  { body }: RequestFrameOf<'ConsumerGroupDescribe'>,
  scope: BrokerScope,
): BrokerState {
  const groups = body.groupIds.map((groupId) => {
    const group = findConsumerGroup(state, groupId);
    const error: ErrorName | null = state.features.consumerGroupProtocol
      ? groupError(state, groupId)
      : 'UNSUPPORTED_VERSION';
    if (error !== null || group === null)
      return consumerGroupDescribeResponseDescribedGroup({
        groupId,
        errorCode: errorCode(error ?? 'GROUP_ID_NOT_FOUND'),
        errorMessage: error === null ? notFoundMessage(state, groupId, 'consumer') : null,
      });
    return describe(state, group);
  });
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ConsumerGroupDescribe',
    body: consumerGroupDescribeResponse({ groups: withGroupOperations(groups, body, state.features.release) }),
  });
  return state;
}

function describe(state: BrokerState, group: ConsumerGroup): ConsumerGroupDescribeResponseDescribedGroup {
  const { groupId, groupEpoch, assignmentEpoch, targetAssignment } = group;
  // A member can still hold partitions of a topic to which nobody subscribes any more.
  const named = (keys: AssignedKeys): ConsumerGroupDescribeResponseTopicPartitions[] =>
    byTopicId(keys).flatMap(({ topicId, partitions }) => {
      const topicName = topicNameOf(state.metadata, topicId);
      return topicName === null ? [] : [{ topicId, topicName, partitions }];
    });
  const members = mapValues(group.members).map((member) => ({
    memberId: member.memberId,
    instanceId: member.instanceId,
    rackId: member.rackId,
    memberEpoch: member.memberEpoch,
    clientId: member.clientId,
    clientHost: member.clientHost,
    subscribedTopicNames: member.subscribedTopics,
    subscribedTopicRegex: member.subscribedRegex,
    memberType: member.classic === null ? 1 : 0,
    assignment: { topicPartitions: named([...member.assigned, ...member.revoking]) },
    targetAssignment: { topicPartitions: named(mapGet(targetAssignment, member.memberId) ?? []) },
  }));
  const assignorName = preferredAssignor({ group });
  return consumerGroupDescribeResponseDescribedGroup({
    groupId,
    groupState: consumerGroupState(group),
    groupEpoch,
    // An empty group has nothing left to assign.
    assignmentEpoch: members.length === 0 ? groupEpoch : assignmentEpoch,
    assignorName,
    members,
  });
}
