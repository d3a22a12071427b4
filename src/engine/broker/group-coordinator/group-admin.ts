import { mapValues } from '../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import {
  describeGroupsResponse,
  describeGroupsResponseDescribedGroup,
  type DescribeGroupsResponseDescribedGroup,
} from '../../protocol/generated/describe-groups-response.ts';
import type { ListGroupsResponseListedGroup } from '../../protocol/generated/list-groups-response.ts';
import {
  offsetDeleteResponse,
  type OffsetDeleteResponseOffsetDeleteResponseTopic,
} from '../../protocol/generated/offset-delete-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findPartition } from '../metadata/metadata-cache.ts';
import { membersOf, NO_ASSIGNMENT, protocolMetadata, type Group, isEmptyGroup } from '../groups/group.ts';
import { changeGroup, findGroup, groupError, notFoundMessage, transitionTo } from './group-work.ts';
import { consumerGroupState } from '../groups/consumer-group.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { removePartitionOffsets, removeOffsets } from './offset-removal.ts';
import { isConsumerGroup, CONSUMER, isSubscribed } from './subscriptions.ts';
import { withGroupOperations } from '../../protocol/authorized-operations.ts';
import type { DeleteGroupsResponse } from '../../protocol/generated/delete-groups-response.ts';
import { shareGroupState } from '../shares/share-group.ts';

const CLASSIC = 'classic';
const FIRST_VERSION_WITH_NOT_FOUND = 6;

/** Handles ListGroups for the groups that this broker coordinates. Filters are case-insensitive. */
export function onListGroups(
  state: BrokerState,
  requestId: number,
  { body }: RequestFrameOf<'ListGroups'>,
  scope: BrokerScope,
): BrokerState {
  const states = body.statesFilter.map((each) => each.toLowerCase());
  const types = body.typesFilter.map((each) => each.toLowerCase());
  const isLoading = mapValues(state.coordinatorPartitions).some((partition) => partition.state === 'Loading');
  const groups = mapValues(state.groupCoordinator.groups)
    .map(listedGroup)
    .concat(
      mapValues(state.share.groups).map((group) => ({
        groupId: group.groupId,
        protocolType: 'share',
        groupState: shareGroupState(group),
        groupType: 'share',
      })),
    )
    .filter(
      (group) =>
        (states.length === 0 || states.includes(group.groupState.toLowerCase())) &&
        (types.length === 0 || types.includes(group.groupType)),
    );
  const error = isLoading ? 'COORDINATOR_LOAD_IN_PROGRESS' : 'NONE';
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ListGroups',
    body: { throttleTimeMs: 0, errorCode: errorCode(error), groups },
  });
  return state;
}

function listedGroup({ groupId, protocolType, state, consumer }: Group): ListGroupsResponseListedGroup {
  return consumer === null
    ? { groupId, protocolType: protocolType ?? '', groupState: state, groupType: CLASSIC }
    : { groupId, protocolType: CONSUMER, groupState: consumerGroupState(consumer), groupType: 'consumer' };
}

/** Handles DescribeGroups. An unknown group is reported as `Dead`, and since version 6 with an error (KIP-1043). */
export function onDescribeGroups(
  state: BrokerState,
  requestId: number,
  { body, version }: RequestFrameOf<'DescribeGroups'>,
  scope: BrokerScope,
): BrokerState {
  const groups = body.groups.map((groupId) => {
    const error = groupError(state, groupId, true);
    if (error !== null) return describeGroupsResponseDescribedGroup({ groupId, errorCode: errorCode(error) });
    const group = findConsumerGroup(state, groupId) === null ? findGroup(state, groupId) : null;
    return group === null
      ? describeGroupsResponseDescribedGroup({
          groupId,
          groupState: 'Dead',
          ...(version >= FIRST_VERSION_WITH_NOT_FOUND
            ? { errorCode: errorCode('GROUP_ID_NOT_FOUND'), errorMessage: notFoundMessage(state, groupId, CLASSIC) }
            : {}),
        })
      : describeGroup(state, group);
  });
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'DescribeGroups',
    body: describeGroupsResponse({ groups: withGroupOperations(groups, body, state.features.release) }),
  });
  return state;
}

