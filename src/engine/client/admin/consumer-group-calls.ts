import type { QueuedRequest } from '../../network-client/contract.ts';
import { partitionName } from '../../kernel/partition-name.ts';
import type { CallOutcome, DescribedConsumerGroup, DescribedGroupMember } from '../command-result.ts';
import type { Features } from '../../protocol/features.ts';
import { LAST_OFFSET_VERSION_WITH_NAMES } from '../../protocol/api-versions.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { assignedPartitions } from '../../protocol/consumer-assignment.ts';
import { consumerGroupDescribeRequest } from '../../protocol/generated/consumer-group-describe-request.ts';
import { coordinatorRequest } from './reset-offsets.ts';
import { describeGroupsRequest } from '../../protocol/generated/describe-groups-request.ts';
import { offsetFetchRequest } from '../../protocol/generated/offset-fetch-request.ts';
import { required } from '../../kernel/assert.ts';

type Membership = Omit<DescribedConsumerGroup, 'groupId' | 'coordinator' | 'coordinatorAddress' | 'offsets'>;

/**
 * Builds the next request that describes a consumer group. It finds the coordinator, tries the consumer protocol and then
 * the classic one, and fetches the offsets (DescribeConsumerGroupsHandler, ListConsumerGroupOffsetsHandler).
 */
export function describeGroupRequest(
  groupId: string,
  common: Pick<QueuedRequest, 'node' | 'tag' | 'expectsResponse'>,
  { responses, features }: { readonly responses: readonly ResponseFrame[]; readonly features: Features },
): QueuedRequest {
  if (responses.length === 0) return coordinatorRequest(groupId, common);
  if (responses.length === 1 && features.consumerGroupProtocol)
    return { ...common, api: 'ConsumerGroupDescribe', body: consumerGroupDescribeRequest({ groupIds: [groupId] }) };
  if (membershipIn(responses.at(-1)) === null)
    return { ...common, api: 'DescribeGroups', body: describeGroupsRequest({ groups: [groupId] }) };
  const body = offsetFetchRequest({ groups: [{ groupId, memberId: null, memberEpoch: -1, topics: null }] });
  return { ...common, api: 'OffsetFetch', version: LAST_OFFSET_VERSION_WITH_NAMES, body };
}

/** Returns the description or the error, or null while more requests are needed. */
export function describeGroupOutcome(groupId: string, responses: readonly ResponseFrame[]): CallOutcome | null {
  const [found, first] = responses;
  const last = responses.at(-1);
  if (last?.api === 'DescribeGroups' && membershipIn(last) === null) {
    const message = first?.api === 'ConsumerGroupDescribe' ? first.body.groups[0]?.errorMessage : null;
    return { error: 'GroupIdNotFoundException', message: message ?? `Group ${groupId} not found.` };
  }
  if (found?.api !== 'FindCoordinator' || last?.api !== 'OffsetFetch') return null;
  const { nodeId, host, port } = required(found.body.coordinators[0], 'a coordinator');
  const offsets = (last.body.groups[0]?.topics ?? []).flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, committedOffset, committedLeaderEpoch: leaderEpoch }) => ({
      topic,
      partition,
      committedOffset,
      ...(leaderEpoch < 0 ? {} : { leaderEpoch }),
    })),
  );
  const membership = required(membershipIn(responses.at(-2)), 'a described group');
  const group = { groupId, coordinator: nodeId, coordinatorAddress: `${host}:${port}`, ...membership, offsets };
  return {
    text: `Consumer group '${groupId}' is in the state ${group.state}.`,
    result: { kind: 'consumerGroup', group },
  };
}

/** Returns the group that a response describes, or null if it has none. */
function membershipIn(frame: ResponseFrame | undefined): Membership | null {
  if (frame?.api !== 'DescribeGroups' && frame?.api !== 'ConsumerGroupDescribe') return null;
  const group = required(frame.body.groups[0], 'one group');
  if (group.errorCode !== 0) return null;
  const members = group.members.map((member): DescribedGroupMember => {
    const identity = {
      memberId: member.memberId,
      clientId: member.clientId,
      host: member.clientHost.replace(/^\//, ''),
    };
    if ('memberAssignment' in member)
      return {
        ...identity,
        groupInstanceId: member.groupInstanceId,
        assignment: assignedPartitions(member.memberAssignment),
      };
    const [assignment = [], targetAssignment = []] = [member.assignment, member.targetAssignment].map(
      ({ topicPartitions }) =>
        topicPartitions.flatMap(({ topicName, partitions }) => partitions.map((one) => partitionName(topicName, one))),
    );
    return {
      ...identity,
      groupInstanceId: member.instanceId,
      assignment,
      memberEpoch: member.memberEpoch,
      targetAssignment,
    };
  });
  const state = group.groupState;
  if ('protocolData' in group) return { protocol: 'classic', state, protocolName: group.protocolData, members };
  const { assignorName: protocolName, groupEpoch: generationId, assignmentEpoch } = group;
  return { protocol: 'consumer', state, protocolName, generationId, assignmentEpoch, members };
}