/** Describes a group. The protocol and assignments are included only if it is stable (GroupMetadata.summary). */
function describeGroup({ features }: BrokerState, group: Group): DescribeGroupsResponseDescribedGroup {
  const isStable = group.state === 'Stable';
  const members = membersOf(group).map((member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    memberMetadata: isStable ? protocolMetadata(member, group.protocolName) : NO_ASSIGNMENT,
    memberAssignment: isStable || features.release !== '3.9' ? member.assignment : NO_ASSIGNMENT,
  }));
  const protocolData = isStable ? (group.protocolName ?? '') : '';
  return describeGroupsResponseDescribedGroup({
    groupId: group.groupId,
    groupState: group.state,
    protocolType: group.protocolType ?? '',
    protocolData,
    members,
  });
}

/** Deletes empty groups together with their offsets. */
export function deleteConsumerGroups(
  state: BrokerState,
  groupIds: readonly string[],
  scope: BrokerScope,
): { readonly state: BrokerState; readonly results: DeleteGroupsResponse['results'] } {
  let next = state;
  const results = groupIds.map((groupId) => {
    const group = findGroup(next, groupId);
    const error = groupError(next, groupId, true) ?? deletionError(group);
    if (error !== null) return { groupId, errorCode: errorCode(error), errorMessage: null };
    if (group !== null) next = deleteGroup(next, group, scope);
    return { groupId, errorCode: 0, errorMessage: null };
  });
  return { state: next, results };
}

function deletionError(group: Group | null): ErrorName | null {
  if (group === null) return 'GROUP_ID_NOT_FOUND';
  return isEmptyGroup(group) ? null : 'NON_EMPTY_GROUP';
}

function deleteGroup(state: BrokerState, group: Group, scope: BrokerScope): BrokerState {
  return changeGroup(state, group, scope, (work) => {
    transitionTo(work, 'DEAD');
    removeOffsets(work, mapValues(work.group.offsets), 'deleted');
  });
}

/**
 * Handles OffsetDelete for partitions that no member subscribes to. A non-empty group must be a consumer group, because
 * otherwise its subscriptions are unknown.
 */
export function onOffsetDelete(
  state: BrokerState,
  requestId: number,
  { body }: RequestFrameOf<'OffsetDelete'>,
  scope: BrokerScope,
): BrokerState {
  const group = findGroup(state, body.groupId);
  const error = groupError(state, body.groupId) ?? offsetDeletionError(group);
  if (error !== null || group === null) {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'OffsetDelete',
      body: offsetDeleteResponse({ errorCode: errorCode(error ?? 'GROUP_ID_NOT_FOUND') }),
    });
    return state;
  }
  const removed: string[] = [];
  const topics = body.topics.map(({ name, partitions }): OffsetDeleteResponseOffsetDeleteResponseTopic => {
    const isRead = isSubscribed(group, name);
    const responses = partitions.map(({ partitionIndex }) => {
      const rejection =
        findPartition(state.metadata, name, partitionIndex) === null
          ? 'UNKNOWN_TOPIC_OR_PARTITION'
          : isRead
            ? 'GROUP_SUBSCRIBED_TO_TOPIC'
            : 'NONE';
      if (rejection === 'NONE') removed.push(partitionKey(name, partitionIndex));
      return { partitionIndex, errorCode: errorCode(rejection) };
    });
    return { name, partitions: responses };
  });
  scope.effects.push({ type: 'respond', requestId, api: 'OffsetDelete', body: offsetDeleteResponse({ topics }) });
  return removed.length === 0
    ? state
    : changeGroup(state, group, scope, (work) => removePartitionOffsets(work, removed, 'deleted'));
}

function offsetDeletionError(group: Group | null): ErrorName | null {
  if (group === null) return 'GROUP_ID_NOT_FOUND';
  return group.consumer !== null || isEmptyGroup(group) || isConsumerGroup(group) ? null : 'NON_EMPTY_GROUP';
}
